package paxoslab.intake;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides which of a submission's sources form the solution. A source that has an {@linkplain
 * CandidateSource#exclusionReason exclusion reason}, such as the student's own test, is included
 * only if the lab asks for its file name, or an included source mentions one of its types.
 */
final class SourceSelection {
  private final SourceSpec spec;

  /** The skipped sources by path, with the reasons. */
  final Map<String, String> leftOut = new TreeMap<>();

  /** The sources that haven't been included so far, sorted by path. */
  private final List<CandidateSource> remaining;

  /** The sources included so far, by file name in lower case. */
  private final Map<String, CandidateSource> includedByName = new LinkedHashMap<>();

  /** The final choice, sorted by file name. */
  private final List<CandidateSource> chosen = new ArrayList<>();

  /**
   * Chooses among sources.
   *
   * @throws RejectedSubmissionException if the choice is ambiguous, or the main source needs a
   *     missing library
   */
  SourceSelection(List<CandidateSource> candidates, SourceSpec spec) {
    this.spec = spec;
    remaining = new ArrayList<>(candidates);
    remaining.sort(Comparator.comparing(CandidateSource::path));
    includeIf(
        source -> source.exclusionReason() == null || spec.files().contains(source.fileName()));
    boolean includedMore = true;
    while (includedMore) {
      includedMore = includeIf(this::isMentionedByIncludedSource);
    }
    for (CandidateSource source : remaining) {
      leftOut.put(source.path(), Objects.requireNonNull(source.exclusionReason()));
    }
    includedByName.values().stream()
        .sorted(Comparator.comparing(CandidateSource::fileName))
        .forEach(chosen::add);
    // If another file has such an import, the compiler reports it to the labs that need the file.
    mainAndMentionedSources().forEach(this::requireAvailableImports);
  }

  private List<CandidateSource> mainAndMentionedSources() {
    List<CandidateSource> reached = new ArrayList<>(chosen.stream().filter(spec::isMain).toList());
    for (int i = 0; i < reached.size(); i++) {
      for (CandidateSource source : chosen) {
        if (reached.get(i).outline().mentions(source.outline()) && !reached.contains(source)) {
          reached.add(source);
        }
      }
    }
    return reached;
  }

  private boolean isMentionedByIncludedSource(CandidateSource source) {
    return includedByName.values().stream()
        .anyMatch(included -> included.outline().mentions(source.outline()));
  }

  /** Includes the remaining sources that meet a condition, and returns true if there were any. */
  private boolean includeIf(Predicate<CandidateSource> condition) {
    List<CandidateSource> matching = remaining.stream().filter(condition).toList();
    remaining.removeAll(matching);
    matching.forEach(this::include);
    return !matching.isEmpty();
  }

  /** Includes a source. If its file name is taken, it must be an identical copy, and is skipped. */
  private void include(CandidateSource candidate) {
    CandidateSource other =
        includedByName.putIfAbsent(Intake.foldCase(candidate.fileName()), candidate);
    if (other == null) {
      return;
    }
    String bothPaths = Printable.escape(other.path()) + ", " + Printable.escape(candidate.path());
    if (!other.fileName().equals(candidate.fileName())) {
      throw new RejectedSubmissionException(
          "two files whose names differ only in case: " + bothPaths + "; rename one");
    } else if (!sameLines(other.text(), candidate.text())) {
      throw new RejectedSubmissionException(
          "two files %s of package %s: %s; leave one out"
              .formatted(candidate.fileName(), spec.packageName(), bothPaths));
    }
    leftOut.put(candidate.path(), "the same as " + Printable.escape(other.path()));
  }

  private static boolean sameLines(String text, String other) {
    return text.replace("\r\n", "\n").equals(other.replace("\r\n", "\n"));
  }

  private void requireAvailableImports(CandidateSource candidate) {
    if (candidate.unavailableImport().isPresent()) {
      JavaOutline.Import missing = candidate.unavailableImport().get();
      throw new RejectedSubmissionException(
          "%s:%d imports %s, which the grader doesn't have; %sremove the import and what uses it; if the class is yours, move it to package %s"
              .formatted(
                  Printable.escape(candidate.path()),
                  missing.line(),
                  Printable.escape(missing.name()),
                  spec.files().contains(candidate.fileName()) ? "" : "leave the file out, or ",
                  spec.packageName()));
    }
  }

  List<SourceFile> sources() {
    return chosen.stream()
        .map(source -> new SourceFile(source.path(), source.fileName(), source.text()))
        .toList();
  }

  /** Notes on included sources that were adjusted. */
  List<LeftOut> notes() {
    return chosen.stream()
        .filter(source -> !source.adjustments().isEmpty())
        .map(source ->
            LeftOut.adjusted(
                Printable.escape(source.path()), String.join("; ", source.adjustments())))
        .toList();
  }
}
