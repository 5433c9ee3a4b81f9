package paxoslab.debug;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.child.Jail;
import paxoslab.child.Placement;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/** A run of a lab's test with seed 1, and its code. */
record DebuggedRun(LessonMethod lesson, Sources sources, Solution solution, Trace trace) {
  private static final Path ROOT = ProjectRoot.ofProcess();

  /** Runs the reference as a student's code; each edit is a text and its replacement. */
  static DebuggedRun of(String name, String test, String... edits) {
    InstalledLab lab = Labs.find(name, ROOT);
    LessonMethod lesson =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals(test))
            .findFirst()
            .orElseThrow();
    Sources sources = edited(lab.referenceInStudentPackage(ROOT), edits);
    Solution solution = SolutionCompiler.compile(sources);
    assertThat(solution.refusals()).isEmpty();
    try (CarrierPool pool = new CarrierPool()) {
      Trace trace = new LessonRunner(solution, pool).run(lesson, 1).trace();
      return new DebuggedRun(lesson, sources, solution, trace);
    }
  }

  private static Sources edited(Sources sources, String... edits) {
    Map<String, String> files = new TreeMap<>(sources.files());
    for (int i = 0; i < edits.length; i += 2) {
      String find = edits[i];
      String replacement = edits[i + 1];
      assertThat(String.join("", files.values())).containsOnlyOnce(find);
      files.replaceAll((_, text) -> text.replace(find, replacement));
    }
    return sources.with(sources.name(), files);
  }

  /** The same trace with code that was edited after the run. */
  DebuggedRun thenEdited(String... edits) {
    Sources later = edited(sources, edits);
    return new DebuggedRun(lesson, later, SolutionCompiler.compile(later), trace);
  }

  Debugger debugger() {
    return debugger(false, Hints.FULL);
  }

  Debugger debugger(boolean inChild, Hints hints) {
    Placement placement = inChild ? Placement.inChild(Jail::best) : Placement.THIS_JVM;
    return new Debugger(
        new Debuggee(
            trace,
            sources,
            !sources.wereIn(trace.header().solutionSha256()),
            placement,
            hints,
            () -> inChild ? placement.compile(sources, ProjectRoot.ofProcess()) : solution,
            (code, pool, hosts, listener) ->
                new LessonRunner(code, pool, hosts).replay(lesson, trace, listener)));
  }

  /** The ids of the events of a kind at a node. */
  List<Integer> events(Class<? extends TraceEvent> kind, int node) {
    return trace.events().stream()
        .filter(event -> kind.isInstance(event) && event.peer() == node)
        .map(TraceEvent::id)
        .toList();
  }

  int lastEvent() {
    return trace.events().getLast().id();
  }

  String code(Place place) {
    return sources.quoted().get(place.file()).lines().toList().get(place.line() - 1).strip();
  }

  static Variable named(List<Variable> variables, String name) {
    return variables.stream()
        .filter(candidate -> candidate.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
