package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Explanation;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.Finding;

/** A service that is written once runs on servers that agree by Paxos or by Raft. */
@Tag("slow")
class OnAnyLogTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  @TempDir private Path root;

  private void copy(String from) throws IOException {
    Path source = PROJECT.resolve(from);
    Path target = root.resolve(Labs.FOLDER).resolve(source.getFileName());
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Path copy = target.resolve(source.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "paxos"})
  void queuePassesOnEachBase(String log) throws IOException {
    copy("engine/src/test/services/queue");
    copy("labs/raft");
    Path declaration = root.resolve("labs/queue/QueueLab.java");
    Files.writeString(declaration, Files.readString(declaration).replace("raft", log));
    InstalledLab queue = Labs.find("queue", root);
    Solution servers =
        SolutionCompiler.compile(queue.sourcesWithoutBase(InstalledLab.REFERENCE, root));
    Solution solution =
        servers.onPeersOf(
            queue.compileBase(InstalledLab.REFERENCE, log.equals("raft") ? root : PROJECT));
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(solution, pool);
      for (LessonMethod lesson : LessonMethod.of(queue)) {
        for (int seed = 1; seed <= (TestLevel.NIGHTLY ? 5 : 2); seed++) {
          assertThat(runner.run(lesson, seed).failure())
              .as("%s, seed %d", lesson.id(), seed)
              .isEmpty();
        }
      }
    }
  }

  /** The first failure of the store's tests with these ids; null if they pass. */
  private static @Nullable Finding failure(Solution store, Solution raft, String ids) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(store.onPeersOf(raft), pool);
      return LessonMethod.of(Labs.find("kv", PROJECT)).stream()
          .filter(lesson -> ids.contains(lesson.id()))
          .flatMap(lesson -> runner.run(lesson, 1).failure().stream())
          .findFirst()
          .orElse(null);
    }
  }

  private static Sources store() {
    return Labs.find("kv", PROJECT).sourcesWithoutBase(InstalledLab.REFERENCE, PROJECT);
  }

  @ParameterizedTest
  @CsvSource({
    "raft, answer-before-commit, J01, majority-first",
    "snapshots, snapshot-is-one-entry-behind, J02, snapshot-state",
    "snapshots, server-begins-without-its-snapshot, J08, snapshot-state"
  })
  void raftBugIsBlamedOnRaftAndNotOnTheService(
      String name, String fault, String lesson, String rule) {
    InstalledLab raft = Labs.find(name, PROJECT);
    Solution wrong =
        new FaultTrial(raft.referenceInStudentPackage(PROJECT), List.of())
            .broken(FaultFile.read(raft.seededBugFolder().resolve(fault + ".fault")));
    assertThat(failure(SolutionCompiler.compile(store()), wrong, lesson))
        .extracting(Finding::ruleId)
        .isEqualTo(rule);
  }

  @ParameterizedTest
  @ValueSource(strings = {"snapshots/callbacks", "raft/callbacks"})
  void reportNamesTheClientsOperationInsteadOfItsEncoding(String base) {
    Solution store = SolutionCompiler.compile(store()).onPeersOf(raft(base));
    try (CarrierPool pool = new CarrierPool()) {
      LessonMethod first = FaultyRun.lesson(Labs.find("kv", PROJECT), "J01");
      String story = Explanation.story(new LessonRunner(store, pool).run(first, 1).trace());

      assertThat(story)
          .contains("submit(c0's get(a))")
          .doesNotContain(
              "reply: c0's get(a)",
              "log ending in c0's get(a)",
              "Operation(",
              " Answer(true, \"\")\"");
    }
  }

  @Test
  void unsendableSnapshotIsNamedInSaveAndNotInRaft() {
    String right = "List.copyOf(latest.values()));";
    String wrong = "(List) List.of(latest));";
    Map<String, String> files = new TreeMap<>(store().files());
    files.compute("Values.java", (_, text) -> text.replace(right, wrong));
    Solution store = SolutionCompiler.compile(store().with("forgetful", files));
    Finding finding = failure(store, raft("snapshots/callbacks"), "J02");
    assertThat(finding).extracting(Finding::where).isNull();
    assertThat(finding)
        .extracting(Finding::text)
        .asString()
        .startsWith("in what Values.save() returns");
    assertThat(finding.ruleInWords().orElseThrow().sentence())
        .as("the solution has thrown nothing")
        .contains("save", "restore")
        .doesNotContain("exception");
  }

  @Test
  void exceptionInRaftIsReportedAtRaftsLine() {
    Sources raft = Labs.find("raft", PROJECT).referenceInStudentPackage(PROJECT);
    Map<String, String> files = new TreeMap<>(raft.files());
    files.compute(
        "SharedText.java", (_, text) -> text.replace("text +=", "text.charAt(-1); text +="));
    Solution wrong = SolutionCompiler.compile(raft.with("throwing", files));
    assertThat(failure(SolutionCompiler.compile(store()), wrong, "J01"))
        .extracting(Finding::where)
        .asString()
        .contains("SharedText.java:");
  }

  /** Rafts without snapshots, with snapshots of their text, and with those of any machine. */
  @Tag("ci")
  @ParameterizedTest
  @ValueSource(strings = {"raft/tasks", "snapshots/tasks", "snapshots/callbacks"})
  void storeRunsUnchangedOnEachKindOfRaft(String style) {
    String ids = "J01 J02 J03 J04 J05 J06 J07 J08 J09 J10";
    assertThat(failure(SolutionCompiler.compile(store()), raft(style), ids)).isNull();
  }

  private static Solution raft(String style) {
    String folder = PROJECT.resolve("engine/src/test/labs").resolve(style).toString();
    return SolutionCompiler.compile(Labs.find("raft", PROJECT).sources(folder, PROJECT));
  }

  @Test
  void storeThatCatchesUpReadsWithoutAnEntry() {
    Map<String, String> files = new TreeMap<>(store().files());
    files.compute(
        "StoreServer.java",
        (_, text) ->
            text.replace("new Values()", "own")
                .replace("  @Override", "  private final Values own = new Values();\n  @Override")
                .replace(
                    "    return values.submit",
                    """
                    if (operation.kind() == Operation.Kind.GET) {
                      values.catchUp();
                      return new Answer(true, own.get(operation.key()));
                    }
                    return values.submit\
                    """));
    files.compute(
        "Values.java",
        (_, text) ->
            text.replaceFirst(
                "}\\s*$",
                "String get(String key) { return values.getOrDefault(key, new Value(key, \"\")).text(); } }"));
    Solution reading = SolutionCompiler.compile(store().with("reading", files));
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(reading.onPeersOf(raft("snapshots/callbacks")), pool);
      SeedRun run = runner.run(LessonMethod.of(Labs.find("kv", PROJECT)).getFirst(), 1);
      assertThat(run.failure()).isEmpty();
      // The leader's first entry, a put and two appends; none for the three gets.
      DiskRecords disks = new DiskRecords(run.trace().events());
      assertThat(IntStream.range(0, 3).mapToObj(disks::values).map(String::valueOf))
          .anyMatch(disk -> disk.contains("lastIncludedIndex=4"))
          .noneMatch(disk -> disk.contains("lastIncludedIndex=5"));
    }
  }
}
