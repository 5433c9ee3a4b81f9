package paxoslab.visualizer.drawing.canvas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.Mark.Font;

class LabelsTest {
  private static final Font FONT = new Font(10, false);
  private static final double SIDE = 200;

  private final Sketch sketch =
      new Sketch(
          new DrawingOptions(SIDE, SIDE, Theme.DARK, 1),
          (text, font) -> text.length() * font.size() * 0.6);
  private final Labels labels = new Labels(sketch, new Box(0, 0, SIDE, SIDE));

  private Polyline line(double x1, double y1, double x2, double y2) {
    return labels.line(List.of(new Point(x1, y1), new Point(x2, y2)));
  }

  private List<Mark.Words> written() {
    labels.write(new Labels.Cache());
    return sketch.finish().marks(Mark.Words.class);
  }

  private static Box box(Mark.Words words) {
    double width = words.text().length() * FONT.size() * 0.6;
    return new Box(words.left().x(), words.left().y() - FONT.size(), width, FONT.size());
  }

  @Test
  void aLabelIsCentredOnItsArrowUnlessAnotherCrossesThere() {
    Polyline free = line(0, 40, SIDE, 40);
    Polyline crossed = line(0, 140, SIDE, 140);
    line(100, 100, 100, SIDE);
    labels.on(List.of(free), "prepare 3", FONT, 0, 1);
    labels.on(List.of(crossed), "accept 3", FONT, 0, 0);
    List<Mark.Words> words = written();
    assertThat(box(words.get(0)).x() + box(words.get(0)).width() / 2).isEqualTo(100);
    assertThat(words.get(1).left().y()).as("on its own line").isBetween(140.0, 146.0);
    assertThat(box(words.get(1)).isCutBy(new Point(100, 100), new Point(100, SIDE))).isFalse();
  }

  @Test
  void bothRowsOfALabelBesideItsMessageAreNextToIt() {
    Polyline message = line(115, 75, 155, 125);
    labels.on(List.of(message), "rejected, promised 594", FONT, 0, 0);
    labels.reserve(new Box(0, 0, 90, SIDE));

    List<Mark.Words> rows = written();
    assertThat(rows).hasSize(2);
    assertThat(rows.get(1).left().y() - rows.get(0).left().y()).isGreaterThanOrEqualTo(FONT.size());
    assertThat(box(rows.get(0)).x()).isEqualTo(box(rows.get(1)).x()).isGreaterThan(115);
  }

  @Test
  void aRibbonIsLabelledEvenIfItsLaneHasNoLine() {
    labels.within(labels.line(List.of()), new Box(50, 90, 100, 20), 0, "term 2", FONT, 0);

    assertThat(written()).extracting(Mark.Words::text).containsExactly("term 2");
  }

  @Test
  void noLabelHidesItsArrowhead() {
    Polyline message = labels.arrow(List.of(new Point(20, 100), new Point(180, 100)));
    labels.reserve(new Box(0, 99, 125, 2));
    labels.on(List.of(message), "accept 3", FONT, 0, 0);
    assertThat(written())
        .singleElement()
        .satisfies(word -> assertThat(box(word).isCutBy(message.end(), message.end())).isFalse());
  }

  @Test
  void aPartitionsLabelGoesBesideItsWallIfThereIsNoRoomOnIt() {
    Polyline begins = line(0, 100, 60, 100);

    labels.reserve(new Box(0, 0, 70, SIDE));
    labels.onWall(List.of(begins), List.of(new Point(130, 80)), "s0 is cut off", FONT, 0, 0);
    assertThat(written()).hasSize(1);
  }

  @Test
  void theHighestRankWinsWhenLabelsCompeteForOnePlace() {
    List<Point> place = List.of(new Point(100, 100));
    labels.near(place, "low", FONT, 1, 1);
    labels.near(place, "high", FONT, 1, 3);
    labels.near(place, "middle", FONT, 1, 2);

    assertThat(written()).extracting(Mark.Words::text).containsExactly("high");
    assertThat(labels.written()).extracting(Labels.Written::text).containsExactly("high");
  }

  @Test
  void aLabelWithoutRoomIsLeftOut() {
    Polyline first = line(60, 100, 130, 100);
    Polyline second = line(60, 104, 130, 104);
    labels.reserve(new Box(0, 0, SIDE, 90));
    labels.reserve(new Box(0, 114, SIDE, SIDE));
    labels.at(new Point(95, 102), 2, LabelSide.ABOVE, "reply", FONT, 0, 10);
    labels.on(List.of(first, second), "request", FONT, 0, 20);
    assertThat(written()).isEmpty();
  }

  @Test
  void noLabelLeavesItsMarkEvenIfThereIsRoomElsewhere() {
    List.of(60.0, 100.0, 140.0).forEach(labels::lane);
    labels.reserve(new Box(0, 62, SIDE, 76));
    labels.at(new Point(95, 100), 6, LabelSide.ABOVE, "adopts 3", FONT, 0, Labels.CURRENT);
    assertThat(written()).isEmpty();
  }

  @Test
  void aLabelGoesBesideItsMarkIfAboveItWouldBeNearerToTheNextLane() {
    List.of(76.0, 100.0, 124.0).forEach(labels::lane);
    labels.at(new Point(95, 100), 8, LabelSide.ABOVE, "crashed", FONT, 0, 0);
    assertThat(box(written().getFirst()).isCutBy(new Point(103, 100), new Point(SIDE, 100)))
        .isTrue();
  }

  @Test
  void aLabelWrapsBeforeItsValueIfOneRowDoesNotFit() {
    assertThat(LabelPlacer.splitIntoRows("accept 6 \"v0\"")).containsExactly("accept 6", "\"v0\"");
    assertThat(LabelPlacer.splitIntoRows("promise 6, had 3 \"x\""))
        .containsExactly("promise 6,", "had 3 \"x\"");
  }

  @Test
  void aLabelWrapsRatherThanMovingFarFromItsTarget() {
    labels.reserve(new Box(0, 35, 68, SIDE));
    labels.reserve(new Box(132, 35, 68, SIDE));

    labels.at(new Point(100, 100), 5, LabelSide.ABOVE, "chosen \"v0\" x", FONT, 0, Labels.PROOF);
    assertThat(written()).extracting(Mark.Words::text).containsExactly("chosen", "\"v0\" x");
  }

  @Test
  void aSharedLabelGoesOnTheLongestArrow() {
    Polyline near = line(10, 10, 60, 40);
    Polyline far = line(10, 10, 60, 180);
    labels.on(List.of(near, far), "prepare 3", FONT, 0, 0);
    assertThat(written())
        .singleElement()
        .satisfies(word -> assertThat(word.left().y()).isGreaterThan(60));
  }

  @Test
  void aStartCallIsLabelledOnItsLeft() {
    line(100, 100, SIDE, 20);
    labels.at(new Point(100, 100), 5, LabelSide.LEFT, "start x", FONT, 0, 0);
    assertThat(box(written().getFirst()).right()).isLessThanOrEqualTo(100);
  }

  @Test
  void aShortSlantedArrowIsLabelledAlongside() {
    Polyline slanted = line(88, 88, 112, 112);
    labels.on(List.of(slanted), "accept 3", FONT, 0, Labels.PROOF);
    assertThat(written())
        .singleElement()
        .satisfies(word -> assertThat(slanted.touches(box(word))).isFalse());
  }

  @Test
  void aLabelAvoidsPlacesEquallyCloseToAnotherArrow() {
    Polyline own = line(80, 60, 120, 140);
    line(120, 60, 80, 140);
    labels.on(List.of(own), "prepare 4", FONT, 0, 0);
    assertThat(written())
        .allSatisfy(word ->
            assertThat(box(word).grown(8).isCutBy(new Point(120, 60), new Point(80, 140)))
                .isFalse());
  }

  @Test
  void aSharedLabelGoesAboveTheLoopbackIfOtherArrowsHaveNoRoom() {
    Polyline other = line(60, 100, 80, SIDE);
    Polyline loop =
        labels.line(List.of(new Point(60, 100), new Point(100, 80), new Point(140, 100)));
    labels.reserve(new Box(0, 101, SIDE, SIDE));
    labels.on(List.of(other, loop), "prepare 4", FONT, 0, 0);
    assertThat(written())
        .singleElement()
        .satisfies(word -> assertThat(word.left().y()).isLessThan(90));
  }

  @Test
  void aLabelWithoutRoomGivesWayToItsShorterText() {
    double wide = 6 * FONT.size();
    double high = 2 * FONT.size();
    Point at = new Point(SIDE / 2, SIDE / 2);
    labels.reserve(new Box(0, 0, SIDE, at.y() - high / 2));
    labels.reserve(new Box(0, at.y() + high / 2, SIDE, SIDE));
    labels.reserve(new Box(0, 0, at.x() - wide / 2, SIDE));
    labels.near(List.of(at), "leads, 2 of 3 votes", FONT, 1, Labels.PROOF - 1).orElse("leads");
    labels.near(List.of(at), "another word", FONT, 1, 0);
    assertThat(written()).extracting(Mark.Words::text).containsExactly("leads");
  }

  @Test
  void beyondTheLabelLimitOnlyTheHighestRanksAreTried() {
    Point taken = new Point(100, 100);
    labels.reserve(Box.around(taken, 2, 2));
    labels.near(List.of(new Point(100, 50)), "last", FONT, 1, 0);
    for (int i = 0; i < LabelPlacer.MAX_LABELS; i++) {
      labels.near(List.of(taken), "no room", FONT, 1, 1);
    }
    labels.near(List.of(new Point(100, 150)), "first", FONT, 1, 2);
    assertThat(written()).extracting(Mark.Words::text).containsExactly("first");
  }

  @Test
  void aSymbolMayHideItsOwnMessageAndALaneButNoOtherMessage() {
    Box symbol = new Box(95, 95, 10, 10);
    Polyline own = line(50, 50, 150, 150);
    line(0, 100, SIDE, 100);
    line(0, 0, 20, 60);
    assertThat(labels.isClear(symbol, own)).isTrue();

    line(150, 50, 50, 150);
    assertThat(labels.isClear(symbol, own)).isFalse();
  }

  @Test
  void aLabelOnItsMessageHidesTheLineBehindIt() {
    labels.on(List.of(line(0, 40, SIDE, 40)), "prepare 3", FONT, 1, 0);
    Box text = box(written().getFirst());

    assertThat(sketch.finish().marks(Mark.Box.class))
        .singleElement()
        .satisfies(ground -> {
          assertThat(ground.ink()).isEqualTo(Theme.DARK.ground());
          assertThat(ground.x()).isLessThanOrEqualTo(text.x());
          assertThat(ground.x() + ground.width()).isGreaterThanOrEqualTo(text.right());
        });
  }

  @Test
  void aRoleIsWrittenInsideItsRibbonInTheFirstTextThatFits() {
    Box ribbon = new Box(60, 90, 60, 20);
    labels.reserve(new Box(0, 0, SIDE, ribbon.y()));
    labels.reserve(new Box(0, ribbon.bottom(), SIDE, SIDE));
    labels.reserve(new Box(0, 0, ribbon.x(), SIDE));
    labels.reserve(new Box(ribbon.right(), 0, SIDE, SIDE));
    List<Labels.RoleText> texts =
        List.of(
            new Labels.RoleText("leads with 2 of 3 votes", "s0 leads with 2 of 3 votes", true),
            new Labels.RoleText("leads", "s0 leads"));
    labels.role(line(0, 100, SIDE, 100), ribbon, List.of(), 2, texts, FONT, 1);

    assertThat(written()).extracting(Mark.Words::text).containsExactly("leads");
    Box label = labels.written().getFirst().box();
    assertThat(label.y() + label.height() / 2).isEqualTo(100);
  }
}
