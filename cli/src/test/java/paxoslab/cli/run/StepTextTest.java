package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.cli.run.DebuggerLayout.Detail;
import paxoslab.debug.Line;
import paxoslab.debug.Local;
import paxoslab.debug.Step;
import paxoslab.wire.Place;

class StepTextTest {
  private static final List<String> SOURCE =
      List.of("ok = term() == 5", "  && before < commit ||", "  isFirst", "  || isNew();", "go();");

  @Test
  void partsOfAConditionThatTheCompilerGaveNoLineAreShownWithTheLineBefore() {
    Line first = new Line(new Place("A.java", 1), "a", 0, 0, 0, false, List.of(), List.of());
    Line last = new Line(new Place("A.java", 4), "a", 0, 0, 0, false, List.of(), List.of());
    Step step = new Step(0, List.of(0), List.of(), List.of(first, last), List.of(), List.of());

    assertThat(
            new StepText(Map.of("A.java", SOURCE), null, Detail.ABBREVIATED, "./lab vars t.jsonl")
                .lines(step, null))
        .contains("ok = term() == 5 && before < commit || isFirst")
        .containsOnlyOnce("isNew");
  }

  @Test
  void restOfAConditionIsShownIfOnlyAPartThatDidNotRunHasALine() {
    List<Line> lines =
        IntStream.of(1, 5)
            .mapToObj(
                n -> new Line(new Place("A.java", n), "a", 0, 0, 0, false, List.of(), List.of()))
            .toList();
    Step step = new Step(0, List.of(0), List.of(), lines, List.of(), List.of());

    assertThat(
            new StepText(Map.of("A.java", SOURCE), null, Detail.ABBREVIATED, "./lab vars t.jsonl")
                .lines(step, null))
        .contains("isFirst || isNew();");
  }

  @Test
  void aValueThatOnlyHiddenLinesHadIsShownAfterThem() {
    List<Line> lines =
        IntStream.rangeClosed(1, 200)
            .mapToObj(
                n -> {
                  List<Local> locals = n < 50 ? List.of() : List.of(new Local("term", "7"));
                  return new Line(new Place("A.java", n), "a", 0, 0, 0, false, locals, List.of());
                })
            .toList();
    Step step = new Step(0, List.of(0), List.of(), lines, List.of(), List.of());
    StepText text =
        new StepText(
            Map.of("A.java", Collections.nCopies(200, "go(term);")),
            null,
            Detail.ABBREVIATED,
            "./lab vars t.jsonl");

    assertThat(text.lines(step, null))
        .containsSubsequence("130 more lines", "A.java", "term = 7")
        .containsOnlyOnce("term = 7");
  }

  @Test
  void linesAfterHiddenOnesAreNotTakenForThoseOfAnEarlierEvent() {
    List<Line> lines =
        IntStream.rangeClosed(1, 200)
            .mapToObj(
                n -> {
                  int event = n <= 10 ? 4 : 23;
                  return new Line(
                      new Place("A.java", n), "a", 0, 0, event, false, List.of(), List.of());
                })
            .toList();
    Step step =
        new Step(
            23, List.of(23), lines.subList(0, 10), lines.subList(10, 200), List.of(), List.of());
    StepText text =
        new StepText(
            Map.of("A.java", Collections.nCopies(200, "go();")),
            null,
            Detail.ABBREVIATED,
            "./lab vars t.jsonl");

    assertThat(text.lines(step, null)).containsSubsequence("event 4", "130 more lines", "event 23");
  }

  private static Line plain(int number, int task, int event) {
    return new Line(new Place("A.java", number), "a", task, 0, event, false, List.of(), List.of());
  }

  private static String focused(List<Line> earlier, int length, int focus) {
    List<Line> lines = IntStream.rangeClosed(1, length).mapToObj(n -> plain(n, 0, 9)).toList();
    List<String> source = IntStream.rangeClosed(1, 300).mapToObj(n -> "go(" + n + ");").toList();
    Place place = new Place("A.java", focus);
    return new StepText(Map.of("A.java", source), place, Detail.ABBREVIATED, "./lab vars t.jsonl")
        .lines(new Step(9, List.of(9), earlier, lines, List.of(), List.of()), place);
  }

  @Test
  void whatRanAfterTheFocusIsAbbreviatedFirst() {
    assertThat(focused(List.of(), 200, 20))
        .containsSubsequence("go(6)", ">   20", "go(21)", "more lines")
        .containsOnlyOnce("more lines")
        .doesNotContain("go(200)");
    assertThat(focused(List.of(), 200, 120))
        .containsSubsequence("go(1)", "more lines", "go(110)", "go(120)", "go(121)", "more lines");
  }

  @Test
  void onlyTheTaskThatRanTheFocusShowsItsEarlierLines() {
    assertThat(focused(List.of(plain(201, 7, 4), plain(202, 0, 4)), 3, 2))
        .contains("go(202)")
        .doesNotContain("go(201)");
  }

  private static Line call(int event, Local value) {
    return new Line(new Place("A.java", 5), "a", 0, 0, event, false, List.of(value), List.of());
  }

  private static String listing(List<Line> earlier, List<Line> lines) {
    Step step = new Step(9, List.of(9), earlier, lines, List.of(), List.of());
    return new StepText(Map.of("A.java", SOURCE), null, Detail.ABBREVIATED, "./lab vars t.jsonl")
        .lines(step, null);
  }

  @Test
  void executionWithOtherValuesIsNotFoldedWhileThereIsRoom() {
    List<Line> lines =
        IntStream.range(0, 8).mapToObj(n -> call(9, new Local("i", n == 5 ? "7" : "1"))).toList();

    assertThat(listing(List.of(), lines)).contains("i = 7", "…");
  }

  @Test
  void longLoopIsFoldedExceptWhereItsResultDiffers() {
    List<Line> lines =
        IntStream.range(0, 600)
            .mapToObj(
                n ->
                    n % 2 == 0
                        ? new Line(
                            new Place("A.java", 1),
                            "a",
                            0,
                            0,
                            9,
                            false,
                            List.of(new Local("i", "" + n)),
                            List.of())
                        : call(9, new Local("return", "" + (n == 301))))
            .toList();

    assertThat(listing(List.of(), lines)).contains("returns true").doesNotContain("more lines");
  }

  @Test
  void hiddenFirstLineOfAStepIsMarkedBelowItsHeading() {
    Local value = new Local("i", "1");

    assertThat(
            listing(Collections.nCopies(3, call(4, value)), Collections.nCopies(2, call(9, value))))
        .containsSubsequence("event 9", "…\n", "go();");
  }
}
