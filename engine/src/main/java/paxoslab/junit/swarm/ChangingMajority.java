package paxoslab.junit.swarm;

import java.util.ArrayDeque;
import java.util.List;
import paxoslab.sim.Choices;
import paxoslab.sim.Message;
import paxoslab.sim.Rule;
import paxoslab.sim.Verdict;

/**
 * Connects another bare majority of a group after every few replies. A fault that lasts for a time
 * seldom begins between two steps of an operation; these always do. Clients reach all servers.
 *
 * <p>Only the resulting losses and crashes are recorded, so a shrunk run can drop each separately.
 */
final class ChangingMajority implements Rule {
  /** After a change, no server may reach another until about this many messages are lost. */
  private static final int MESSAGES_PER_BLACKOUT = 5;

  private final List<Integer> group;
  private final List<Integer> crashing;
  private final SwarmRandom random;
  private final int repliesPerChange;
  private final boolean hasBlackouts;

  /** The disconnected servers; the first has been away longest. */
  private final ArrayDeque<Integer> away;

  private boolean blackout;

  /**
   * A rule for one cycle.
   *
   * @param crashing the servers that may crash, and restart immediately, at a change
   */
  ChangingMajority(List<Integer> group, List<Integer> crashing, SwarmRandom random) {
    this.group = group;
    this.crashing = random.onceIn(2) ? crashing : List.of();
    this.random = random;
    this.repliesPerChange = Math.max(2, group.size() - 1);
    this.hasBlackouts = !random.onceIn(3);
    this.away = new ArrayDeque<>(random.some(group, Math.max(1, (group.size() - 1) / 2)));
  }

  @Override
  public Verdict judge(Message m, Choices choices) {
    if (!group.contains(m.from()) || !group.contains(m.to())) {
      return Verdict.PASS;
    }
    boolean lost = blackout || away.contains(m.from()) || away.contains(m.to());
    boolean changes = !lost && m.reply() && random.onceIn(repliesPerChange);
    boolean crashes = changes && crashing.contains(m.from()) && random.onceIn(2);
    if (changes) {
      away.remove();
      away.add(random.onceIn(2) ? m.from() : m.to());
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
