package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.steps.Steps;

@Tag("slow")
class PageOverviewTest {
  @Test
  void everyLinkHasAFrameEvenBeyondTheExportedEvents() throws IOException {
    Timeline run = RecordedRuns.open("W03");
    SnapshotOptions options = SnapshotOptions.DEFAULT;
    String page =
        new HtmlExporter(
                run,
                RunSources.NONE,
                ExportedSteps.select(
                    Steps.all(run, RunSources.NONE), run, RunSources.NONE, options, 100, "a page"),
                options.range().excerpt(run, 1, options.at()),
                options)
            .page(LectureLinks.NONE, _ -> {});

    List<String> linkedEvents =
        Pattern.compile("\"step\":-1,\"event\":(\\d+)")
            .matcher(page)
            .results()
            .map(link -> link.group(1))
            .toList();
    assertThat(linkedEvents)
        .isNotEmpty()
        .allMatch(id -> page.contains("{\"id\":" + id + ",\"slide\""));
  }
}
