package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.rules.HostRules;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.wire.LabReply;
import paxoslab.wire.Messages;

/** A message that a test or an invariant can't read is the solution's bug, and not the lab's. */
@Tag("slow")
class MalformedMessagesTest {
  @TempDir private Path folder;

  private Finding failure(String lab, String file, String code, String replacement, String test)
      throws IOException {
    return FaultyRun.mutated(folder, lab, file, code, replacement, test).failure().orElseThrow();
  }

  @Test
  void nullInARequestIsReportedWithItsFieldAndLine() throws IOException {
    String entries = "List<Entry> entries = List.copyOf(log.subList(prev, log.size()));";
    Finding failure =
        failure("raft", "RaftServer.java", entries, "List<Entry> entries = null;", "T01");

    assertThat(failure.ruleId()).isEqualTo(HostRules.UNSENDABLE_VALUE.id());
    assertThat(failure.text()).contains("EntriesArgs", "entries");
    assertThat(failure.line()).asString().contains("RaftServer.java");
  }

  @Test
  void nullInAReplyIsReportedWithItsField() throws IOException {
    String reply = "? new WriteReply(true, text.answer(args.clientId()))";
    Finding failure =
        failure("raft", "RaftServer.java", reply, "? new WriteReply(true, null)", "T09");

    assertThat(failure.ruleId()).isEqualTo(HostRules.UNSENDABLE_VALUE.id());
    assertThat(failure.text()).contains("WriteReply", "text");
  }

  @Test
  void heartbeatThatNamesNoServerFailsAnExpectation() throws IOException {
    String call = "env.call(server, new HeartbeatArgs(ballot, me, missing))";
    Finding failure =
        failure("multipaxos", "Leader.java", call, call.replace(" me,", " \"me\","), "H01");

    assertThat(failure.text()).contains("\"me\"").doesNotContain("Exception");
  }

  @Test
  void scriptedFollowerRejectsANegativeIndex() throws IOException {
    String args =
        "EntriesArgs args = new EntriesArgs(currentTerm, me, prev, termAt(prev), entries, commitIndex);";
    // With a limit, because the leader retries each rejected request immediately.
    String negative =
        """
        EntriesArgs args = new EntriesArgs(currentTerm, me, -1, 0, List.of(), 0);
        if (env.random().nextBoolean()) return;\
        """;

    SeedRun run = FaultyRun.mutated(folder, "raft", "RaftServer.java", args, negative, "T19");
    RunIndex index = new RunIndex(run.trace().events());
    List<Reply> replies =
        RunIndex.eventsOfType(run.trace().events(), Reply.class)
            .filter(reply -> reply.to() == 0)
            .filter(reply ->
                Messages.name(index.request(reply).orElseThrow().msg()).equals("EntriesArgs"))
            .toList();

    assertThat(replies).isNotEmpty().allMatch(reply -> ((LabReply) reply.msg()).isRejection());
    assertThat(run.failure().orElseThrow().ruleId()).isEqualTo("next-index");
  }
}
