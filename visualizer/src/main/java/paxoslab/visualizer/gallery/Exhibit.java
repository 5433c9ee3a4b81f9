package paxoslab.visualizer.gallery;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.Scope;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.StoreRules;
import paxoslab.solution.SolutionFinder;

/**
 * Describes one of the built-in Paxos runs for lectures. The README in {@link #FOLDER} explains
 * each.
 *
 * @param name the base name of its files, starting with its number
 * @param duel the size of the search that found this run, in which buggy proposers compete until
 *     two peers disagree; null if a scenario in {@link ExhibitScenes} produces the run
 * @param violatedRule the id of the rule that a seeded bug violates; empty for none
 * @param solutionName the name of the solution that the peers run, before any bug is seeded. It is
 *     a reference solution, or the folder of a simpler protocol that leads up to Paxos
 */
record Exhibit(
    String name, String title, @Nullable Scope duel, String violatedRule, String solutionName) {
  /** The gallery's folder, relative to the project root. */
  static final String FOLDER = "docs/gallery";

  private static final String REFERENCE = "reference";
  private static final String DURABLE = SolutionFinder.DURABLE;

  static Exhibit correct(String name, String title) {
    return new Exhibit(name, title, null, "", REFERENCE);
  }

  private static Exhibit buggy(String name, String title, RuleEntry violatedRule, String peers) {
    return new Exhibit(name, title, null, violatedRule.id(), peers);
  }

  private static Exhibit duel(String name, String title, int peers, int proposers) {
    Scope duel = new Scope(peers, proposers, 0);
    return new Exhibit(name, title, duel, Rules.AGREEMENT.id(), REFERENCE);
  }

  private static Exhibit beforePaxos(String name, String title, String peers) {
    return new Exhibit(name, title, null, "", peers);
  }

  /** The first part of its name, such as {@code 03}, which is the scenario of its trace. */
  String number() {
    return name.substring(0, name.indexOf('-'));
  }

  /** False for the simpler protocols that lead up to Paxos, to which its rules don't apply. */
  boolean isPaxos() {
    return solutionName.equals(REFERENCE) || solutionName.equals(DURABLE);
  }

  /** True if the run uses a solution with a seeded bug. */
  boolean hasSeededBug() {
    return !violatedRule.isEmpty();
  }

  /** All exhibits, by name. {@code LabContents} has the order of the lectures. */
  static final List<Exhibit> ALL =
      List.of(
          beforePaxos("00a-one-server", "One server decides", "one-acceptor"),
          beforePaxos("00b-majority", "A majority decides", "all-accept"),
          beforePaxos("00c-split-vote", "Why ballots", "all-accept"),
          correct("01-one-proposer", "One proposer"),
          correct("02-adoption", "Two proposers: the second adopts the first one's value"),
          duel("03-why-promises", "Why promises", 3, 2),
          duel("04-why-the-highest", "Why the value of the highest ballot", 3, 3),
          correct("04b-no-other-rule", "Why the highest ballot always works"),
          correct("05-duel", "Duelling proposers, and backoff"),
          correct("06-lost-reply", "A reply is lost after the request was executed"),
          correct("07-partition", "Partition: a minority waits, and learns after the heal"),
          correct("08-late-accept", "An accept that comes late"),
          correct("09-forgetting", "Forgetting, and a straggler"),
          duel("10-why-a-majority", "Why a majority, and not half", 4, 2),
          correct("11-out-of-order", "Instances are decided in any order"),
          correct("12-stopped-peer", "A stopped peer freezes min"),
          correct("12b-whole-algorithm", "The whole algorithm"),
          correct("13-race", "A store: two clients race for one instance"),
          correct("14-another-server", "A store: a retry at another server is executed once"),
          correct("15-minority", "A store: a minority stalls while the majority continues"),
          buggy(
              "16-stale-get",
              "A store: a get from local state is not linearizable",
              StoreRules.KV_LINEARIZABLE,
              REFERENCE),
          new Exhibit(
              "17-all-crash", "All peers crash, and the decision survives", null, "", DURABLE),
          buggy(
              "18-early-reply",
              "A reply that leaves before its sync ends",
              Rules.PROMISE_HONEST,
              DURABLE));
}
