package paxoslab.cli;

import java.nio.file.Path;
import paxoslab.bundle.StubCheck;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;

/**
 * The solution that Maven grades unless {@code lab.solution} names one. That is the user's code,
 * except in a checkout whose stub is untouched: there it is the reference, so that the build
 * passes.
 */
final class DefaultSolution {
  static final String STUB = "skeleton";

  private DefaultSolution() {}

  static String choose(Assignment lab, Path root) {
    boolean isCheckout = MavenOutput.isUsed() && SolutionFinder.hasDurable(root);
    return isCheckout && isUntouched(lab, root) ? InstalledLab.REFERENCE : STUB;
  }

  /** Returns the report's last line, which explains why the reference was graded. */
  static String reason() {
    return "            because the stub is untouched; edit it to have your code graded\n";
  }

  private static boolean isUntouched(Assignment lab, Path root) {
    return lab.sourcesWithoutPeers(STUB, root).files().values().stream()
        .allMatch(StubCheck::isStub);
  }
}
