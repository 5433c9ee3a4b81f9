package paxoslab.cli.common;

/** Formats options in messages for either {@code ./lab test} or {@code mvn test}. */
public enum OptionSyntax {
  LAUNCHER,
  MAVEN;

  /**
   * Returns the option that selects a lab. Maven's is quoted, because PowerShell would split it at
   * the dot.
   */
  public String lab(String name) {
    return this == MAVEN ? "\"-Dlab.part=" + name + '"' : "--lab " + name;
  }
}
