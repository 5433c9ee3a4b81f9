package paxoslab.host;

import java.util.List;
import java.util.Set;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Location;

/**
 * A student's task neither made progress nor waited in virtual time: the last resort of the
 * watchdog.
 */
public final class StuckTaskException extends RuntimeException {
  /** The causes of a task that was stuck: to see it again takes seconds. */
  public static final Set<Cause> CAUSES = Set.of(Cause.NEVER_WAITS, Cause.JDK_LOCK);

  private static final String RUNS_ON =
      "code runs too long, or blocks its thread, without waiting in virtual time";
  private static final String HOLDS_LOCK =
      "a task waits inside a method of the JDK that holds a lock, such as computeIfAbsent, and"
          + " blocks another task's thread; wait before or after that call";

  private final transient Host host;
  private final transient Effect.Fault why;

  private StuckTaskException(Host host, Effect.Fault why) {
    super("a task is stuck at " + (why.where() == null ? "an unknown line" : why.where()));
    this.host = host;
    this.why = why;
  }

  /** The frames are the student's, of the task to blame, innermost first. */
  static StuckTaskException at(Host host, boolean holdsLock, List<Location> frames) {
    RuleEntry rule = holdsLock ? HostRules.LOCK_HELD_WHILE_WAITING : HostRules.BUSY_LOOP;
    Cause cause = holdsLock ? Cause.JDK_LOCK : Cause.NEVER_WAITS;
    Location where = frames.isEmpty() ? null : frames.get(0);
    String text = holdsLock ? HOLDS_LOCK : RUNS_ON;
    return new StuckTaskException(host, new Effect.Fault(rule, text, where, frames, cause));
  }

  public Host host() {
    return host;
  }

  public Effect.Fault why() {
    return why;
  }
}
