package paxoslab.child;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.util.files.OutputFolder;

/**
 * Decides whose code may run outside the sandbox. Only the project's own code may: the student's
 * working copy, and the solutions and seeded bugs that come with the project. Any other solution is
 * <i>foreign</i>, whether the user or a trace names it.
 *
 * <p>The methods take a solution's name as for {@code --solution}, and the name of the base that
 * its servers run on, which is null for the solution's own.
 *
 * @param root the project's directory
 * @param isWaived true if the user gave {@link #OPTION}, and so trusts foreign code too
 */
public record SandboxPolicy(Path root, boolean isWaived) {
  public static final String OPTION = "--no-sandbox";

  /** The folders of the project that hold solutions or seeded bugs. */
  private static final String[] SOURCE_FOLDERS = {
    "lab-skeleton",
    "labs",
    "reference-solution/src",
    "lessons/src",
    "engine/src",
    "tests/src",
    "course/src",
    "cli/src",
    "visualizer/src"
  };

  /** The output folders with seeded bugs, the demo's peer, and the classes of real runs. */
  private static final String[] WRITTEN_FOLDERS = {"faults", "demo", "run"};

  /** Whose code a solution is. */
  public enum Trust {
    OWN,
    /** Somebody else's, which the user trusts. */
    WAIVED,
    FOREIGN
  }

  /** The policy of a user who gave no option. */
  public static SandboxPolicy of(Path root) {
    return new SandboxPolicy(root, /* isWaived= */ false);
  }

  /** Returns the sandbox for foreign code, and otherwise this JVM. */
  public Placement place(String solution, @Nullable String base) {
    return untrusted(solution, base).isPresent()
        ? placeInChild(solution, base)
        : Placement.THIS_JVM;
  }

  /** Returns a child JVM, which must be sandboxed only for foreign code. */
  public Placement placeInChild(String solution, @Nullable String base) {
    return Placement.inChild(() -> {
      Jail jail = Jail.best();
      Optional<String> untrusted = untrusted(solution, base);
      if (untrusted.isPresent() && !jail.isSandboxed()) {
        throw new NoSandboxException(jail.refusal(untrusted.get()));
      }
      return jail;
    });
  }

  /**
   * Rejects foreign code, for an activity that is impossible in the sandbox.
   *
   * @param activity such as "a live run"
   * @throws SolutionException if the code is foreign
   */
  public void requireTrusted(String solution, @Nullable String base, String activity) {
    Optional<String> untrusted = untrusted(solution, base);
    if (untrusted.isPresent()) {
      throw new SolutionException(
          "%s isn't this project's code, and %s has no sandbox; if you trust the code, add %s to the command"
              .formatted(untrusted.get(), activity, OPTION));
    }
  }

  /** Says why code may run outside the sandbox, or that it may not. */
  public Trust trust(String solution, @Nullable String base) {
    if (foreign(solution, base).isEmpty()) {
      return Trust.OWN;
    }
    return isWaived ? Trust.WAIVED : Trust.FOREIGN;
  }

  private Optional<String> untrusted(String solution, @Nullable String base) {
    return isWaived ? Optional.empty() : foreign(solution, base);
  }

  private Optional<String> foreign(String solution, @Nullable String base) {
    return Stream.concat(Stream.of(solution), Stream.ofNullable(base))
        .filter(name -> !isOwn(name))
        .findFirst();
  }

  private boolean isOwn(String name) {
    if (name.equals("skeleton")
        || name.equals("reference")
        || (name.equals(SolutionFinder.DURABLE) && SolutionFinder.hasDurable(root))) {
      return true;
    }
    return Stream.concat(
            Stream.of(SOURCE_FOLDERS).map(root::resolve),
            Stream.of(WRITTEN_FOLDERS).map(OutputFolder.locate(root)::resolve))
        .anyMatch(folder -> isInside(name, folder));
  }

  /** Compares real paths, so that neither ".." nor a link leads out of the folder. */
  private static boolean isInside(String path, Path folder) {
    try {
      return Path.of(path).toRealPath().startsWith(folder.toRealPath());
    } catch (IOException | InvalidPathException _) {
      return false;
    }
  }
}
