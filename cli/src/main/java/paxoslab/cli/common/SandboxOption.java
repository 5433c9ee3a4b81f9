package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.List;
import paxoslab.child.SandboxPolicy;
import picocli.CommandLine.Option;

/** The option of every command that can run somebody else's code. */
public final class SandboxOption {
  @Option(
      names = SandboxPolicy.OPTION,
      description =
          "Run code from outside this project without requiring a sandbox. It can then read and"
              + " change your files.")
  private boolean isGiven;

  public boolean isGiven() {
    return isGiven;
  }

  public SandboxPolicy policy(Path root) {
    return new SandboxPolicy(root, isGiven);
  }

  /** The option as the end of a printed command; empty unless it was given. */
  public String suffix() {
    return isGiven ? " " + SandboxPolicy.OPTION : "";
  }

  /** The arguments that pass the option on to another command. */
  public List<String> arguments() {
    return isGiven ? List.of(SandboxPolicy.OPTION) : List.of();
  }
}
