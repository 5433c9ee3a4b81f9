package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.StaffTree;
import paxoslab.cli.common.Lab;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.ClassFiles;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.util.files.Folders;

/**
 * Follows a Multi-Paxos course from the bundle to the gradebook, and checks that it never mentions
 * Raft.
 */
@Tag("ci")
class MultipaxosCourseTest {
  private static final Pattern RAFT = Pattern.compile("\\b(?:Raft|raft\\b).{0,40}");

  @TempDir private Path staff;
  @TempDir private Path downloads;
  @TempDir private Path results;
  @TempDir private Path student;

  @Tag("nightly")
  @Test
  void studentsWriteTheirOwnBase() throws IOException {
    bundle("", "A", "multipaxos", "kv", "shards");
    assertThat(student.resolve("labs/shards/handout.md")).content().contains("your Multi-Paxos");
    write(
        SolutionFinder.SKELETON_SOURCES,
        SolutionFinder.sources(InstalledLab.REFERENCE, staff).files());
    List.of("multipaxos", "kv", "shards").forEach(this::solve);

    Path zip = submit("shards");
    assertThat(entries(zip)).contains("paxoslab/student/multipaxos/MultipaxosServer.java");
    List.of("A", "multipaxos", "kv").forEach(this::submit);
    assertThat(grade()).endsWith(",10,10,10,10,40");
    assertThat(page("kv")).contains("own Multi-Paxos");
  }

  @Test
  void studentsGetTheReferenceWithoutItsSource() throws IOException {
    bundle("\"multipaxos\": \"reference\",", "kv", "shards");
    Path jar = student.resolve(ReferencePeers.jar(Labs.find("multipaxos", staff).kit()));
    assertThat(entries(jar)).allMatch(name -> name.endsWith(".class"));
    assertThat(ClassFiles.inJar(jar).values())
        .isNotEmpty()
        .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
        .noneMatch(text -> text.matches("(?s).*(LineNumberTable|LocalVariableTable|SourceFile).*"));
    assertThat(student.resolve("labs/multipaxos/reference")).doesNotExist();
    List.of("kv", "shards").forEach(this::solve);

    run(student, "test", "--lab", "kv", "--only", "J01", "--seed", "1", "--trace-all");
    assertThat(run(student, "vars", "target/lab/J01-1.jsonl", "--peer", "s0", "--all"))
        .contains("StoreServer")
        .doesNotContain("MultipaxosServer", "Acceptor", "Replica.", "electionDeadline");

    List.of("kv", "shards").forEach(this::submit);
    assertThat(grade()).endsWith(",10,10,20");
    assertThat(page("shards")).contains("reference Multi-Paxos");
  }

  /** Bundles a course that has only the first test of each lab, and unpacks it for the student. */
  private void bundle(String fields, String... labs) throws IOException {
    StaffTree tree = StaffTree.in(staff);
    tree.withCourse();
    tree.complete();
    // The small tree's own notes and peers would count as staff material.
    Folders.delete(staff.resolve("tests/src/test"));
    List<String> entries = new ArrayList<>();
    for (String lab : labs) {
      List<LessonMethod> tests = Assignment.of(lab, staff).lessons();
      String others = tests.stream().skip(1).map(LessonMethod::id).collect(Collectors.joining(" "));
      entries.add("{\"lab\": \"%s\", \"weight\": 10, \"leaveOut\": \"%s\"}".formatted(lab, others));
    }
    tree.put("course.json", "{%s \"labs\": %s}".formatted(fields, entries));
    Path zip = staff.resolve("target/bundle.zip");
    run(staff, "bundle", zip.toString());
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = student.resolve(entry.getName().replaceFirst("[^/]*/", ""));
        if (!entry.isDirectory()) {
          Files.createDirectories(file.getParent());
          Files.write(file, in.readAllBytes());
        }
      }
    }
    assertNoRaftIn(student);
  }

  private void solve(String name) {
    InstalledLab lab = Labs.find(name, staff);
    write(
        SolutionFinder.SKELETON_SOURCES + "/" + name, lab.referenceInStudentPackage(staff).files());
  }

  private void write(String folder, Map<String, String> sources) {
    sources.forEach((name, text) -> {
      try {
        Files.writeString(
            student.resolve(folder).resolve(name),
            text.replace("paxoslab.reference", "paxoslab.student"));
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    });
  }

  /** Packs a lab into the student's folder of the download. */
  private Path submit(String lab) {
    Path zip = downloads.resolve(lab).resolve("ada.zip");
    assertThat(zip.getParent().toFile().mkdir()).isTrue();
    run(student, "submit", "--lab", lab, "--out", zip.toString());
    return zip;
  }

  /** Grades each lab's download, and returns the student's row of the gradebook. */
  private String grade() throws IOException {
    Path roster = Files.writeString(staff.resolve("class.csv"), "name\nada\n");
    run(staff, "grade", "--roster", roster.toString(), "--out", results.toString());
    try (Stream<Path> labs = Files.list(downloads)) {
      for (Path lab : labs.sorted().toList()) {
        run(
            staff,
            "grade",
            "--lab",
            lab.getFileName().toString(),
            "--in",
            lab.toString(),
            "--out",
            results.toString());
      }
    }
    assertNoRaftIn(results);
    return Files.readAllLines(results.resolve("grades.csv")).get(1);
  }

  private String page(String lab) throws IOException {
    return Files.readString(results.resolve("html/students/ada/" + lab + ".html"));
  }

  private static String run(Path root, String... words) {
    Lab lab = new Lab(root);
    assertThat(lab.run(words)).as(lab.out() + lab.err()).isZero();
    assertThat(lab.out() + lab.err()).doesNotContainPattern(RAFT);
    return lab.out();
  }

  private static List<String> entries(Path zip) throws IOException {
    try (java.util.zip.ZipFile file = new java.util.zip.ZipFile(zip.toFile())) {
      return file.stream().map(ZipEntry::getName).toList();
    }
  }

  /** The visualizer, which records the gallery of kv again, isn't in this module. */
  private static void assertNoRaftIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String name = folder.relativize(file).toString().replace('\\', '/');
        boolean isRead = !name.matches("labs/kv/gallery/.*|.*\\.(jar|png|zip)");
        String text = isRead ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        assertThat(RAFT.matcher(name + "\n" + text).results().map(MatchResult::group))
            .as(name)
            .isEmpty();
      }
    }
  }
}
