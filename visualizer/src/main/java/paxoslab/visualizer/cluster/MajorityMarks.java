package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark.Font;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Draws up to two Paxos majorities as coloured bands around their servers, so that students see
 * where they overlap. These are the last majority that chose a value, and a later one that
 * promised. If a bug has chosen two values, they are the two majorities that chose them. Each band
 * has a caption such as {@code "a" is chosen: p0, p1 accepted it at ballot 3}.
 */
final class MajorityMarks {
  /** The height of one line of a caption, in pixels. */
  static final double LINE_HEIGHT = 22;

  /** A band's opacity, as the alpha byte of a colour. */
  private static final int BAND_ALPHA = 0x38000000;

  private static final Font CLAIM_FONT = new Font(20, true);

  private final Timeline run;

  /** The majorities so far that may be revealed, in time order. */
  private final List<Majority> reached;

  /** The majorities that get a band, oldest first. */
  private final List<Majority> shown = new ArrayList<>();

  /** Shows no majorities. */
  static MajorityMarks none(Timeline run, List<NodeState> nodes) {
    return new MajorityMarks(run, /* index= */ -1, /* lastRevealed= */ -1, nodes);
  }

  /**
   * Shows the latest majorities, given the servers' state after the event at {@code index}.
   *
   * @param lastRevealed majorities after this event are hidden, because they might answer a
   *     lecture's open question, unless a log already shows their decision
   */
  MajorityMarks(Timeline run, int index, int lastRevealed, List<NodeState> nodes) {
    this.run = run;
    this.reached =
        Majority.findAll(run).stream()
            .filter(majority -> majority.index() <= index)
            .filter(
                majority -> majority.index() <= lastRevealed || isShownAsDecided(majority, nodes))
            .toList();
    List<Majority> chosen = reached.stream().filter(Majority::choosesValue).toList();
    if (!chosen.isEmpty()) {
      Majority last = chosen.get(chosen.size() - 1);
      chosen.stream().filter(majority -> contradicts(last, majority)).limit(1).forEach(shown::add);
      shown.add(last);
    }
    Majority newest = reached.isEmpty() ? null : reached.get(reached.size() - 1);
    if (shown.size() < 2
        && newest != null
        && !newest.choosesValue()
        && isStillHighestPromise(newest, index)) {
      // An overlap with the majority of another instance would mean nothing.
      shown.removeIf(majority -> !isAt(majority, newest.members().get(0), newest.position()));
      shown.add(newest);
    }
  }

  /** True if a log already shows that the majority's value is chosen. */
  private static boolean isShownAsDecided(Majority majority, List<NodeState> nodes) {
    return majority.choosesValue()
        && nodes.stream()
            .map(NodeState::log)
            .anyMatch(
                log -> majority.position() < log.size() && log.get(majority.position()).decided());
  }

  private boolean isStillHighestPromise(Majority promises, int index) {
    return promises.members().stream()
        .allMatch(
            member ->
                Acceptors.of(run).at(index, promises.position(), member).np() <= promises.ballot());
  }

  /** True for a majority of a server's group at a position. */
  private boolean isAt(Majority majority, int lane, int position) {
    return majority.position() == position
        && run.group(majority.members().get(0)).equals(run.group(lane));
  }

  /** True if an earlier majority chose another value for the same position. */
  private boolean contradicts(Majority later, Majority earlier) {
    return later.choosesValue()
        && earlier.index() < later.index()
        && isAt(earlier, later.members().get(0), later.position());
  }

  boolean isChosen(int lane, int position) {
    return reached.stream()
        .anyMatch(majority -> majority.choosesValue() && isAt(majority, lane, position));
  }

  /**
   * If two majorities chose different values at a position, returns those that contain the server.
   */
  List<Majority> conflictingMajorities(int lane, int position) {
    boolean conflict = shown.size() == 2 && contradicts(shown.get(1), shown.get(0));
    return shown.stream()
        .filter(
            majority ->
                conflict && majority.position() == position && majority.members().contains(lane))
        .toList();
  }

  private int colour(Majority majority, Pen pen) {
    if (contradicts(majority, shown.get(0))) {
      return pen.theme.violation();
    }
    return majority.choosesValue() ? pen.theme.decided() : pen.theme.prepare();
  }

  int tint(Majority majority, Pen pen) {
    return BAND_ALPHA | (colour(majority, pen) & 0xffffff);
  }

  void drawBands(Ring ring, Pen pen) {
    for (Majority majority : shown) {
      List<Point> corners = majority.members().stream().map(ring::centreOf).toList();
      // The second is narrower, so that both show even if they have the same members.
      double radius = ring.radius(majority.members().get(0)) + 13 - 7 * shown.indexOf(majority);
      if (corners.size() == 1) {
        pen.disc(corners.get(0), radius, tint(majority, pen));
      } else {
        // Draw one path, because overlapping translucent shapes would be darker. It also runs from
        // each server to the middle, to fill the inside.
        List<Point> stroke = new ArrayList<>(corners);
        Point middle = new Point(0, 0);
        for (Point corner : corners) {
          middle = middle.plus(corner.x() / corners.size(), corner.y() / corners.size());
        }
        for (Point corner : corners) {
          stroke.addAll(List.of(corner, middle));
        }
        pen.path(stroke, 2 * radius, tint(majority, pen));
      }
    }
  }

  /** Says what each band means, in an area with room for two captions. */
  void drawCaptions(Box area, Pen pen) {
    double height = area.height() / 2;
    boolean twoLines = height >= 2 * LINE_HEIGHT;

    Font evidenceFont = twoLines ? Pen.TEXT : Pen.SMALL;
    double top = area.bottom() - shown.size() * height;
    for (Majority majority : shown) {
      pen.fill(new Box(area.x(), top + 3, 20, height - 6), 8, tint(majority, pen));
      Point at = new Point(area.x() + 28, top + LINE_HEIGHT / 2);
      boolean fitsLargeFont =
          twoLines && pen.width(claim(majority), CLAIM_FONT) <= area.right() - at.x();
      Font claimFont = fitsLargeFont ? CLAIM_FONT : Pen.SMALL_LABEL;
      String claim = pen.fit(claim(majority), claimFont, area.right() - at.x());
      double width =
          pen.text(claim, at, claimFont, pen.theme.words(colour(majority, pen)), Pen.LEFT);
      at = twoLines ? at.plus(0, 24) : at.plus(width + 8, 0);
      String evidence = evidence(majority);
      if (pen.width(evidence, evidenceFont) > area.right() - at.x()) {
        evidence = memberNames(majority);
      }
      pen.text(
          pen.fit(evidence, evidenceFont, area.right() - at.x()),
          at,
          evidenceFont,
          pen.theme.second(),
          Pen.LEFT);
      top += height;
    }
  }

  List<String> sentences() {
    return shown.stream().map(majority -> claim(majority) + ": " + evidence(majority)).toList();
  }

  private String claim(Majority majority) {
    String where =
        Protocol.of(run)
            .logTerms()
            .map(terms -> terms.positionSuffix(majority.position()))
            .orElse("");
    if (!majority.choosesValue()) {
      return "A majority has promised" + where;
    }
    String claim = majority.quotedValue() + " is chosen" + where;
    return contradicts(majority, shown.get(0)) ? claim + " too" : claim;
  }

  private String memberNames(Majority majority) {
    return majority.members().stream().map(run::laneName).collect(Collectors.joining(", "));
  }

  private String evidence(Majority majority) {
    String names = memberNames(majority);
    if (!majority.choosesValue()) {
      return names + ": ballot " + majority.ballot();
    }
    return names + " accepted it" + (run.hasBallots() ? " at ballot " + majority.ballot() : "");
  }
}
