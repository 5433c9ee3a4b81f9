package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.StaffTree;
import paxoslab.course.rubric.Base;

/** Checks that a bundle contains nothing about labs that the course doesn't teach. */
@Tag("slow")
class CourseBundleTest {
  /** The protocol, but neither the product's name nor its packages. */
  private static final String PAXOS = "paxos(?!lab|-lab| lab)";

  private static final Pattern LINK = Pattern.compile("]\\((?!https?:|#)([^)#\\s]+)");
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
    Map<String, String> files = new TreeMap<>();
    tree.bundled(StudentsCourse.files(root), StudentsCourse.untaughtLabFiles(root))
        .forEach((path, bytes) -> files.put(path, new String(bytes, StandardCharsets.UTF_8)));
    files.forEach(
        (page, text) ->
            LINK.matcher(page.endsWith(".md") ? text : "")
                .results()
                .map(link -> Path.of(page).resolveSibling(link.group(1)).normalize().toString())
                .forEach(
                    target ->
                        assertThat(files.keySet()).as(page).contains(target.replace('\\', '/'))));
    return files;
  }

  @Test
  void courseOnRaftHasNothingOfPaxos() throws IOException {
    Map<String, String> files = bundle("counter backup raft kv shards");

    assertThat(files.keySet())
        .contains("labs/raft/rules.md", "labs/counter/rules.md", ExampleLesson.FILE)
        .doesNotContain("docs/student/rules.md", STUBS + "PaxosPeer.java", STUBS + "KvServer.java");
    assertThat(files.keySet())
        .filteredOn(path -> path.endsWith("MyRaftLessons.java"))
        .containsExactly("lessons/src/MyRaftLessons.java");
    assertThat(files.get("labs/kv/handout.md")).contains(Base.OWN.describe("Raft"));
    assertThat(files.get("CHANGELOG.md"))
        .contains("(labs/shards/handout.md)")
        .doesNotContain("(labs/snapshots/handout.md)");
    assertNothingNames(files, PAXOS + "|part [A-D]\\b|docs/(author|instructor)");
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
    files.forEach(
        (path, text) -> {
          String read = path.endsWith(".png") ? path : path + "\n" + text;
          assertThat(foreign.matcher(read).results().map(MatchResult::group)).as(path).isEmpty();
        });
  }
}
