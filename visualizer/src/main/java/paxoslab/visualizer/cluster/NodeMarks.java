package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Palette;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/** Draws the links, servers and clients of a frame. */
record NodeMarks(Timeline run, Moment now, List<NodeState> nodes, Ring ring, Pen pen) {
  private static final double WIDEST_CAPTION = 230;

  /**
   * Draws the servers and clients.
   *
   * @param selected the server that the user's commands apply to, or -1
   * @param blamed the node that has violated an invariant, or -1
   */
  void drawNodes(int selected, int blamed) {
    drawNodes(selected, blamed, Motion.of(run).waits(now));
  }

  /** The same with given waits. Of several waits of a server, the last is drawn. */
  void drawNodes(int selected, int blamed, List<Motion.Wait> waits) {
    for (int lane = 0; lane < nodes.size(); lane++) {
      Point at = ring.place(lane);
      if (lane == selected) {
        pen.disc(at, ring.radius(lane) + 13, pen.theme.now());
        pen.ring(at, ring.radius(lane) + 13, 1.5, pen.theme.muted());
      }
      if (run.isClient(lane)) {
        client(lane);
      } else {
        Set<Integer> votes = Protocol.of(run).votes(now.index(), lane).orElse(null);
        server(lane, votes);
        activity(lane, waits, votes);
      }
      if (lane == blamed) {
        pen.ring(at, ring.radius(lane) + 7, 6, pen.theme.violation());
      }
    }
  }

  /** Draws the links and the partition. Call it first, because it paints the background. */
  void drawLinks() {
    network().draw();
  }

  private PartitionMarks network() {
    return new PartitionMarks(run, now.index(), nodes, ring, pen);
  }

  private void client(int lane) {
    Theme theme = pen.theme;
    Point at = ring.place(lane);
    String operation = nodes.get(lane).role();
    boolean idle = operation.isEmpty();
    Box box = Box.around(at, 2 * ring.radius(lane), 1.6 * ring.radius(lane));
    pen.fill(box, 6, idle ? theme.border() : theme.text());
    pen.text(run.laneName(lane), at, Pen.LABEL, idle ? theme.second() : theme.ground(), Pen.CENTRE);
    caption(
        lane,
        idle ? "client" : operation,
        ring.caption(lane),
        idle ? Pen.SMALL : Pen.TEXT,
        theme.second());
    // Such a client lies on some side of the border, but doesn't belong to it.
    if (Cut.after(now.index(), run).stream()
        .anyMatch(cut -> !cut.groups().isEmpty() && cut.reachesAll(lane, run))) {
      caption(lane, "reaches all", new Point(at.x(), box.bottom() + 10), Pen.SMALL, theme.second());
    }
  }

  private void caption(int lane, String text, Point centre, Font usual, int ink) {
    if (text.isEmpty()) {
      return;
    }
    boolean tight = ring.isNarrow() || pen.width(text, usual) > WIDEST_CAPTION;
    Font font = tight ? new Font(Pen.SMALL.size(), usual.bold()) : usual;
    String fitted = pen.fit(text, font, WIDEST_CAPTION);
    Box box = ring.inside(Box.around(centre, pen.width(fitted, font) + 8, font.size() + 2));
    ring.reserve(box);
    if (!Cut.after(now.index(), run).isEmpty()) {
      pen.fill(box, 6, network().tint(lane)); // A border mustn't strike it through.
    }
    pen.text(fitted, Pen.centre(box), font, ink, Pen.CENTRE);
  }

  private void server(int lane, @Nullable Set<Integer> votes) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    Point at = ring.place(lane);
    double radius = ring.radius(lane);
    int colour = new Palette(run, theme).number(node.number());
    int ink = theme.text();
    if (node.down()) {
      pen.disc(at, radius, theme.ground());
      pen.ring(at, radius, 1, theme.muted());
      ink = theme.muted();
    } else if (node.leads()) {
      pen.disc(at, radius + 1, colour);
      ink = Pen.inkOn(colour);
    } else if (votes != null) {
      candidate(lane, votes.size(), colour);
    } else {
      pen.disc(at, radius, theme.faint(colour, 0.14));
      pen.ring(at, radius, 3, colour);
    }
    label(lane, ink);
  }

  /** A candidate's rim has a segment for each server, and its votes fill them. */
  private void candidate(int lane, int votes, int colour) {
    Point at = ring.place(lane);
    double voters = groupSize(lane);
    pen.disc(at, ring.radius(lane) + 2, pen.theme.ground());
    for (int i = 0; i < voters; i++) {
      int ink = pen.theme.faint(colour, i < votes ? 1 : 0.25);
      pen.arc(at, ring.radius(lane) - 2, i / voters + 0.022, (i + 1) / voters - 0.022, 8, ink);
    }
  }

  private long groupSize(int lane) {
    return run.peerLanes().stream().filter(other -> ring.areLinked(lane, other)).count();
  }

  /** Writes a server's name and state into its circle. */
  private void label(int lane, int ink) {
    NodeState node = nodes.get(lane);
    int instance = Protocol.of(run).currentInstance(now.index());
    double radius = ring.radius(lane);
    String state = node.down() ? "crashed" : node.state();
    String where = instance >= 0 && node.number() >= 0 && !node.down() ? " in #" + instance : "";
    int lastSpace = state.lastIndexOf(' ');
    boolean fits = pen.width(state + where, new Font(0.37 * radius, true)) <= 1.7 * radius;
    if (state.isEmpty()) {
      labelLine(lane, run.laneName(lane), 0, 0.52, ink);
    } else if (fits || lastSpace < 0) {
      labelLine(lane, run.laneName(lane), -0.26, 0.52, ink);
      labelLine(lane, state, 0.25, 0.37, ink);
    } else {
      // The number gets its own line, because the back row needs it more than the word.
      labelLine(lane, run.laneName(lane), -0.58, 0.48, ink);
      pen.text(
          state.substring(0, lastSpace),
          ring.place(lane).plus(0, -0.06 * radius),
          new Font(0.33 * radius, false),
          ink,
          Pen.CENTRE);
      labelLine(lane, state.substring(lastSpace + 1) + where, 0.45, 0.64, ink);
    }
  }

  /**
   * Writes a line that shrinks to fit the circle. Its offset and size are fractions of the radius.
   */
  private void labelLine(int lane, String text, double offset, double size, int ink) {
    double radius = ring.radius(lane);
    double room = 1.8 * radius * Math.sqrt(1 - offset * offset);
    double shrink = Math.min(1, room / pen.width(text, new Font(size * radius, true)));
    pen.text(
        text,
        ring.place(lane).plus(0, offset * radius),
        new Font(size * radius * shrink, true),
        ink,
        Pen.CENTRE);
  }

  /** An arc counts down to the end of a wait. The caption gives the role, or else the wait. */
  private void activity(int lane, List<Motion.Wait> waits, @Nullable Set<Integer> votes) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    if (node.down()) {
      return;
    }
    String caption = votes == null ? node.role() : candidacy(votes, run);
    Motion.Wait wait =
        waits.stream().filter(it -> it.lane() == lane).reduce((first, last) -> last).orElse(null);
    if (wait != null) {
      double left = wait.end() - now.micros();
      int ink = wait.disk() ? theme.text() : theme.muted();
      double share = left / (wait.end() - wait.start());
      pen.arc(ring.place(lane), ring.radius(lane) + 7, 0, share, 3.5, ink);
      if (caption.isEmpty()) {
        caption = wait.disk() ? "syncing" : "timer in " + Math.round(left / 1e3) + " ms";
      } else if (wait.disk() && votes == null) {
        caption += ", syncing";
      }
    }
    if (node.leads() || votes != null) {
      caption(lane, caption, ring.caption(lane), Pen.LABEL, theme.text());
    } else {
      caption(lane, caption, ring.caption(lane), Pen.TEXT, theme.second());
    }
  }

  static String candidacy(Set<Integer> votes, Timeline run) {
    String vote = Protocol.of(run).hasPhases() ? " promise" : " vote";
    return "candidate, " + votes.size() + vote + (votes.size() == 1 ? "" : "s");
  }
}
