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
final class ScriptedViewService implements HonestServer {
  private static final int MAX_AHEAD = 4;

  private final List<String> servers = new ArrayList<>();
  private View view;
  private boolean ready;

  /**
   * A planned view change, in which one server is considered dead.
   *
   * @param primary true if that is the primary, false for the backup
   * @param next selects the next backup among the idle servers, or none
   */
  private record Silence(boolean primary, int next) {}

  /** The planned view changes. Each happens as soon as the primary is ready. */
  private final Deque<Silence> silences = new ArrayDeque<>();

  /** Continues from a view with a primary and no backup. */
  ScriptedViewService(int number, String primary) {
    view = new View(number, primary, "");
    servers.add(primary);
  }

  @Override
  public @Nullable Record answer(Record request) {
    if (request instanceof PingArgs ping) {
      if (!servers.contains(ping.server())) {
        servers.add(ping.server());
      }
      ready |= ping.server().equals(view.primary()) && ping.ready() == view.number();
      change();
      return new PingReply(view);
    }
    return request instanceof ViewArgs ? new ViewReply(view) : null;
  }

  @Override
  public void act(Random random) {
    if (silences.size() < MAX_AHEAD) {
      silences.add(new Silence(random.nextInt(4) > 0, random.nextInt(Integer.MAX_VALUE)));
    }
  }

  /** Plans a view change that makes an idle server the backup. */
  void replaceBackup() {
    silences.add(new Silence(false, 0));
  }

  /** Plans a view change that promotes the backup. */
  void replacePrimary() {
    silences.add(new Silence(true, 0));
  }

  /**
   * Drops deposits to the backup, which may still believe that it is the primary. The handout
   * doesn't require a server to learn a view from a state transfer, so that must not cost points.
   */
  Verdict shieldBackup(Message message, Service<?> bank) {
    boolean shielded =
        !message.reply()
            && message.is(DepositArgs.class)
            && bank.name(message.to()).equals(view.backup());
    return shielded ? Verdict.DROP : Verdict.PASS;
  }

  private void change() {
    List<String> idle = new ArrayList<>(servers);
    idle.removeAll(List.of(view.primary(), view.backup()));
    if (ready && view.backup().isEmpty() && !idle.isEmpty()) {
      begin(view.primary(), idle.get(view.number() % idle.size()));
    } else if (ready && !view.backup().isEmpty() && !silences.isEmpty()) {
      Silence silence = silences.remove();
      idle.add("");
      begin(
          silence.primary() ? view.backup() : view.primary(),
          idle.get(silence.next() % idle.size()));
    }
  }

  private void begin(String primary, String backup) {
    view = new View(view.number() + 1, primary, backup);
    ready = false;
  }
}
