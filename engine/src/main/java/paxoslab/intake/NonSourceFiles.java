package paxoslab.intake;

import java.util.Locale;
import java.util.regex.Pattern;

/** Explains from its name why a file that isn't Java source is skipped. */
final class NonSourceFiles {
  private static final Pattern BUILD_FILE =
      Pattern.compile(
          "pom\\.xml|(build|settings)\\.gradle(\\.kts)?|gradle\\.properties|gradlew(\\.bat)?"
              + "|mvnw(\\.cmd)?|build(\\.xml|\\.sbt|\\.bazel)?|makefile|lab(\\.cmd)?");
  private static final Pattern ARCHIVE =
      Pattern.compile(".*\\.(zip|jar|war|tar|tgz|gz|bz2|xz|zst|7z|rar)", Pattern.DOTALL);

  private NonSourceFiles() {}

  /** True for the name of an archive, even in an unsupported format. */
  static boolean isArchive(String path) {
    return ARCHIVE.matcher(path.toLowerCase(Locale.ROOT)).matches();
  }

  static String reason(String path) {
    String name = EntryPath.fileName(path).toLowerCase(Locale.ROOT);
    if (BUILD_FILE.matcher(name).matches()) {
      return "a build file; the grader doesn't use one";
    } else if (name.endsWith(".class")) {
      return "a class file; the grader compiles the sources itself";
    }
    return isArchive(path)
        ? "an archive inside the submission, which is not opened"
        : "not a .java file";
  }
}
