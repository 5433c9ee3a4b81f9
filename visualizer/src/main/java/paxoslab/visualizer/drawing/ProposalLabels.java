package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareReply;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.LabelSide;
import paxoslab.visualizer.drawing.canvas.Labels;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.layout.VoteBox;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Labels the values that promises report, and those that proposers adopt as a result. */
final class ProposalLabels extends DiagramPainter {
  private static final int MAX_NAMES = 3;

  private final VoteMarks boxes;

  ProposalLabels(Plan plan, VoteMarks boxes) {
    super(plan);
    this.boxes = boxes;
  }

  /** Labels the promises among the current votes that report an accepted value. */
  void labelReports(List<Vote> currentVotes) {
    if (plan.isReplay()) {
      return; // On a page, the caption names the report that decides a proposer's value.
    }
    Map<String, List<Vote>> promisesByReport = new LinkedHashMap<>();
    for (Vote vote : currentVotes) {
      if (vote.kind() == Vote.Kind.REPLIED
          && timeline.carries(vote.index()) instanceof PrepareReply promise
          && timeline.bringsValue(vote.index())) {
        String report = valueAt(vote.index()) + " from ballot " + promise.na();
        promisesByReport.computeIfAbsent(report, _ -> new ArrayList<>()).add(vote);
      }
    }
    promisesByReport.forEach(
        (report, promises) -> labelReport(report, promises, promisesByReport.size() > 1));
  }

  /** Labels the first accept request of each ballot whose proposer has adopted a reported value. */
  void labelAdoptions(List<Arrow> currentMessages) {
    plan.inSight()
        .filter(index -> timeline.carries(index) instanceof AcceptArgs)
        .map(Proposers.of(timeline)::firstAccept)
        .distinct()
        .filter(accept -> plan.isInKeptStep(accept) && view.shows(accept))
        .filter(Proposers.of(timeline)::adopts)
        .filter(accept -> !plan.isReplay() || isSentNow(accept, currentMessages))
        .forEach(accept -> curtain.drawIf(plan.isVisible(accept), () -> labelAdoption(accept)));
  }

  private boolean isSentNow(int accept, List<Arrow> currentMessages) {
    return plan.isWith(accept, plan.present())
        || currentMessages.stream().anyMatch(sent -> sent.start() == accept);
  }

  /**
   * Promises that report the same proposal share a label. Among rival reports, it keeps the ballot.
   */
  private void labelReport(String report, List<Vote> promises, boolean hasRivals) {
    Vote first = promises.getFirst();
    List<String> names =
        promises.stream().map(vote -> view.name(vote.acceptor())).distinct().sorted().toList();
    String subject =
        names.size() > MAX_NAMES ? names.size() + " acceptors" : Phrases.joinWithAnd(names);
    String has = subject + (names.size() == 1 ? " has " : " have ");
    Box place = boxes.bounds(first);
    labels
        .at(
            boxes.anchor(first).plus(place.height() / 3, 0), // Other replies bend around the box.
            (sketch.isDown() ? place.height() : place.width()) / 2,
            LabelSide.BESIDE,
            has + report,
            plainFont(14),
            theme.text(),
            Labels.PASSING)
        .orElse(hasRivals ? report : has + valueAt(first.index()));
    labels.requireFrom(labels.size() - 1);
  }

  private void labelAdoption(int accept) {
    Point at = view.at(accept, timeline.lane(accept));
    sketch.add(new Mark.Disc(at, sketch.px(4), theme.accept()));
    labels.at(
        at,
        sketch.px(VoteBox.HEIGHT / 2),
        LabelSide.LEFT,
        "adopts " + valueAt(accept),
        boldFont(14),
        theme.words(theme.accept()),
        Labels.PROOF);
    labels.requireFrom(labels.size() - 1);
  }

  private String valueAt(int index) {
    return ValueLabel.of(timeline.matter().value(index), timeline);
  }
}
