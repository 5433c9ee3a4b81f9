package paxoslab.course.grading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.results.GradeResult.Failing;
import paxoslab.course.results.GradeResult.FailureReport;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.rubric.SeedKind;
import paxoslab.diagnose.Hints;
import paxoslab.localize.BugKey;
import paxoslab.report.CodeLines;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.RunAgain;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;

/**
 * Converts test results to their saved form, and writes a trace and diagrams for each distinct bug.
 */
final class FailureFiles {
  /** Only a message flood produces a longer trace, and drawing it would stall the grader. */
  private static final int MAX_DRAWN_EVENTS = 20_000;

  /** The size limit of a compressed trace, in bytes, so that 200 students don't fill a disk. */
  private static final long LONGEST_TRACE = 2_000_000;

  private static final String NO_TRACE =
      "  No trace is stored, because even an abbreviated one exceeds %d MB.\n"
          .formatted(LONGEST_TRACE / 1_000_000);

  /**
   * Rules whose violations only the peers' process can observe. A hostile peer could suppress the
   * report, so the grader has only that process's attestation that they held.
   */
  private static final Set<String> ATTESTED =
      Set.of(
          Rules.VALUES_RELEASED.id(),
          LabRules.MEMORY_RELEASED.id(),
          LabRules.SAVE_RESTORE.id(),
          HostRules.LOCK_HELD_WHILE_WAITING.id(),
          HostRules.TASK_LEAK.id(),
          HostRules.HANDLER_DEADLOCK.id());

  private final Path folder;
  private final GradedPart graded;
  private final Map<String, String> sources;
  private final Optional<DiagramMaker> diagrams = DiagramMaker.find();

  /** The label of the first test part that hit each bug, keyed by the violation in the full run. */
  private final Map<List<String>, String> found = new HashMap<>();

  /**
   * As {@link #found}, but keyed by the reported violation. Full runs may differ yet shrink to the
   * same one.
   */
  private final Map<List<String>, String> reported = new HashMap<>();

  /**
   * Creates the writer for one submission.
   *
   * @param sources the submission's source texts by file name
   */
  FailureFiles(Path folder, GradedPart graded, Map<String, String> sources) {
    this.folder = folder;
    this.graded = graded;
    this.sources = sources;
  }

  PartResult describe(LessonResult result, SeedKind part) {
    LessonMethod lesson = result.lesson();
    Stream<SeedRun> failed = result.runs().stream().filter(run -> !run.passed());
    Stream<Finding> advice = result.runs().stream().flatMap(run -> run.advice().stream());
    return new PartResult(
        lesson.id(),
        lesson.title(),
        lesson.topic(),
        part,
        lesson.points(),
        result.earned(),
        result.passed(),
        result.runs().stream().map(SeedRun::seed).toList(),
        failed.map(SeedRun::seed).toList(),
        result.passed() ? null : failing(result, part.label(lesson.id())),
        advice.map(Finding::rule).distinct().sorted().toList(),
        lesson.attested(),
        lesson.topicTitle());
  }

  private Failing failing(LessonResult result, String label) {
    SeedRun run = result.firstFailure().orElseThrow();
    Trace reported = result.told().orElseThrow();
    Finding raw = run.failure().orElseThrow();
    Finding finding = reported.failure().orElse(raw);
    String first = firstAlike(raw, finding, label);
    try {
      return new Failing(
          finding.rule(),
          finding.severity().name().toLowerCase(Locale.ROOT),
          finding.text(),
          finding.line(),
          run.seed(),
          first,
          first == null ? writeReport(result, run, reported) : null,
          ATTESTED.contains(finding.rule()),
          finding.cause(),
          finding.law() == null ? null : finding.law().sentence());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The earlier test part that failed because of the same bug; null if this is the first. */
  private @Nullable String firstAlike(Finding raw, Finding shown, String label) {
    List<String> violation = BugKey.of(raw);
    if (!found.containsKey(violation)) {
      // Saved results lack a violation's facts, so violations of a lab's invariant are grouped
      // here.
      boolean ofLaw = shown.law() != null && shown.kind() != Finding.Kind.EXPECTATION;
      List<String> bug = ofLaw ? List.of(shown.facts().key()) : BugKey.of(shown);
      found.put(violation, reported.computeIfAbsent(bug, k -> label));
    }
    String first = found.get(violation);
    return label.equals(first) ? null : first;
  }

  private FailureReport writeReport(LessonResult result, SeedRun run, Trace trace)
      throws IOException {
    String name = result.lesson().id() + "-" + run.seed();
    if (trace.events().isEmpty()) {
      return new FailureReport(blocks(result, null), null, null, null);
    }
    String file = name + ".jsonl.gz";
    if (!TraceWriter.writeWithin(folder.resolve(file), trace, LONGEST_TRACE)) {
      Map<String, String> blocks = blocks(result, null);
      blocks.replaceAll((level, block) -> block + NO_TRACE);
      return new FailureReport(blocks, null, null, null);
    }
    if (diagrams.isEmpty() || trace.events().size() > MAX_DRAWN_EVENTS) {
      return new FailureReport(blocks(result, file), file, null, null);
    }
    // A diagram shows the trace's first finding, so drop any warnings before the violation.
    List<Finding> violation = trace.failure().stream().toList();
    Trace shown = new Trace(trace.header(), trace.choices(), trace.events(), violation);
    // Draw only shrunk runs, because a diagram of thousands of messages is unreadable.
    String svg = result.shortest() == null ? null : diagrams.get().svg(shown);
    String story = diagrams.get().story(shown, sources).orElse(null);
    return new FailureReport(
        blocks(result, file), file, textFile(name + ".svg", svg), textFile(name + ".html", story));
  }

  /**
   * The failure report at each hint level. Its commands assume that the reader has saved the trace
   * in the project's directory.
   */
  private Map<String, String> blocks(LessonResult result, @Nullable String trace) {
    RunAgain again = new RunAgain(folder, folder, "skeleton", null, !graded.isOnOtherPeers());
    Map<String, String> blocks = new LinkedHashMap<>();
    for (Hints level : Hints.values()) {
      Function<LessonMethod, Optional<Path>> traces =
          lesson -> Optional.ofNullable(trace).map(folder::resolve);
      Report report = new Report(Palette.PLAIN, again, traces, level, CodeLines.NONE);
      blocks.put(level.toString(), report.failure(result).strip() + "\n");
    }
    return blocks;
  }

  private @Nullable String textFile(String name, @Nullable String text) throws IOException {
    if (text == null) {
      return null;
    }
    Files.writeString(folder.resolve(name), text);
    return name;
  }
}
