package paxoslab.cli.common;

/** Formats options in messages for either {@code ./lab test} or {@code mvn test}. */
public enum OptionSyntax {
  LAUNCHER,
  MAVEN;

  /** The option that selects a lab. PowerShell would split Maven's at the dot without quotes. */
  public String lab(String name) {
    return this == MAVEN ? "\"-Dlab.part=" + name + '"' : "--lab " + name;
  }
}
