package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Steps;

/** Replays correct peers that are written in other styles than the reference. */
@Tag("slow")
class CorrectPeersReplayTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path STYLES = ROOT.resolve("tests/src/test");

  static List<String> styles() throws IOException {
    List<String> styles = new ArrayList<>();
    for (String parent : List.of("peers", "durable")) {
      try (Stream<Path> folders = Files.list(STYLES.resolve(parent))) {
        folders.sorted().forEach(folder -> styles.add(STYLES.relativize(folder).toString()));
      }
    }
    return styles;
  }

  private static Solution solution(String style) {
    return SolutionFinder.find(STYLES.resolve(style).toString(), ROOT);
  }

  @ParameterizedTest
  @MethodSource("styles")
  void noCaptionAccusesACorrectPeer(String style) {
    Solution solution = solution(style);
    List<String> tests = new ArrayList<>(List.of("A01", "B02", "C09", "D11"));
    if (style.startsWith("durable")) {
      tests.add("S06");
    }
    for (String test : tests) {
      Timeline run = new Timeline(Runs.of(test, solution));
      Steps steps = Steps.of(run, LectureStops.NONE, RunSources.NONE);

      assertThat(IntStream.range(1, steps.size()).mapToObj(steps::get))
          .extracting(step -> step.text().sentence())
          .as(test)
          .isNotEmpty()
          .filteredOn(caption -> caption.matches(".*, (but needs|although) .*"))
          .isEmpty();
    }
  }

  @Test
  void aProposerThatHasPromisedByAMethodCallDoesNotRejectItsOwnBallot() {
    Timeline run = new Timeline(Runs.of("A01", solution("peers/votesfirst")));

    assertThat(Votes.of(run).inPhase(0, 0, Phase.PREPARE))
        .allMatch(Vote::granted)
        .filteredOn(vote -> vote.acceptor() == vote.proposer())
        .singleElement()
        .matches(Vote::inferred);
  }
}
