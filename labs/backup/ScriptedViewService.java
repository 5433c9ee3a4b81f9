package backup;

import backup.api.DepositArgs;
import backup.api.PingArgs;
import backup.api.PingReply;
import backup.api.View;
import backup.api.ViewArgs;
import backup.api.ViewReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import paxoslab.junit.HonestServer;
import paxoslab.junit.Service;
import paxoslab.sim.Message;
import paxoslab.sim.Verdict;

/**
 * A scripted view service for testing the student's bank servers. It follows the handout's rules on
 * view changes, but has no clock, so it may consider any server dead.
 */
public final class ScriptedViewService implements HonestServer {
  private static final int MAX_PLANNED_CHANGES = 4;

  /** The bank servers that are known so far. */
  private final List<String> servers = new ArrayList<>();

  private View view;
  private boolean primaryIsReady;

  private enum ViewRole {
    PRIMARY,
    BACKUP
  }

  /**
   * A planned view change, in which one server is considered dead.
   *
   * @param dead the role of that server
   * @param backupChoice selects the next backup: an index, with wraparound, into the idle servers
   *     followed by "no backup"
   */
  private record PlannedChange(ViewRole dead, int backupChoice) {}

  /** The planned view changes. Each happens as soon as the primary is ready. */
  private final Deque<PlannedChange> plannedChanges = new ArrayDeque<>();

  /** Continues from a view with a primary and no backup. */
  public ScriptedViewService(int number, String primary) {
    view = new View(number, primary, "");
    servers.add(primary);
  }

  @Override
  public @Nullable Record answer(Record request) {
    if (request instanceof PingArgs ping) {
      if (!servers.contains(ping.server())) {
        servers.add(ping.server());
      }
      primaryIsReady |= ping.server().equals(view.primary()) && ping.ready() == view.number();
      changeViewIfDue();
      return new PingReply(view);
    }
    return request instanceof ViewArgs ? new ViewReply(view) : null;
  }

  @Override
  public void act(Random random) {
    if (plannedChanges.size() < MAX_PLANNED_CHANGES) {
      ViewRole dead = random.nextInt(4) > 0 ? ViewRole.PRIMARY : ViewRole.BACKUP;
      plannedChanges.add(new PlannedChange(dead, random.nextInt(Integer.MAX_VALUE)));
    }
  }

  /** Plans a view change that makes an idle server the backup. */
  public void replaceBackup() {
    plannedChanges.add(new PlannedChange(ViewRole.BACKUP, /* backupChoice= */ 0));
  }

  /** Plans a view change that promotes the backup. */
  public void replacePrimary() {
    plannedChanges.add(new PlannedChange(ViewRole.PRIMARY, /* backupChoice= */ 0));
  }

  /**
   * Drops deposits to the backup, which may still believe that it is the primary. The handout
   * doesn't require a server to learn a view from a state transfer, so that must not cost points.
   */
  public Verdict shieldBackup(Message message, Service<?> bank) {
    boolean isDepositToBackup =
        !message.reply()
            && message.is(DepositArgs.class)
            && bank.name(message.to()).equals(view.backup());
    return isDepositToBackup ? Verdict.DROP : Verdict.PASS;
  }

  private void changeViewIfDue() {
    List<String> idle = new ArrayList<>(servers);
    idle.removeAll(List.of(view.primary(), view.backup()));
    if (primaryIsReady && view.backup().isEmpty() && !idle.isEmpty()) {
      startView(view.primary(), idle.get(view.number() % idle.size()));
    } else if (primaryIsReady && !view.backup().isEmpty() && !plannedChanges.isEmpty()) {
      PlannedChange change = plannedChanges.remove();
      idle.add(""); // In a view, this means "no backup".
      startView(
          change.dead() == ViewRole.PRIMARY ? view.backup() : view.primary(),
          idle.get(change.backupChoice() % idle.size()));
    }
  }

  private void startView(String primary, String backup) {
    view = new View(view.number() + 1, primary, backup);
    primaryIsReady = false;
  }
}
