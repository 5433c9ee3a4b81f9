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
  private int followed = Integer.MAX_VALUE;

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
  void hear(Stimulus stimulus) {
    if (stimulus instanceof Stimulus.StopAfter s) {
      probe = new Probe(Probe.Kind.STOP, s.lines());
    } else if (stimulus instanceof Stimulus.Invert i) {
      probe = new Probe(Probe.Kind.INVERT, i.condition());
    } else if (stimulus instanceof Stimulus.Deny d) {
      probe = new Probe(Probe.Kind.DENY, d.answer());
    } else if (stimulus instanceof Stimulus.Follow f) {
      followed = f.seq();
    } else if (stimulus instanceof Stimulus.Seek s) {
      probe = new Probe(Probe.Kind.SEEK, s.number());
    } else if (stimulus instanceof Stimulus.Change c) {
      guard.change(c.step());
    } else if (stimulus instanceof Stimulus.Survey) {
      guard.survey();
    }
  }

  boolean follows(int seq) {
    return seq >= followed;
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
