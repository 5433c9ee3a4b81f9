package paxoslab.course.results;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.report.ScoredBug;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * One bug in a graded submission. Each failed test part counts once, under the first bug that it
 * hit.
 *
 * @param parts the parts that failed because of it, in order; the first one has the report
 */
public record GradedBug(List<PartResult> parts) implements ScoredBug {
  /** Groups the failed parts by bug, in the order in which the student should fix them. */
  public static List<GradedBug> groupFailures(List<PartResult> parts) {
    Map<String, List<PartResult>> partsByBug = new LinkedHashMap<>();
    for (PartResult part : parts) {
      PartFailure failure = part.failure();
      if (failure != null) {
        String firstLabel = failure.sameAs() == null ? part.label() : failure.sameAs();
        partsByBug.computeIfAbsent(firstLabel, _ -> new ArrayList<>()).add(part);
      }
    }
    Map<String, String> topics = new LinkedHashMap<>();
    parts.forEach(part -> topics.put(part.lesson(), part.topic()));
    List<GradedBug> bugs =
        ScoredBug.merged(
            partsByBug.values().stream().map(GradedBug::new).toList(),
            (a, b) ->
                new GradedBug(
                    parts.stream()
                        .filter(part -> a.parts.contains(part) || b.parts.contains(part))
                        .toList()));
    return ScoredBug.sorted(bugs, ScoredBug.stepsByTest(topics));
  }

  public PartResult first() {
    return parts.getFirst();
  }

  /** The first part's failure, which has the bug's report. */
  public PartFailure failure() {
    return Objects.requireNonNull(first().failure());
  }

  @Override
  public Finding finding() {
    PartFailure failure = failure();
    Severity severity = Severity.valueOf(failure.severity().toUpperCase(Locale.ROOT));
    return new Finding(
            ViolatedRule.withId(failure.rule()),
            severity,
            TraceEvent.NONE,
            TraceEvent.NONE,
            failure.text(),
            List.of(),
            failure.location())
        .because(failure.cause() == null ? null : ViolationCause.withId(failure.cause()));
  }

  @Override
  public int lost() {
    return parts.stream().mapToInt(part -> part.points() - part.earned()).sum();
  }

  @Override
  public List<String> lessonIds() {
    return parts.stream().map(PartResult::lesson).distinct().toList();
  }
}
