package paxoslab.cli.run;

import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.child.Placement;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.ExplanationBudget;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;

/**
 * One lab in a round of tests: its selected tests and its compiled solution. The solution runs on
 * the chosen <i>base</i>, the consensus implementation below its servers.
 */
final class TestedLab {
  final TestRequest.LabTests selected;
  final Solution solution;
  final Placement placement;
  final ExplanationBudget explanations = new ExplanationBudget();
  private final TestRequest request;
  private final Path root;

  /** The solution on the reference base; null until it is first needed. */
  private @Nullable Solution onReference;

  TestedLab(
      TestRequest request,
      TestRequest.LabTests selected,
      Sources sources,
      Path root,
      Consumer<String> notices) {
    this.request = request;
    this.selected = selected;
    this.root = root;
    String base = selected.base();
    placement = request.placement(base);
    boolean hasClients = selected.tests().stream().anyMatch(LessonMethod::isStore);
    Solution compiled =
        placement.compile(sources.scopedTo(SourceScope.of(hasClients, base == null)), root);
    compiled.buildNotes(sources).forEach(notices);
    Assignment assignment = selected.assignment();
    solution = base == null ? compiled : compiled.onPeersOf(assignment.compileBase(base, root));
    if (base != null) {
      notices.accept(
          "the servers run on the %s from '%s'".formatted(assignment.baseProtocol().title(), base));
    }
  }

  boolean has(LessonMethod test) {
    return selected.tests().stream().anyMatch(candidate -> candidate.id().equals(test.id()));
  }

  boolean usesForbiddenCode() {
    return !solution.refusals().isEmpty();
  }

  /**
   * Repeats a test on the reference base. Returns false if it fails, the user has no reference, the
   * round didn't use the solution's own base, or the budget is spent.
   */
  boolean passesOnReference(LessonMethod test, RunOptions options) {
    if (!selected.offersReference() || selected.base() != null || explanations.isSpent()) {
      return false;
    }
    if (onReference == null) {
      try {
        Solution store =
            placement.compile(
                selected
                    .assignment()
                    .sourcesWithoutPeers(request.solution(), root)
                    .scopedTo(SourceScope.SERVICE),
                root);
        onReference =
            store.onPeersOf(selected.assignment().compileBase(InstalledLab.REFERENCE, root));
      } catch (SolutionException _) {
        return false; // The store is the reference itself, or can't do without its own base.
      }
    }
    try (CarrierPool pool = new CarrierPool();
        HostFactory hosts = placement.hosts(onReference)) {
      LessonRunner runner = new LessonRunner(onReference, pool, hosts);
      for (long seed : options.seedsOf(test)) {
        SeedRun run = runner.run(test, seed);
        explanations.charge(test, run);
        if (!run.passed()) {
          return false;
        }
      }
      return true;
    }
  }
}
