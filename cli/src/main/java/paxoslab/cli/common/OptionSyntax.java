package paxoslab.cli.common;

/** How advice writes an option of {@code ./lab test}, which {@code mvn test} runs too. */
public enum OptionSyntax {
  LAUNCHER,
  MAVEN;

  /** The option that selects a lab. PowerShell would split Maven's at the dot without quotes. */
  public String lab(String name) {
    return this == MAVEN ? "\"-Dlab.part=" + name + '"' : "--lab " + name;
  }
}
