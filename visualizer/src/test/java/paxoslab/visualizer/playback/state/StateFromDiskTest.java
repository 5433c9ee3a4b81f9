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
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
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
    TraceEvent last = events.get(events.size() - 1);
    String rule = HostRules.EXCEPTION_ESCAPED.id();
    Finding thrown =
        new Finding(rule, Severity.HARD, last.id(), last.peer(), "Thrown.", List.of(), null);
    return new Timeline(new Trace(run.trace().header(), List.of(), events, List.of(thrown)));
  }

  @Test
  void aVoteIsShownOnceWrittenIfTheRunEndsBeforeItsReply() throws IOException {
    Timeline whole = recorded("snapshots", "late-snapshot");
    int replied =
        whole
            .where(
                e ->
                    e instanceof TraceEvent.Reply r
                        && r.from() != r.to()
                        && ServerTable.of(whole).isVote(whole.indexOf(r.id())))
            .nextSetBit(0);
    TraceEvent.Reply vote = (TraceEvent.Reply) whole.event(replied);

    Timeline run = failsAfter(whole, whole.trace().events().subList(0, replied));

    assertThat(ReconstructedDisks.of(run).describeUnsentChanges(replied - 1, vote.from()))
        .contains("voted for " + run.laneName(vote.to()));
    assertThat(ReconstructedDisks.of(whole).describeUnsentChanges(replied, vote.from())).isEmpty();
  }

  @Test
  void entriesThatAServerDropsAreShownAsAWriteInTheDiagram() throws IOException {
    Timeline whole = recorded("snapshots", "late-snapshot");
    int full =
        whole
            .where(
                e ->
                    e instanceof TraceEvent.Disk disk
                        && Records.findNested(disk.value(), Value.Sequence.class)
                            .anyMatch(list -> list.items().size() == 3))
            .nextSetBit(0);
    TraceEvent.Disk write = (TraceEvent.Disk) whole.event(full);
    List<TraceEvent> events = new ArrayList<>(whole.trace().events().subList(0, full + 1));
    events.add(
        new TraceEvent.Disk(
            write.id() + 1,
            write.t(),
            write.peer(),
            write.op(),
            write.name(),
            withoutLog(write.value()),
            write.cause(),
            null));

    Drawing diagram =
        new Diagram(failsAfter(whole, events), (text, font) -> text.length() * 7)
            .draw(DrawingOptions.of(1920, 1080, Theme.DARK), full + 1);

    assertThat(diagram.marks(Mark.Words.class))
        .extracting(Mark.Words::text)
        .containsSequence("wrote", "no log");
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

  private static Value withoutLog(Value kept) {
    Value.Struct record = (Value.Struct) kept;
    Value none = new Value.Sequence(List.of());
    return new Value.Struct(
        record.type(),
        record.fields().stream()
            .map(f -> f.value() instanceof Value.Sequence ? new Value.Field(f.name(), none) : f)
            .toList());
  }
}
