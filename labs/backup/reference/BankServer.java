package backup.reference;

import backup.api.Bank;
import backup.api.CopyArgs;
import backup.api.CopyArgs.Account;
import backup.api.CopyArgs.Done;
import backup.api.CopyReply;
import backup.api.DepositArgs;
import backup.api.DepositReply;
import backup.api.PingArgs;
import backup.api.PingReply;
import backup.api.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import paxoslab.api.Env;

/**
 * The reference bank server. The primary replies only after its backup has the state, even for a
 * read. A backup that rejects the state knows of a later view, which may have another primary.
 */
public class BankServer implements Bank {
  private static final Duration BETWEEN_PINGS = Duration.ofMillis(250);

  private final String name;
  private final String viewService;
  private final Env env;
  private final Map<String, Integer> balances = new TreeMap<>();
  private final Map<Integer, Done> latest = new TreeMap<>();
  private View view = new View(0, "", "");
  private int ready;

  /** The view and version of the state. A transfer replaces only an older state. */
  private int stateView;

  private int version;

  public BankServer(List<String> servers, int me, Env env) {
    this.name = servers.get(me);
    this.viewService = servers.get(0);
    this.env = env;
    env.spawn(this::ping);
  }

  private void ping() {
    while (true) {
      env.call(viewService, new PingArgs(name, ready)).thenAccept(this::learn);
      env.sleep(BETWEEN_PINGS);
    }
  }

  private void learn(PingReply reply) {
    if (reply.view().number() > view.number()) {
      view = reply.view();
      env.spawn(this::prepare);
    }
  }

  /** Sends a new backup all accounts. Only then may the view service promote it. */
  private void prepare() {
    int number = view.number();
    if (isPrimary() && backupKnows()) {
      ready = Math.max(ready, number);
    }
  }

  /** A state transfer may reveal a later view before the view service does. */
  private boolean isPrimary() {
    return view.primary().equals(name) && stateView <= view.number();
  }

  @Override
  public DepositReply deposit(DepositArgs args) {
    if (!isPrimary()) {
      return new DepositReply(false, 0);
    }
    Done done = latest.get(args.clientId());
    if (done == null || args.opId() > done.opId()) {
      int balance = balances.merge(args.account(), args.amount(), Integer::sum);
      done = new Done(args.clientId(), args.opId(), balance);
      latest.put(args.clientId(), done);
      version++;
    }
    return backupKnows() ? new DepositReply(true, done.balance()) : new DepositReply(false, 0);
  }

  /** Sends the current state to the backup. False if it is rejected or the view ends first. */
  private boolean backupKnows() {
    View now = view;
    while (view == now) {
      if (now.backup().isEmpty()) {
        return true;
      }
      Optional<CopyReply> reply = env.call(now.backup(), copy(now)).await();
      if (reply.isPresent()) {
        return reply.get().ok();
      }
    }
    return false;
  }

  private CopyArgs copy(View now) {
    List<Account> accounts = new ArrayList<>();
    balances.forEach((account, balance) -> accounts.add(new Account(account, balance)));
    return new CopyArgs(now.number(), version, accounts, List.copyOf(latest.values()));
  }

  @Override
  public CopyReply copy(CopyArgs args) {
    if (args.view() < view.number() || args.view() < stateView) {
      return new CopyReply(false);
    }
    if (args.view() > stateView || args.version() > version) {
      balances.clear();
      args.accounts().forEach(account -> balances.put(account.name(), account.balance()));
      latest.clear();
      args.done().forEach(done -> latest.put(done.clientId(), done));
      stateView = args.view();
      version = args.version();
    }
    return new CopyReply(true);
  }
}
