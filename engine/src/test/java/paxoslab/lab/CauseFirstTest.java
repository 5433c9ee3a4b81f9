package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.rules.Severity;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;

/** A report says what the student's server did, and not only what came of it. */
@Tag("slow")
class CauseFirstTest {
  @TempDir private Path folder;

  @Tag("ci")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "raft | match-index-is-kept | T15 | 1 | in term 1, before s0 led again in term 3",
        "raft | late-answers-count | T15 | 3 | s0 got a late reply for term 1 after",
        "raft | only-the-latest-operation-is-known | T13 | 1 | another operation of the same client"
            + " lies",
        "raft | log-of-now-is-acknowledged | T10 | 1 | received from s0 acknowledged only",
        "raft | entries-are-answered-before-sync | T21 | 1 | s2 replied before its disk had synced",
        "raft | entries-wait-for-the-heartbeat | T11 | 3 | s0 is too slow with new entries: it sent",
        "backup | server-takes-a-late-view | V11 | 1 | had the older view 1",
        "backup | backup-compares-versions-only | V12 | 1 | which matches a state transfer of view",
      })
  void reportStatesTheFactsThatPointToTheBug(
      String lab, String fault, String lesson, long seed, String words) {
    Finding finding = FaultyRun.of(lab, fault, lesson, seed).failure().orElseThrow();

    assertThat(finding.text()).contains(words);
    assertThat(finding.where()).isNotNull();
  }

  @Test
  void leadersOmissionIsReportedInsteadOfTheFailedExpectation() {
    Finding finding = FaultyRun.of("raft", "slow-heartbeats", "T02", 1).failure().orElseThrow();

    assertThat(finding.text()).startsWith("s0 sent s1 no heartbeat for 375 ms. Then s1 asked");
    assertThat(finding.severity()).isEqualTo(Severity.BOUND);
  }

  @Test
  void voteThatACandidateDeniedItselfIsNotCounted() throws IOException {
    String free = "    boolean free = votedFor.isEmpty() || votedFor.equals(args.candidateId());";

    assertThat(ofRaft(free, "    boolean free = false;", "T25"))
        .contains("rejected its own vote request")
        .doesNotContain("enough votes");
  }

  @Tag("ci")
  @Test
  void oneRejectionSinceAVoteIsNotReportedAsTwo() throws IOException {
    String sameTerm = "args.lastLogTerm() == lastTerm";
    String wrong = sameTerm.replace("==", "!=");
    SeedRun run = FaultyRun.mutated(folder, "raft", "RaftServer.java", sameTerm, wrong, "T01");
    Finding finding = run.failure().orElseThrow();

    assertThat(finding.ruleId()).isEqualTo("good-candidate");
    assertThat(finding.steps()).extracting(Finding.Step::event).doesNotHaveDuplicates();
  }

  @Test
  void reportDoesNotBlameTheTimerIfACandidateAsksTooFewServers() throws IOException {
    String all = "    int[] votes = {0};\n    for (String server : servers) {";
    String itself = all.replace("servers", "List.of(me)");
    SeedRun run = FaultyRun.mutated(folder, "raft", "RaftServer.java", all, itself, "T01");

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("asks-at-once");
  }

  @Test
  void reportAsksAboutANewTermIfACandidateReusesItsTerm() throws IOException {
    String next = "    observe(currentTerm + 1);";
    String same = "    observe(Math.max(1, currentTerm));";
    SeedRun run = FaultyRun.mutated(folder, "raft", "RaftServer.java", next, same, "T03");
    Finding finding = run.failure().orElseThrow();

    assertThat(finding.ruleId()).isEqualTo("one-vote");
    assertThat(finding.ruleInWords().orElseThrow().question()).contains("new term");
  }

  @Test
  void slowRunIsExplainedByALeaderThatCommitsButDoesNotReply() throws IOException {
    SeedRun run =
        FaultyRun.mutated(folder, "raft", "RaftServer.java", "old.complete(null);", "{}", "T11");

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("leader-serves");
  }

  @Tag("ci")
  @Test
  void leaderThatDoesNotReplyIsFoundAlsoIfItsClientAsksAllServers() throws IOException {
    String fault =
        """
        title: A leader doesn't reply to a client that asks all servers
        rule: leader-serves
        severity: bound
        lesson: T11
        file: RaftServer.java
        --- find
        old.complete(null);
        --- replace
        {}
        --- end
        file: RaftClient.java
        --- find
        Optional<WriteReply> reply = env.call(servers.get(leader), request).await();
        --- replace
        var calls = servers.stream().map(server -> env.call(server, request)).toList();
        Optional<WriteReply> reply =
            calls.stream().flatMap(call -> call.await().stream()).filter(WriteReply::ok).findFirst();
        --- end
        """;
    Path file = Files.writeString(folder.resolve("own.fault"), fault);

    assertThat(FaultyRun.of("raft", file, "T11", 1).failure().orElseThrow().text())
        .contains("doesn't reply in time");
  }

  @Tag("ci")
  @Test
  void electionInTermZeroIsReportedAsNoHeartbeatInAHigherTerm() throws IOException {
    assertThat(ofRaft("    observe(currentTerm + 1);", "    observe(currentTerm);", "T01"))
        .startsWith("no server sent a heartbeat in a term above 0")
        .contains("requested for term 0");
  }

  /** The violation's text, if one line of the reference Raft is replaced. */
  private String ofRaft(String line, String replacement, String test) throws IOException {
    String fault =
        """
        title: One line is changed
        rule: leads-on
        severity: hard
        lesson: %s
        file: RaftServer.java
        --- find
        %s
        --- replace
        %s
        --- end
        """
            .formatted(test, line, replacement);
    Path file = Files.writeString(folder.resolve("own.fault"), fault);
    return FaultyRun.of("raft", file, test, 1).failure().orElseThrow().text();
  }

  @Test
  void reportShowsTheNumbersOfTheViolatingMessage() {
    SeedRun run = FaultyRun.of("raft", "wrong-last-log-term", "T03", 1);
    Heading heading = new Heading("T03", "", "", 0);

    assertThat(Explanation.of(run.failure().orElseThrow(), run.trace(), heading).text())
        .containsPattern(
            "In detail +the request of event \\d+ has term 2, lastLogIndex 0,\\s+lastLogTerm\\s+1");
  }
}
