package paxoslab.cli.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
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
    Set<LeftOut> listed = new HashSet<>(); // The parts of Paxos have the same files.
    for (LabTests selected : request.labs()) {
      try {
        boolean usesOwnBase = selected.base() == null;
        Sources sources = selected.assignment().sources(request.solution(), usesOwnBase, root);
        leftOutFiles.accept(sources.leftOut().stream().filter(listed::add).toList());
        sources.quoted().forEach(this::addQuotableFile);
        add(selected, sources);
      } catch (SolutionException e) {
        firstError = firstError == null ? e : firstError;
      }
    }
    if (firstError != null && (labs.isEmpty() || request.isJson())) {
      throw firstError;
    }
  }

  private void add(LabTests selected, Sources sources) {
    TestedLab whole;
    try {
      whole = new TestedLab(request, selected, sources, root, notices);
    } catch (SolutionException e) {
      addPeerAlone(selected, sources);
      throw e;
    }
    if (whole.usesForbiddenCode()) {
      addPeerAlone(selected, sources);
    }
    labs.add(whole);
  }

  /** Paxos's parts share one solution. If only its store is unusable, the peer's tests can run. */
  private void addPeerAlone(LabTests selected, Sources sources) {
    List<LessonMethod> peerTests =
        selected.tests().stream().filter(test -> !test.isStore()).toList();
    if (peerTests.isEmpty() || peerTests.size() == selected.tests().size()) {
      return;
    }
    LabTests peerPart = new LabTests(peerTests, selected.base(), selected.offersReference());
    // Its note would only repeat the store's error.
    TestedLab peer = new TestedLab(request, peerPart, sources, root, _ -> {});
    if (!peer.usesForbiddenCode()) {
      labs.add(peer);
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

  /** The first lab that has this test, because a peer that runs alone precedes its whole lab. */
  TestedLab labOf(LessonMethod test) {
    return labs.stream().filter(lab -> lab.has(test)).findFirst().orElseThrow();
  }

  /** If some tests have no solution, says so, and throws the first one's error. */
  void throwIfIncomplete() {
    if (firstError != null) {
      List<LessonMethod> unbuilt = request.tests().stream().filter(test -> !isBuilt(test)).toList();
      String others = unbuilt.size() == 1 ? "" : " and %d more".formatted(unbuilt.size() - 1);
      notices.accept(
          "the total leaves out %s%s, which can't run because of this error:"
              .formatted(unbuilt.getFirst().id(), others));
      throw firstError;
    }
  }
}
