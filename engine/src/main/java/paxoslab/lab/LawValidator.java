package paxoslab.lab;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import paxoslab.rules.LabRules;
import paxoslab.solution.SolutionException;

/** Validates the invariants that a lab declares, before the first run. */
final class LawValidator {
  private LawValidator() {}

  /**
   * Checks the invariants of a lab.
   *
   * @param displayPath the lab's folder, for error messages
   * @throws SolutionException if an invariant is invalid
   */
  static void check(String displayPath, Lab lab) {
    List<Law> laws = lab.laws();
    // An author may return null despite the annotations.
    if (Objects.isNull(laws) || laws.stream().anyMatch(Objects::isNull)) {
      throw new SolutionException(displayPath + ": laws() must not be null, and none of its laws");
    }
    Set<String> ids = new HashSet<>();
    for (Law law : laws) {
      String id = law.rule().id();
      if (!id.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
        throw invalidLaw(displayPath, id, "its id must be words in lower case, as in one-vote");
      } else if (LabRules.isReserved(id)) {
        throw invalidLaw(displayPath, id, "each lab has a rule with this id; choose another one");
      } else if (!ids.add(id)) {
        throw invalidLaw(displayPath, id, "two laws have this id");
      } else if (law.clauses.isEmpty() && law.restartChecks.isEmpty()) {
        throw invalidLaw(
            displayPath, id, "it checks nothing; add sends, receives, answers or another moment");
      }
    }
    if (!laws.isEmpty() && lab.laws().stream().anyMatch(laws::contains)) {
      throw new SolutionException(
          displayPath
              + ": laws() returns the same law twice; make each law in it, because a law may"
              + " remember what it has seen of one run");
    }
  }

  private static SolutionException invalidLaw(String displayPath, String id, String reason) {
    return new SolutionException("%s: law \"%s\": %s".formatted(displayPath, id, reason));
  }
}
