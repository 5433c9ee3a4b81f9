package paxoslab.cli.grade;

import java.util.List;
import paxoslab.child.Jail;
import paxoslab.cli.common.SandboxOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that say which sandbox is enough for grading. */
final class GraderSandbox {
  private static final String ONE_PER_CONTAINER = "--one-per-container";

  @Mixin private SandboxOption noSandbox = new SandboxOption();

  @Option(
      names = ONE_PER_CONTAINER,
      hidden = true,
      description = "For Gradescope, where another user has nothing to reach.")
  private boolean isAloneInContainer;

  boolean accepts(Jail jail) {
    return jail.isSandboxed() || noSandbox.isGiven() || (isAloneInContainer && jail.isOtherUser());
  }

  /** The arguments that pass these options on to a worker. */
  List<String> arguments() {
    return isAloneInContainer && !noSandbox.isGiven()
        ? List.of(ONE_PER_CONTAINER)
        : noSandbox.arguments();
  }
}
