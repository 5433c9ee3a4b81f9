package paxoslab.check.restart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.SeqReply;
import paxoslab.check.TraceBuilder;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.rules.Cause;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;

class CrashExplainerTest {
  private static final int NONE = TraceEvent.NONE;

  /** A store's process restarts without its disk, so what it wrote explains nothing. */
  @Test
  void storeOfRealProcessesIsNotExplainedByItsDisk() {
    List<Header.Node> nodes = List.of(new Header.Node("s0", "server"));
    Header run =
        new Header(
            Header.PROCESSES,
            "t",
            0,
            Map.of(),
            nodes,
            "",
            "",
            1,
            Header.DISKS,
            Header.Omitted.NOTHING,
            List.of());
    List<TraceEvent> events =
        List.of(
            new TraceEvent.Reply(0, 0, 0, 0, 1, new SeqReply(true), NONE, null),
            new TraceEvent.Kill(1, 0, 0),
            new TraceEvent.Restart(2, 0, 0, false));
    Finding finding =
        new Finding(
            ViolatedRule.withId("promise-honest"),
            Severity.HARD,
            3,
            0,
            "s0 forgot",
            List.of(0),
            null);

    assertThat(CrashExplainer.explain(finding, run, events)).isEqualTo(finding);
  }

  /** The first crash did no harm; the second one came between a deletion and the write after it. */
  @Test
  void recordDeletedAfterARestartBeforeItsReplacementWasWrittenIsReported() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    run.deliver(accept).disk(1, DiskOp.WRITE, "vote/0", NONE).accepted(accept);
    run.kill(1).restart(1);
    run.disk(1, DiskOp.DELETE, "vote/0", NONE).disk(1, DiskOp.WRITE, "vote/0", NONE);
    int write = run.last();
    run.kill(1).disk(1, DiskOp.LOST, "vote/0", write).restart(1).prepare(2, 1, 5);

    Finding found = forgotten(run);

    assertThat(found.text())
        .endsWith(
            ("p1 deleted vote/0 from its disk, and crashed at event %d, losing its later write of"
                    + " vote/0.")
                .formatted(write + 1));
    assertThat(found.cause()).isEqualTo(Cause.DELETED_EARLY);
  }

  @Test
  void lostWriteIsAttributedToTheCrashThatFollowsIt() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    run.deliver(accept).disk(1, DiskOp.WRITE, "vote/0", NONE).accepted(accept);
    int write =
        run.disk(1, DiskOp.DELETE, "vote/0", NONE).disk(1, DiskOp.WRITE, "min", NONE).last();
    int crash = run.kill(1).last();
    run.disk(1, DiskOp.LOST, "min", write).restart(1).kill(1).restart(1).prepare(2, 1, 5);

    assertThat(forgotten(run).steps())
        .filteredOn(step -> step.text().contains("losing"))
        .extracting(Finding.Step::event)
        .containsExactly(crash);
  }

  @Test
  void recordThatWasDeletedAndRewrittenIsNotReportedAsDeleted() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    run.deliver(accept).disk(1, DiskOp.WRITE, "vote/0", NONE).accepted(accept);
    run.disk(1, DiskOp.DELETE, "vote/0", NONE).disk(1, DiskOp.WRITE, "vote/0", NONE);
    run.kill(1).restart(1).prepare(2, 1, 5);

    assertThat(forgotten(run).cause()).isEqualTo(Cause.WRITTEN_WRONG);
  }

  /** The peer had not replied yet, but it must still save the ballot and the value atomically. */
  @Test
  void crashBetweenTwoWritesOfOneHandlerIsReported() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    run.deliver(run.sendAccept(0, 1, 3, "a"));
    run.disk(1, DiskOp.WRITE, "ballots/0", run.last());
    int write = run.last();
    run.kill(1).restart(1);
    int prepare = run.sendPrepare(2, 1, 5);
    run.deliver(prepare).promise(prepare, 3, null);

    Finding found = run.findings().getFirst();

    assertThat(found.text())
        .isEqualTo(
            "p1 reported accepted ballot 3 without a value when it promised ballot 5 for"
                + " instance 0. It had acknowledged no accept."
                + " p1 had crashed while it handled accept 3, after it wrote"
                + " ballots/0 = \"record\".");
    assertThat(found.evidence()).contains(write);
    assertThat(found.cause()).isEqualTo(Cause.HALF_WRITTEN);
    assertThat(ViolationHeadline.shortText(found, run.trace()))
        .isEqualTo("p1 reported a ballot without its value");
  }

  @Test
  void acceptorThatCrashedDuringAnAcceptIsNotSaidToHaveAcceptedNothing() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    run.deliver(run.sendAccept(0, 1, 3, "a"));
    run.disk(1, DiskOp.WRITE, "vote/0", run.last());
    run.kill(1).restart(1).prepare(2, 1, 5, 2, "a");

    Finding found = forgotten(run);

    assertThat(found.text() + ViolationHeadline.shortText(found, run.trace()))
        .doesNotContain("accepted nothing", "hadn't accepted");
  }

  @Test
  void crashDuringAChooseIsReportedWithoutABallot() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").round(0, 3, "a", 0, 1);
    run.deliver(run.sendChoose(0, 2, "a"));
    run.disk(2, DiskOp.WRITE, "chosen/0", run.last());
    run.kill(2).restart(2).prepare(1, 2, 5, 3, "a");

    assertThat(forgotten(run).text())
        .endsWith("p2 had crashed while it handled choose, after it wrote chosen/0 = \"record\".");
  }

  @Test
  void peerThatResumesWithItsMemoryIsNotTreatedAsRestarted() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").instance(1).start(0, "b");
    run.done(0, 0).done(1, 0).done(2, 0).min(0, 1).prepare(0, 1, 3);
    run.kill(0).resume(0).sendPrepare(0, 1, 3);
    run.instance(0).forgotten(0).tick(0);
    assertThat(run.findings()).isEmpty();

    run.min(0, 0);
    assertThat(run.broken()).containsExactly("min-monotone");
  }

  @Test
  void writeOfAnotherTaskIsNotBlamed() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    int handled = run.deliver(accept).last();
    run.disk(1, DiskOp.WRITE, "vote/0", handled);
    int other = run.tick(1).last();
    run.disk(1, DiskOp.WRITE, "done", other).accepted(accept);
    run.kill(1).restart(1).prepare(2, 1, 5);

    Finding found = forgotten(run);

    assertThat(found.text())
        .endsWith("Before it replied to p0, it had written the record vote/0 (\"record\").");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void historyOfARecordShowsTheWriteBetweenAHarmlessCrashAndALaterOne(int writes) {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    int first = run.disk(1, DiskOp.WRITE, "state", run.deliver(accept).last()).last();
    int harmless = run.accepted(accept).kill(1).last();
    run.restart(1).disk(1, DiskOp.WRITE, "other", NONE);
    for (int i = 0; i < writes; i++) {
      run.disk(1, DiskOp.WRITE, "state", NONE);
    }
    int overwrite = run.last();
    int sync = run.disk(1, DiskOp.SYNC, null, NONE).last();
    int lost = run.disk(1, DiskOp.WRITE, "state", NONE).last();
    int synced = run.disk(1, DiskOp.SYNCED, null, sync).last();
    int crash = run.kill(1).last();
    run.disk(1, DiskOp.LOST, "state", lost).restart(1).prepare(2, 1, 5).kill(1);

    String text = Explanation.of(forgotten(run), run.trace(), new Heading("", "", "", 1)).text();
    List<String> rows =
        text.substring(text.indexOf("History"), text.indexOf("Ask yourself"))
            .strip()
            .lines()
            .skip(1)
            .map(String::strip)
            .toList();

    assertThat(rows)
        .map(row -> Integer.valueOf(row.substring(0, row.indexOf(' '))))
        .containsExactly(first, harmless, overwrite, lost, crash);
    assertThat(rows.get(2)).contains("synced at " + synced);
    assertThat(rows.get(3)).contains("lost");
  }

  @Test
  void minThatHadPassedTheInstanceBeforeTheCrashIsEvidence() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    run.disk(1, DiskOp.WRITE, "state", run.deliver(accept).last()).accepted(accept);
    int reply = run.last();
    int low = run.min(1, 0).last();
    int passed = run.min(1, 9).last();
    Trace trace = run.kill(1).restart(1).tick(1).trace();
    Finding broken =
        new Finding(
            ViolatedRule.withId("promise-honest"),
            Severity.HARD,
            run.last(),
            1,
            "p1",
            List.of(reply),
            null);

    assertThat(CrashExplainer.explain(broken, trace.header(), trace.events()).evidence())
        .contains(passed)
        .doesNotContain(low);
  }

  @Test
  void minThatFellIsExplainedByTheWriteWithWhichItRoseAndShowsTheDeletion() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int accept = run.sendAccept(0, 1, 3, "a");
    run.disk(1, DiskOp.WRITE, "vote/0", run.deliver(accept).last()).accepted(accept);
    int reply = run.last();
    int turn = run.tick(1).causing().last();
    int write = run.disk(1, DiskOp.WRITE, "done", turn).last();
    int deletion = run.disk(1, DiskOp.DELETE, "vote/0", turn).last();
    int rose = run.min(1, 9).last();
    int fell = run.kill(1).restart(1).min(1, 0).last();
    Trace trace = run.tick(1).trace();
    Finding broken =
        new Finding(
            ViolatedRule.withId("promise-honest"),
            Severity.HARD,
            run.last(),
            1,
            "p1",
            List.of(reply),
            null);

    Finding found = CrashExplainer.explain(broken, trace.header(), trace.events());

    assertThat(found.evidence()).contains(write, deletion, rose, fell);
    assertThat(found.cause()).isEqualTo(Cause.WRITTEN_WRONG);
  }

  @Test
  void laterWriteOfAnotherTaskIsNotReportedAsUnsynced() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3).prepare(0, 1, 3);
    int other = run.accept(0, 1, 3, "a").tick(1).last();
    int write = run.disk(1, DiskOp.WRITE, "done", other).last();
    run.kill(1).disk(1, DiskOp.LOST, "done", write).restart(1).prepare(2, 1, 5);

    assertThat(forgotten(run).cause()).isEqualTo(Cause.UNWRITTEN);
  }

  @Test
  void explanationGivesTheEventIdOfTheCrash() {
    TraceBuilder run = TraceBuilder.peers(3).updateDone(0, 1, 4);
    Finding late =
        new Finding(
            ViolatedRule.withId("min-progress"), Severity.BOUND, 1, 1, "Late.", List.of(1), null);
    int crash = run.kill(1).last();
    Trace trace = run.restart(1).kill(1).restart(1).trace();

    assertThat(CrashExplainer.explain(late, trace.header(), trace.events()).text())
        .startsWith("Late. p1 crashed at event " + crash + ".");
  }

  @Test
  void crashOfACorrectAcceptorIsNotBlamedForAProposersViolation() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").start(2, "b").round(0, 3, "a", 0, 1);
    run.kill(1).restart(1).prepare(2, 1, 5, 3, "a").prepare(2, 2, 5).sendAccept(2, 2, 5, "b");

    assertThat(run.broken()).containsExactly("value-adopted");
    assertThat(CrashExplainer.hasPersistenceCause(run.findings().getFirst())).isFalse();
  }

  /** It had written its promise, so "nothing" would be wrong. */
  @Test
  void unwrittenAcceptanceIsReported() {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").prepare(0, 0, 3);
    int prepare = run.sendPrepare(0, 1, 3);
    int handled = run.deliver(prepare).last();
    run.disk(1, DiskOp.WRITE, "acceptor/0", handled).promise(prepare, -1, null);
    int accept = run.sendAccept(0, 1, 3, "a");
    run.deliver(accept).accepted(accept).kill(1).restart(1).prepare(2, 1, 5);

    Finding found = forgotten(run);

    assertThat(found.text()).contains("It had not written to its disk between");
    assertThat(found.cause()).isEqualTo(Cause.UNWRITTEN);
  }

  @Test
  void requestThatFollowsTheRepliesToSavedWorkNeedsNoWriteOfItsOwn() {
    assertThat(afterAnnouncement(true).cause()).isNull();
    assertThat(afterAnnouncement(false).cause()).isEqualTo(Cause.UNWRITTEN);
  }

  /** A violation about a choose that p0 sent on p1's vote, before it crashed. */
  private static Finding afterAnnouncement(boolean saved) {
    TraceBuilder run = TraceBuilder.peers(3).start(0, "a").causing();
    if (saved) {
      run.disk(0, DiskOp.WRITE, "vote/0", run.last());
    }
    run.accept(0, 1, 3, "a").causing().sendChoose(0, 1, "a");
    List<Integer> announced = List.of(run.last());
    Trace trace = run.kill(0).restart(0).tick(0).trace();
    Finding broken =
        new Finding(
            ViolatedRule.withId("agreement"),
            Severity.HARD,
            run.last(),
            0,
            "p0 disagrees.",
            announced,
            null);
    return CrashExplainer.explain(broken, trace.header(), trace.events());
  }

  private static Finding forgotten(TraceBuilder run) {
    return run.findings().stream()
        .filter(finding -> finding.ruleId().equals("promise-honest"))
        .findFirst()
        .orElseThrow();
  }
}
