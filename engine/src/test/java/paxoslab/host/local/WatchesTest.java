package paxoslab.host.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.Effect;
import paxoslab.host.NodeList;
import paxoslab.host.PeerSource;
import paxoslab.host.Stage;
import paxoslab.host.StageTest;
import paxoslab.host.Stimulus;
import paxoslab.wire.Value;

/** A host reports a peer's status only when it changes. */
class WatchesTest {
  private static final String CODE =
      """
      record Pair(String left, String right) {}
      Object value = new ArrayList<>(List.of("a"));
      public Status status(int seq) { return new Status(Fate.CHOSEN, value); }
      public void start(int seq, Object next) {
        if (seq == 1) ((List<Object>) value).add("b");
        if (seq == 2) value = new Pair("c", "d");
        if (seq == 3) value = new Pair("e", "f");
        if (seq == 4) value = new Pair("e", "f");
      }
      """;

  @Test
  void statusIsReportedOnlyIfItsValueChanges() {
    try (CarrierPool pool = new CarrierPool()) {
      Stage stage = new Stage(pool);
      LocalHost host = new LocalHost(stage, PeerSource.peer(CODE), NodeList.peers(1), 0, 1);
      assertThat(answer(stage, host, new Stimulus.Created())).isNull();
      assertThat(answer(stage, host, new Stimulus.Watch(0))).hasToString("[\"a\"]");
      assertThat(answer(stage, host, start(1))).as("a list changed").hasToString("[\"a\", \"b\"]");
      assertThat(answer(stage, host, start(2))).asString().endsWith("[left=\"c\", right=\"d\"]");
      assertThat(answer(stage, host, start(0))).as("the same record").isNull();
      assertThat(answer(stage, host, start(3))).asString().endsWith("[left=\"e\", right=\"f\"]");
      assertThat(answer(stage, host, start(4))).as("an equal record").isNull();
    }
  }

  private static Stimulus start(int seq) {
    return new Stimulus.Start(seq, new Value.Text("x"));
  }

  /** The peer's new answer for instance 0 after this stimulus, or null. */
  private static @Nullable Value answer(Stage stage, LocalHost host, Stimulus stimulus) {
    return StageTest.run(stage, host, stimulus).stream()
        .filter(Effect.StatusIs.class::isInstance)
        .map(Effect.StatusIs.class::cast)
        .map(Effect.StatusIs::value)
        .findFirst()
        .orElse(null);
  }
}
