package paxoslab.host.local;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.guard.GuardControl;
import paxoslab.guard.Probe;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;

/**
 * Applies probes, such as stopping at a line or inverting a condition, to a peer that is being
 * replayed to locate a bug.
 */
final class Probes {
  private final GuardControl guard;

  /** The probe for the next {@linkplain paxoslab.host.Host turn}. */
  private @Nullable Probe probe;

  /** The first instance for which the server's calls of status are recorded as effects. */
  private int firstFollowedSeq = Integer.MAX_VALUE;

  private boolean followsReads;

  /** Set once the present turn was cut short. */
  private Effect.@Nullable Stopped stoppedAt;

  Probes(GuardControl guard) {
    this.guard = guard;
  }

  void beginTurn() {
    guard.probe(probe);
    probe = null;
  }

  void apply(Stimulus.Replay stimulus) {
    switch (stimulus) {
      case Stimulus.StopAfter(int lines) -> probe = new Probe(Probe.Kind.STOP, lines);
      case Stimulus.Invert(int condition) -> probe = new Probe(Probe.Kind.INVERT, condition);
      case Stimulus.Deny(int answer) -> probe = new Probe(Probe.Kind.DENY, answer);
      case Stimulus.Seek(int number) -> probe = new Probe(Probe.Kind.SEEK, number);
      case Stimulus.Follow(int seq) -> firstFollowedSeq = seq;
      case Stimulus.FollowReads() -> followsReads = true;
      case Stimulus.Change(int step) -> guard.change(step);
      case Stimulus.Survey() -> guard.survey();
    }
  }

  boolean follows(int seq) {
    return seq >= firstFollowedSeq;
  }

  boolean followsReads() {
    return followsReads;
  }

  boolean hasStopped() {
    return stoppedAt != null;
  }

  void stop(Effect.Stopped at) {
    stoppedAt = at;
  }

  /** Returns and clears the place at which a probe stopped this turn, if any. */
  Optional<Effect> takeStop() {
    Optional<Effect> stop = Optional.ofNullable(stoppedAt);
    stoppedAt = null;
    return stop;
  }
}
