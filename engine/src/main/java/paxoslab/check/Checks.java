package paxoslab.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.check.ballots.BallotBook;
import paxoslab.check.paxos.PaxosChecks;
import paxoslab.check.restart.CrashExplainer;
import paxoslab.check.store.StoreChecks;
import paxoslab.rules.RuleEntry;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/**
 * The rules that a trace alone can decide, watching one run. Feed it each event in order, then end
 * it.
 *
 * <pre>{@code
 * Checks checks = new Checks(trace.header(), findings::add);
 * trace.events().forEach(checks::on);
 * checks.end();
 * }</pre>
 */
public final class Checks {
  private final BallotBook book;
  private final PaxosChecks paxos;
  private final ClaimCheck claims;
  private long configurations;
  private final @Nullable StoreChecks store;

  /** In other labs only {@link #groups} can break a rule of Paxos. */
  private final boolean isPaxos;

  /** One for each Paxos on which servers of such a lab stand. */
  private final List<GroupChecks> groups;

  /**
   * Checks for one run.
   *
   * @param header the run's header: who takes part
   * @param to gets each finding as it shows; one for a rule and instance at most
   */
  public Checks(Header header, Consumer<Finding> to) {
    groups = header.groups().stream().map(group -> new GroupChecks(header, group, to)).toList();
    book = new BallotBook(header);
    // They name the crash and the lost write by which a peer went back on its word.
    CrashExplainer lives = new CrashExplainer(header, book.events, book.run);
    Consumer<Finding> sink = finding -> to.accept(lives.addCause(finding));
    isPaxos = header.lab().isEmpty();
    store =
        isPaxos && StoreChecks.hasClients(header)
            ? new StoreChecks(header, book.run, sink, more -> configurations += more)
            : null;
    paxos = new PaxosChecks(book, sink);
    claims = new ClaimCheck(header, to);
  }

  public BallotBook book() {
    return book;
  }

  /** The configurations that part B's linearizability checks have examined so far. */
  public long configurations() {
    return configurations;
  }

  public List<RuleEntry> rules() {
    return paxos.rules();
  }

  public void on(TraceEvent event) {
    claims.on(event);
    if (!isPaxos) {
      for (int i = 0; i < groups.size(); i++) {
        groups.get(i).on(event);
      }
      return;
    }
    book.see(event);
    if (store != null) {
      store.on(event);
    }
    paxos.on(event);
  }

  /**
   * All turns are complete: reports peers that still don't believe a decision, though nobody tells
   * them anything new. Only the program that runs the peers knows that; a recorded run may have
   * ended before they were asked.
   */
  public void settled() {
    groups.forEach(group -> group.settled());
    paxos.settled();
  }

  /** The run is over: reports what only silence could show. Once, after the last event. */
  public void end() {
    groups.forEach(group -> group.end());
    paxos.end();
    endStore();
  }

  /** Checks only the results of part B's clients, some of which may still be waiting. */
  public void endStore() {
    if (store != null) {
      store.end();
    }
  }

  /** All findings of a recorded run, in the order in which they show. */
  public static List<Finding> run(Trace trace) {
    List<Finding> findings = new ArrayList<>();
    Checks checks = new Checks(trace.header(), findings::add);
    trace.events().forEach(checks::on);
    checks.end();
    return findings;
  }
}
