package paxoslab.junit.swarm;

import java.util.ArrayDeque;
import java.util.List;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/**
 * A network fault that connects only the smallest majority of a group, and swaps one of its members
 * after every few replies. Because replies trigger the changes, they fall between two steps of an
 * operation, which timed faults seldom do. Clients reach all servers.
 *
 * <p>The trace records each resulting loss and crash separately, so shrinking can remove any of
 * them.
 */
final class ChangingMajority implements Rule {
  /**
   * The mean number of lost messages in a blackout, which may follow a change and cuts all links in
   * the group.
   */
  private static final int MESSAGES_PER_BLACKOUT = 5;

  private final List<Integer> group;
  private final List<Integer> crashable;
  private final SwarmRandom random;
  private final int repliesPerChange;
  private final boolean hasBlackouts;

  /** The disconnected servers; the first has been away longest. */
  private final ArrayDeque<Integer> disconnected;

  private boolean blackout;

  /**
   * A rule for one cycle.
   *
   * @param crashable the servers that may crash, and restart immediately, at a change
   */
  ChangingMajority(List<Integer> group, List<Integer> crashable, SwarmRandom random) {
    this.group = group;
    this.crashable = random.onceIn(2) ? crashable : List.of();
    this.random = random;
    this.repliesPerChange = Math.max(2, group.size() - 1);
    this.hasBlackouts = !random.onceIn(3);
    this.disconnected = new ArrayDeque<>(random.sample(group, Math.max(1, (group.size() - 1) / 2)));
  }

  @Override
  public Verdict judge(Message m, Choices choices) {
    if (!group.contains(m.from()) || !group.contains(m.to())) {
      return Verdict.PASS;
    }
    boolean lost = blackout || disconnected.contains(m.from()) || disconnected.contains(m.to());
    boolean changes = !lost && m.reply() && random.onceIn(repliesPerChange);
    boolean crashes = changes && crashable.contains(m.from()) && random.onceIn(2);
    if (changes) {
      disconnected.remove();
      disconnected.add(random.onceIn(2) ? m.from() : m.to());
      blackout = hasBlackouts && random.onceIn(2);
    } else if (blackout) {
      blackout = !random.onceIn(MESSAGES_PER_BLACKOUT);
    }
    if (choices.happensIf("drop-minority", m, lost)) {
      return Verdict.DROP;
    }
    return choices.happensIf("crash-at-change", m, crashes) ? new Verdict.Crash(1) : Verdict.PASS;
  }
}
