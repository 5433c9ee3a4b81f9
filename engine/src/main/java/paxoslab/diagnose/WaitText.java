package paxoslab.diagnose;

import java.util.List;
import java.util.Locale;
import paxoslab.host.TaskSnapshot;
import paxoslab.host.TaskSnapshot.State;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.LineNote;
import paxoslab.wire.Location;

/**
 * Describes where a task waits, and for what. Sentences have no final full stop.
 *
 * @param node the name of the task's node
 * @param task its stack must not be empty
 */
public record WaitText(String node, TaskSnapshot task) {
  /** Such as {@code p0's task waits for a reply at Peer.java:27, called from Peer.java:20}. */
  public String sentence() {
    List<Location> stack = task.stack();
    String text = "%s %s at %s".formatted(subject(), action(), stack.getFirst().withoutMethod());
    Location caller = stack.get(Math.min(1, stack.size() - 1));
    return caller.equals(stack.getFirst())
        ? text
        : text + ", called from " + caller.withoutMethod();
  }

  /** The {@link #sentence} with the time since which the task has been there. */
  public String sentenceWithTime() {
    String firstWait = VirtualTime.format(task.firstWait());
    String since = VirtualTime.format(task.since());
    if (task.state() == State.ENDED) {
      return sentence() + ". It ended at " + since;
    } else if (task.state() == State.GROUP) {
      return sentence() + " (since " + firstWait + ")";
    }
    // Earlier waits without a time limit may have been for something else, at a shared line.
    boolean polls = task.waits() > 1 && task.length() > 0;
    return polls
        ? String.format(Locale.ROOT, "%s (%,d times since %s)", sentence(), task.waits(), firstWait)
        : sentence() + " (since " + since + ")";
  }

  /** The line of the wait. */
  public LineNote note() {
    return new LineNote(task.stack().getFirst(), subject() + " " + action());
  }

  private String subject() {
    return node + (task.handles() == null ? "'s task" : "'s handler of " + task.handles());
  }

  private String action() {
    String length = VirtualTime.format(task.length());
    String limit = task.length() == 0 ? "" : " up to " + length;
    return switch (task.state()) {
      case SLEEP -> "sleeps for " + length;
      case TIMER -> "has a timer of " + length;
      case REPLY -> "waits" + limit + " for a reply";
      case FUTURE -> "waits" + limit + " for a future";
      case DISK -> "waits for the disk";
      case GROUP -> "waits for its replica group";
      case ENDED -> "last waited";
    };
  }
}
