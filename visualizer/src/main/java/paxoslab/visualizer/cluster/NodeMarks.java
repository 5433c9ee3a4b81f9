package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.RunPalette;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.VoteTally;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * Draws the servers and clients of one frame of the cluster view.
 *
 * <p>A server is a circle with its name and state inside, in the colour of its term or ballot. A
 * leader's circle is filled, a candidate's rim shows its votes, and a crashed server is grey. A
 * caption outside the circle gives the role, and a shrinking arc counts down to a timer or the end
 * of a disk sync. A client is a box, captioned with its pending operation.
 *
 * @param instance the Paxos instance of the promises; -1 unless the run has several
 * @param nodes each node's state at {@code now}, by its index, which is called its lane
 * @param ring the nodes' positions
 */
record NodeMarks(
    Timeline run,
    PlaybackMoment now,
    int instance,
    List<NodeState> nodes,
    Ring ring,
    Pen pen,
    CampaignMarks campaigns) {
  static final int NO_NODE = -1;

  private static final double MAX_CAPTION_WIDTH = 260;

  /** The part of the radius that a server's rim covers, in pixels. */
  private static final double RIM_WIDTH = 3;

  private static final double CLOCK_RADIUS = 11;
  private static final double SHRINK_STEP = 0.05;
  private static final double MIN_SHRINK = 0.3;

  /** The gap at each end of a segment of a candidate's rim, as a fraction of the circle. */
  private static final double SEGMENT_GAP = 0.022;

  /** Shows no tallies and no rivals' colours, as on a slide. */
  NodeMarks(
      Timeline run, PlaybackMoment now, int instance, List<NodeState> nodes, Ring ring, Pen pen) {
    this(run, now, instance, nodes, ring, pen, CampaignMarks.none(run, pen));
  }

  /** The places for a line of text in a server's circle. */
  private enum TextLine {
    NAME_ALONE(0, 0.52),
    // With two lines:
    NAME_ABOVE_STATE(-0.26, 0.52),
    STATE(0.25, 0.37),
    // With three lines:
    NAME_AT_TOP(-0.58, 0.48),
    STATE_WORDS(-0.06, 0.33),
    STATE_NUMBER(0.45, 0.64);

    // The distance below the centre and the font size, as fractions of the radius.
    final double offset;
    final double fontSize;

    TextLine(double offset, double fontSize) {
      this.offset = offset;
      this.fontSize = fontSize;
    }
  }

  /**
   * Draws the servers and clients.
   *
   * @param selected the server that the user's commands apply to, or {@link #NO_NODE}
   * @param blamed the node that has violated an invariant, or {@link #NO_NODE}
   * @param waits the waits in progress. If a server has several, the last is drawn.
   */
  void drawNodes(int selected, int blamed, List<RunAnimation.Wait> waits) {
    for (int lane = 0; lane < nodes.size(); lane++) {
      Point centre = ring.centreOf(lane);
      if (lane == selected) {
        pen.disc(centre, ring.radius(lane) + 13, pen.theme.now());
        pen.ring(centre, ring.radius(lane) + 13, /* width= */ 1.5, pen.theme.muted());
      }
      if (run.isClient(lane)) {
        drawClient(lane);
      } else {
        Set<Integer> votes = Protocol.of(run).votes(now.index(), lane).orElse(null);
        drawServer(lane, votes);
        drawRoleAndWait(lane, waits, votes);
        drawTimeout(lane);
      }
      if (lane == blamed) {
        pen.ring(centre, ring.radius(lane) + 7, /* width= */ 6, pen.theme.violation());
      }
    }
  }

  /** Draws the servers alone, without the timers that a still picture can't explain. */
  void drawServersAtRest() {
    for (int lane : run.peerLanes()) {
      Set<Integer> votes = Protocol.of(run).votes(now.index(), lane).orElse(null);
      drawServer(lane, votes);
      drawRoleAndWait(lane, /* waits= */ List.of(), votes);
    }
  }

  /** Draws the links and the partition. Call it first, because it paints the background. */
  void drawLinks() {
    network().draw();
  }

  private PartitionMarks network() {
    return new PartitionMarks(run, now.index(), nodes, ring, pen);
  }

  private void drawClient(int lane) {
    Theme theme = pen.theme;
    Point centre = ring.centreOf(lane);
    String operation = nodes.get(lane).role(); // A client's role is its pending operation.
    boolean idle = operation.isEmpty();
    Box box = Box.around(centre, 2 * ring.radius(lane), 1.6 * ring.radius(lane));
    pen.fill(box, /* cornerRadius= */ 6, idle ? theme.border() : theme.text());
    pen.text(
        run.laneName(lane), centre, Pen.LABEL, idle ? theme.second() : theme.ground(), Pen.CENTRE);
    drawCaption(
        lane,
        idle ? "client" : operation,
        ring.captionCentre(lane),
        idle ? Pen.SMALL : Pen.TEXT,
        theme.second());
    // A client that a partition doesn't affect is still drawn on one of its sides, so label it.
    if (Cut.after(now.index(), run).stream()
        .anyMatch(cut -> !cut.groups().isEmpty() && cut.reachesAll(lane))) {
      drawCaption(
          lane, "reaches all", new Point(centre.x(), box.bottom() + 10), Pen.SMALL, theme.second());
    }
  }

  private void drawCaption(int lane, String text, Point centre, Font preferredFont, int ink) {
    if (text.isEmpty()) {
      return;
    }
    Font font = captionFont(text, preferredFont);
    String fitted = pen.fit(text, font, MAX_CAPTION_WIDTH);
    Box box = captionBox(fitted, centre, font);
    ring.reserve(box);
    if (!Cut.after(now.index(), run).isEmpty()) {
      // Paint a background, so that a partition's border doesn't strike through the text.
      pen.fill(box, /* cornerRadius= */ 6, network().tint(lane));
    }
    pen.text(fitted, box.centre(), font, ink, Pen.CENTRE);
  }

  private Font captionFont(String text, Font preferred) {
    boolean needsSmallFont = ring.isNarrow() || pen.width(text, preferred) > MAX_CAPTION_WIDTH;
    return needsSmallFont ? new Font(Pen.SMALL.size(), preferred.bold()) : preferred;
  }

  private Box captionBox(String text, Point centre, Font font) {
    return ring.moveInside(Box.around(centre, pen.width(text, font) + 8, font.size() + 2));
  }

  /** A candidate's caption, as long as it can be without covering a neighbour. */
  private String candidateCaption(int lane, Set<Integer> votes) {
    Point centre = ring.captionCentre(lane);
    String count = "candidate: " + votes.size() + (votes.size() == 1 ? " vote" : " votes");
    return Stream.of(describeCandidate(lane, votes, run), count)
        .filter(text -> !coversNode(captionBox(text, centre, captionFont(text, Pen.LABEL))))
        .findFirst()
        .orElse("candidate");
  }

  private boolean coversNode(Box box) {
    return IntStream.range(0, nodes.size())
        .anyMatch(lane -> {
          Point centre = ring.centreOf(lane);
          Point nearest =
              new Point(
                  Math.clamp(centre.x(), box.x(), box.right()),
                  Math.clamp(centre.y(), box.y(), box.bottom()));
          return centre.distance(nearest) < ring.radius(lane);
        });
  }

  /**
   * {@code votes} holds the servers that have voted for this one, and is null unless it is a
   * candidate.
   */
  private void drawServer(int lane, @Nullable Set<Integer> votes) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    Point centre = ring.centreOf(lane);
    double radius = ring.radius(lane);
    int colour = campaigns.serverInk(lane).orElse(new RunPalette(run, theme).termInk(node.epoch()));
    Set<Integer> tally = campaigns.voters(lane).orElse(votes);
    int ink = theme.text();
    if (node.down()) {
      pen.disc(centre, radius, theme.ground());
      pen.ring(centre, radius, /* width= */ 1, theme.muted());
      ink = theme.muted();
    } else if (node.leads()) {
      int fill = new RunPalette(run, theme).fillBehindText(colour);
      pen.disc(centre, radius + 1, fill);
      ink = RunPalette.contrastingInk(fill);
    } else if (tally != null) {
      drawCandidate(lane, tally.size(), colour);
    } else {
      pen.disc(centre, radius, theme.faint(colour, 0.14));
      pen.ring(centre, radius, /* width= */ 3, colour);
    }
    drawNameAndState(lane, ink);
  }

  /** A candidate's or proposer's rim has a segment for each server, and its votes fill them. */
  private void drawCandidate(int lane, int votes, int colour) {
    Point centre = ring.centreOf(lane);
    double voters = Ring.groupOf(lane, run).size();
    pen.disc(centre, ring.radius(lane) + 2, pen.theme.ground());
    for (int i = 0; i < voters; i++) {
      int ink = pen.theme.faint(colour, i < votes ? 1 : 0.25);
      pen.arc(
          centre,
          ring.radius(lane) - 2,
          i / voters + SEGMENT_GAP,
          (i + 1) / voters - SEGMENT_GAP,
          /* width= */ 8,
          ink);
    }
  }

  /** Writes a server's name and state into its circle. */
  private void drawNameAndState(int lane, int ink) {
    NodeState node = nodes.get(lane);

    double radius = ring.radius(lane);
    String state = node.down() ? "crashed" : node.state();
    // A Paxos promise holds for one instance, as in "promised 3 in #2". Both numbers are -1 if
    // absent.
    String instanceSuffix =
        instance >= 0 && node.epoch() >= 0 && !node.down() ? " in #" + instance : "";
    int lastSpace = state.lastIndexOf(' ');
    Font stateFont = new Font(TextLine.STATE.fontSize * radius, /* bold= */ true);
    boolean fitsOneLine = pen.width(state + instanceSuffix, stateFont) <= 1.7 * radius;
    if (state.isEmpty()) {
      drawBoldLine(lane, run.laneName(lane), TextLine.NAME_ALONE, ink);
    } else if (fitsOneLine || lastSpace < 0) {
      drawBoldLine(lane, run.laneName(lane), TextLine.NAME_ABOVE_STATE, ink);
      drawBoldLine(lane, state + instanceSuffix, TextLine.STATE, ink);
    } else {
      // Split a state such as "promised 12", so that its number can be read across a lecture hall.
      drawBoldLine(lane, run.laneName(lane), TextLine.NAME_AT_TOP, ink);
      pen.text(
          state.substring(0, lastSpace),
          ring.centreOf(lane).plus(0, TextLine.STATE_WORDS.offset * radius),
          new Font(TextLine.STATE_WORDS.fontSize * radius, /* bold= */ false),
          ink,
          Pen.CENTRE);
      drawBoldLine(
          lane, state.substring(lastSpace + 1) + instanceSuffix, TextLine.STATE_NUMBER, ink);
    }
  }

  /** Writes a line of text, and shrinks it until its corners lie inside the circle's rim. */
  private void drawBoldLine(int lane, String text, TextLine line, int ink) {
    double radius = ring.radius(lane);
    double fontSize = line.fontSize * radius;
    double shrink = 1;
    for (; shrink > MIN_SHRINK; shrink -= SHRINK_STEP) {
      double halfWidth = pen.width(text, new Font(fontSize * shrink, /* bold= */ true)) / 2;
      double outerEdge = Math.abs(line.offset) * radius + Pen.BASELINE_OFFSET * fontSize * shrink;
      if (Math.hypot(halfWidth, outerEdge) <= radius - RIM_WIDTH) {
        break;
      }
    }
    Point centre = ring.centreOf(lane).plus(0, line.offset * radius);
    pen.text(text, centre, new Font(fontSize * shrink, /* bold= */ true), ink, Pen.CENTRE);
  }

  private boolean hasJustTimedOut(int lane) {
    return RunAnimation.of(run).hasJustTimedOut(lane, now) && Ring.groups(run).size() == 1;
  }

  private void drawTimeout(int lane) {
    if (!nodes.get(lane).down() && hasJustTimedOut(lane)) {
      drawClock(lane, "timeout", pen.theme.text());
    }
  }

  /** Draws a server's countdown arc, and a caption with its role or what it is waiting for. */
  private void drawRoleAndWait(
      int lane, List<RunAnimation.Wait> waits, @Nullable Set<Integer> votes) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    if (node.down()) {
      return;
    }
    String caption = votes == null ? node.role() : candidateCaption(lane, votes);
    RunAnimation.Wait wait =
        waits.stream()
            .filter(anyWait -> anyWait.lane() == lane)
            .reduce((_, last) -> last)
            .orElse(null);
    if (wait != null && !wait.disk() && !hasJustTimedOut(lane)) {
      drawClock(lane, "", theme.muted());
    }
    if (wait != null) {
      double remainingMicros = wait.end() - now.micros();
      int ink = wait.disk() ? theme.text() : theme.muted();
      double remainingFraction = remainingMicros / (wait.end() - wait.start());
      pen.arc(
          ring.centreOf(lane),
          ring.radius(lane) + 7,
          /* from= */ 0,
          /* to= */ remainingFraction,
          /* width= */ 3.5,
          ink);
      if (caption.isEmpty()) {
        caption = wait.disk() ? "syncing" : "timer in " + Math.round(remainingMicros / 1e3) + " ms";
      } else if (wait.disk() && votes == null) {
        caption += ", syncing";
      }
    }
    if (node.leads() || votes != null) {
      drawCaption(lane, caption, ring.captionCentre(lane), Pen.LABEL, theme.text());
    } else {
      drawCaption(lane, caption, ring.captionCentre(lane), Pen.TEXT, theme.second());
    }
  }

  /** Draws a clock, and a text after it, on the side of a server that faces the middle. */
  private void drawClock(int lane, String text, int ink) {
    Point server = ring.centreOf(lane);
    double side = server.x() > ring.middleOf(Ring.groupOf(lane, run)).x() + 1 ? -1 : 1;
    Point at = server.plus(side * (ring.radius(lane) + 10 + CLOCK_RADIUS), -ring.radius(lane) / 2);
    pen.disc(at, CLOCK_RADIUS, pen.theme.ground());
    pen.ring(at, CLOCK_RADIUS, /* width= */ 2, ink);
    pen.path(
        List.of(at.plus(0, -0.6 * CLOCK_RADIUS), at, at.plus(0.5 * CLOCK_RADIUS, 0)),
        /* width= */ 2,
        ink);
    ring.reserve(Box.around(at, 2 * CLOCK_RADIUS, 2 * CLOCK_RADIUS));
    double width = pen.width(text, Pen.LABEL);
    drawCaption(lane, text, at.plus(side * (CLOCK_RADIUS + 6 + width / 2), 0), Pen.LABEL, ink);
  }

  /** A caption such as "candidate: 2 of 5, needs 3". */
  static String describeCandidate(int lane, Set<Integer> votes, Timeline run) {
    return "candidate: " + VoteTally.describe(votes.size(), lane, run);
  }
}
