package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.selection.EventSelection;

/** Tests how the elections in a run of Raft are shown. */
class VotesTest {
  private static final String RUN = "labs/raft/gallery/forgotten-vote.jsonl";
  private static final int TIMEOUT = 1;
  private static final int REQUEST = 6;
  private static final int VOTE = 17;
  private static final int VOTE_ARRIVES = 19;
  private static final int S2 = 2;

  private Timeline run;

  @BeforeEach
  void open() throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    run = new Timeline(TraceFile.open(ProjectRoot.ofProcess().resolve(RUN)).trace());
  }

  @Test
  void aCandidatesTermBeginsWithItsTimeoutNotWithItsRequests() {
    assertThat(ServerTable.of(run).beginsElection(TIMEOUT)).isTrue();
    assertThat(ServerTable.of(run).beginsElection(REQUEST)).isFalse();
    assertThat(Roles.of(run).at(TIMEOUT, S2).epoch()).isEqualTo(1);
    assertThat(Roles.of(run).at(TIMEOUT - 1, S2).epoch()).isNegative();
  }

  @Test
  void aRequestForVotesDoesNotReplaceAVoteForAnotherServer(@TempDir Path directory)
      throws IOException {
    List<String> lines = Files.readAllLines(ProjectRoot.ofProcess().resolve(RUN));
    List<String> edited =
        new ArrayList<>(lines.stream().takeWhile(line -> !line.contains("\"kill\"")).toList());
    edited.add(
        """
        {"id":18,"t":446000,"kind":"send","rpc":3,"from":1,"to":0,"msg":{"type":"VoteArgs",\
        "fields":{"term":{"type":"int","value":1},"candidateId":"s1",\
        "lastLogIndex":{"type":"int","value":0},"lastLogTerm":{"type":"int","value":0}}},"cause":16}\
        """);
    Timeline asks =
        new Timeline(TraceFile.open(Files.write(directory.resolve("run.jsonl"), edited)).trace());

    assertThat(ServerTable.of(asks).at(VOTE + 1, 1, 1)).isEqualTo("s2");
  }

  /** Otherwise the candidate would seem to lead without a majority. */
  @Test
  void aVoteInAViolationsEvidenceIsShownArriving() {
    assertThat(EventSelection.of(run).proofSteps().orElseThrow().stream())
        .contains(VOTE, VOTE_ARRIVES);
  }
}
