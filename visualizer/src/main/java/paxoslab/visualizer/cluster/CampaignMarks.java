package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Tally;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.VoteTally;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Campaign;
import paxoslab.visualizer.playback.state.Campaigns;
import paxoslab.visualizer.playback.state.Roles;

/**
 * Shows the Paxos proposers of one frame of the cluster view. Each has a tally, on its rim and in a
 * list. Rivals also get a colour each, which their messages have instead of their phase's, and
 * which an acceptor takes when it promises their ballot.
 *
 * @param index the last event that is shown
 * @param instance the instance whose promises are shown
 * @param leaders the {@link RivalLeaders} by their ballots, which get colours in the same way
 */
record CampaignMarks(
    Timeline run, int index, int instance, Pen pen, NavigableMap<Integer, Integer> leaders) {
  private static final double ROW_HEIGHT = 25;
  private static final double SWATCH_RADIUS = 8;

  CampaignMarks(Timeline run, int index, int instance, Pen pen) {
    this(run, index, instance, pen, new RivalLeaders(run).byBallot(index));
  }

  /** Shows no proposers. */
  static CampaignMarks none(Timeline run, Pen pen) {
    return new CampaignMarks(run, /* index= */ -1, /* instance= */ 0, pen);
  }

  /** The servers whose votes a proposer has; empty for any other server. */
  Optional<Set<Integer>> voters(int lane) {
    return Campaigns.of(run)
        .running(instance, lane, index)
        .map(own -> Set.copyOf(own.tally(index, run).voters()));
  }

  /** The colour of a request or a vote of a rival. */
  OptionalInt arrowInk(Arrow arrow) {
    if (!leaders.isEmpty() && !arrow.rejected() && Protocol.of(run).phase(arrow).isVoting()) {
      return leaderInk(Roles.of(run).epochOfMessage(arrow.start(), run));
    }
    if (!arrow.phase().isVoting()
        || arrow.rejected()
        || run.matter().instance(arrow.start()) != instance) {
      return OptionalInt.empty();
    }
    int proposer = arrow.kind() == Arrow.Kind.REPLY ? arrow.to() : arrow.from();
    return rivalInk(proposer);
  }

  /** The colour of a server: its own while it proposes, or that of the rival it has voted for. */
  OptionalInt serverInk(int lane) {
    if (!leaders.isEmpty()) {
      return leaderInk(Roles.of(run).at(index, lane).epoch());
    }
    Optional<Campaign> own = Campaigns.of(run).running(instance, lane, index);
    if (own.isPresent()) {
      return OptionalInt.of(rivalInk(lane).orElse(pen.theme.phase(own.get().phase(index, run))));
    }
    return Votes.of(run).grantsInForce(instance, lane, index).reversed().stream()
        .filter(vote -> Votes.of(run).castAt(vote) <= index)
        .findFirst()
        .map(vote -> rivalInk(vote.proposer()))
        .orElse(OptionalInt.empty());
  }

  private OptionalInt rivalInk(int proposer) {
    if (Campaigns.of(run).inGroup(instance, proposer, index).findAny().isEmpty()) {
      return OptionalInt.empty();
    }
    return Campaigns.of(run).rivalNumber(instance, proposer, index).stream()
        .map(this::ink)
        .findFirst();
  }

  private OptionalInt leaderInk(int ballot) {
    return leaders.containsKey(ballot)
        ? OptionalInt.of(ink(leaders.headMap(ballot).size()))
        : OptionalInt.empty();
  }

  private int ink(int rivalNumber) {
    Theme theme = pen.theme;
    // The colours that mean no phase come first.
    List<Integer> inks =
        List.of(theme.fourth(), theme.fifth(), theme.text(), theme.prepare(), theme.accept());
    return inks.get(rivalNumber % inks.size());
  }

  /** Lists the proposers at the top of an area, and returns the y coordinate below them. */
  double drawList(Box area) {
    double top = area.y();
    for (int lane : run.peerLanes()) {
      Campaign campaign = Campaigns.of(run).running(instance, lane, index).orElse(null);
      if (campaign != null && top + ROW_HEIGHT <= area.bottom()) {
        drawRow(campaign, new Point(area.x(), top + ROW_HEIGHT / 2), area.right());
        top += ROW_HEIGHT;
      }
    }
    return top == area.y() ? top : top + ROW_HEIGHT / 3;
  }

  private void drawRow(Campaign campaign, Point left, double right) {
    int ink = serverInk(campaign.proposer()).orElseThrow();
    pen.disc(left.plus(SWATCH_RADIUS, 0), SWATCH_RADIUS, ink);
    String name = "%s, ballot %d".formatted(run.laneName(campaign.proposer()), campaign.ballot());
    Point at = left.plus(3 * SWATCH_RADIUS, 0);
    at = at.plus(pen.text(name, at, Pen.LABEL, pen.theme.words(ink), Pen.LEFT) + 10, 0);
    String text = pen.fit(describe(campaign), Pen.TEXT, right + 12 - at.x());
    pen.text(text, at, Pen.TEXT, pen.theme.text(), Pen.LEFT);
  }

  /** Such as {@code promises: 2 of 5, needs 3}, or {@code promises: 2 of 5, preempted by p2}. */
  private String describe(Campaign campaign) {
    Tally tally = campaign.tally(index, run);
    int votes = tally.voters().size();
    String count = VoteTally.describe(votes, campaign.proposer(), run);
    Campaigns.Preemption preemption = Campaigns.of(run).preemption(campaign, index).orElse(null);
    if (preemption != null || tally.mayLackOwn()) {
      int servers = Ring.groupOf(campaign.proposer(), run).size();
      count =
          (tally.mayLackOwn() ? votes + " from others" : votes + " of " + servers)
              + (preemption == null ? "" : ", preempted by " + run.laneName(preemption.rival()));
    }
    return (campaign.phase(index, run) == Phase.PREPARE ? "promises: " : "accepts: ") + count;
  }
}
