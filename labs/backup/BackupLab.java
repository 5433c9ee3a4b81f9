package backup;

import backup.api.Bank;
import backup.api.CopyArgs;
import backup.api.CopyReply;
import backup.api.DepositArgs;
import backup.api.PingArgs;
import backup.api.PingReply;
import backup.api.Teller;
import backup.api.View;
import backup.api.ViewReply;
import backup.api.ViewService;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.lab.Lab;
import paxoslab.lab.Law;
import paxoslab.lab.Role;
import paxoslab.lab.SwarmExtra;

/**
 * Declares the primary-backup lab: a bank on a primary and a backup, with a view service.
 *
 * <p>The string templates label messages and state in diagrams and reports. {@code {name}} inserts
 * a record's field, and the text after {@code |} is used instead if a field is empty or 0.
 */
public final class BackupLab implements Lab {
  @Override
  public List<Role> servers() {
    return List.of(Role.one("ViewServer", ViewService.class), new Role("BankServer", Bank.class));
  }

  @Override
  public Role client() {
    return new Role("BankClient", Teller.class);
  }

  @Override
  public Record model() {
    return new Balances(Map.of());
  }

  @Override
  public Set<SwarmExtra> swarmExtras() {
    return Set.of(SwarmExtra.values());
  }

  @Override
  public List<Law> laws() {
    return BackupLaws.all();
  }

  @Override
  public Map<Class<? extends Record>, String> words() {
    return Map.of(
        View.class, "view {number}",
        PingArgs.class, "ping, ready for view {ready} | ping",
        DepositArgs.class, "deposit({account}, {amount})",
        CopyArgs.class, "balance {accounts.balance}, done: {done.opId}");
  }

  @Override
  public Map<Class<? extends Record>, String> reportWords() {
    return Map.of(
        CopyArgs.class,
        "state (balance {accounts.balance}, applied opId {done.opId}) | state (no accounts)",
        CopyReply.class,
        "acknowledged",
        PingReply.class,
        "current view {view.number}, primary {view.primary}, {view} | current view {view.number}, no primary, {view}",
        ViewReply.class,
        "view {view.number}, primary {view.primary}, {view} | view {view.number}, no primary, {view}",
        // This label ends the two above. They can't also test for a backup themselves, because a
        // label has only one alternative.
        View.class,
        "backup {backup} | no backup");
  }

  @Override
  public Map<Class<? extends Record>, String> leaders() {
    return Map.of(View.class, "{primary} is primary of view {number}");
  }

  @Override
  public List<String> fields() {
    return List.of("primary {view.primary}", "backup {view.backup}", "balances {balances}");
  }

  /** The sequential model of the bank, for the linearizability check. */
  record Balances(Map<String, Integer> all) {
    After deposit(String account, int amount) {
      Map<String, Integer> next = new TreeMap<>(all);
      int balance = next.merge(account, amount, Integer::sum);
      return After.of(new Balances(next), balance);
    }
  }
}
