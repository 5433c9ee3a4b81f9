package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.layout.GroupRows;
import paxoslab.visualizer.drawing.layout.LaneLayout;
import paxoslab.visualizer.drawing.layout.PageRows;
import paxoslab.visualizer.drawing.layout.Viewport;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.playback.state.TimelineOperation;

/** Describes a finished diagram in sentences, for screen readers. */
record DiagramDescription(Plan plan) {
  /**
   * Only this many recent messages and operations are listed; earlier slides described the rest.
   */
  private static final int MAX_LISTED = 6;

  String text() {
    Timeline run = plan.timeline();
    Viewport view = plan.view();
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "A diagram over time of "
            + Phrases.joinWithAnd(view.lanes().stream().map(view::rowName).toList()));
    sentences.addAll(
        switch (view.layout()) {
          case LaneLayout.Even _, PageRows _ -> describeServers();
          case GroupRows groups -> describeShards(groups.shardHistory());
        });
    Cut.after(plan.present(), run).forEach(cut -> sentences.add(cut.words(run, _ -> true)));
    sentences.addAll(
        latest(
            new OperationMarks(plan)
                .shownOperations()
                .filter(operation -> plan.curtain().reveals(operation.call()))
                .map(this::describeOperation)));
    sentences.addAll(
        latest(
            plan.routes().stream()
                .map(Route::arrow)
                .filter(plan.curtain()::reveals)
                .sorted(Comparator.comparingInt(Arrow::start))
                .map(this::describeMessage)));
    sentences.addAll(
        latest(
            plan.boxes().keySet().stream()
                .filter(vote -> vote.place() <= plan.present())
                .map(this::describeVote)));
    plan.topic().stream()
        .sorted()
        .filter(index ->
            !plan.isHidden(index) && plan.curtain().reveals(index) && !plan.content().asks())
        .forEach(index -> sentences.add("Marked: " + new Captions(run).clause(index)));
    return String.join(". ", sentences) + ".";
  }

  private static List<String> latest(Stream<String> sentences) {
    List<String> all = sentences.toList();
    return all.subList(Math.max(0, all.size() - MAX_LISTED), all.size());
  }

  private List<String> describeServers() {
    Timeline run = plan.timeline();
    StateTable table = plan.holdings();
    List<String> sentences = new ArrayList<>();
    for (int lane : run.peerLanes()) {
      List<String> facts = new ArrayList<>();
      if (run.faultsAfter(plan.present()).isDown(lane)) {
        facts.add("crashed");
      } else if (Roles.of(run).at(plan.present(), lane).leads()) {
        facts.add("leads");
      }
      for (int column = 0; column < table.headings().size(); column++) {
        String cell = table.at(plan.present(), lane, column);
        if (!cell.isEmpty() && !cell.equals(StateTable.NOTHING)) {
          facts.add(table.headings().get(column) + " " + cell);
        }
      }
      Protocol protocol = Protocol.of(run);
      if (protocol.hasLogBesideLanes()) {
        facts.addAll(
            protocol.logTerms().orElseThrow().describeEnd(protocol.log(plan.present(), lane)));
      }
      if (!facts.isEmpty() && !plan.view().isFolded(lane)) {
        sentences.add(run.laneName(lane) + ": " + String.join(", ", facts));
      }
    }
    return sentences;
  }

  private List<String> describeShards(ShardHistory history) {
    List<String> sentences = new ArrayList<>();
    history.moves().stream()
        .filter(move -> move.arrives() <= plan.present())
        .forEach(move -> sentences.add(move.caption()));
    for (String object : history.objects()) {
      int owner =
          history
              .lastMove(object, plan.present())
              .map(ShardHistory.Move::to)
              .orElse(history.initialOwner());
      sentences.add(
          "%s has %s %d, where %s is \"%s\""
              .formatted(
                  history.groups().get(owner).name(),
                  history.declaration().word(),
                  history.shardOf(object),
                  object,
                  history.correctValue(object, plan.present())));
    }
    return sentences;
  }

  private String describeOperation(TimelineOperation operation) {
    String call =
        plan.timeline().laneName(operation.client()) + "'s " + operation.text(Wording.LABEL_VALUE);
    if (operation.isPending() || operation.result() > plan.present()) {
      return call + " is waiting";
    }
    String result = ObjectHistory.resultText(plan.timeline(), operation);
    return call + (result.equals(StateTable.NOTHING) ? " is complete" : " has returned " + result);
  }

  private String describeVote(Vote vote) {
    String action = vote.phase() == Phase.PREPARE ? "promised" : "accepted";
    if (!vote.granted()) {
      action = vote.phase() == Phase.PREPARE ? "rejected prepare" : "rejected accept";
    }
    VoteBox box = VoteBox.of(vote, plan.manyInstances(), plan.timeline());
    return String.join(" ", plan.view().name(vote.acceptor()), action, box.ballot(), box.value())
        .strip();
  }

  private String describeMessage(Arrow arrow) {
    String fate = "in flight";
    if (arrow.end() >= 0
        && arrow.end() <= plan.present()
        && !(plan.isChosen(arrow) && !plan.isOutcome())) {
      fate = arrow.isHeard() ? "arrived" : "not received";
    }
    return "From %s to %s, %s: %s"
        .formatted(
            plan.view().name(arrow.from()), plan.view().name(arrow.to()), fate, plan.label(arrow));
  }
}
