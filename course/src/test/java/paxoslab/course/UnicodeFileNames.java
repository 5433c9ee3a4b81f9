package paxoslab.course;

import org.junit.jupiter.api.condition.OS;

/**
 * A JUnit condition for tests with accents in file names, which Java can't encode in a plain
 * locale.
 */
public final class UnicodeFileNames {
  public static final String CONDITION = "paxoslab.course.UnicodeFileNames#areSupported";

  private UnicodeFileNames() {}

  static boolean areSupported() {
    return OS.WINDOWS.isCurrentOs() || "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
  }
}
