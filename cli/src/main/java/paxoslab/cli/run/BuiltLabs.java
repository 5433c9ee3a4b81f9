package paxoslab.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.run.TestRequest.LabTests;
import paxoslab.intake.LeftOut;
import paxoslab.report.CodeLines;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionException;
import paxoslab.solution.Sources;

/**
 * The compiled solutions for a round's tests. A compile error or forbidden code stops only the labs
 * and parts that need its file.
 */
final class BuiltLabs {
  private final TestRequest request;
  private final Path root;
  private final Consumer<String> notices;
  private final Set<String> shownNotices = new HashSet<>();
  private final List<TestedLab> labs = new ArrayList<>();
  private final Map<String, String> textByFileName = new HashMap<>();
  private @Nullable SolutionException firstError;

  /**
   * Compiles the solution for each selected lab.
   *
   * @param leftOutFiles receives each lab's ignored files, before an error that they may explain
   * @throws SolutionException if none compiles, or if the results are JSON, which must be complete
   */
  BuiltLabs(
      TestRequest request,
      Path root,
      Consumer<String> notices,
      Consumer<List<LeftOut>> leftOutFiles) {
    this.request = request;
    this.root = root;
    this.notices = notices;
    for (LabTests selected : request.labs()) {
      try {
        boolean usesOwnBase = selected.base() == null;
        Sources sources = selected.assignment().sources(request.solution(), usesOwnBase, root);
        leftOutFiles.accept(sources.leftOut());
        sources.quoted().forEach(this::addQuotableFile);
        addParts(selected, sources);
      } catch (SolutionException e) {
        firstError = firstError == null ? e : firstError;
      }
    }
    if (firstError != null && (labs.isEmpty() || request.isJson())) {
      throw firstError;
    }
  }

  /** Paxos's parts share one solution, unless only the peer is usable. */
  private void addParts(LabTests selected, Sources sources) {
    LabTests peerPart = selected.only(Predicate.not(LessonMethod::isStore));
    LabTests storePart = selected.only(LessonMethod::isStore);
    if (peerPart.tests().isEmpty() || storePart.tests().isEmpty()) {
      labs.add(compile(selected, sources));
      return;
    }
    try {
      TestedLab whole = compile(selected, sources);
      if (!whole.usesForbiddenCode()) {
        labs.add(whole);
        return;
      }
    } catch (SolutionException e) {
      // Compiling the parts separately throws this error again, after any part that it spares.
    }
    labs.add(compile(peerPart, sources));
    labs.add(compile(storePart, sources));
  }

  private TestedLab compile(LabTests selected, Sources sources) {
    return new TestedLab(request, selected, sources, root, this::showOnce);
  }

  private void showOnce(String notice) {
    if (shownNotices.add(notice)) {
      notices.accept(notice);
    }
  }

  /** If two labs have different files with the same name, the report quotes neither. */
  private void addQuotableFile(String file, String text) {
    textByFileName.merge(file, text, (first, second) -> first.equals(second) ? first : "");
  }

  /** The source code that the report may quote. */
  CodeLines sourceLines() {
    return new CodeLines(textByFileName);
  }

  /** The selected tests whose code compiles, in the order of the report. */
  List<LessonMethod> tests() {
    return request.tests().stream().filter(this::isBuilt).toList();
  }

  private boolean isBuilt(LessonMethod test) {
    return labs.stream().anyMatch(lab -> lab.has(test));
  }

  TestedLab labOf(LessonMethod test) {
    return labs.stream().filter(lab -> lab.has(test)).findFirst().orElseThrow();
  }

  /** If some tests have no solution, says how many, and throws the first one's error. */
  void throwIfIncomplete() {
    if (firstError != null) {
      int selected = request.tests().size();
      notices.accept(
          "%d of the %d selected tests didn't run, because of this error:"
              .formatted(selected - tests().size(), selected));
      throw firstError;
    }
  }
}
