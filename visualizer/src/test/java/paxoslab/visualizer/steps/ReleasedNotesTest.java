package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.source.RunSources;

/** The lectures of a released version, and the notes that it saved for a lecturer. */
@Tag("slow")
class ReleasedNotesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @ParameterizedTest
  @CsvSource({"02-adoption, 8, 3", "03-why-promises, 6, 1", "forgotten-vote, 5, 1", "Z05-1, 1, 1"})
  void eachNoteFindsItsEventAndIsAStep(String name, int count, int questions) throws IOException {
    Path file = ROOT.resolve("engine/src/test/released/b73435f96/notes/" + name + ".jsonl");
    Trace trace = TraceReader.read(file).trace();
    Labs.tryLoad(trace.header().lab(), ROOT);
    Timeline run = new Timeline(trace);

    Notes notes = Notes.of(file, trace);
    Steps steps = Steps.of(run, LectureStops.of(notes, run), RunSources.NONE);

    assertThat(notes.warnings(trace)).isEmpty();
    assertThat(notes.all().values())
        .hasSize(count)
        .filteredOn(note -> !note.ask().isEmpty())
        .hasSize(questions);
    assertThat(IntStream.range(0, steps.size()).mapToObj(steps::get))
        .hasSizeGreaterThanOrEqualTo(count + questions)
        .map(step -> step.index())
        .containsAll(notes.all().keySet());
  }

  @Test
  void recordedWhatIfsAreOffered() throws IOException {
    Path file = ROOT.resolve("engine/src/test/released/746e7e3a8/notes/02-adoption.jsonl");
    Trace trace = TraceReader.read(file).trace();

    RecordedWhatIfs whatIfs = RecordedWhatIfs.of(new Timeline(trace, Notes.of(file, trace)));

    assertThat(whatIfs.problems()).isEmpty();
    assertThat(whatIfs.tree()).isPresent();
  }
}
