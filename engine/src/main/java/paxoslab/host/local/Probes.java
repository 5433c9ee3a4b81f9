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

  /** Applies a stimulus that occurs only in diagnostic replays. */
  void apply(Stimulus stimulus) {
    if (stimulus instanceof Stimulus.StopAfter stop) {
      probe = new Probe(Probe.Kind.STOP, stop.lines());
    } else if (stimulus instanceof Stimulus.Invert invert) {
      probe = new Probe(Probe.Kind.INVERT, invert.condition());
    } else if (stimulus instanceof Stimulus.Deny deny) {
      probe = new Probe(Probe.Kind.DENY, deny.answer());
    } else if (stimulus instanceof Stimulus.FollowReads) {
      followsReads = true;
    } else if (stimulus instanceof Stimulus.Follow follow) {
      firstFollowedSeq = follow.seq();
    } else if (stimulus instanceof Stimulus.Seek seek) {
      probe = new Probe(Probe.Kind.SEEK, seek.number());
    } else if (stimulus instanceof Stimulus.Change change) {
      guard.change(change.step());
    } else if (stimulus instanceof Stimulus.Survey) {
      guard.survey();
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
