package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Hints;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.ViolationText;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;
import paxoslab.wire.Location;

/** A run of {@code --fault} ends on the bug's diff, of which exports quote only the added lines. */
class SeededBugExportTest {
  private static final String NAME = "acceptor-accept-ignores-promise";
  private static final String FILE = "Acceptor.java";

  /** Shorter lines, such as a brace, occur in any page. */
  private static final int DISTINCT_LENGTH = 20;

  private final Path root = ProjectRoot.ofProcess();
  private final Map<String, String> reference =
      FaultTrial.student(SolutionFinder.sources("reference", root).files());
  private final FaultFile bug =
      FaultFile.read(FaultsCommand.catalogue(root).resolve(NAME + ".fault"));
  private final String bugLine = bug.edits().getFirst().replace().strip();
  @TempDir Path directory;

  /** A run whose violation records an unchanged line of the reference. */
  private Timeline runOf(String solution) {
    List<String> lines = reference.get(FILE).lines().toList();
    String reply =
        lines.stream()
            .filter(line -> line.contains("new AcceptReply(true"))
            .findFirst()
            .orElseThrow();
    Trace sample = Samples.brokenPromise();
    Header old = sample.header();
    Finding found = sample.findings().getFirst();
    Finding located =
        found
            .shownBy(found.evidence(), Location.parse(FILE + ":" + (lines.indexOf(reply) + 1)))
            .withSource(reply.strip());
    Header header =
        new Header(
            old.scenario(), old.title(), 1, old.params(), old.nodes(), solution, null, 500_000);
    return new Timeline(new Trace(header, sample.choices(), sample.events(), List.of(located)));
  }

  private Timeline runOf(Map<String, String> sources) throws IOException {
    return runOf(
        FaultsCommand.write(directory.resolve("faults").resolve(NAME), sources).toString());
  }

  private static List<String> quotedInSteps(Timeline run) {
    Steps steps = Steps.of(run, LectureStops.NONE, RunSources.find(run.trace().header()));
    return IntStream.range(0, steps.size())
        .mapToObj(number -> steps.get(number).code())
        .filter(Objects::nonNull)
        .flatMap(code -> code.rows().stream())
        .map(Snippet.Row::text)
        .toList();
  }

  @Test
  void stepsQuoteTheRemovedAndTheAddedLineWithContext() throws IOException {
    assertThat(quotedInSteps(runOf(bug.apply(reference))))
        .startsWith(FILE)
        .containsSequence(bug.edits().getFirst().find().strip(), bugLine)
        .anyMatch(line -> line.contains("new AcceptReply(false"));
  }

  @Test
  void pagesAndTheRingHaveNoLineOfTheReference() throws IOException {
    Timeline run = runOf(bug.apply(reference));
    RunSources code = RunSources.find(run.trace().header());
    String replay =
        HtmlExporter.of(run, code, SnapshotOptions.DEFAULT).page(LectureLinks.NONE, _ -> {});
    String story = ViolationPage.render(run, code);
    String ring = ViolationText.of(run, code, Hints.FULL).orElseThrow().toString();
    List<String> secrets =
        reference
            .get(FILE)
            .lines()
            .map(String::strip)
            .filter(line -> line.length() > DISTINCT_LENGTH)
            .map(PageText::escape)
            .toList();

    assertThat(replay + story + ring).doesNotContain(secrets).doesNotContain("id=\"trace\"");
    assertThat(List.of(replay, story)).allMatch(page -> page.contains(PageText.escape(bugLine)));
  }

  @Test
  void anEarlierReferenceIsNotMistakenForTheBug() throws IOException {
    Map<String, String> earlier = new TreeMap<>(bug.apply(reference));
    earlier.put(FILE, earlier.get(FILE).replace("promised", "highest"));

    assertThat(quotedInSteps(runOf(earlier)))
        .isSubsetOf(bug.edits().getFirst().find().strip(), bugLine, bug.title());
  }

  @ParameterizedTest
  @ValueSource(strings = {"deleted/faults/" + NAME, "target\\lab\\faults\\since-renamed"})
  void withoutSourcesTheRecordedLineIsNotQuoted(String solution) {
    Timeline run = runOf(solution);
    RunSources code = RunSources.find(run.trace().header());

    assertThat(Blame.of(run.trace().findings().getFirst(), run, code).orElseThrow().text())
        .isEmpty();
  }

  @Test
  void aMovedSeededBugStaysHiddenWhenAnOptionNamesIt() throws IOException {
    Path moved = FaultsCommand.write(directory.resolve("moved"), bug.apply(reference));
    RunSources code =
        RunSources.find(runOf("deleted/faults/" + NAME).trace().header(), moved.toString());

    assertThat(code.isStudents()).isFalse();
    assertThat(code.seededBug().pages()).hasSize(1);
  }

  @Test
  void movedCodeHasItsSlideWithTheOptionAndAnExplanationWithout() throws IOException {
    Path moved = FaultsCommand.write(directory.resolve("moved"), reference);
    Timeline run = runOf("deleted/solution");
    Steps found =
        Steps.of(run, LectureStops.NONE, RunSources.find(run.trace().header(), moved.toString()));
    Steps lost = Steps.of(run, LectureStops.NONE, RunSources.find(run.trace().header()));

    assertThat(found.get(found.size() - 1).code().rows())
        .anyMatch(row -> row.marked() && row.text().contains("new AcceptReply(true"));
    assertThat(lost.get(lost.size() - 1).text().sentence()).contains(FILE, "--solution");
  }

  @Test
  void theLastStepDescribesTheBugEvenIfItsCodeIsGone() throws IOException {
    for (Timeline run : List.of(runOf(bug.apply(reference)), runOf("deleted/faults/" + NAME))) {
      Steps steps = Steps.of(run, LectureStops.NONE, RunSources.find(run.trace().header()));

      Step last = steps.get(steps.size() - 1);

      assertThat(last.code().prose().orElse(last.text().sentence())).contains(bug.title());
    }
  }
}
