package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import paxoslab.bundle.TestSources;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.util.files.Folders;

/**
 * Lists the files that belong to one lab, in the project and in a student's folder. A course that
 * doesn't teach the lab omits them; files that belong to no lab go to every course.
 *
 * @param name the part's letter, or the lab's folder
 * @param title the name that students read
 * @param needs the names of the labs that this part of Paxos builds on; empty for other labs, which
 *     declare their prerequisites in their own folder
 * @param handout the path of its page for students
 * @param files the prefixes of its files' paths, with slashes. An entry {@code page.md#Text} means
 *     the sections of that page whose headings begin with {@code Text}
 * @param gallery the path prefixes of its recorded runs for lectures, in lecture order
 */
public record LabContents(
    String name,
    String title,
    List<String> needs,
    String handout,
    List<String> files,
    List<String> gallery) {
  private static final String STUDENT_SOURCES = "lab-skeleton/src/main/java/paxoslab/student/";

  private static final String TEST_SOURCES = TestSources.FOLDER + "paxoslab/";

  private static final String PAXOS_GALLERY = "docs/gallery/";

  /**
   * The order in which the project's labs build on each other; labs that aren't listed come last.
   */
  private static final List<String> ORDER =
      List.of(
          "counter",
          "backup",
          "A",
          "B",
          "D",
          "multipaxos",
          "raft",
          "snapshots",
          "kv",
          "shards",
          "design");

  /** Pages on file formats, each of which describes all labs together. */
  private static final List<String> FORMAT_PAGES =
      List.of("docs/formats/history.md", "docs/formats/results.md", "docs/formats/trace.md");

  private static final List<LabContents> PAXOS_PARTS =
      List.of(
          new LabContents(
              "A",
              "Paxos",
              List.of(),
              "handout.md",
              List.of(
                  ".idea/runConfigurations/JUnit_",
                  "docs/student/rules.md",
                  "docs/student/editors.md#The graded tests in JUnit",
                  "docs/gallery/README.md",
                  "docs/images/checks/",
                  "docs/student/writing-tests.md#Paxos peers",
                  "src/test/java/paxoslab/student/MyFirstTest.java",
                  "tests/README.md#Paxos",
                  TEST_SOURCES + "graded/",
                  STUDENT_SOURCES + "PaxosPeer.java",
                  STUDENT_SOURCES + "package-info.java"),
              // One value's safety, then progress, then many instances, then the summary.
              lecturePrefixes("00a 00b 00c 01 02 03 08 04 04b 10 05 06 07 11 09 12 12b")),
          new LabContents(
              "B",
              "A store on your Paxos",
              List.of("A"),
              "docs/student/store.md",
              List.of(
                  "docs/student/rules.md#The store",
                  PAXOS_GALLERY + "README.md#A store",
                  "docs/student/run-it.md",
                  "docs/student/store.md",
                  "docs/images/checks/kv-",
                  "docs/student/writing-tests.md#The store of part B",
                  TEST_SOURCES + "store/",
                  STUDENT_SOURCES + "Kv"),
              lecturePrefixes("13 14 15 16")),
          new LabContents(
              "D",
              "Crash recovery",
              List.of("A"),
              "docs/student/crashes.md",
              List.of(
                  "docs/student/rules.md#sync-budget",
                  "docs/student/crashes.md",
                  TEST_SOURCES + "restart/",
                  PAXOS_GALLERY + "README.md#Crash recovery"),
              lecturePrefixes("17 18")));

  /** The path prefixes of the Paxos lectures whose file names begin with these numbers. */
  private static List<String> lecturePrefixes(String numbers) {
    return Stream.of(numbers.split(" ")).map(number -> PAXOS_GALLERY + number + "-").toList();
  }

  /** All labs of a project: the parts of Paxos, and the folders of {@code labs}. */
  public static List<LabContents> all(Path root) {
    return Stream.concat(
            PAXOS_PARTS.stream(), Labs.names(root).stream().map(name -> inFolder(name, root)))
        .sorted(Comparator.comparing(LabContents::sortIndex))
        .toList();
  }

  /** True if a lab or part comes with the project, and so is not a course's own. */
  public static boolean isBuiltIn(String name) {
    return ORDER.contains(name);
  }

  private int sortIndex() {
    int index = ORDER.indexOf(name);
    return index < 0 ? ORDER.size() : index;
  }

  /** A lab other than Paxos keeps all its files in its folder. */
  private static LabContents inFolder(String name, Path root) {
    String folder = Labs.FOLDER + "/" + name + "/";
    return new LabContents(
        name,
        InstalledLab.title(root.resolve(folder), name),
        List.of(),
        folder + InstalledLab.HANDOUT,
        List.of(folder, "docs/student/writing-tests.md#An example for `" + name + "`"),
        List.of(folder + "gallery/"));
  }

  /** The path prefixes of everything that a course without this lab omits. */
  public List<String> pathPrefixes() {
    return Stream.of(files, gallery, FORMAT_PAGES).flatMap(List::stream).toList();
  }

  /** The lab's recorded runs for lectures, in order. */
  public List<Path> galleryTraces(Path root) {
    List<Path> runs = new ArrayList<>();
    for (String prefix : gallery) {
      int fileNameStart = prefix.lastIndexOf('/') + 1;
      Path folder = root.resolve(prefix.substring(0, fileNameStart));
      runs.addAll(
          Uncheck.apply(Folders::entries, folder, prefix.substring(fileNameStart) + "*.jsonl"));
    }
    return runs;
  }
}
