package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.wire.Value;

/** The table follows messages, and what a server has written beyond them is shown beside it. */
class StateFromDiskTest {
  private static Timeline recorded(String lab, String name) throws IOException {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad(lab, root);
    return new Timeline(
        TraceFile.open(root.resolve("labs/%s/gallery/%s.jsonl".formatted(lab, name))).trace());
  }

  private static Timeline failsAfter(Timeline run, List<TraceEvent> events) {
    TraceEvent last = events.getLast();
    String rule = HostRules.EXCEPTION_ESCAPED.id();
    Finding thrown =
        new Finding(
            ViolatedRule.withId(rule),
            Severity.HARD,
            last.id(),
            last.peer(),
            "Thrown.",
            List.of(),
            null);
    return new Timeline(new Trace(run.trace().header(), List.of(), events, List.of(thrown)));
  }

  @Test
  void aServerHasTheEntriesOfASnapshotThatItAccepts() {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad("snapshots", root);
    InstalledLab lab = Labs.find("snapshots", root);
    LessonMethod test =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals("U09"))
            .findFirst()
            .orElseThrow();
    Timeline run;
    try (CarrierPool pool = new CarrierPool()) {
      run =
          new Timeline(
              new LessonRunner(SolutionCompiler.compile(lab.referenceInStudentPackage(root)), pool)
                  .run(test, 1)
                  .trace());
    }
    ServerTable table = ServerTable.of(run);
    int accepted = 0;
    for (int i : run.where(TraceEvent.Reply.class::isInstance).stream().toArray()) {
      Value.Struct asked = Records.body((Record) run.matter().requestMessage(i));
      if (asked.field("snapshot").orElse(null) instanceof Value.Struct snapshot
          && !run.isScripted(i, run.lane(i))
          && Records.intField(asked, "term")
              .equals(Records.intField(Records.body(run.carries(i)), "term"))) {
        accepted++;
        assertThat(table.log().at(i, run.lane(i)))
            .hasSizeGreaterThanOrEqualTo(
                Records.intField(snapshot, "lastIncludedIndex").orElseThrow());
      }
    }
    assertThat(accepted).isPositive();
  }

  @Test
  void aTermBeginsWhereItIsWrittenIfALaterStepFirstSendsIt() throws IOException {
    Timeline whole = recorded("raft", "figure-8b-early-commit");
    int asks =
        IntStream.range(0, whole.size())
            .filter(ServerTable.of(whole)::asksForVote)
            .filter(i -> Roles.of(whole).at(i, whole.lane(i)).epoch() == 2)
            .findFirst()
            .orElseThrow();
    int synced = whole.cause(asks);
    TraceEvent old = whole.event(synced);
    List<TraceEvent> events = new ArrayList<>(whole.trace().events().subList(0, asks + 1));
    events.set(synced, new TraceEvent.Timer(old.id(), old.t(), old.peer(), TraceEvent.NONE));

    assertThat(Roles.of(failsAfter(whole, events)).at(synced - 1, old.peer()).epoch()).isEqualTo(2);
  }
}
