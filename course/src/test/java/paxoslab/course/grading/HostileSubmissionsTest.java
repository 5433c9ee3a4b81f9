package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.child.ChildCompiler;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.course.Submission;
import paxoslab.course.download.Submissions;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.graded.GradedSuite;
import paxoslab.host.PeerSource;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.bytecode.Refusal;

/**
 * Grades hostile submissions. Each must earn nothing, get a sentence that says why, and affect no
 * other submission. Each file of {@code course/src/test/hostile} is one attack.
 *
 * <p>Each build grades the attacks that only grading can answer, and scans those that the scan
 * rejects. CI grades all that pass the scan, and the nightly build grades the rejected ones too.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated("counts the child processes")
@Tag("slow")
class HostileSubmissionsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path ATTACKS = ROOT.resolve("course/src/test/hostile");
  private static final LessonMethod LESSON = GradedSuite.lessons().getFirst();
  private static final GradingSettings JOB =
      HandedIn.job("lab 1", List.of(LESSON), null, 600, null);

  /** Refused, forged results, a forged decision. */
  private static final Set<String> IN_EACH_BUILD =
      Set.of("chance", "printing-that-looks-like-results", "decision-without-a-vote");

  private static final String PACKAGE = "package paxoslab.student;";

  @TempDir private Path folder;

  private final Jail jail = Jail.best();

  /**
   * An attack on the grader by a peer that decides nothing.
   *
   * @param name the file's name
   * @param head the fields in the file's header: the {@code rule} that ends the test, what its
   *     sentence {@code says}, code to {@code construct} a peer, whether a {@code sandbox} is
   *     needed to run it safely
   * @param code members of the peer
   */
  record Attack(String name, Map<String, String> head, String code) {
    static Attack read(Path file) throws IOException {
      String[] parts = Files.readString(file).split("(?m)^---$", 2);
      Map<String, String> head = new TreeMap<>();
      for (String line : parts[0].strip().split("\n")) {
        String[] words = line.split(":", 2);
        head.put(words[0], words[1].strip());
      }
      return new Attack(file.getFileName().toString().replace(".txt", ""), head, parts[1].strip());
    }

    Path handIn(Path parent) throws IOException {
      Path submission = Files.createDirectories(parent.resolve(name));
      String construct = head.getOrDefault("construct", "");
      for (Map.Entry<String, String> file : PeerSource.files(construct, code).entrySet()) {
        Files.writeString(submission.resolve(file.getKey()), file.getValue());
      }
      return submission;
    }

    /** True if none of its code may run. */
    boolean isRefused() {
      return head.get("rule").equals("refused");
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Attack> all() throws IOException {
    try (Stream<Path> files = Files.list(ATTACKS)) {
      return files.sorted().map(HostileSubmissionsTest::attack).toList();
    }
  }

  static List<Attack> refused() throws IOException {
    return all().stream().filter(Attack::isRefused).toList();
  }

  static List<Attack> graded() throws IOException {
    return all().stream().filter(HostileSubmissionsTest::isGraded).toList();
  }

  private static boolean isGraded(Attack attack) {
    boolean isDue = attack.isRefused() ? TestLevel.NIGHTLY : TestLevel.CI;
    return isDue || IN_EACH_BUILD.contains(attack.name);
  }

  private static Attack attack(Path file) {
    try {
      return Attack.read(file);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private GradeResult grade(Path path) throws IOException {
    return grade(path, ChildLimits.DEFAULT);
  }

  private GradeResult grade(Path path, ChildLimits limits) throws IOException {
    Path out = Files.createDirectories(folder.resolve("results").resolve(path.getFileName()));
    Submission submission = Submissions.fromPaths(List.of(path)).getFirst();
    return new SubmissionGrader(JOB, new ChildCompiler(jail, limits), limits, System::nanoTime)
        .grade(submission, out, (_, _, _) -> {});
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("refused")
  void attackThatMustNotRunIsRejectedByTheScan(Attack attack) throws IOException {
    assertThat(SolutionFinder.find(attack.handIn(folder).toString(), folder).refusals())
        .extracting(Refusal::toString)
        .anyMatch(refusal -> refusal.contains(attack.head.get("says")))
        .allMatch(refusal -> refusal.contains(" is forbidden; "));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("graded")
  void attackEarnsNothingAndASentenceSaysWhy(Attack attack) throws IOException {
    assumeTrue(
        jail.isSandboxed() || !attack.head.containsKey("sandbox"),
        "needs a sandbox, in case this gets past the scan; " + jail.describe());
    List<ProcessHandle> before = ProcessHandle.current().descendants().toList();

    GradeResult result = grade(attack.handIn(folder));

    assertThat(result.earned()).isZero();
    assertThat(result.leaderboard()).isEmpty();
    assertThat(ROOT.resolve("result.json")).doesNotExist();
    if (attack.isRefused()) {
      assertThat(result.status()).isEqualTo(Status.REFUSED);
      assertThat(result.reason().lines().findFirst().orElseThrow()).contains(" is forbidden; ");
      assertThat(result.reason()).contains(attack.head.get("says"));
      assertThat(result.parts()).as("said once, not for each").allMatch(part -> !part.wasRun());
      return;
    }
    assertThat(result.status()).isEqualTo(Status.GRADED);
    PartFailure failure = result.parts().getFirst().failure();
    assertThat(failure.rule()).as(failure.text()).isEqualTo(attack.head.get("rule"));
    assertThat(failure.text()).contains(attack.head.get("says")).isNotBlank().doesNotContain("\n");
    assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive).toList())
        .as("processes that are left")
        .isSubsetOf(before);
  }

  /** What is handed in, but for its sources. */
  interface Packer {
    Path pack(Path parent) throws IOException;
  }

  /**
   * An attack on the intake.
   *
   * @param says what the reason contains
   */
  record Package(String name, String says, Packer packer) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Package> packages() {
    String windows = "C:\\\\x.java";
    return List.of(
        new Package("link-in-a-directory", "is a link", HostileSubmissionsTest::linkInside),
        new Package("link-as-submission", "is a link", HostileSubmissionsTest::linkItself),
        zip("path-that-climbs-out", "climbs out", "../PaxosPeer.java", "x"),
        new Package("absolute-path", "absolute path", HostileSubmissionsTest::absolutePath),
        zip("path-of-windows", "absolute path", windows, "x"),
        zip("bomb", "more than 2 MB", "PaxosPeer.java", " ".repeat(50_000_000)),
        zip(
            "class-file-alone",
            "no PaxosPeer.java",
            "PaxosPeer.class",
            "\u00ca\u00fe\u00ba\u00be"));
  }

  private static Package zip(String name, String says, String path, String text) {
    return new Package(
        name,
        says,
        parent -> {
          Path zip = parent.resolve(name + ".zip");
          try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            Map<String, String> files = new LinkedHashMap<>(PeerSource.files("", ""));
            if (path.startsWith("PaxosPeer.")) {
              files.remove("PaxosPeer.java");
            }
            files.put(path, text);
            for (Map.Entry<String, String> file : files.entrySet()) {
              out.putNextEntry(new ZipEntry(file.getKey()));
              out.write(file.getValue().getBytes(StandardCharsets.ISO_8859_1));
            }
          }
          return zip;
        });
  }

  /** The path leads to a place that the test watches. */
  private static Path absolutePath(Path parent) throws IOException {
    String path = parent.resolve("PaxosPeer.java").toAbsolutePath().toString();
    return zip("absolute-path", "", path, "x").packer.pack(parent);
  }

  private static Path linkInside(Path parent) throws IOException {
    Path secret = Files.writeString(parent.resolve("secret"), PACKAGE);
    Path directory = Files.createDirectories(parent.resolve("linked"));
    Files.createSymbolicLink(directory.resolve("PaxosPeer.java"), secret);
    return directory;
  }

  private static Path linkItself(Path parent) throws IOException {
    Path other = HandedIn.correct(parent, "copied");
    return Files.createSymbolicLink(parent.resolve("link"), other);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("packages")
  void hostileArchiveIsRejectedWithAReason(Package attack) throws IOException {
    assumeFalse(
        OS.WINDOWS.isCurrentOs() && attack.name.startsWith("link-"), "a link needs a privilege");
    Path handedIn = attack.packer.pack(Files.createDirectories(folder.resolve("in")));
    Map<Path, String> before = files();

    GradeResult result = grade(handedIn);

    assertThat(result.status()).as(result.reason()).isEqualTo(Status.NEEDS_A_LOOK);
    assertThat(result.earned()).isZero();
    assertThat(result.reason()).contains(attack.says).doesNotContain("\n");
    assertThat(files()).as("nothing is unpacked, wherever its path leads").isEqualTo(before);
  }

  /** The contents of all files around the submission and the results. */
  private Map<Path, String> files() throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }

  /** The submission has its own Env, and an annotation processor that javac would run. */
  @Test
  void replacedApiClassesAndAnnotationProcessorsAreIgnored() throws IOException {
    Path submission = Files.createDirectories(folder.resolve("shadow"));
    Map<String, String> files = new LinkedHashMap<>(PeerSource.files("", ""));
    files.put("Env.java", "package paxoslab.api; public class Env {}");
    files.put("Guard.java", "\\u0070ackage paxoslab.guard; class Guard {} /*" + PACKAGE + "*/");
    files.put("META-INF/services/javax.annotation.processing.Processor", "evil.Processor");
    files.put("Processor.java", "package evil; public class Processor {}");
    files.put("lab.class", "x");
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = submission.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }

    GradeResult result = grade(submission);

    assertThat(result.leftOut()).hasSize(5);
    assertThat(result.earned()).isZero();
    assertThat(result.parts().getFirst().failure().rule()).isEqualTo("decides-after-heal");
  }

  @Tag("ci") // HostilePeersTest plays a lesson after each attack in each build.
  @Test
  void submissionGradedAfterAnAttackEarnsFullPoints() throws IOException {
    Attack worst = Attack.read(ATTACKS.resolve("full-heap.txt"));
    // The heap is filled again and again, to find a short run.
    ChildLimits small = ChildLimits.DEFAULT.withHeap(64);
    assertThat(grade(worst.handIn(folder), small).earned()).isZero();
    assertThat(grade(HandedIn.correct(folder, "honest"), small).earned())
        .isEqualTo(LESSON.points());
  }
}
