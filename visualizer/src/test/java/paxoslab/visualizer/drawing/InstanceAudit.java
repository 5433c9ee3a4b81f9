package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.api.PrepareArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/**
 * Checks that the steps of a passing Paxos run follow its phases, and leave out nothing unmarked.
 */
final class InstanceAudit {
  private final Timeline run;
  private final Steps steps;
  private final StepPictureAudit pictures;
  private final List<String> problems = new ArrayList<>();

  InstanceAudit(Timeline run, Steps steps, StepPictureAudit pictures) {
    this.run = run;
    this.steps = steps;
    this.pictures = pictures;
  }

  List<String> problems(List<Integer> numbers) {
    numbers.forEach(this::checkScreen);
    numbers.stream()
        .map(steps.instances()::floorKey)
        .filter(Objects::nonNull)
        .distinct()
        .limit(3)
        .forEach(this::checkInstance);
    return problems;
  }

  private void require(boolean holds, String problem, int number) {
    if (!holds) {
      problems.add(
          "%s: step %d, %s".formatted(problem, number, steps.get(number).text().sentence()));
    }
  }

  private boolean isOfInstance(int index, int number) {
    return StepOrderAudit.instanceOf(run.event(index), run.run()) == steps.instance(number);
  }

  private void checkScreen(int number) {
    Step step = steps.get(number);
    Content.Replay page = (Content.Replay) step.diagram();
    DiagramLayout layout = pictures.check(step);
    require(
        layout.routes().stream()
                .map(route -> run.matter().requestMessage(route.arrow().start()))
                .distinct()
                .count()
            <= 1,
        "arrows of several phases",
        number);
    for (Gap gap : page.gaps()) {
      require(
          layout.labels().stream().anyMatch(label -> label.text().equals(gap.describe(run))),
          "gap without label",
          number);
    }
    Set<Integer> boxes =
        layout.boxes().keySet().stream().map(Vote::index).collect(Collectors.toSet());
    new LaneAudit(layout).problems().forEach(problem -> require(false, problem, number));
    for (int index : page.earlier().points()) {
      require(
          !isVote(index) || boxes.contains(index) || isDrawnAsCopy(index, layout),
          "no box for event " + index,
          number);
    }
    if (number > 1 && !steps.instances().containsKey(number)) {
      Content.Replay before = (Content.Replay) steps.get(number - 1).diagram();
      require(steps.index(number - 1) <= step.index(), "time goes back", number);
      require(
          before.firstEvent() != page.firstEvent()
              || Arrays.equals(before.axis().middles(), page.axis().middles()),
          "boxes move",
          number);
    }
  }

  private boolean isVote(int index) {
    return run.event(index) instanceof TraceEvent.Reply reply
        && Replies.isAcceptorReply(reply.msg());
  }

  /** A request that its acceptor has handled before has a copy's mark instead of a second box. */
  private boolean isDrawnAsCopy(int reply, DiagramLayout layout) {
    return layout.view().axis().boxes().keySet().stream()
        .anyMatch(vote -> vote.index() == reply && vote.isCopy());
  }

  /** Each call is drawn, each ballot is drawn or counted, and a drawn request has its vote. */
  private void checkInstance(int first) {
    BitSet drawn = new BitSet();
    BitSet kept = new BitSet();
    Set<Gap> gaps = new HashSet<>();
    for (int number = first;
        number < steps.size() && steps.instance(number) == steps.instance(first);
        number++) {
      Content.Replay page = (Content.Replay) steps.get(number).diagram();
      drawn.or(page.current().events());
      kept.or(page.earlier().events());
      gaps.addAll(page.gaps());
    }
    Set<Object> ballots = new HashSet<>();
    Set<Object> drawnBallots = new HashSet<>();
    for (int index = 0; index < run.size(); index++) {
      if (!isOfInstance(index, first)) {
        continue;
      }
      boolean needsSymbol =
          run.event(index) instanceof TraceEvent.Call
              || (isVote(index) && (gaps.isEmpty() || drawn.get(run.matter().requestIndex(index))));
      require(!needsSymbol || kept.get(index), "event " + index + " is never drawn", first);
      if (run.carries(index) instanceof PrepareArgs prepare) {
        ballots.add(prepare);
        if (drawn.get(index)) {
          drawnBallots.add(prepare);
        }
      } else if (isVote(index)
          && kept.get(index)
          && run.matter().requestMessage(index) instanceof PrepareArgs prepare) {
        drawnBallots.add(prepare);
      }
    }
    // Two pages may overlap, and then both have a gap.
    int counted =
        gaps.stream().mapToInt(gap -> gap.counts().getOrDefault(Gap.Unit.BALLOT, 0)).sum();
    int undrawn = ballots.size() - drawnBallots.size();
    require(
        undrawn <= counted && counted <= 2 * undrawn,
        undrawn + " ballots omitted, but " + counted + " counted",
        first);
  }
}
