package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;

/** A report on Raft shows the step in which the bug ran, not just the one that exposed it. */
@Tag("ci")
class RaftEvidenceTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();
  private static final String FILE = "RaftServer.java";
  private static final String COMMITS =
      "onMajority > commitIndex && log.termAt(onMajority) == currentTerm";

  private record Failed(Finding finding, RunIndex run) {
    TraceEvent blamed() {
      return run.event(finding.blamed().orElseThrow().event()).orElseThrow();
    }

    List<DeliverReply> replies() {
      return run.eventsBefore(finding.at(), DeliverReply.class)
          .filter(reply -> finding.evidence().contains(reply.id()))
          .toList();
    }
  }

  /** Replays a failing run of a mutant of the reference, or of the server with callbacks. */
  private static Failed failed(
      String name, boolean callbacks, String right, String wrong, String test, long seed) {
    InstalledLab lab = Labs.find(name, PROJECT);
    Sources reference = lab.referenceInStudentPackage(PROJECT);
    Map<String, String> files = new TreeMap<>(reference.files());
    if (callbacks) {
      Path other = PROJECT.resolve("engine/src/test/labs/" + name + "/callbacks");
      files.putAll(lab.sources(other.toString(), PROJECT).files());
    }
    String server = files.get(FILE);
    assertThat(server).contains(right);
    files.put(FILE, server.replace(right, wrong));
    LessonMethod method = FaultyRun.lesson(lab, test);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner =
          new LessonRunner(SolutionCompiler.compile(reference.with("mutant", files)), pool);
      Trace trace = runner.replay(method, runner.run(method, seed).trace()).trace();
      return new Failed(trace.failure().orElseThrow(), new RunIndex(trace.events()));
    }
  }

  @Test
  void leaderThatDoesNotCountItselfIsBlamedForTheReplyAtWhichItCommits() {
    Failed old = failed("snapshots", false, COMMITS, COMMITS.replace("&&", "||"), "U03", 2);

    assertThat(old.finding.ruleId()).isEqualTo("own-term");
    assertThat(old.replies()).hasSize(2).last().isEqualTo(old.blamed());
  }

  @Test
  void leaderThatNeverCommitsIsShownWithTheFirstAcknowledgements() {
    Failed idle = failed("snapshots", false, COMMITS, "false", "U01", 2);

    assertThat(idle.replies()).hasSize(2).allMatch(reply -> reply.t() < 2_000_000);
  }

  @Test
  void logThatIsTooLongIsTracedToItsLastWrite() {
    String adds = "log.add(entry);";
    Failed grown = failed("raft", false, adds, adds + adds, "T17", 1);

    assertThat(grown.finding.ruleId()).isEqualTo("own-log");
    assertThat(grown.blamed()).isInstanceOf(TraceEvent.Disk.class);
  }

  @Test
  void entryAtAWrongIndexIsTracedToItsWrite() {
    String skips = "Math.max(0, commit - before)";
    Failed moved = failed("snapshots", true, skips, skips.replace("max", "min"), "U09", 1);

    assertThat(moved.finding.ruleId()).isEqualTo("keeps-entries");
    assertThat(moved.blamed()).isInstanceOf(TraceEvent.Disk.class);
  }

  @Test
  void entryThatWasNeverStoredIsTracedToItsAcknowledgement() {
    String stores = "if (ok) {\n      int index";
    Failed empty = failed("raft", false, stores, stores.replace("ok", "false"), "T09", 3);

    assertThat(empty.blamed()).isInstanceOf(TraceEvent.Reply.class);
    assertThat(empty.blamed().id()).isLessThan(empty.finding.at());
  }

  @Test
  void staleLeaderIsShownWithTheLaterTermThatItIgnored() {
    String heeds = "heed(reply.term());\n              if (!leading";
    Failed stale = failed("raft", true, heeds, "if (!leading", "T26", 10);

    assertThat(stale.finding.ruleId()).isEqualTo("fresh-read");
    assertThat(stale.replies()).anyMatch(reply -> reply.to() == stale.finding.peer());
  }

  @Test
  void candidateThatLacksOnlyItsOwnYesIsShownWithAllOthers() {
    String repeatedVoteClause = " || votedFor.equals(args.candidateId())";

    // Two votes and its own rejection.
    assertThat(failed("raft", false, repeatedVoteClause, "", "T03", 5).finding.evidence())
        .hasSize(4);
  }
}
