package paxoslab.host.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.api.ChooseArgs;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.wire.Value;

class UsageMeterTest {
  private static final Effect START = new Effect.StartCalled(0, new Value.Text("x"), null);
  private static final Effect TIMER = new Effect.SetTimer(0, 1);

  private final UsageMeter meter = new UsageMeter();

  private String tooMany(Effect last) {
    UsageMeter.Excess excess = meter.countEffect(last, NodeLimits.MAX_EFFECTS_PER_TURN);
    return excess == null ? "" : excess.text();
  }

  @Test
  void limitExceededBySendsPlusWritesNamesBoth() {
    Value text = new Value.Text("x".repeat(1_000_000));
    for (int i = 0; i < 29; i++) {
      assertThat(meter.countEffect(new Effect.DiskWrite("a", text, null), i)).isNull();
    }
    Effect send = new Effect.SendRequest(0, 0, new ChooseArgs(0, text), null);
    assertThat(String.valueOf(meter.countEffect(send, 29))).contains("sent", "written");
  }

  @Test
  void exceededEffectLimitNamesTheTurnsKindsOfEffect() {
    meter.countEffect(new Effect.DiskSync(0, null), 0);
    meter.newTurn();
    meter.countEffect(START, 0);
    assertThat(tooMany(START)).contains("start").doesNotContain("message", "timer", "disk");
    assertThat(tooMany(TIMER)).contains("start", "timer").doesNotContain("message");
  }
}
