package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.rules.Cause;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;

/** Different bugs look the same in messages, so a report must not assert one of them. */
@Tag("slow")
class ReportFactsTest {
  @TempDir private Path folder;

  private SeedRun mutated(String lab, String file, String code, String replacement, String test)
      throws IOException {
    return FaultyRun.mutated(folder, lab, file, code, replacement, test);
  }

  @Tag("ci")
  @Test
  void followerThatOnlyComparesWronglyIsNotSaidToLoseAnEntry() throws IOException {
    String check = "ok = hasEntry(args.prevLogIndex(), args.prevLogTerm());";
    SeedRun run =
        mutated("raft", "RaftServer.java", check, "ok = args.prevLogIndex() == 0;", "T09");

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("keeps-entries");
    assertThat(run.failure().orElseThrow().text()).doesNotContain("lost", "deleted");
  }

  @Tag("nightly")
  @Test
  void serversAreNotBlamedForTheMessagesThatAnAnsweredClientCauses() throws IOException {
    String returns = "return reply.get().config().groups();";
    String retryWithNewId = "change = new JoinArgs(me, ++operations, 2);";
    Finding failure =
        mutated("shards", "ShardClient.java", returns, retryWithNewId, "W01")
            .failure()
            .orElseThrow();

    assertThat(failure.where()).asString().startsWith("ShardClient.java");
  }

  @Test
  void acceptThatRaisesNoPromiseIsDetectedAtTheLowerAccept() throws IOException {
    String check = "AcceptReply accept(AcceptArgs args) { if (%s) {";
    SeedRun run =
        mutated(
            "multipaxos",
            "Acceptor.java",
            check.formatted("!promise(args.ballot())"),
            check.formatted("args.ballot() < promised"),
            "H11");
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());

    assertThat(failure.ruleId()).isEqualTo("promise-kept");
    assertThat(failure.evidence())
        .hasSize(2)
        .allMatch(id -> failure.where().equals(index.event(id).orElseThrow().at()));
  }

  @Test
  void rejectionOfPrevLogIndexZeroIsNotReportedAsAMissingEntry() throws IOException {
    String check = "ok = hasEntry(args.prevLogIndex(), args.prevLogTerm());";
    SeedRun run =
        mutated("raft", "RaftServer.java", check, "ok = env.random().nextBoolean();", "T02");

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("follows-leader");
  }

  @Test
  void candidacyIsNoEvidenceIfAFollowerRejectedItsLeaderAsWell() throws IOException {
    String check = "ok = hasEntry(args.prevLogIndex(), args.prevLogTerm());";
    SeedRun run =
        FaultyRun.mutated(folder, "raft", "RaftServer.java", check, "ok = false;", "T25", 3);
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());

    assertThat(failure.ruleId()).isEqualTo("follows-leader");
    assertThat(failure.evidence())
        .allMatch(id -> index.event(id).orElseThrow() instanceof TraceEvent.Reply);
    long first =
        RunIndex.eventsOfType(run.trace().events(), TraceEvent.Reply.class)
                .filter(reply -> reply.from() == failure.peer())
                .filter(reply -> reply.msg().toString().contains("EntriesReply"))
                .findFirst()
                .orElseThrow()
                .t()
            / 1_000;
    assertThat(failure.steps())
        .singleElement()
        .satisfies(step -> assertThat(step.text()).contains("prevLogIndex", first + " ms"));
  }

  @Tag("ci")
  @Test
  void handlerThatNeverRepliesIsNotGivenTheLineOfAHeartbeat() throws IOException {
    String isNew = "if (!hasDone(entry.clientId(), entry.opId())) {";
    SeedRun run = mutated("raft", "SharedText.java", isNew, isNew.replace("!", ""), "T09");
    Finding failure = run.failure().orElseThrow();
    TraceEvent heartbeat = new RunIndex(run.trace().events()).event(failure.at()).orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("leader-serves");
    assertThat(failure.where()).isNotEqualTo(heartbeat.at());
  }

  @Tag("ci")
  @Test
  void serverThatNeverStartsAnElectionIsNotBlamedAtAHandlersLine() throws IOException {
    for (String test : List.of("T10", "T19")) {
      SeedRun run =
          mutated("raft", "RaftServer.java", "startElection();", "resetElectionTimer();", test);
      Finding failure = run.failure().orElseThrow();

      assertThat(failure.ruleId()).as(test).isEqualTo("overdue-election");
      assertThat(failure.line()).as(test).isNull();
    }
  }

  @Tag("ci")
  @Test
  void entryIsNotIdentifiedByACommandThatAnotherEntryShares() throws IOException {
    SeedRun run = mutated("snapshots", "RaftServer.java", "log.deleteFrom(index);", "{}", "U02");
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("keeps-entries");
    assertThat(failure.text()).doesNotContain("a0");
  }

  @Tag("ci")
  @Test
  void commandWithoutAnEntryIsShownWhereItArrives() throws IOException {
    String append = "log.add(new Entry(term, args.word(), args.clientId(), args.opId()));";
    SeedRun run = mutated("raft", "RaftServer.java", append, "{}", "T09");
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());

    assertThat(failure.ruleId()).isEqualTo("leader-serves");
    assertThat(index.event(index.eventOfBlamedLine(failure)))
        .containsInstanceOf(TraceEvent.Deliver.class);
  }

  @Tag("ci")
  @Test
  void voteLostInACrashIsReportedInOrderWithItsWrite() throws IOException {
    SeedRun run = FaultyRun.mutated(folder, "raft", "RaftServer.java", "writes++;", "{}", "T21", 5);
    Finding failure = run.failure().orElseThrow();
    int vote = failure.blamed().orElseThrow().event();

    assertThat(failure.ruleId()).isEqualTo("one-vote");
    assertThat(failure.text()).doesNotContain("Then");
    assertThat(new RunIndex(run.trace().events()).event(vote - 1))
        .containsInstanceOf(TraceEvent.Disk.class);
    assertThat(failure.evidence()).contains(vote - 1);
  }

  @Test
  void commandWithoutAMajorityIsReportedWithItsTally() {
    SeedRun run = FaultyRun.of("multipaxos", "leader-half-is-a-majority", "H06", 3);

    assertThat(run.failure().orElseThrow().text()).contains("2 of 4, needs 3");
  }

  @Test
  void serverThatGotNoReplyIsNotAskedWhichItCounted() throws IOException {
    String refusal = ": new SubmitReply(false, \"\");";
    String ok = refusal.replace("false", "true");
    Finding failure =
        mutated("multipaxos", "MultipaxosServer.java", refusal, ok, "H03").failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("chosen-by-majority");
    assertThat(failure.ruleInWords().orElseThrow().question()).doesNotContain("replies");
  }

  @Tag("ci")
  @Test
  void heartbeatToItselfIsNoEvidenceOfLeadership() throws IOException {
    String beat = "followers.forEach(this::sendHeartbeat);";
    SeedRun run = mutated("multipaxos", "Leader.java", beat, "sendHeartbeat(me);", "H04");

    assertThat(run.failure().orElseThrow().text()).contains("heartbeat");
  }

  @Tag("ci")
  @Test
  void takeOverNamesARejectedAcceptBeforeItsConsequence() throws IOException {
    String ok = "return new AcceptReply(true, args.ballot());";
    SeedRun run = mutated("multipaxos", "Acceptor.java", ok, ok.replace("true", "false"), "H10");

    assertThat(run.failure().orElseThrow().text()).contains("rejected");
  }

  @Test
  void lostMessageIsNoEvidenceOfAnException() throws IOException {
    String waits = "env.sleep(HEARTBEAT);";
    String throwing =
        "env.sleep(HEARTBEAT); others().forEach(this::sendEntries); if (env.now().toMillis() > 1_500) throw new IllegalStateException();";
    SeedRun run = mutated("raft", "RaftServer.java", waits, throwing, "T04");
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());

    assertThat(index.event(failure.at())).containsInstanceOf(TraceEvent.Timer.class);
    assertThat(run.trace().events()).last().isInstanceOf(TraceEvent.Drop.class);
    assertThat(failure.evidence())
        .singleElement()
        .matches(id -> index.event(id).orElseThrow().peer() == failure.peer());
  }

  @Test
  void clientIsNotBlamedForTheCrashOfAPrimaryWithoutABackup() throws IOException {
    String heard = "Duration last = heard.get(server);";
    String ignored =
        "Duration last = server.equals(\"b1\") && env.now().toMillis() > 3100 ? null : heard.get(server);";
    SeedRun run = mutated("backup", "ViewServer.java", heard, ignored, "V05");

    assertThat(run.failure().orElseThrow().peer()).as("the view service").isZero();
  }

  @Test
  void followerThatRejectsPrevLogIndexZeroIsBlamedInsteadOfItsLeader() throws IOException {
    String fault =
        """
        title: Followers reject everything, and the leader retries only with its heartbeats
        rule: follows-leader
        severity: hard
        lesson: T09
        file: RaftServer.java
        --- find
        ok = hasEntry(args.prevLogIndex(), args.prevLogTerm());
        --- replace
        {}
        --- end
        --- find
        nextIndex.put(follower, Math.max(matchIndex.get(follower) + 1, prev));
        --- replace
        if (!reply.ok()) return;
        --- end
        """;
    SeedRun run =
        FaultyRun.of("raft", Files.writeString(folder.resolve("own.fault"), fault), "T09", 1);

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("follows-leader");
  }

  @Tag("ci")
  @Test
  void leaderIsNotSaidToWithholdAnEntryThatOnlyGetsNoReply() throws IOException {
    String fault =
        """
        title: Only empty heartbeats get a reply
        rule: lesson
        severity: hard
        lesson: T09
        file: RaftServer.java
        --- find
        env.sleep(HEARTBEAT);
        --- replace
        others().forEach(to -> env.call(to, new EntriesArgs(term, me, 0, 0, List.of(), 0)));
        env.sleep(HEARTBEAT);
        --- end
        --- find
        int index = args.prevLogIndex();
        --- replace
        int index = args.prevLogIndex();
        env.sleep(Duration.ofSeconds(args.entries().isEmpty() ? 0 : 1));
        --- end
        """;
    SeedRun run =
        FaultyRun.of("raft", Files.writeString(folder.resolve("own.fault"), fault), "T09", 1);

    assertThat(run.failure().orElseThrow().ruleId()).isNotEqualTo("leader-serves");
  }

  @Test
  void repeatAfterAFailoverShowsTheFirstExecutionAndTheCrash() throws IOException {
    String restore = "args.done().forEach(done -> latest.put(done.clientId(), done));";
    SeedRun run = mutated("backup", "BankServer.java", restore, "{}", "V06");
    Explanation explanation =
        Explanation.of(run.failure().orElseThrow(), run.trace(), new Heading("V06", "", "", 1));
    RunIndex index = new RunIndex(run.trace().events());

    List<TraceEvent> rows =
        explanation.story().stream().map(step -> index.event(step.id()).orElseThrow()).toList();

    TraceEvent crash = RunIndex.eventsOfType(rows, TraceEvent.Kill.class).findFirst().orElseThrow();
    assertThat(rows).anyMatch(row -> row instanceof TraceEvent.Reply && row.peer() == crash.peer());
    assertThat(explanation.text()).as("the first reply never arrived").contains("lost");
  }

  @Test
  void operationThatRanThreeTimesIsNotSaidToHaveRunTwice() throws IOException {
    String remember = "latest.put(args.clientId(), done);";
    SeedRun run = mutated("counter", "CounterServer.java", remember, "{}", "Z04");
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.text()).contains("returned 15");
    assertThat(ViolationHeadline.shortText(failure, run.trace())).doesNotContain("twice");
  }

  @Test
  void silenceIsMeasuredBetweenTheEventsThatShowIt() throws IOException {
    SeedRun run =
        mutated("backup", "ViewServer.java", "begin(view.backup(), idle());", "{}", "V04");
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());
    long lastPing = index.event(failure.marks().getFirst()).orElseThrow().t();
    long shown = index.event(failure.at()).orElseThrow().t();

    assertThat(failure.text()).contains(" " + (shown - lastPing) / 1_000 + " ms");
    assertThat(failure.ruleInWords().orElseThrow().question()).doesNotContain("waiting");
  }

  @Tag("ci")
  @Test
  void headlineDoesNotAssertARepeatThatALostWriteExplainsAsWell() throws IOException {
    String commit = "} else if (operation instanceof PartArgs part) {";
    String never = "} else if (operation instanceof PartArgs part && part.opId() < 0) {";
    SeedRun run = FaultyRun.mutated(folder, "shards", "OwnShard.java", commit, never, "W16", 2);
    Finding failure = run.failure().orElseThrow();

    assertThat(
            List.of(
                ViolationHeadline.shortText(failure, run.trace()),
                ViolationHeadline.wideText(failure, run.trace())))
        .as(failure.text())
        .allSatisfy(headline -> assertThat(headline).containsPattern("(?i)lost|stale"));
  }

  @Test
  void staleReadIsShownWithTheCrashThatUndidAnAcknowledgedWrite() {
    SeedRun run = FaultyRun.of("design", "follower-acks-before-sync", "I06", 1);
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());

    assertThat(ViolationHeadline.shortText(failure, run.trace())).startsWith("Stale read");
    assertThat(failure.evidence())
        .map(id -> index.event(id).orElseThrow())
        .hasAtLeastOneElementOfType(TraceEvent.Disk.class)
        .hasAtLeastOneElementOfType(TraceEvent.Kill.class);
  }

  @Tag("ci")
  @Test
  void acceptorThatDeletesAProposalIsShownAtTheDeletion() {
    SeedRun run = FaultyRun.of("multipaxos", "acceptor-snapshot-clears-later-slots", "H19", 1);
    Finding failure = run.failure().orElseThrow();

    assertThat(RunIndex.eventsOfType(run.trace().events(), TraceEvent.Disk.class))
        .filteredOn(change -> failure.evidence().contains(change.id()))
        .singleElement()
        .matches(change -> change.op() == TraceEvent.DiskOp.DELETE)
        .matches(change -> failure.where().equals(change.at()));
  }

  @Tag("ci")
  @Test
  void wrongResultIsExplainedByTwoSnapshotsThatDiffer() throws IOException {
    String ownState =
        """
        new Replica(new StateMachine<String, String, String>() {
          public String apply(String command) { return machine.apply(command); }
          public String save() { return me + machine.save(); }
          public void restore(String state) { machine.restore(state); }
        }, acceptor)\
        """;
    SeedRun run =
        mutated(
            "multipaxos",
            "MultipaxosServer.java",
            "new Replica(machine, acceptor)",
            ownState,
            "H20");
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("snapshot-of-chosen");
    assertThat(RunIndex.eventsOfType(run.trace().events(), TraceEvent.Disk.class))
        .filteredOn(write -> failure.evidence().contains(write.id()))
        .extracting(TraceEvent::peer)
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  @Tag("ci")
  @Test
  void swapThatDoesNothingFailsTheTestWithMigrations() throws IOException {
    SeedRun run = mutated("shards", "ShardClient.java", "!key.equals(other)", "false", "W16");

    assertThat(run.failure()).isPresent();
  }

  @Tag("ci")
  @Test
  void rejectedOperationIsShownWithTheLastHandOverOfItsShard() throws IOException {
    SeedRun run = mutated("shards", "ShardServer.java", "next != group && ", "", "W06");
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());

    assertThat(failure.ruleId()).isEqualTo("progress");
    assertThat(failure.text()).contains("1 by g1", "2 by g2", "g2 to itself");
    assertThat(index.event(failure.evidence().getFirst()).orElseThrow())
        .isInstanceOf(TraceEvent.Send.class);
  }

  @Tag("ci")
  @Test
  void participantIsNotSuspectedIfNoPartWasSent() throws IOException {
    SeedRun run =
        mutated("shards", "ShardServer.java", "if (owns(number)) {", "if (false) {", "W13");

    assertThat(run.failure().orElseThrow().text())
        .contains("PartArgs")
        .doesNotContain("acknowledged");
  }

  @Tag("ci")
  @Test
  void rejectedSwapIsShownWithItsAcknowledgedCommit() throws IOException {
    String own = "swap.clientId() == part.clientId()";
    SeedRun run = mutated("shards", "OwnShard.java", own, "false", "W13");

    assertThat(run.failure().orElseThrow().text()).contains("COMMIT");
  }

  @Tag("ci")
  @Test
  void primaryThatAcknowledgedALaterViewIsNotToldToWaitForOne() throws IOException {
    String rejects = "      return new DepositReply(false, 0);";
    SeedRun run =
        mutated("backup", "BankServer.java", rejects, rejects.replace("false", "true"), "V09");

    assertThat(run.failure().orElseThrow().text())
        .contains("state transfer")
        .doesNotContain("wait");
  }

  @Tag("ci")
  @Test
  void masterIsNotBlamedForAMoveThatTheClientNeverSent() throws IOException {
    String sends = "change(new MoveArgs(me, ++operations, shard, group));";
    SeedRun run = mutated("shards", "ShardClient.java", sends, "{}", "W02");

    assertThat(run.failure().orElseThrow().text()).contains("c0").doesNotContain("master");
  }

  @Test
  void viewServiceThatNamesNoPrimaryFailsTheTestThatReplacesIt() throws IOException {
    String begin = "view = new View(view.number() + 1, primary, backup);";

    assertThat(mutated("backup", "ViewServer.java", begin, "{}", "V11").failure()).isPresent();
  }

  @Test
  void serverScriptedMidRunIsReportedAsScriptedOnlyFromThen() throws IOException {
    String newer = "args.view() > stateView || args.version() > version";
    SeedRun run = mutated("backup", "BankServer.java", newer, "true", "V11");
    TraceEvent.Note begins =
        RunIndex.eventsOfType(run.trace().events(), TraceEvent.Scripted.class)
            .findFirst()
            .orElseThrow();

    assertThat(begins.t()).isPositive();
    assertThat(run.trace().played().orElseThrow()).contains(VirtualTime.format(begins.t()));
  }

  @Test
  void viewThatDropsALiveServerIsShownWithTheOneBefore() throws IOException {
    String silent = "} else if (ready && !isAlive(view.backup())) {";
    String early =
        "} else if (ready && (view.backup().isEmpty() || env.now().toMillis() > 2_900)) {";
    SeedRun run = mutated("backup", "ViewServer.java", silent, early, "V03");

    assertThat(run.failure().orElseThrow().text()).contains("view 3", "view 2");
  }

  @Tag("ci")
  @Test
  void primaryIsNotBlamedForIgnoringAViewWithAnOldNumber() throws IOException {
    String next = "view.number() + 1";
    SeedRun run = mutated("backup", "ViewServer.java", next, "view.number() == 1 ? 2 : 1", "V04");

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("view-number");
  }

  @Test
  void requestToTheWrongKindOfServerIsNoExceptionInAHandler() throws IOException {
    SeedRun run = mutated("backup", "BankServer.java", "servers.get(0)", "servers.get(1)", "V01");

    assertThat(run.failure().orElseThrow().cause()).isEqualTo(Cause.NO_HANDLER);
  }

  @Tag("ci")
  @Test
  void backupThatKeepsNoStateIsNotSaidToKeepAnOlderOne() throws IOException {
    String newer = "args.view() > stateView || args.version() > version";
    SeedRun run = mutated("backup", "BankServer.java", newer, "false", "V11");

    assertThat(run.failure().orElseThrow().ruleId()).isNotEqualTo("later-copy");
  }

  @Test
  void viewWithOneServerInBothRolesIsReportedWhenItBegins() throws IOException {
    SeedRun run = FaultyRun.of("backup", "view-service-makes-the-primary-its-own-backup", "V12", 1);

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("one-role");
  }

  @Tag("ci")
  @Test
  void leaderThatNeverRepliesIsNamedInsteadOfAFollowerThatRejects() throws IOException {
    SeedRun run = FaultyRun.of("multipaxos", "leader-never-retransmits", "H05", 3);
    Finding failure = run.failure().orElseThrow();

    assertThat(new RunIndex(run.trace().events()).event(failure.at()).orElseThrow())
        .isInstanceOfSatisfying(
            TraceEvent.Deliver.class, last -> assertThat(last.to()).isEqualTo(failure.peer()));
  }

  @Test
  void wrongResultBeforeAnyRetryIsNotBlamedOnRepeatedExecution() throws IOException {
    SeedRun run = mutated("counter", "CounterServer.java", "int sum;", "int sum = 1;", "Z06");

    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("linearizable");
  }

  @Test
  void missingBackupIsNotBlamedOnTheViewServiceIfThePrimaryIsNeverReady() throws IOException {
    SeedRun run = mutated("backup", "BankServer.java", "env.spawn(this::prepare);", "{}", "V03");

    assertThat(run.failure().orElseThrow().text()).contains("ready").doesNotContain("idle");
  }

  @Test
  void entryThatIsFirstSentInALaterTermIsNotSaidToBeAddedThen() throws IOException {
    String own = "if (termAt(onMajority) == currentTerm) {";
    SeedRun run = mutated("raft", "RaftServer.java", own, own.replace("==", "!="), "T19");
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("own-term");
    assertThat(failure.steps()).noneMatch(step -> step.text().contains("adds"));
  }
}
