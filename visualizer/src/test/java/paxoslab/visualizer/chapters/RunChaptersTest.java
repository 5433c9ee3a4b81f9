package paxoslab.visualizer.chapters;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardAssignments;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.sample.RecordedRuns;
import paxoslab.visualizer.steps.Steps;

/** Compares the chapters of stored runs of every lab with the events of their traces. */
@Tag("slow")
class RunChaptersTest {
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  static Stream<Timeline> runs() throws IOException {
    List<Timeline> runs = new ArrayList<>();
    for (String name :
        List.of(
            "B04-passing",
            "C09-773",
            "D03",
            "F19b",
            "H05",
            "L05",
            "M03",
            "O03",
            "S06-357",
            "T25",
            "U07",
            "W03",
            "Z07")) {
      runs.add(RecordedRuns.open(name));
    }
    return runs.stream();
  }

  @ParameterizedTest
  @MethodSource("runs")
  void chaptersCoverTheRunAndAgreeWithItsEvents(Timeline run) {
    List<Chapter> chapters = RunChapters.of(run).all();
    assertThat(chapters).as(run.title()).hasSizeBetween(1, ChapterDivider.MAX_CHAPTERS);

    int next = 0;
    for (Chapter chapter : chapters) {
      assertThat(chapter.span().first()).isEqualTo(next);
      next = chapter.span().last() + 1;
      List<TraceEvent> events = run.trace().events().subList(chapter.span().first(), next);
      ChapterText text = RunChapters.of(run).text(chapter);
      String said = everythingIn(text);

      checkOperations(said, events);
      checkLosses(said, events);
      checkCrashes(
          said,
          events,
          run.faultsAfter(chapter.span().first() - 1).all().stream()
              .anyMatch(InjectedFault.Crash.class::isInstance));
      checkCatchUps(chapter, run);
      assertThat(text.sentence()).hasSizeLessThan(140);
    }
    assertThat(next).isEqualTo(run.size());
    checkChoices(chapters, run);
  }

  private static String everythingIn(ChapterText text) {
    return String.join(
            "; ", text.sentence(), text.remark().orElse(""), String.join("; ", text.remainder()))
        .toLowerCase(Locale.ROOT);
  }

  private static void checkOperations(String said, List<TraceEvent> events) {
    long results = events.stream().filter(TraceEvent.Return.class::isInstance).count();
    if (results > 1) {
      assertThat(said).contains(results + " operations complete");
    } else {
      assertThat(said.contains(" completes ")).as(said).isEqualTo(results == 1);
    }
  }

  private static void checkLosses(String said, List<TraceEvent> events) {
    long losses =
        events.stream()
            .filter(
                event -> event instanceof TraceEvent.Drop drop && drop.why() == TraceEvent.Why.LOSS)
            .count();
    String subject = losses == 1 ? "one [^;]* is" : losses + " [^;]* are";
    assertThat(said.matches(".*\\b" + subject + " lost.*")).as(said).isEqualTo(losses > 0);
  }

  private static void checkCrashes(String said, List<TraceEvent> events, boolean beginsWithCrash) {
    if (events.stream().anyMatch(TraceEvent.Kill.class::isInstance)) {
      assertThat(said).containsAnyOf("crash", "faults");
    } else if (!beginsWithCrash) {
      assertThat(said).doesNotContain("crash", " down", "restart");
    }
  }

  private static void checkCatchUps(Chapter chapter, Timeline run) {
    for (StateChange.CaughtUp change : chapter.changes(StateChange.CaughtUp.class)) {
      List<NodeState.Cell> log = Protocol.of(run).log(change.event(), change.server());
      assertThat(change.positions()).allMatch(position -> log.get(position).decided());
    }
  }

  /** Each instance that a peer reports as chosen is told exactly once, and not after the report. */
  private static void checkChoices(List<Chapter> chapters, Timeline run) {
    if (run.hasGroups()) {
      return;
    }
    Map<Integer, Chapter> toldIn = new HashMap<>();
    for (Chapter chapter : chapters) {
      List<StateChange.Chosen> choices = chapter.changes(StateChange.Chosen.class);
      choices.forEach(choice -> assertThat(toldIn.put(choice.position(), chapter)).isNull());
      if (choices.size() > 1) {
        int first = Protocol.of(run).logTerms().orElseThrow().firstPosition();
        IntSummaryStatistics numbers =
            choices.stream().mapToInt(choice -> choice.position() + first).summaryStatistics();
        ChapterText text = RunChapters.of(run).text(chapter);
        assertThat(NUMBER.matcher(everythingIn(text)).results().map(MatchResult::group))
            .contains(String.valueOf(numbers.getMin()), String.valueOf(numbers.getMax()));
      }
    }
    for (TraceEvent event : run.trace().events()) {
      if (event instanceof TraceEvent.StatusIs status && status.isChosen()) {
        assertThat(toldIn.get(status.seq()).span().first()).isLessThanOrEqualTo(event.id());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void theChaptersTogetherOpenEveryStepOnce(Timeline run) {
    Steps all = Steps.all(run, RunSources.NONE);
    Steps byChapter = Steps.byChapter(run, RunSources.NONE);

    assertThat(IntStream.range(0, byChapter.size()).map(byChapter::numberInWholeRun))
        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, all.size()).boxed().toList());
    for (Chapter chapter : RunChapters.of(run).all()) {
      byChapter
          .firstStepOf(chapter)
          .ifPresent(first -> assertThat(chapter.span().contains(byChapter.index(first))).isTrue());
    }
  }

  /** Assignments come from the master's replies, and moves from the groups' own messages. */
  @Test
  void aShardMovesOnlyToTheGroupToWhichAnEarlierChapterAssignedIt() throws IOException {
    Timeline run = RecordedRuns.open("W03");
    List<String> groups = run.trace().header().groups().stream().map(Header.Group::name).toList();
    Map<Integer, String> assigned = new HashMap<>();
    int moved = 0;
    for (Chapter chapter : RunChapters.of(run).all()) {
      for (StateChange change : chapter.changes()) {
        if (change instanceof StateChange.Assigned(_, ShardAssignments.Assignment assignment)) {
          assignment
              .changed()
              .forEach(shard -> assigned.put(shard, assignment.owners().get(shard)));
        } else if (change instanceof StateChange.Moved(_, ShardHistory.Move move)) {
          assertThat(move.shards()).extracting(assigned::get).containsOnly(groups.get(move.to()));
          moved++;
        }
      }
    }
    assertThat(moved).isPositive();
  }

  @Test
  void aLaterElectionNamesTheServerThatTimedOut() throws IOException {
    Timeline run = RecordedRuns.open("T26-911");
    List<Chapter> withElections =
        RunChapters.of(run).all().stream()
            .filter(chapter -> !chapter.changes(StateChange.Elected.class).isEmpty())
            .toList();

    assertThat(withElections).hasSizeGreaterThan(1);
    for (Chapter chapter : withElections.subList(1, withElections.size())) {
      List<String> timedOut =
          IntStream.rangeClosed(0, chapter.span().last())
              .filter(ServerTable.ofReplication(run)::beginsElection)
              .mapToObj(timer -> run.laneName(run.lane(timer)) + " timed out")
              .toList();
      assertThat(RunChapters.of(run).text(chapter).remark().orElseThrow())
          .containsAnyOf(timedOut.toArray(String[]::new));
    }
  }
}
