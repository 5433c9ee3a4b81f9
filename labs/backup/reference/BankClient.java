package backup.reference;

import backup.api.DepositArgs;
import backup.api.DepositReply;
import backup.api.Teller;
import backup.api.ViewArgs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import paxoslab.api.Env;

/** The reference client. It keeps using the same primary until a request fails. */
public class BankClient implements Teller {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final List<String> servers;
  private final int me;
  private final Env env;
  private String primary = "";
  private int operations;

  public BankClient(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
  }

  @Override
  public int deposit(String account, int amount) {
    DepositArgs request = new DepositArgs(me, ++operations, account, amount);
    while (true) {
      if (!primary.isEmpty()) {
        Optional<DepositReply> reply = env.call(primary, request).await();
        if (reply.isPresent() && reply.get().ok()) {
          return reply.get().balance();
        }
      }
      // If the view service doesn't reply, the old primary may still be the right one.
      env.call(servers.get(0), new ViewArgs())
          .await()
          .ifPresent(reply -> primary = reply.view().primary());
      env.sleep(PAUSE);
    }
  }
}
