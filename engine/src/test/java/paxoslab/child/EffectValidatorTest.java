package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.api.AcceptReply;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.host.Effect;
import paxoslab.host.NodeList;
import paxoslab.host.Stimulus;
import paxoslab.rules.Rules;
import paxoslab.wire.Value;

/** Effects that no genuine host could produce are rejected. */
class EffectValidatorTest {
  private static final Value X = new Value.Text("x");

  private final EffectValidator rules = new EffectValidator(NodeList.peers(3), 0);

  static List<Effect> impossible() {
    return List.of(
        new Effect.SendRequest(1, 0, new PrepareArgs(0, 1), null),
        new Effect.SendRequest(0, 3, new PrepareArgs(0, 1), null),
        new Effect.SendRequest(0, -1, new PrepareArgs(0, 1), null),
        new Effect.SendReply(5, new PrepareReply(true, 1, -1, null), null),
        new Effect.SendReply(4, new AcceptReply(true, 1), null),
        new Effect.SetTimer(1, 5),
        new Effect.SetTimer(0, -5),
        new Effect.SetTimer(0, Long.MAX_VALUE),
        new Effect.StatusIs(-1, Fate.PENDING, null, null),
        new Effect.StatusIs(0, Fate.CHOSEN, null, null),
        new Effect.StatusIs(0, Fate.PENDING, X, null),
        new Effect.Fault(Rules.AGREEMENT, "well done", null, List.of()));
  }

  @ParameterizedTest
  @MethodSource("impossible")
  void impossibleEffectIsRejected(Effect effect) {
    rules.onStimulus(new Stimulus.Deliver(4, new PrepareArgs(0, 1)));
    assertThatThrownBy(() -> rules.check(List.of(effect), 1_000))
        .isInstanceOf(BrokenFrameException.class);
  }

  @Test
  void effectsOfAGenuineHostAreAccepted() throws BrokenFrameException {
    rules.onStimulus(new Stimulus.Deliver(4, new PrepareArgs(0, 1)));
    rules.check(
        List.of(
            new Effect.SendRequest(0, 2, new PrepareArgs(0, 1), null),
            new Effect.SendRequest(1, 0, new PrepareArgs(0, 1), null),
            new Effect.SendReply(4, new PrepareReply(true, 1, -1, null), null),
            new Effect.SetTimer(0, 0),
            new Effect.StatusIs(0, Fate.CHOSEN, X, null),
            new Effect.MinIs(-3, null)),
        1_000);
    rules.check(List.of(new Effect.SendRequest(2, 1, new PrepareArgs(0, 1), null)), 2_000);
  }

  @Test
  void serverMayReadItsPeersStatus() throws BrokenFrameException {
    new EffectValidator(NodeList.store(1, 1), 0)
        .check(List.of(new Effect.StatusCalled(0, Fate.CHOSEN, null)), 1_000);
  }

  @Test
  void secondReplyToARequestIsRejected() throws BrokenFrameException {
    Effect reply = new Effect.SendReply(4, new PrepareReply(true, 1, -1, null), null);
    rules.onStimulus(new Stimulus.Deliver(4, new PrepareArgs(0, 1)));
    rules.check(List.of(reply), 0);
    assertThatThrownBy(() -> rules.check(List.of(reply), 0))
        .isInstanceOf(BrokenFrameException.class);
  }

  @Test
  void effectOfADeadPeerIsRejected() {
    rules.onStimulus(new Stimulus.Kill());
    Effect says = new Effect.MaxIs(1, null);
    assertThatThrownBy(() -> rules.check(List.of(says), 0))
        .isInstanceOf(BrokenFrameException.class)
        .hasMessage("a dead node acted");
  }

  @Test
  void aHostMayNotReportThatItsProcessWasLost() {

    assertThat(EffectValidator.REPORTABLE_RULES).doesNotContain(ChildHosts.RULE);
  }
}
