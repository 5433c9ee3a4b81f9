package paxoslab.diagnose;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.WaitingTask;
import paxoslab.rules.HostRules;
import paxoslab.trace.VirtualTime;

/**
 * Tasks that hold their peers up: asked when something that was owed did not come.
 *
 * @param byPeer what waits at each peer; empty for a store, whose servers wait for clients, and
 *     whose handlers wait for what may never be agreed on
 * @param idle true if nothing is under way: no message and no timer
 * @param now virtual time, in microseconds
 */
public record StuckTasks(List<List<WaitingTask>> byPeer, boolean idle, long now) {
  /**
   * A task that is stuck.
   *
   * @param rule the rule that this breaks
   * @param text one sentence
   * @param where the student's line
   */
  public record Stuck(int peer, String rule, String text, @Nullable String where) {}

  /**
   * A task that certainly waits in vain: a handler that waits long, or any when nothing is under
   * way.
   */
  public Optional<Stuck> certain() {
    Optional<Stuck> handler = all(task -> task.handler() && waitsLong(task)).findFirst();
    return handler.isPresent() || !idle ? handler : all(task -> true).findFirst();
  }

  /** Another task of such a peer that may be the cause, in words that follow a sentence; or "". */
  public String suspect(IntPredicate peers) {
    return all(this::waitsLong)
        .filter(stuck -> peers.test(stuck.peer()))
        .findFirst()
        .map(stuck -> "; " + stuck.text())
        .orElse("");
  }

  private boolean waitsLong(WaitingTask task) {
    return task.plain() && VirtualTime.isLongAgo(task.sinceMicros(), now);
  }

  private Stream<Stuck> all(Predicate<WaitingTask> which) {
    return IntStream.range(0, byPeer.size())
        .boxed()
        .flatMap(peer -> byPeer.get(peer).stream().filter(which).map(task -> stuck(peer, task)));
  }

  private Stuck stuck(int peer, WaitingTask task) {
    String who = (task.handler() ? "a handler of p" : "a task of p") + peer;
    String where = task.at() == null ? "" : " at " + task.at();
    // While something is under way, a timer may be: then the future has a time to complete at.
    String text =
        idle
            ? who + " waits" + where + " for a future that will never complete"
            : who
                + " has been waiting"
                + where
                + " for "
                + VirtualTime.of(now - task.sinceMicros());
    return new Stuck(
        peer,
        (task.handler() ? HostRules.HANDLER_DEADLOCK : HostRules.STUCK).id(),
        text,
        task.at());
  }
}
