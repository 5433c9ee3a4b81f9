package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Draws up to two Paxos majorities as coloured bands around their servers, so that students see
 * where they overlap. These are the last majority that chose a value, and a later one that
 * promised. If a bug has chosen two values, they are the two majorities that chose them. Each band
 * has a caption such as {@code "a" is chosen: p0, p1 accepted it at ballot 3}.
 *
 * <p>A <em>position</em> is an index in the log, which is a Paxos instance. Each replica group has
 * its own log. A <em>lane</em> is a server's index.
 */
final class MajorityMarks {
  /** The height of one line of a caption, in pixels. */
  static final double LINE_HEIGHT = MajorityBand.LINE_HEIGHT;

  /** An event index that precedes every majority. */
  static final int BEFORE_FIRST_EVENT = -1;

  private final Timeline run;

  /** The majorities so far that may be revealed, in time order. */
  private final List<Majority> reached;

  /** The majorities that get a band, oldest first. */
  private final List<Majority> shown = new ArrayList<>();

  /** Shows no majorities. */
  static MajorityMarks none(Timeline run, List<NodeState> nodes) {
    return new MajorityMarks(run, BEFORE_FIRST_EVENT, BEFORE_FIRST_EVENT, nodes);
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
    showLatest(reached, index);
  }

  /**
   * Shows only the majorities of the position that the servers are working on.
   *
   * @param instance that position; -1 for the newest one in any log
   */
  void showOnly(int instance, int index, List<NodeState> nodes) {
    int newest = nodes.stream().mapToInt(node -> node.log().size() - 1).max().orElse(0);
    IntPredicate isCurrent = position -> instance < 0 ? position >= newest : position == instance;
    shown.clear();
    showLatest(reached.stream().filter(one -> isCurrent.test(one.position())).toList(), index);
  }

  private void showLatest(List<Majority> candidates, int index) {
    showLastChoice(candidates);
    if (shown.size() < 2) {
      showCurrentPromise(candidates, index);
    }
  }

  /** Shows the last majority that chose a value, after the first one that it conflicts with. */
  private void showLastChoice(List<Majority> candidates) {
    List<Majority> choosing = candidates.stream().filter(Majority::choosesValue).toList();
    if (!choosing.isEmpty()) {
      Majority last = choosing.getLast();
      choosing.stream()
          .filter(earlier -> choosesSecondValue(last, earlier))
          .findFirst()
          .ifPresent(shown::add);
      shown.add(last);
    }
  }

  /**
   * Shows the newest majority if it consists of promises, and no member has promised more since.
   */
  private void showCurrentPromise(List<Majority> candidates, int index) {
    Majority newest = candidates.isEmpty() ? null : candidates.getLast();
    if (newest != null && !newest.choosesValue() && isStillHighestPromise(newest, index)) {
      // An overlap with the majority of another position would mean nothing.
      shown.removeIf(majority -> !shareGroupAndPosition(majority, newest));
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
        .allMatch(member ->
            Acceptors.of(run).at(index, promises.position(), member).np() <= promises.ballot());
  }

  /**
   * True if a majority formed in the replica group of the server {@code lane}, for this position.
   */
  private boolean isInGroupAndPosition(Majority majority, int lane, int position) {
    return majority.position() == position
        && run.group(majority.members().getFirst()).equals(run.group(lane));
  }

  private boolean shareGroupAndPosition(Majority majority, Majority other) {
    return isInGroupAndPosition(majority, other.members().getFirst(), other.position());
  }

  /**
   * True if {@code later} chooses a value for the position at which {@code earlier} has chosen one.
   * The values needn't be compared, because {@link Majority#findAll} lists only the first majority
   * for each value of a position.
   */
  private boolean choosesSecondValue(Majority later, Majority earlier) {
    return later.choosesValue()
        && earlier.index() < later.index()
        && shareGroupAndPosition(earlier, later);
  }

  /**
   * True if a value is chosen at this position in the server's group, whether or not the server
   * knows.
   */
  boolean isChosen(int lane, int position) {
    return reached.stream()
        .anyMatch(
            majority -> majority.choosesValue() && isInGroupAndPosition(majority, lane, position));
  }

  /**
   * If two majorities chose different values at a position, returns those that contain the server.
   */
  List<Majority> conflictingMajorities(int lane, int position) {
    boolean conflict = shown.size() == 2 && choosesSecondValue(shown.get(1), shown.get(0));
    return shown.stream()
        .filter(majority ->
            conflict && majority.position() == position && majority.members().contains(lane))
        .toList();
  }

  private int colour(Majority majority, Pen pen) {
    if (choosesSecondValue(majority, shown.getFirst())) {
      return pen.theme.violation();
    }
    return majority.choosesValue() ? pen.theme.decided() : pen.theme.prepare();
  }

  int tint(Majority majority, Pen pen) {
    return MajorityBand.tint(colour(majority, pen));
  }

  private MajorityBand band(Majority majority, Pen pen) {
    return new MajorityBand(
        majority.members(), colour(majority, pen), claim(majority), evidence(majority));
  }

  void drawBands(Ring ring, Pen pen) {
    for (int layer = 0; layer < shown.size(); layer++) {
      band(shown.get(layer), pen).draw(ring, pen, layer);
    }
  }

  /** Says what each band means, in an area with room for two captions. */
  void drawCaptions(Box area, Pen pen) {
    double height = area.height() / 2;
    double top = area.bottom() - shown.size() * height;
    for (Majority majority : shown) {
      band(majority, pen).drawCaption(new Box(area.x(), top, area.width(), height), pen, run);
      top += height;
    }
  }

  /** The positions that the captions name. */
  Stream<Integer> positions() {
    return shown.stream().map(Majority::position);
  }

  /** The captions as plain text. Each is a claim, a colon, and the evidence for it. */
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
      return "A majority has " + (run.hasBallots() ? "promised" : "replied") + where;
    }
    String claim = majority.quotedValue() + " is chosen" + where;
    return choosesSecondValue(majority, shown.getFirst()) ? claim + " too" : claim;
  }

  private String evidence(Majority majority) {
    String names = MajorityBand.names(majority.members(), run);
    if (!majority.choosesValue()) {
      return names + (run.hasBallots() ? ": ballot " + majority.ballot() : "");
    }
    return names + " accepted it" + (run.hasBallots() ? " at ballot " + majority.ballot() : "");
  }
}
