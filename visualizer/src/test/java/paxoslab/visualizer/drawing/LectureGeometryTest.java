package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.util.files.Folders;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfDiagram;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

/** Applies the {@link GeometryAudit} to the slides and the what-ifs of the lectures on Paxos. */
@Tag("slow")
class LectureGeometryTest {
  private static final List<DrawingOptions> FRAMES =
      List.of(
          new DrawingOptions(1280, 520, Theme.DARK, 1.3),
          new DrawingOptions(1280, 400, Theme.DARK, 1.3),
          new DrawingOptions(1024, 400, Theme.DARK, 1));

  private final List<String> problems = new ArrayList<>();

  static List<Path> lectures() throws IOException {
    return Folders.entries(ProjectRoot.ofProcess().resolve("docs/gallery"), "*.jsonl");
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void nothingHidesAnArrowAndEachLabelIsAtItsMark(Path file) throws IOException {
    Timeline lecture = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    LectureStops stops = LectureStops.of(lecture);
    assertThat(stops.notes()).isNotEmpty();

    stops
        .notes()
        .forEach((index, note) ->
            check(
                "note " + index,
                lecture,
                LectureStops.lastShownIndex(note, index, /* asks= */ false, lecture),
                Content.Lecture.at(note, /* asks= */ false, stops, lecture)));
    RecordedWhatIfs.of(lecture).tree().ifPresent(tree -> checkWhatIfs(lecture, tree));

    assertThat(problems).as("%s", file.getFileName()).isEmpty();
  }

  private void checkWhatIfs(Timeline lecture, WhatIf tree) {
    for (NamedMessage named : NamedMessage.allIn(lecture, tree.original())) {
      WhatIfDiagram question = WhatIfDiagram.question(lecture, named);
      check(named.message().question(), lecture, question.last(), question.content());
      for (WhatIfChange fate : named.message().otherFates()) {
        Branch branch = tree.branchFrom(tree.original(), fate);
        WhatIfOutcome outcome = WhatIfOutcome.of(branch, lecture, RunSources.NONE);
        WhatIfDiagram shown =
            WhatIfDiagram.outcome(lecture, branch.timeline(), fate, outcome, /* ofParent= */ false);
        check(outcome.heading(), branch.timeline(), shown.last(), shown.content());
      }
    }
  }

  private void check(String slide, Timeline run, int present, Content content) {
    Diagram diagram = new Diagram(run, ImagePainter.measure());
    for (DrawingOptions frame : FRAMES) {
      new GeometryAudit(diagram.layOut(frame, present, content))
          .problems()
          .forEach(problem -> problems.add(slide + ": " + problem));
    }
  }
}
