package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.assertj.core.api.AbstractListAssert;
import org.assertj.core.api.ObjectAssert;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;

@Tag("slow")
class BundleTest {
  private static final String TRACE =
      "{\"format\":\"paxoslab-trace\",\"version\":1,\"scenario\":\"A12\"%s}\n";

  private static final Instant MADE = Instant.parse("2026-10-01T08:00:00Z");

  /** That of this project, which takes seconds to make. */
  private static Bundle real;

  @TempDir private Path root;
  private StaffTree tree;

  @AfterAll
  static void forget() {
    real = null;
  }

  @BeforeEach
  void plant() throws IOException {
    tree = StaffTree.in(root);
  }

  private AbstractListAssert<?, ?, String, ObjectAssert<String>> assertProblems()
      throws IOException {
    return assertThat(bundle().problems()).extracting(Problem::toString);
  }

  private Bundle bundle() throws IOException {
    return bundle(new TreeMap<>());
  }

  /** With one jar that holds these files. */
  private Bundle bundle(SortedMap<String, byte[]> own) throws IOException {
    SortedMap<String, byte[]> lib = new TreeMap<>();
    lib.put("lib/lab-1/lab-harness-1.jar", ZipFile.compress(own));
    return Bundle.of(
        root, Map.of(), ExcludedLabFiles.NOTHING, new LabJars("lab-1", lib, own), MADE);
  }

  /** The files by their paths below the folder on top. */
  private static Map<String, byte[]> unpacked(Bundle bundle) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    String top = bundle.folder() + "/";
    for (Map.Entry<String, byte[]> entry : entries(bundle.zip()).entrySet()) {
      assertThat(entry.getKey()).startsWith(top);
      files.put(entry.getKey().substring(top.length()), entry.getValue());
    }
    return files;
  }

  private static Map<String, byte[]> entries(byte[] zip) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        files.put(entry.getName(), in.readAllBytes());
      }
    }
    return files;
  }

  @Test
  void aBundleHoldsWhatAStudentNeedsAndNothingElse() throws IOException {
    Bundle bundle = bundle();

    assertThat(bundle.problems()).isEmpty();
    assertThat(bundle.files())
        .containsExactly(
            ".lab-files",
            "handout.md",
            "lab",
            StaffTree.STUB,
            "lib/lab-1/lab-harness-1.jar",
            "pom.xml");
    assertThat(bundle.leftOut())
        .containsOnly(
            "lab-skeleton/", "reference-solution/", "tests/src/test/", "notes-for-staff.md");
  }

  @Test
  void studentsGetAReadmeOfTheirOwn() throws IOException {
    tree.put("README.md", "acceptor-lies is the best fault");
    tree.put("docs/templates/student-README.md", "Read the handout.");

    Bundle bundle = bundle();

    assertThat(bundle.problems()).isEmpty();
    assertThat(unpacked(bundle))
        .containsEntry("README.md", "Read the handout.".getBytes(StandardCharsets.UTF_8))
        .doesNotContainKey("docs/templates/student-README.md");
  }

  @Test
  void studentsGetOnlyTheirSectionOfTheChangelog() throws IOException {
    String section = "\nTest again.\n\n%s 0.2\n\n```sh\n# first\n./lab test\n```\n";
    tree.put(
        "CHANGELOG.md",
        "# Changelog\r\n\r\n## For tutors\nExam\n## For students\r\n"
            + section.formatted("###")
            + "\n## For instructors\n\n### 0.2\nExam\n");

    assertThat(bundle().contents().get("CHANGELOG.md"))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("# Changelog\n" + section.formatted("##"));

    tree.put("CHANGELOG.md", "# Changelog\n\nExam\n");
    assertThatThrownBy(this::bundle).hasMessageContaining("For students");
  }

  @Test
  void upgradeStepsAreOnlyInAHiddenFile() throws IOException {
    String corrections = "# Changelog\n\n## For students\n\nB05 is fairer.\n\n";
    tree.put(
        "CHANGELOG.md",
        corrections
            + "## For students who upgrade\n\n- Name the lab.\n\n## For instructors\nExam\n");

    Map<String, byte[]> files = bundle().contents();

    assertThat(files.keySet())
        .filteredOn(path -> FileTexts.decode(files.get(path)).contains("Name the lab"))
        .containsExactly(".lab-upgrade.md");
    assertThat(FileTexts.decode(files.get(".lab-upgrade.md"))).doesNotContain("B05", "Exam");

    tree.put("CHANGELOG.md", corrections);
    assertThat(bundle().files()).doesNotContain(".lab-upgrade.md");
  }

  @Test
  void ofTheDocsPicturesStudentsGetThoseOfTheChecksAlone() throws IOException {
    tree.put("docs/student/rules.md", "![picture](images/checks/stable.svg)");
    tree.put("docs/images/checks/stable.svg", "<svg/>");
    tree.put("docs/images/window.png", "for the staff's first page");

    assertThat(bundle().files())
        .contains("docs/student/rules.md", "docs/images/checks/stable.svg")
        .doesNotContain("docs/images/window.png");
  }

  @Test
  void filesForRunningACourseStayWithTheStaff() throws IOException {
    tree.put("docs/instructor/README.md", "for those who grade");
    tree.put("docs/instructor/github-matrix.yml", "on: push");
    tree.put("docs/formats/results.md", "for all");

    assertThat(bundle().files())
        .contains("docs/formats/results.md")
        .noneMatch(file -> file.startsWith("docs/instructor/"));
  }

  @Test
  void anInstructorsLessonsAreHandedOutUnlessTheyAreHidden() throws IOException {
    tree.put("lessons/src/CourseLessons.java", "class CourseLessons {}");
    tree.put("lessons/src/hidden/ExamLessons.java", "package hidden; class ExamLessons {}");

    assertThat(bundle().files())
        .contains("lessons/src/CourseLessons.java")
        .noneMatch(file -> file.contains("ExamLessons"));
  }

  @Test
  @EnabledIf(value = InstalledGit.CONDITION, disabledReason = "needs git")
  void untrackedFilesAreLeftOutAndNamedAlsoInALargerRepository(@TempDir Path top)
      throws IOException {
    root = Files.createDirectory(top.resolve("project"));
    tree = StaffTree.in(root);
    ProjectFiles.trackAll(top);
    for (String path :
        List.of(
            "docs/exam.md", "labs/lock/exam.md", "labs/lock/hidden/a.md", "labs/other/exam.md")) {
      tree.put(path, "");
    }
    Map<String, byte[]> lab = Map.of("labs/lock/" + RulesPage.NAME, new byte[0]);
    LabJars none = new LabJars("lab-1", new TreeMap<>(), new TreeMap<>());

    Bundle bundle = Bundle.of(root, lab, ExcludedLabFiles.NOTHING, none, MADE);

    assertThat(bundle.files()).noneMatch(path -> path.contains("exam"));
    assertThat(bundle.untracked()).containsExactly("docs/exam.md", "labs/lock/exam.md");
  }

  @Test
  @EnabledIf(value = InstalledGit.CONDITION, disabledReason = "needs git")
  void untrackedFileThatIsBuiltIntoAJarIsRejected() throws IOException {
    ProjectFiles.trackAll(root);
    tree.put("tests/src/main/java/paxoslab/Exam.java", "");
    tree.put("tests/src/main/java/paxoslab/.DS_Store", "");
    SortedMap<String, byte[]> jar = new TreeMap<>(Map.of("a.jar/paxoslab/Exam.java", new byte[0]));

    assertThat(bundle(jar).problems())
        .extracting(Problem::file)
        .containsExactly("tests/src/main/java/paxoslab/Exam.java");
  }

  @Test
  void correctedBundleUnpacksBesideTheOldOne() throws IOException {
    Bundle old = bundle();
    tree.put("lab", "#!/bin/sh\n# corrected\n");
    Bundle corrected = bundle();

    assertThat(unpacked(corrected)).containsKeys("lab", StaffTree.STUB);
    assertThat(corrected.folder())
        .matches("paxos-lab-\\d[.\\d]+-[0-9a-f]{7}")
        .isNotEqualTo(old.folder())
        .isEqualTo(bundle().folder());
  }

  @Test
  void aMethodOfTheReferenceIsFoundWhereverItStands() throws IOException {
    tree.put("docs/hints.md", "Hints\n\n" + StaffTree.METHOD);

    assertProblems()
        .singleElement()
        .asString()
        .startsWith("docs/hints.md:3: \"acceptreply accept int n object v if n promised")
        .contains(" is from reference-solution/src/main/java/paxoslab/reference/Acceptor.java:4");
  }

  @Test
  void aMethodOfTheReferenceIsFoundThoughFormattedAnewAndCommentedOut() throws IOException {
    String comment = StaffTree.METHOD.replaceAll("\\s+", "\n//   ");
    tree.put(StaffTree.STUB, StaffTree.STUB_TEXT + comment);

    assertProblems().singleElement().asString().contains("reference/Acceptor.java:4");
  }

  @Test
  void aCorrectPeerOfTheTestsIsFound() throws IOException {
    tree.put("docs/hints.md", StaffTree.ROUNDS);

    assertProblems().singleElement().asString().contains("tests/src/test/").contains("GoodPeer");
  }

  @Test
  void whatAFaultPutsInIsFound() throws IOException {
    tree.put("docs/hints.md", "if (env.random().nextInt(7) < 3) promised = Math.max(promised, n);");

    assertProblems().singleElement().asString().contains("fault acceptor-lies, replace:1");
  }

  @Test
  void aFaultsTitleIsFound() throws IOException {
    tree.put("handout.md", "\n- an acceptor says that it has promised\n  what it never has\n");

    assertProblems().singleElement().asString().contains("handout.md:2").contains("title of fault");
  }

  @Test
  void aFaultsNameIsFound() throws IOException {
    tree.put("handout.md", "See acceptor-lies.\n");

    assertProblems().containsExactly("handout.md:1: acceptor-lies is the name of a seeded bug");
  }

  @Test
  void aClassOfTheReferenceIsFoundByName() throws IOException {
    tree.put("docs/a.md", "see\n{@link paxoslab.reference.Acceptor}");
    tree.put("docs/b.md", "Lpaxoslab/reference/Acceptor;");
    tree.put("docs/c.md", "Acceptor.java:88");
    tree.put("docs/d.md", "paxoslab.reference.PaxosPeer and Acceptor.java are known to all");

    assertProblems()
        .containsExactly(
            "docs/a.md:2: paxoslab.reference.Acceptor is a class of the reference solution",
            "docs/b.md:1: paxoslab/reference/Acceptor is a class of the reference solution",
            "docs/c.md:1: Acceptor.java:88 is a line of the reference solution");
  }

  @Test
  void compiledClassesAndArchivesAreRefused() throws IOException {
    byte[] compiled = {(byte) 0xCA, (byte) 0xFE, (byte) 0xBA, (byte) 0xBE, 0};
    tree.put("docs/picture.png", compiled);
    tree.put("docs/samples.txt", bundle().zip());

    assertProblems()
        .containsExactly(
            "docs/picture.png: a compiled class; hand out sources",
            "docs/samples.txt: an archive, which can't be checked; unpack it");
  }

  @Test
  void theStaffsClassesAndTextsAreFoundInAJar() throws IOException {
    tree.put("lessons/src/hidden/Exam.java", "package hidden; class Exam {}");
    SortedMap<String, byte[]> jar = new TreeMap<>();
    byte[] head = {(byte) 0xCA, (byte) 0xFE, (byte) 0xBA, (byte) 0xBE, 0, 0};
    jar.put("a.jar/paxoslab/A.class", joined(head, "Lpaxoslab/reference/Acceptor;"));
    jar.put("a.jar/paxoslab/B.class", joined(head, "Lpaxoslab/api/Paxos;"));
    jar.put("a.jar/hidden/Exam.class", joined(head, "Lhidden/Exam;"));
    jar.put("a-sources.jar/paxoslab/C.java", StaffTree.METHOD.getBytes(StandardCharsets.UTF_8));

    assertThat(bundle(jar).problems())
        .extracting(Problem::file)
        .containsExactly(
            "a-sources.jar/paxoslab/C.java", "a.jar/hidden/Exam.class", "a.jar/paxoslab/A.class");
  }

  private static byte[] joined(byte[] head, String text) {
    byte[] tail = text.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(head.length + tail.length).put(head).put(tail).array();
  }

  @Test
  void aTraceMustNotTellItsSolution() throws IOException {
    tree.put("docs/a.jsonl", TRACE.formatted(",\"solutionSha256\":\"12ab\""));
    tree.put("docs/b.jsonl", TRACE.formatted("") + "{\"id\":1,\"at\":\"PaxosPeer.java:88\"}\n");
    tree.put("docs/c.jsonl.gz", compressed(TRACE.formatted(",\"solution\":\"reference\"")));
    tree.put("docs/d.jsonl", TRACE.formatted("") + "{\"kind\":\"finding\",\"at\":3}\n");

    assertProblems()
        .containsExactly(
            "docs/a.jsonl:1: a trace that reveals its solution by \"solutionSha256\"; leave it out",
            "docs/b.jsonl:2: a trace that reveals its solution by \"at\"; leave it out",
            "docs/c.jsonl.gz:1: recorded with the reference solution",
            "docs/c.jsonl.gz:1: a trace that reveals its solution by \"solution\"; leave it out");
  }

  private static byte[] compressed(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }

  @Test
  void aStubThatIsPartlySolvedIsRefused() throws IOException {
    tree.put(
        StaffTree.STUB,
        """
        package paxoslab.student;
        class PaxosPeer {
          private int max = -1;
          static { }
          PaxosPeer(int me) { start(); }
          public int max() {
            return max;
          }
          public int min() { throw new UnsupportedOperationException("not implemented yet: max"); }
          public void kill() { max = 3; }
        }
        """);

    String remedy = "; put the stub back, for example with git restore";
    assertProblems()
        .containsExactly(
            StaffTree.STUB + ":3: field max has a value" + remedy,
            StaffTree.STUB + ":4: the stub has fields and methods only" + remedy,
            StaffTree.STUB + ":5: the constructor differs from the stub" + remedy,
            StaffTree.STUB + ":6: method max differs from the stub" + remedy,
            StaffTree.STUB + ":9: method min differs from the stub" + remedy,
            StaffTree.STUB + ":10: method kill differs from the stub" + remedy);
  }

  @Test
  void aStubsConstructorMayDelegateButNotCompute() {
    String stub = "class Server { Server(int me) { this(%s); } }";

    assertThat(StubCheck.isStub(stub.formatted("me, new Log()"))).isTrue();
    assertThat(StubCheck.isStub(stub.formatted("me + 1, new Log()"))).isFalse();
    assertThat(StubCheck.isStub(stub.formatted("me, new Log() { int kept; }"))).isFalse();
  }

  @Test
  void aMissingStubIsRefused() throws IOException {
    Files.delete(root.resolve(StaffTree.STUB));

    assertProblems().containsExactly(StaffTree.STUB + ": missing; put the stub back");
  }

  @Test
  void aTreeWithoutTheReferenceProvesNothing() {
    assertThatThrownBy(() ->
            Bundle.of(
                root.resolve("docs"), Map.of(), ExcludedLabFiles.NOTHING, List.of(), root, MADE))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("only a clone of the repository makes bundles");
  }

  @Test
  void aFileIsReplacedOnlyWhereThatIsAskedFor() throws IOException {
    Path out = root.resolve("out/a.zip");
    ZipFile.write(out, new byte[] {1}, false);

    assertThatThrownBy(() -> ZipFile.write(out, new byte[] {2}, false))
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThat(out).hasBinaryContent(new byte[] {1});
    ZipFile.write(out, new byte[] {2}, true);
    assertThat(out).hasBinaryContent(new byte[] {2});
    assertThat(out.getParent()).isDirectoryNotContaining("glob:**.partial");
  }

  /** The tree that these tests stand in, as it is, with the harness that they run. */
  private static Bundle ofThisProject() throws IOException {
    if (real == null) {
      real = makeOfThisProject();
    }
    return real;
  }

  private static Bundle makeOfThisProject() throws IOException {
    Path project = ProjectRoot.ofProcess();
    List<Path> classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(entry -> !entry.toString().endsWith(".jar"))
            .toList();
    JavaFxJars none = new JavaFxJars("javafx-0", new TreeMap<>());
    // Without a course.json, the command leaves out all labs but Paxos.
    ExcludedLabFiles untaught = new ExcludedLabFiles(List.of("labs/"));
    return Bundle.of(project, Map.of(), untaught, LabJars.of(classPath, project, none), MADE);
  }

  @Test
  void nothingOfTheStaffsIsInTheStudentsTree() throws IOException {
    Bundle bundle = ofThisProject();
    assertThat(bundle.problems()).isEmpty();
    assertThat(bundle.comparedWith()).isGreaterThan(80);

    assertThat(unpacked(bundle).keySet())
        .contains("lab", "handout.md", StaffTree.STUB)
        .noneMatch(path -> path.contains("reference-solution") || path.endsWith(".fault"))
        .noneMatch(path -> path.contains("/src/test/") && !path.contains("lab-skeleton"));
  }

  @Test
  void theLinksOfTheStudentsPagesLeadSomewhere() throws IOException {
    Map<String, byte[]> files = unpacked(ofThisProject());
    List<String> broken = new ArrayList<>();
    files.forEach((page, content) ->
        targets(page, content)
            .filter(target -> !files.containsKey(target))
            .forEach(target -> broken.add(page + " links to " + target)));
    assertThat(broken).isEmpty();
  }

  private static Stream<String> targets(String page, byte[] content) {
    String text = page.endsWith(".md") ? new String(content, StandardCharsets.UTF_8) : "";
    return Pattern.compile("]\\((?!https?:|#)([^)#\\s]+)")
        .matcher(text)
        .results()
        .map(link -> Path.of(page).resolveSibling(link.group(1)).normalize().toString())
        .map(target -> target.replace('\\', '/'));
  }

  /** The check must see each file of the staff's, or the test above shows nothing. */
  @Test
  void everySourceAndFaultOfTheStaffsWouldBeSeen() throws IOException {
    Path project = ProjectRoot.ofProcess();
    LeakCheck leaks = new LeakCheck(StaffTexts.of(project));
    for (String path : ProjectFiles.of(project)) {
      boolean solution = path.startsWith("reference-solution/src");
      boolean peer = path.startsWith("tests/src/test/") && path.endsWith("Peer.java");
      if ((solution || peer) && !path.endsWith("package-info.java")) {
        byte[] content = Files.readAllBytes(project.resolve(path));
        assertThat(leaks.check("docs/a.md", content)).as(path).isNotEmpty();
      }
    }
  }
}
