package paxoslab.bundle;

import java.io.IOException;

/** A JUnit condition. An editor or a desktop client can make a clone without the git command. */
public final class InstalledGit {
  /** The argument of {@code @EnabledIf}. */
  public static final String CONDITION = "paxoslab.bundle.InstalledGit#works";

  private InstalledGit() {}

  static boolean works() throws InterruptedException {
    try {
      return new ProcessBuilder("git", "--version").start().waitFor() == 0;
    } catch (IOException _) {
      return false;
    }
  }
}
