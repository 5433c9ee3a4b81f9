package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.ZipFile;
import paxoslab.check.Checks;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceHash;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;

/** A lab whose servers run on the Paxos that the same student wrote in part A. */
@Tag("slow")
class OnPaxosTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  /** A server of the lab that {@code ./lab new lock} writes, now with a peer beside it. */
  private static final String SERVER =
      """
      package paxoslab.student.lock;

      import java.time.Duration;
      import java.util.*;
      import lock.api.*;
      import paxoslab.api.*;

      public class LockServer implements Lock {
        private final Map<Integer, Integer> latest = new HashMap<>();
        private final Map<Integer, SwapReply> replies = new HashMap<>();
        private final Paxos paxos;
        private final Env env;
        private String text = "";
        private int next;

        public LockServer(List<String> servers, int me, Paxos paxos, Env env) {
          this.paxos = paxos;
          this.env = env;
        }

        @Override
        public SwapReply swap(SwapArgs args) {
          while (latest.getOrDefault(args.clientId(), 0) < args.opId()) {
            int seq = next;
            paxos.start(seq, args);
            while (seq == next) {
              env.sleep(Duration.ofMillis(10));
              apply();
            }
          }
          return replies.get(args.clientId());
        }

        private void apply() {
          while (paxos.status(next).fate() == Fate.CHOSEN) {
            SwapArgs args = (SwapArgs) paxos.status(next++).value();
            if (latest.getOrDefault(args.clientId(), 0) < args.opId()) {
              latest.put(args.clientId(), args.opId());
              replies.put(args.clientId(), new SwapReply(text));
              text = args.text();
            }
          }
        }
      }
      """;

  @TempDir private Path root;

  /** The student's sources: part A, and the lab below it. */
  private Path student;

  @BeforeEach
  void createLockLabOnPaxos() throws IOException {
    Path template = Path.of(Labs.FOLDER, NewLab.TEMPLATE);
    Files.createDirectories(root.resolve(Labs.FOLDER));
    Files.copy(PROJECT.resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
    change(root.resolve("labs/lock/LockLab.java"), "Lock.class)", "Lock.class).onPaxos(3)");

    student = Files.createDirectories(root.resolve(SolutionFinder.SKELETON_SOURCES));
    write(FaultTrial.student(SolutionFinder.sources("reference", PROJECT).files()));
    Path lock = Files.createDirectory(student.resolve("lock"));
    Files.writeString(lock.resolve("LockServer.java"), SERVER);
    Path client = lock.resolve("LockClient.java");
    Files.copy(root.resolve("labs/lock/reference/LockClient.java"), client);
    change(client, "package lock.reference", "package paxoslab.student.lock");
    change(client, "servers.get(0)", "servers.get(env.random().nextInt(servers.size()))");
  }

  private void write(Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(student.resolve(file.getKey()), file.getValue());
    }
  }

  private static void change(Path file, String find, String replace) throws IOException {
    String text = Files.readString(file);
    assertThat(text).contains(find);
    Files.writeString(file, text.replace(find, replace));
  }

  private Solution compiled() {
    return SolutionCompiler.compile(Labs.find("lock", root).sources("skeleton", root));
  }

  @Test
  void solutionDigestCoversThePaxosSourcesToo() throws IOException {
    String told = compiled().sha256();
    assertThat(Labs.find("lock", root).sources("skeleton", root).wereIn(told)).isTrue();

    change(student.resolve("PaxosPeer.java"), "class PaxosPeer", "/* changed */ class PaxosPeer");
    assertThat(Labs.find("lock", root).sources("skeleton", root).wereIn(told)).isFalse();
  }

  private List<LessonMethod> lessons() {
    return LessonMethod.of(Labs.find("lock", root));
  }

  @Test
  void unchangedTestsPassWithEachServerReplicatedAsAGroup() throws IOException {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(compiled(), pool);
      assertThat(lessons())
          .allSatisfy(lesson ->
              assertThat(runner.run(lesson, new RunOptions(2, null, true)).firstFailure())
                  .isEmpty());
      Trace trace = runner.run(lessons().getFirst(), 1).trace();
      assertThat(trace.header().groups()).containsExactly(new Header.Group("s", List.of(0, 1, 2)));
      Path file = root.resolve("run.jsonl");
      TraceWriter.write(file, trace);
      assertThat(TraceHash.of(TraceReader.read(file).trace())).isEqualTo(TraceHash.of(trace));
    }
  }

  /** A course may change from Paxos to Raft, and its students keep their servers. */
  @Test
  void serverWrittenForPaxosRunsOnRaft() throws IOException {
    Path raft = PROJECT.resolve("labs/raft");
    try (Stream<Path> files = Files.walk(raft)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = root.resolve("labs/raft").resolve(raft.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"raft lock\"}");
    InstalledLab lock = Labs.find("lock", root);
    assertThat(lock.baseLab().name()).isEqualTo("raft");
    Solution servers = SolutionCompiler.compile(lock.sourcesWithoutBase("skeleton", root));
    try (CarrierPool pool = new CarrierPool()) {
      Solution onRaft = servers.onPeersOf(lock.compileBase(InstalledLab.REFERENCE, root));
      LessonRunner runner = new LessonRunner(onRaft, pool);
      assertThat(lessons())
          .allSatisfy(lesson -> assertThat(runner.run(lesson, 1).failure()).isEmpty());
    }
  }

  @Test
  void bugInPartAIsReportedWithItsLine() throws IOException {
    Path faults = PROJECT.resolve("reference-solution/src/faults");
    FaultFile fault = FaultFile.read(faults.resolve("acceptor-promise-omits-accepted.fault"));
    write(fault.apply(FaultTrial.student(SolutionFinder.sources("reference", PROJECT).files())));
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(compiled(), pool);
      SeedRun run =
          runner.run(lessons().get(2), RunOptions.defaults()).firstFailure().orElseThrow();
      Finding finding = run.failure().orElseThrow();
      assertThat(finding.ruleId()).isEqualTo("promise-honest");
      assertThat(finding.where()).asString().contains("Acceptor.java:");
      assertThat(Checks.run(run.trace()))
          .usingRecursiveFieldByFieldElementComparatorIgnoringFields("origin.source")
          .contains(finding);
    }
  }

  @Test
  void unwrittenPartAIsNamedWithItsLine() throws IOException {
    Path stub = PROJECT.resolve(SolutionFinder.SKELETON_SOURCES).resolve("PaxosPeer.java");
    Files.copy(stub, student.resolve("PaxosPeer.java"), StandardCopyOption.REPLACE_EXISTING);
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(compiled(), pool).run(lessons().getFirst(), 1);
      assertThat(run.failure().orElseThrow().text())
          .matches("not implemented yet: start \\(PaxosPeer.java:\\d+\\)");
    }
  }

  @Test
  void missingPartAIsReportedInOneLine() throws IOException {
    Files.delete(student.resolve("PaxosPeer.java"));
    assertThatThrownBy(this::compiled)
        .isInstanceOf(SolutionException.class)
        .hasMessageStartingWith("lab lock builds on the Paxos of part A: " + student + ": ")
        .hasMessageContaining("PaxosPeer.java")
        .message()
        .hasLineCount(1);
  }

  /** As in a student's folder whose course hands out the reference peers. */
  @Test
  void referencePeersReplacePartAWithoutRevealingTheirCode() throws IOException {
    Files.delete(student.resolve("PaxosPeer.java"));
    Assignment lock = Assignment.of("lock", root);
    assertThatThrownBy(() -> lock.solution("skeleton", "reference", root))
        .hasMessageContaining("doesn't hand out the reference Paxos");

    SortedMap<String, byte[]> jar = new TreeMap<>();
    ReferencePeers.compilePaxos(PROJECT, false)
        .forEach((name, bytes) -> jar.put(name.replace('.', '/') + ".class", bytes));
    assertThat(jar)
        .containsKey("paxoslab/reference/PaxosPeer.class")
        .doesNotContainKey("paxoslab/reference/KvServer.class");
    Files.createDirectories(root.resolve(ReferencePeers.PAXOS_JAR).getParent());
    Files.write(root.resolve(ReferencePeers.PAXOS_JAR), ZipFile.pack(jar));
    Solution onStaffs = lock.solution("skeleton", "reference", root);
    assertThat(onStaffs.name()).isEqualTo("skeleton on the peers of reference");
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(onStaffs, pool).run(lock.lessons().getFirst(), 1);
      assertThat(run.failure()).isEmpty();
      assertThat(run.trace().events().toString())
          .contains("LockServer.java")
          .doesNotContain("Acceptor");
    }

    // The reference peers are the default only if the course teaches no Paxos.
    String course = "{\"labs\": \"%s\", \"paxos\": \"reference\"}";
    Files.writeString(root.resolve("course.json"), course.formatted("A lock"));
    assertThatThrownBy(() -> lock.solution("skeleton", root)).hasMessageContaining("PaxosPeer");
    Files.writeString(root.resolve("course.json"), course.formatted("lock"));
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(lock.solution("skeleton", root), pool);
      assertThat(runner.run(lock.lessons().getFirst(), 1).failure()).isEmpty();
    }
  }

  @Test
  void testWithTooFewServersIsReported() throws IOException {
    change(root.resolve("labs/lock/LockLessons.java"), "@Servers(value = 1", "@Servers(value = 0");
    assertThatThrownBy(this::lessons)
        .hasMessage("labs/lock: H01: a test has 0 servers; this lab needs 1 or more");
  }
}
