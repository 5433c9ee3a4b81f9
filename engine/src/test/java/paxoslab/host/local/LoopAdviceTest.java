package paxoslab.host.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.host.CarrierPool;
import paxoslab.host.Effect;
import paxoslab.host.NodeList;
import paxoslab.host.PeerSource;
import paxoslab.host.Stage;
import paxoslab.host.StageTest;
import paxoslab.host.Stimulus;
import paxoslab.wire.Value;

/** A student who follows the hint for an endless loop must not violate another rule. */
class LoopAdviceTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "while (true) max++;                               | because start must not wait",
        "env.spawn(() -> { while (true) max++; });         | wait with env.sleep or for a future",
        "env.spawn(() -> {}); for (;;) { if (seq < 0) break; } | because start must not wait"
      })
  void endlessLoopMessageSuggestsWaitingOnlyInATask(String loop, String advice) {
    String code = "public void start(int seq, Object value) { " + loop + " }";
    try (CarrierPool pool = new CarrierPool()) {
      Stage stage = new Stage(pool);
      LocalHost host = new LocalHost(stage, PeerSource.peer(code), NodeList.peers(1), 0, 1);
      StageTest.run(stage, host, new Stimulus.Created());
      List<Effect> effects = StageTest.run(stage, host, new Stimulus.Start(0, new Value.Text("x")));

      assertThat(effects.stream().filter(Effect.Fault.class::isInstance))
          .singleElement()
          .satisfies(fault ->
              assertThat(((Effect.Fault) fault).text()).contains("exit condition", advice));
      stage.stop(List.of(host));
    }
  }
}
