package paxoslab.intake;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a submission has the lab's main source, such as {@code PaxosPeer.java}, and otherwise
 * tells the student what probably went wrong.
 *
 * @param candidates the sources that may be part of the solution
 * @param skippedSources the reason why each other Java file was skipped, by printable path
 * @param otherFiles the printable paths of the files that aren't Java sources
 */
record MainSourceCheck(
    SourceSpec spec,
    List<CandidateSource> candidates,
    Map<String, String> skippedSources,
    Set<String> otherFiles) {
  private static final int MAX_LISTED_FILES = 3;

  /**
   * Runs the check.
   *
   * @throws RejectedSubmissionException if the main source is missing, declares no class, or
   *     declares a class with the wrong name
   */
  void run() {
    rejectRenamedClass();
    List<CandidateSource> mainSources = candidates.stream().filter(spec::isMain).toList();
    if (mainSources.isEmpty()) {
      throw missingMainSource();
    }
    if (mainSources.stream().allMatch(source -> source.outline().firstType().isEmpty())) {
      throw new RejectedSubmissionException(
          spec.mainFile() + " declares no class; it may be empty, or cut off");
    }
  }

  /**
   * Throws if no file declares the main class, and a file named after it declares another class.
   */
  private void rejectRenamedClass() {
    String mainClass = spec.mainFile().replace(".java", "");
    if (candidates.stream().anyMatch(source -> source.outline().declares(mainClass))) {
      return;
    }
    for (CandidateSource source : candidates) {
      Optional<String> declaredClass = source.outline().firstType();
      if (EntryPath.fileName(source.path()).startsWith(mainClass) && declaredClass.isPresent()) {
        throw new RejectedSubmissionException(
            "%s declares the class %s, and the grader looks for %s; rename the class"
                .formatted(
                    Printable.escape(source.path()),
                    Printable.escape(declaredClass.get()),
                    mainClass));
      }
    }
  }

  private RejectedSubmissionException missingMainSource() {
    String problem = "no " + spec.mainFile() + " of package " + spec.packageName();
    Optional<String> hint = hintAboutSkippedFile();
    return hint.isPresent()
        ? new RejectedSubmissionException(problem + "; " + hint.get())
        : RejectedSubmissionException.noSolution(problem + "; " + describeContents());
  }

  /** Returns a hint about a skipped file that may be the main source, or may contain it. */
  private Optional<String> hintAboutSkippedFile() {
    String mainFile = spec.mainFile().toLowerCase(Locale.ROOT);
    for (Map.Entry<String, String> skipped : skippedSources.entrySet()) {
      if (skipped.getKey().toLowerCase(Locale.ROOT).endsWith(mainFile)) {
        return Optional.of(
            "%s was left out: %s; change its first line to package %s;"
                .formatted(skipped.getKey(), skipped.getValue(), spec.packageName()));
      }
    }
    return otherFiles.stream()
        .filter(NonSourceFiles::isArchive)
        .findFirst()
        .map(archive -> archive + " was not opened: unpack it");
  }

  /** Lists the files that were found instead of the main source. */
  private String describeContents() {
    List<String> javaFiles = new ArrayList<>();
    candidates.forEach(source -> javaFiles.add(Printable.escape(source.path())));
    skippedSources.forEach((path, reason) -> javaFiles.add("%s (%s)".formatted(path, reason)));
    if (!javaFiles.isEmpty()) {
      return "found " + listFirstFew(javaFiles);
    }
    return otherFiles.isEmpty()
        ? "it is empty"
        : "it has no Java file at all, only " + listFirstFew(List.copyOf(otherFiles));
  }

  private static String listFirstFew(List<String> names) {
    return String.join(", ", names.stream().limit(MAX_LISTED_FILES).toList())
        + (names.size() > MAX_LISTED_FILES ? ", …" : "");
  }
}
