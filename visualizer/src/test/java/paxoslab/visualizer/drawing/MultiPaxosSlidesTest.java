package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.protocol.Protocol;

/** A slide at 1280 by 720 shows the slots and the messages that it talks about. */
@Tag("slow")
class MultiPaxosSlidesTest {
  private static final DrawingOptions SLIDE = new DrawingOptions(1280, 440, Theme.DARK, 1.5);
  private static final DrawingOptions PHONE = new DrawingOptions(358, 620, Theme.DARK, 1);

  private record Stop(Timeline run, int index, Content content) {
    DiagramLayout slide() {
      return diagram().layOutSlide(SLIDE, index, content, false, null);
    }

    Diagram diagram() {
      return new Diagram(run, (text, font) -> text.length() * font.size() * 0.55);
    }
  }

  private static Stop stop(String name, boolean first) throws IOException {
    Labs.tryLoad("multipaxos", ProjectRoot.ofProcess());
    Path file = ProjectRoot.ofProcess().resolve("labs/multipaxos/gallery/" + name + ".jsonl");
    Timeline run = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    LectureStops stops = LectureStops.of(run);
    var note = first ? stops.notes().firstEntry() : stops.notes().lastEntry();
    return new Stop(run, note.getKey(), Content.Lecture.at(note.getValue(), false, stops, run));
  }

  private static List<String> texts(Drawing drawing) {
    return drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  @Test
  void theLastSlideOnHolesShowsTheFinishedLog() throws IOException {
    assertThat(texts(stop("02-hole", false).slide().drawing()))
        .containsSubsequence("s1", "no-op", "y", "x", "s2");
  }

  @Test
  void theLastSlideOnHolesShowsTheFinishedLogOnAPhone() throws IOException {
    Stop last = stop("02-hole", false);

    assertThat(texts(last.diagram().drawColumns(PHONE, last.index, last.content)))
        .containsSequence("7", "no-op", "7", "y", "7", "x")
        .contains("slot 1", "slot 3", "crashed", "leads");
  }

  @Test
  void aStopAtALossDrawsBothLostAccepts() throws IOException {
    DiagramLayout slide = stop("02-hole", true).slide();
    assertThat(slide.drawing().marks(Mark.Cross.class))
        .filteredOn(cross -> cross.centre().y() < slide.view().area().bottom())
        .hasSize(2);
  }

  @Test
  void aSlideDrawsFourMessagesForEachOfTwoCommands() throws IOException {
    Stop last = stop("01-steady-state", false);

    assertThat(last.slide().routes())
        .filteredOn(route -> Protocol.of(last.run).phase(route.arrow()) == Phase.ACCEPT)
        .hasSize(8);
  }
}
