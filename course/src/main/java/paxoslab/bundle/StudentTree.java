package paxoslab.bundle;

import java.util.List;

/**
 * The files that a student gets. The list names the files to hand out, not those to keep back: a
 * file that nobody thought of stays with the staff.
 *
 * <p>The harness comes as jars, and the graded tests as sources too. The harness's own tests stay
 * with the staff, because they hold working peers.
 */
final class StudentTree {
  /** A path that ends in a slash stands for everything below it. */
  private static final List<String> PARTS =
      List.of(
          ".editorconfig",
          ".gitattributes",
          ".gitignore",
          ".idea/runConfigurations/",
          ".mvn/",
          ".vscode/",
          "CHANGELOG.md",
          "LICENSE",
          "docs/",
          "handout.md",
          "lab",
          "lab-skeleton/eclipse/",
          "lab-skeleton/src/main/java/paxoslab/student/",
          "lab-skeleton/src/test/",
          "lab.cmd",
          "lessons/src/",
          "pom.xml",
          "src/test/java/paxoslab/student/MyFirstTest.java",
          "tests/README.md");

  /** Files below the parts above that only staff need. */
  private static final List<String> STAFF =
      List.of(
          "docs/README.md",
          "docs/architecture.md",
          "docs/author/",
          "docs/figures.md",
          "docs/formats/results-folder.md",
          "docs/images/",
          "docs/instructor/",
          "docs/maintainer/",
          "docs/templates/",
          // Courses may keep their own notes in these two.
          "docs/course/",
          "docs/staff/",
          "lessons/src/hidden/");

  /**
   * The students' own first page; that of the staff's tree describes things that they don't have.
   */
  private static final String README = "docs/templates/student-README.md";

  /** Exceptions to that: the first page, and the pictures of a page that students get. */
  private static final List<String> THEIRS = List.of("docs/images/checks/", README);

  private StudentTree() {}

  /** True if a student gets this file; the path has slashes. */
  static boolean holds(String path) {
    return TestSources.isOriginal(path)
        || (isIn(PARTS, path) && !isStaffs(path) && !path.contains("/target/"));
  }

  /** True for a page or a lesson that lies among the students' files, but stays with the staff. */
  static boolean isStaffs(String path) {
    return isIn(STAFF, path) && !isIn(THEIRS, path);
  }

  static boolean isIn(List<String> parts, String path) {
    return parts.stream()
        .anyMatch(part -> part.endsWith("/") ? path.startsWith(part) : path.equals(part));
  }

  static String placeOf(String path) {
    return path.equals(README) ? "README.md" : TestSources.studentPath(path);
  }

  static boolean isExecutable(String path) {
    return path.equals("lab");
  }
}
