package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Header;

/** Tests which consensus protocol a course chooses as a lab's base. */
class ConsensusChoiceTest {
  @TempDir private Path root;

  @BeforeEach
  void protocols() throws IOException {
    for (String name : List.of("raft", "zab", "fastpaxos", "kv")) {
      Files.createDirectories(root.resolve("labs/" + name + "/api"));
    }
    Files.writeString(root.resolve("labs/raft/consensus.properties"), "name = Raft");
    Files.writeString(root.resolve("labs/zab/consensus.properties"), "");
    Files.writeString(root.resolve("labs/fastpaxos/consensus.properties"), "supersedes = paxos");
  }

  /**
   * The last two columns are the base of a lab that declares Raft, and of one that declares Paxos.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'labs': 'counter raft kv'} | raft | raft",
        "{'labs': ['A', 'B', 'kv']} | paxos | paxos",
        "{'labs': [{'lab': 'a'}, {'lab': 'kv'}]} | paxos | paxos",
        "{'labs': 'A raft kv'} | raft | paxos",
        "{'labs': 'raft kv A'} | raft | paxos",
        "{'labs': 'A raft kv', 'on': 'Paxos'} | paxos | paxos",
        "{'labs': [{'lab': 'raft'}, {'lab': 'kv', 'on': 'paxos'}], 'on': 'raft'} | paxos | paxos",
        "{'labs': [{'lab': 'raft'}, {'lab': 'shards', 'on': 'paxos'}]} | raft | raft",
        "{'labs': 'zab kv'} | zab | zab",
        "{'labs': 'A zab kv'} | zab | paxos",
        "{'labs': 'zab raft kv'} | raft | raft",
        "{'labs': 'raft zab kv'} | raft | zab",
        "{'labs': 'A fastpaxos kv'} | fastpaxos | fastpaxos",
        "{'labs': 'A kv fastpaxos'} | paxos | paxos",
        "{'labs': 'A kv', 'fastpaxos': 'reference'} | fastpaxos | fastpaxos",
        "{'labs': 'kv', 'zab': 'reference'} | zab | zab",
        "{'assignment': 'Term 1'} | raft | paxos",
        "{'labs': | raft | paxos",
      })
  void baseIsTheProtocolThatTheCourseNamesOrOffers(String course, String forRaft, String forPaxos)
      throws IOException {
    Path file = Files.writeString(root.resolve("course.json"), course.replace('\'', '"'));
    ConsensusChoice choice = ConsensusChoice.read(file, "kv", root);
    assertThat(List.of(choice.baseFor("raft"), choice.baseFor("paxos")))
        .containsExactly(forRaft, forPaxos);
  }

  @Test
  void missingCourseFileOffersNoBase() {
    assertThat(ConsensusChoice.read(root.resolve("course.json"), "kv", root).offered()).isEmpty();
  }

  @Test
  void explicitCourseFileChoosesTheBase() throws IOException {
    Path project = ProjectRoot.ofProcess();
    Path file = root.resolve("term.json");
    Files.writeString(file, "{\"labs\": \"shards\", \"raft\": \"reference\"}");
    assertThat(Labs.find("shards", project, file).baseLab()).isNotNull();
    assertThat(Labs.find("shards", project).baseLab()).isNull();
  }

  @Test
  void recordedRunIsLoadedOnItsOriginalBase() {
    Header run = FaultyRun.of("kv", "client-gives-up", "J01", 1).trace().header();
    assertThat(run.params()).containsEntry(Header.ON, "raft");
    Map<String, String> params = new HashMap<>(run.params());
    params.remove(Header.ON);
    Header onPaxos =
        new Header("J01", "", 1, params, run.nodes(), null, null, run.rpcTimeoutMicros());
    assertThat(Labs.find(onPaxos, ProjectRoot.ofProcess()).baseLab()).isNull();
  }
}
