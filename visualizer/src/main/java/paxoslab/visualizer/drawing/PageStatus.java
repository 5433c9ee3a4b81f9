package paxoslab.visualizer.drawing;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.api.AcceptArgs;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.ValueLabel;

/** Writes above a replay's lanes the chosen value or what is omitted, and the partition. */
final class PageStatus extends DiagramPainter {
  private static final double GAP = 24;

  PageStatus(Plan plan) {
    super(plan);
  }

  void draw(Content.Replay page) {
    Box area = view.area();
    String partition =
        Cut.after(plan.present(), timeline).stream()
            .map(cut -> cut.status(timeline))
            .collect(Collectors.joining("; "));
    legend.preferOneRow();
    legend.hint(
        protocol.drawsVoteBoxes() ? "only this step's arrows" : "only this step and its causes");
    double axisStart = new VoteMarks(plan).axisStart();
    if (axisStart > area.x()) {
      double end = axisStart - sketch.px(8) - sketch.width("earlier", plainFont(14));
      sketch.words(end, area.bottom() + sketch.px(22), "earlier", plainFont(14), theme.muted());
    }
    double left = write(area.x(), choice(page), boldFont(14), theme.words(theme.decided()));

    if (!protocol.drawsVoteBoxes() && !page.gaps().isEmpty()) {
      Gap omitted = Gap.sum(page.gaps());
      String text = omitted.describeWithSenders(timeline);
      boolean fits = left + sketch.width(text, plainFont(14)) <= area.right();
      left = write(left, fits ? text : omitted.describe(timeline), plainFont(14), theme.muted());
    }
    String fitting = sketch.fit(partition, plainFont(14), area.right() - left);
    write(
        area.right() - sketch.width(fitting, plainFont(14)), fitting, plainFont(14), theme.text());
  }

  private String choice(Content.Replay page) {
    Votes votes = Votes.of(timeline);
    Map.Entry<Integer, AcceptArgs> first = votes.choices(page.instance()).firstEntry();
    if (!protocol.drawsVoteBoxes() || first == null) {
      return "";
    }
    AcceptArgs proposal = first.getValue();
    String value = ValueLabel.of(proposal.v(), timeline);
    String ballot = timeline.hasBallots() ? " in ballot " + proposal.n() : "";
    if (first.getKey() <= plan.present()) {
      return value + " was chosen" + ballot;
    }
    List<Vote> boxes =
        votes.inPhase(proposal.seq(), proposal.n(), Phase.ACCEPT).stream()
            .filter(
                vote -> vote.granted() && !vote.isCopy() && votes.castAt(vote) <= plan.present())
            .toList();
    if (boxes.size() < votes.quorum()) {
      return "";
    }
    // The checks count an implied vote only at the event that implies it.
    return boxes.stream().filter(v -> v.inferred() || v.index() <= plan.present()).count()
            >= votes.quorum()
        ? "with the dashed vote, " + value + " is chosen" + ballot
        : value + " will be chosen" + ballot + " once a majority replies";
  }

  /** Returns the position from which the next text may begin. */
  private double write(double left, String text, Font font, int ink) {
    if (text.isEmpty()) {
      return left;
    }
    double baseline = Math.max(font.size(), view.area().y() - sketch.px(8));
    double width = sketch.width(text, font);
    sketch.words(left, baseline, text, font, ink);
    labels.reserve(new Box(left, baseline - font.size(), width, 1.3 * font.size()));
    return left + width + sketch.px(GAP);
  }
}
