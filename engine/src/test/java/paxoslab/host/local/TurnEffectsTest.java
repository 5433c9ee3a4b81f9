package paxoslab.host.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import paxoslab.guard.Unwind;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;

/** A turn has as many timers as the limit allows. */
class TurnEffectsTest {
  private static final Effect TIMER = new Effect.SetTimer(0, 1);

  private final TurnEffects effects = new TurnEffects(() -> {}, () -> null, () -> -1);

  @BeforeEach
  void reachTheLimit() {
    for (int i = 0; i < NodeLimits.MAX_EFFECTS_PER_TURN; i++) {
      effects.addLogLine(new Effect.LogLine("", null));
      effects.add(TIMER);
    }
  }

  @Test
  void clientMayStillCompleteItsOperation() {
    effects.add(new Effect.Completed(0, null));

    assertThat(effects.isHalted()).isFalse();
  }

  @Test
  void oneMoreTimerFails() {
    assertThatThrownBy(() -> effects.add(TIMER)).isInstanceOf(Unwind.class);
    assertThat(effects.take().getLast()).isInstanceOf(Effect.Fault.class);
  }
}
