package paxoslab.visualizer.cluster;

import java.util.List;
import paxoslab.visualizer.drawing.Palette;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;

/** Draws the links, servers and clients of a frame. */
record NodeMarks(Timeline run, Moment now, List<NodeState> nodes, Ring ring, Pen pen) {
  private static final double WIDEST_CAPTION = 190;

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
        server(lane);
        activity(lane, waits);
      }
      if (lane == blamed) {
        pen.ring(at, ring.radius(lane) + 7, 6, pen.theme.violation());
      }
    }
  }

  /**
   * A faint line joins servers that can talk. A partition makes it dashed, and puts a bar on it.
   */
  void drawLinks() {
    List<Cut> cuts = Cut.after(now.index(), run);
    for (int a : run.peerLanes()) {
      for (int b : run.peerLanes()) {
        if (b < a && ring.areLinked(a, b) && !nodes.get(a).down() && !nodes.get(b).down()) {
          link(a, b, cuts.stream().anyMatch(cut -> cut.parts(a, b) || cut.parts(b, a)));
        }
      }
    }
  }

  private void link(int a, int b, boolean cut) {
    Theme theme = pen.theme;
    Point from = ring.place(a);
    Point to = ring.place(b);
    pen.line(from, to, 1.5, cut ? 6 : 0, theme.faint(theme.lane(), 0.6));
    if (cut) {
      Point middle = from.toward(to, 0.5);
      double angle = from.angleTo(to);
      pen.line(Pen.beside(middle, angle, 14), Pen.beside(middle, angle, -14), 5, 0, theme.muted());
    }
  }

  private void client(int lane) {
    Theme theme = pen.theme;
    Point at = ring.place(lane);
    double radius = ring.radius(lane);
    String operation = nodes.get(lane).role();
    Box box = Box.around(at, 2 * radius, 1.6 * radius);
    boolean left = at.x() < ring.area.x() + ring.area.width() / 2;
    Point caption = ring.caption(lane).plus(left ? -radius : radius, 0);
    double align = left ? Pen.LEFT : Pen.RIGHT;
    List<String> reached = reached(lane);
    if (reached.size() < run.peerLanes().size()) {
      String side = reached.isEmpty() ? "cut off" : "with " + String.join(" ", reached);
      Point below = new Point(caption.x(), box.bottom() + 13);
      pen.text(pen.fit(side, Pen.SMALL, WIDEST_CAPTION), below, Pen.SMALL, theme.second(), align);
    }
    if (operation.isEmpty()) {
      pen.fill(box, 6, theme.now());
      pen.text(run.laneName(lane), at, Pen.LABEL, theme.second(), Pen.CENTRE);
      pen.text("client", caption, Pen.SMALL, theme.second(), align);
    } else {
      pen.fill(box, 6, theme.text());
      pen.text(run.laneName(lane), at, Pen.LABEL, theme.ground(), Pen.CENTRE);
      pen.text(
          pen.fit(operation, Pen.TEXT, WIDEST_CAPTION), caption, Pen.TEXT, theme.second(), align);
    }
  }

  /** The servers on a client's side; all of them, unless a partition names the client. */
  private List<String> reached(int client) {
    List<Integer> side = run.peerLanes();
    for (Cut cut : Cut.after(now.index(), run)) {
      side = cut.groups().stream().filter(it -> it.contains(client)).findFirst().orElse(side);
    }
    return side.stream().filter(run.peerLanes()::contains).map(run::laneName).toList();
  }

  private void server(int lane) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    Point at = ring.place(lane);
    double radius = ring.radius(lane);
    int colour = new Palette(run, theme).number(node.number());
    int ink = theme.text();
    if (node.down()) {
      pen.disc(at, radius, theme.ground());
      pen.arc(at, radius, 1, 2.5, 7, theme.muted());
      ink = theme.muted();
    } else if (node.leads()) {
      pen.disc(at, radius + 1, colour);
      ink = Pen.inkOn(colour);
    } else {
      pen.disc(at, radius, theme.faint(colour, 0.14));
      pen.ring(at, radius, 3, colour);
    }
    String state = node.down() ? "crashed" : node.state();
    Point name = at.plus(0, state.isEmpty() ? 0 : -0.25 * radius);
    pen.text(run.laneName(lane), name, new Font(0.55 * radius, true), ink, Pen.CENTRE);
    Font font = new Font(0.37 * radius, true);
    double shrink = Math.min(1, 1.7 * radius / Math.max(1, pen.width(state, font)));
    pen.text(
        state, at.plus(0, 0.32 * radius), new Font(font.size() * shrink, true), ink, Pen.CENTRE);
  }

  /** An arc counts down to the end of a wait. The caption gives the role, or else the wait. */
  private void activity(int lane, List<Motion.Wait> waits) {
    Theme theme = pen.theme;
    NodeState node = nodes.get(lane);
    if (node.down()) {
      return;
    }
    String caption = node.role();
    Motion.Wait wait =
        waits.stream().filter(it -> it.lane() == lane).reduce((first, last) -> last).orElse(null);
    if (wait != null) {
      double left = wait.end() - now.micros();
      int ink = wait.disk() ? theme.text() : theme.muted();
      double share = left / (wait.end() - wait.start());
      pen.arc(ring.place(lane), ring.radius(lane) + 7, share, 3.5, 0, ink);
      if (caption.isEmpty()) {
        caption = wait.disk() ? "disk sync" : "timer in " + Math.round(left / 1e3) + " ms";
      }
    }
    Font font = node.leads() ? Pen.LABEL : Pen.TEXT;
    int leaderInk = theme.words(new Palette(run, theme).number(node.number()));
    pen.text(
        pen.fit(caption, font, WIDEST_CAPTION),
        ring.caption(lane),
        font,
        node.leads() ? leaderInk : theme.second(),
        Pen.CENTRE);
  }
}
