package paxoslab.child;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.local.LocalHosts;
import paxoslab.recorder.NodeInput;
import paxoslab.recorder.Tape;
import paxoslab.recorder.TapeRecorder;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;

/**
 * Where a solution is compiled and run: in this JVM, or in a child. {@link SandboxPolicy} chooses
 * it. If the child needs a sandbox and this computer has none, every method throws a {@link
 * NoSandboxException} before any of the code is compiled or run.
 */
public sealed interface Placement {
  Placement THIS_JVM = new ThisJvm();

  /** A child JVM. Its jail is chosen on first use, because that starts a process. */
  static Placement inChild(Supplier<Jail> jailChoice) {
    return new Child(jailChoice);
  }

  /**
   * Where a factory's hosts run. Empty for any other factory than those of {@link #hosts}, such as
   * the class grader's, because its extra checks would be left out.
   */
  static Optional<Placement> of(HostFactory factory) {
    return switch (factory) {
      case LocalHosts _ -> Optional.of(THIS_JVM);
      case ChildHosts hosts -> Optional.of(inChild(hosts::jail));
      default -> Optional.empty();
    };
  }

  /** As {@link SolutionFinder#compile}. */
  Solution compile(Sources sources, Path root);

  /** Creates the hosts of a solution's peers, which the caller must close. */
  HostFactory hosts(Solution solution);

  /** As {@link TapeRecorder#record}. */
  Tape record(Solution traced, NodeInput input);

  /** For trusted code. */
  final class ThisJvm implements Placement {
    private ThisJvm() {}

    @Override
    public Solution compile(Sources sources, Path root) {
      return SolutionFinder.compile(sources, root);
    }

    @Override
    public HostFactory hosts(Solution solution) {
      return new LocalHosts(solution);
    }

    @Override
    public Tape record(Solution traced, NodeInput input) {
      try (CarrierPool pool = new CarrierPool()) {
        return TapeRecorder.record(traced, input, pool);
      }
    }
  }

  /** Starts a process for each call. */
  final class Child implements Placement {
    private final Supplier<Jail> jailChoice;
    private @Nullable Jail chosenJail;

    private Child(Supplier<Jail> jailChoice) {
      this.jailChoice = jailChoice;
    }

    @Override
    public Solution compile(Sources sources, Path root) {
      try (ChildCompiler compiler = new ChildCompiler(jail(), ChildLimits.DEFAULT)) {
        return compile(sources, compiler, root);
      }
    }

    /** Sources without files stand for the reference's jar, which needs no compiler. */
    private static Solution compile(Sources sources, ChildCompiler compiler, Path root) {
      return sources.files().isEmpty()
          ? SolutionFinder.compile(sources, root)
          : sources.onPeers(
              compiler.compileWithoutBase(sources), base -> compile(base, compiler, root));
    }

    @Override
    public HostFactory hosts(Solution solution) {
      return new ChildHosts(solution, jail(), ChildLimits.DEFAULT);
    }

    @Override
    public Tape record(Solution traced, NodeInput input) {
      return ChildRecorder.record(traced, input, jail(), ChildLimits.DEFAULT);
    }

    private synchronized Jail jail() {
      if (chosenJail == null) {
        chosenJail = jailChoice.get();
      }
      return chosenJail;
    }
  }
}
