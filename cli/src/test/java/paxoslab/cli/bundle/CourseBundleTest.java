package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.bundle.StaffTree;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.course.rubric.Base;
import paxoslab.docs.WholeZip;
import paxoslab.rules.RuleEntry;

/** Checks that a bundle contains nothing about labs that the course doesn't teach. */
@Tag("slow")
class CourseBundleTest {
  /** The protocol, but neither the product's name nor its packages. */
  private static final String PAXOS = "paxos(?!lab|-lab| lab)";

  private static final String STUBS = "lab-skeleton/src/main/java/paxoslab/student/";

  @TempDir private Path root;
  private StaffTree tree;

  @BeforeEach
  void write() throws IOException {
    tree = StaffTree.in(root);
    tree.withCourse();
  }

  /** Returns the bundle's text files, after checking that their links resolve. */
  private Map<String, String> bundle(String labs) throws IOException {
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"" + labs + "\"}");
    return bundle();
  }

  private Map<String, String> bundle() throws IOException {
    Map<String, String> files = new TreeMap<>();
    tree.bundled(StudentsCourse.files(root), StudentsCourse.untaughtLabFiles(root))
        .forEach((path, bytes) -> files.put(path, new String(bytes, StandardCharsets.UTF_8)));
    WholeZip.assertPagesResolve(files);
    return files;
  }

  @Test
  void withoutACourseFileStudentsGetThePaxosTestsWithTheirHelpers() throws IOException {
    Map<String, String> files = bundle();

    assertThat(files.keySet())
        .contains("tests/README.md", "tests/java/paxoslab/graded/PeerGroup.java")
        .noneMatch(path -> path.startsWith("labs/") || path.endsWith("HonestPeers.java"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"A B", "counter", "counter A"})
  void readmeBeginsWithThreeCommandsAndThePageThatMessagesCiteIsHandedOut(String labs)
      throws IOException {
    Map<String, String> files = bundle(labs);

    assertThat(files.get("README.md").split("```")[1].lines())
        .filteredOn(line -> line.startsWith("./lab "))
        .hasSize(3);
    assertThat(files).containsKey(RuleEntry.LIMITS_PAGE);
  }

  /** Each lab alone, and seeded samples of them. */
  static Stream<String> labSets() {
    List<String> labs =
        LabContents.all(ProjectRoot.ofProcess()).stream().map(LabContents::name).toList();
    List<String> sets = new ArrayList<>(labs);
    Random random = new Random(1);
    for (int i = 0; i < 15; i++) {
      sets.add(String.join(" ", labs.stream().filter(_ -> random.nextInt(3) == 0).toList()));
    }
    sets.add(String.join(" ", labs));
    return sets.stream().filter(set -> !set.isEmpty());
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("labSets")
  void anySetOfLabsHasWholePages(String labs) throws IOException {
    assertThat(bundle(labs)).containsKeys("README.md", "handout.md", "tests/README.md");
  }

  @Test
  void courseOnRaftHasNothingOfPaxos() throws IOException {
    tree.put(
        "CHANGELOG.md",
        "## For students\n- [Shards](labs/shards/handout.md): test again.\n- [Snapshots](labs/snapshots/handout.md): test again.\n");
    Map<String, String> files = bundle("counter backup raft kv shards");

    assertThat(files.keySet())
        .contains("labs/raft/rules.md", "labs/counter/rules.md", ExampleLesson.FILE)
        .doesNotContain("docs/student/rules.md", STUBS + "PaxosPeer.java", STUBS + "KvServer.java");
    assertThat(files.keySet())
        .filteredOn(path -> path.endsWith("MyRaftTest.java"))
        .containsExactly("src/test/java/MyRaftTest.java");
    assertThat(files.get("labs/kv/handout.md")).contains(Base.OWN.describe("Raft"));
    assertThat(files.get("CHANGELOG.md"))
        .contains("(labs/shards/handout.md)")
        .doesNotContain("(labs/snapshots/handout.md)");
    assertThat(files).doesNotContainKey("labs/raft/HonestRaft.java");
    assertThat(files.get("lib/src/raft/HonestRaft.java"))
        .contains("A correct Raft server", "public void sendWholeLog(int follower);")
        .doesNotContain("private ", "return ");
    assertNothingNames(files, PAXOS + "|part [A-D]\\b|docs/(author|instructor)");
  }

  @Test
  void hiddenTestOfALabIsNamedNowhere() throws IOException {
    tree.put(
        "labs/counter/hidden/Surprise.java",
        """
        package counter.hidden;
        import paxoslab.junit.*;
        class Surprise {
          @Lesson(id = "Z77", title = "An ambush")
          void run(@Servers(value = 1, clients = 1) Service<counter.api.Adder> counter) {}
        }
        """);

    assertNothingNames(bundle("counter"), "\\bZ77|ambush");
  }

  @Test
  void courseOnMultiPaxosHasNothingOfRaft() throws IOException {
    Map<String, String> files = bundle("A multipaxos kv shards");

    assertThat(files.get("labs/shards/handout.md")).contains(Base.OWN.describe("Multi-Paxos"));
    assertThat(files).doesNotContainKey("docs/student/crashes.md");
    // The command records this gallery again.
    files.keySet().removeIf(path -> path.startsWith("labs/kv/gallery/"));
    assertNothingNames(files, "\\braft");
  }

  @Test
  void courseOnPaxosAloneHasNothingOfTheStoreAndOfCrashes() throws IOException {
    Map<String, String> files = bundle("A");

    assertThat(files.keySet())
        .contains(
            "docs/student/rules.md", STUBS + "PaxosPeer.java", "docs/gallery/12-stopped-peer.jsonl")
        .doesNotContain("docs/gallery/13-race.jsonl", "docs/images/checks/kv-once.svg")
        .doesNotContain("docs/student/store.md", STUBS + "KvServer.java");
    assertThat(files.get("docs/student/rules.md"))
        .contains("## stable\n")
        .doesNotContain("## kv-once");
    assertThat(files.get("handout.md")).contains("## 4.").doesNotContain("crashes.md");
    assertNothingNames(
        files, "kv-|\\bKv|\\ba store|store\\.\\w|part [BCD]\\b|\\braft|--lab counter");
  }

  @Test
  void courseWithoutTheLabThatItBuildsOnHasThatLabsStubsAndPages() throws IOException {
    Map<String, String> files = bundle("shards");

    assertThat(files).containsKeys(STUBS + "PaxosPeer.java", "docs/student/crashes.md");
    assertThat(files.get("README.md")).contains("./lab test --lab A", "./lab test --lab D");
    assertThat(files.get("handout.md")).contains("## 4.").doesNotContain("submit --lab A");
    assertThat(bundle("kv")).containsKeys(STUBS + "raft/RaftServer.java", "labs/raft/handout.md");
  }

  @Tag("ci")
  @Test
  void courseWithOnlyTheFirstLabMentionsNoOtherLab() throws IOException {
    assertNothingNames(
        bundle("counter"),
        PAXOS + "|\\braft|backup|shard|ballot|\\bp[0-2]\\b|\\bpeers\\.|part [A-D]\\b");
  }

  @Tag("ci")
  @Test
  void courseOnPaxosWithAStoreOnItNamesNoRaft() throws IOException {
    assertNothingNames(bundle("A D kv shards"), "your\\s+raft|part B\\b|KvServer");
  }

  private static void assertNothingNames(Map<String, String> files, String words) {
    Pattern foreign = Pattern.compile(words, Pattern.CASE_INSENSITIVE);
    files.forEach((path, text) -> {
      String read = path.endsWith(".png") ? path : path + "\n" + text;
      assertThat(foreign.matcher(read).results().map(MatchResult::group)).as(path).isEmpty();
    });
  }
}
