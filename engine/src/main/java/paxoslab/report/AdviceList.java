package paxoslab.report;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.diagnose.Hints;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.util.LineWrap;

/** Code that is legal but slow or fragile: one entry a rule, whatever the number of runs. */
record AdviceList(Palette palette, Hints hints) {
  /**
   * Advice.
   *
   * @param elsewhere true in a lab other than Paxos
   */
  private record Seen(Finding first, boolean elsewhere, Set<String> lessons) {}

  String text(Grading grading) {
    Collection<Seen> seen = byRule(grading);
    if (seen.isEmpty()) {
      return "";
    }
    StringBuilder out = new StringBuilder();
    out.append('\n').append(palette.strong("Warnings, which cost no points")).append('\n');
    boolean alone = grading.results().size() == 1;
    seen.forEach(advice -> entry(out, advice, alone));
    return out.toString();
  }

  static int count(Grading grading) {
    return byRule(grading).size();
  }

  private static Collection<Seen> byRule(Grading grading) {
    Map<String, Seen> seen = new LinkedHashMap<>();
    // A law costs the lessons that are about it; there is no more to say of the others.
    Set<String> told =
        grading.mistakes().stream().map(m -> m.finding().ruleId()).collect(Collectors.toSet());
    if (grading.mistakes().stream().anyMatch(m -> m.finding().hasCause(Cause.SHARED_BALLOT))) {
      told.add(Rules.BALLOT_UNIQUE.id());
    }
    // A violated safety rule limits the points, so it is no mere warning.
    for (Grading lab : grading.byLab().values()) {
      if (lab.points() > 0) {
        told.addAll(lab.safety().violatedRules());
      }
    }
    for (LessonResult result : grading.results()) {
      for (SeedRun run : result.runs()) {
        for (Finding advice : run.advice()) {
          if (!told.contains(advice.ruleId()) && !isWhyItFailed(advice, run)) {
            boolean elsewhere = result.lesson().lab() != null;
            seen.computeIfAbsent(
                    advice.ruleId(), r -> new Seen(advice, elsewhere, new LinkedHashSet<>()))
                .lessons
                .add(result.lesson().id());
          }
        }
      }
    }
    return seen.values();
  }

  /** True if the run failed because of this advice, which has cost points then. */
  private static boolean isWhyItFailed(Finding advice, SeedRun run) {
    return run.failure()
        .filter(failure -> advice.at() == failure.at())
        .filter(failure -> failure.isCausedBy(advice))
        .isPresent();
  }

  private void entry(StringBuilder out, Seen seen, boolean alone) {
    Finding first = seen.first;

    Optional<RuleEntry> rule = first.ruleInWords().map(r -> seen.elsewhere ? r.inAnotherLab() : r);
    String sentence =
        rule.map(r -> r.sentence() + r.section(" (") + (r.handout().isEmpty() ? "" : ")"))
            .orElse("");
    // These tests checked less than their titles say, so each one is named.
    boolean namesAll = first.violates(HostRules.SHORTENED_WAIT);
    String ids = namesAll ? String.join(" ", seen.lessons) : ScoredBug.formatTestIds(seen.lessons);
    String lessons = alone ? "" : ", seen in " + ids;
    out.append("  ")
        .append(
            LineWrap.hangingIndent(
                2, CodeLines.appendLocation(hints.redact(first), first.where(), hints)))
        .append('\n');
    out.append("    ").append(LineWrap.hangingIndent(4, sentence)).append('\n');
    out.append(palette.faint("    " + LineWrap.hangingIndent(4, first.ruleId() + lessons)))
        .append('\n');
    // A law: no correct peer breaks it.
    if (rule.isPresent() && rule.get().severity() != Severity.ADVICE) {
      out.append("    It costs points only in the tests that check this behaviour.\n");
    }
  }
}
