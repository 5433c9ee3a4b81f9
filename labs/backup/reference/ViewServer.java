package backup.reference;

import backup.api.PingArgs;
import backup.api.PingReply;
import backup.api.View;
import backup.api.ViewArgs;
import backup.api.ViewReply;
import backup.api.ViewService;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.api.Env;

/**
 * The reference view service. It changes the view only after the primary has reported ready,
 * because only then does the backup have all accounts.
 */
public class ViewServer implements ViewService {
  private static final Duration SILENCE = Duration.ofSeconds(2);

  private final Env env;
  private final Map<String, Duration> heard = new LinkedHashMap<>();
  private View view = new View(0, "", "");
  private boolean ready;

  public ViewServer(List<String> servers, int me, Env env) {
    this.env = env;
  }

  @Override
  public PingReply ping(PingArgs args) {
    heard.put(args.server(), env.now());
    if (args.server().equals(view.primary()) && args.ready() == view.number()) {
      ready = true;
    }
    change();
    return new PingReply(view);
  }

  @Override
  public ViewReply view(ViewArgs args) {
    return new ViewReply(view);
  }

  private void change() {
    if (view.number() == 0) {
      begin(heard.keySet().iterator().next(), "");
    } else if (ready && !isAlive(view.primary())) {
      if (isAlive(view.backup())) {
        begin(view.backup(), idle());
      }
    } else if (ready && !isAlive(view.backup())) {
      String next = idle();
      if (!next.equals(view.backup())) {
        begin(view.primary(), next);
      }
    }
  }

  private void begin(String primary, String backup) {
    view = new View(view.number() + 1, primary, backup);
    ready = false;
  }

  private boolean isAlive(String server) {
    Duration last = heard.get(server);
    return last != null && env.now().minus(last).compareTo(SILENCE) < 0;
  }

  /** A live server that is neither primary nor backup; "" if there is none. */
  private String idle() {
    for (String server : heard.keySet()) {
      if (isAlive(server) && !server.equals(view.primary()) && !server.equals(view.backup())) {
        return server;
      }
    }
    return "";
  }
}
