package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.cli.run.DebuggerLayout.Detail;
import paxoslab.debug.ExecutedLine;
import paxoslab.debug.LineValue;
import paxoslab.debug.NodeStep;
import paxoslab.wire.Place;

class StepTextTest {
  private static final List<String> SOURCE =
      List.of("ok = term() == 5", "  && before < commit ||", "  isFirst", "  || isNew();", "go();");

  @Test
  void partsOfAConditionThatTheCompilerGaveNoLineAreShownWithTheLineBefore() {
    ExecutedLine first =
        new ExecutedLine(new Place("A.java", 1), "a", 0, 0, 0, false, List.of(), List.of());
    ExecutedLine last =
        new ExecutedLine(new Place("A.java", 4), "a", 0, 0, 0, false, List.of(), List.of());
    NodeStep step =
        new NodeStep(0, List.of(0), List.of(), List.of(first, last), List.of(), List.of());

    assertThat(
            new StepText(Map.of("A.java", SOURCE), null, Detail.ABBREVIATED, "./lab vars t.jsonl")
                .lines(step, null))
        .contains("ok = term() == 5 && before < commit || isFirst")
        .containsOnlyOnce("isNew");
  }

  @Test
  void restOfAConditionIsShownIfOnlyAPartThatDidNotRunHasALine() {
    List<ExecutedLine> lines =
        IntStream.of(1, 5)
            .mapToObj(n ->
                new ExecutedLine(new Place("A.java", n), "a", 0, 0, 0, false, List.of(), List.of()))
            .toList();
    NodeStep step = new NodeStep(0, List.of(0), List.of(), lines, List.of(), List.of());

    assertThat(
            new StepText(Map.of("A.java", SOURCE), null, Detail.ABBREVIATED, "./lab vars t.jsonl")
                .lines(step, null))
        .contains("isFirst || isNew();");
  }

  @Test
  void aValueThatOnlyHiddenLinesHadIsShownAfterThem() {
    List<ExecutedLine> lines =
        IntStream.rangeClosed(1, 200)
            .mapToObj(n -> {
              List<LineValue> locals =
                  n < 50 ? List.of() : List.of(new LineValue("term", "7", List.of()));
              return new ExecutedLine(
                  new Place("A.java", n), "a", 0, 0, 0, false, locals, List.of());
            })
            .toList();
    NodeStep step = new NodeStep(0, List.of(0), List.of(), lines, List.of(), List.of());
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
    List<ExecutedLine> lines =
        IntStream.rangeClosed(1, 200)
            .mapToObj(n -> {
              int event = n <= 10 ? 4 : 23;
              return new ExecutedLine(
                  new Place("A.java", n), "a", 0, 0, event, false, List.of(), List.of());
            })
            .toList();
    NodeStep step =
        new NodeStep(
            23, List.of(23), lines.subList(0, 10), lines.subList(10, 200), List.of(), List.of());
    StepText text =
        new StepText(
            Map.of("A.java", Collections.nCopies(200, "go();")),
            null,
            Detail.ABBREVIATED,
            "./lab vars t.jsonl");

    assertThat(text.lines(step, null)).containsSubsequence("event 4", "130 more lines", "event 23");
  }

  private static ExecutedLine plain(int number, int task, int event) {
    return new ExecutedLine(
        new Place("A.java", number), "a", task, 0, event, false, List.of(), List.of());
  }

  private static String focused(List<ExecutedLine> earlier, int length, int focus) {
    List<ExecutedLine> lines =
        IntStream.rangeClosed(1, length).mapToObj(n -> plain(n, 0, 9)).toList();
    List<String> source = IntStream.rangeClosed(1, 300).mapToObj(n -> "go(" + n + ");").toList();
    Place place = new Place("A.java", focus);
    return new StepText(Map.of("A.java", source), place, Detail.ABBREVIATED, "./lab vars t.jsonl")
        .lines(new NodeStep(9, List.of(9), earlier, lines, List.of(), List.of()), place);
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

  private static ExecutedLine call(int event, LineValue value) {
    return new ExecutedLine(
        new Place("A.java", 5), "a", 0, 0, event, false, List.of(value), List.of());
  }

  private static String listing(List<ExecutedLine> earlier, List<ExecutedLine> lines) {
    NodeStep step = new NodeStep(9, List.of(9), earlier, lines, List.of(), List.of());
    return new StepText(Map.of("A.java", SOURCE), null, Detail.ABBREVIATED, "./lab vars t.jsonl")
        .lines(step, null);
  }

  @Test
  void executionWithOtherValuesIsNotFoldedWhileThereIsRoom() {
    List<ExecutedLine> lines =
        IntStream.range(0, 8)
            .mapToObj(n -> call(9, new LineValue("i", n == 5 ? "7" : "1", List.of())))
            .toList();

    assertThat(listing(List.of(), lines)).contains("i = 7", "…");
  }

  @Test
  void longLoopIsFoldedExceptWhereItsResultDiffers() {
    List<ExecutedLine> lines =
        IntStream.range(0, 600)
            .mapToObj(n ->
                n % 2 == 0
                    ? new ExecutedLine(
                        new Place("A.java", 1),
                        "a",
                        0,
                        0,
                        9,
                        false,
                        List.of(new LineValue("i", "" + n, List.of())),
                        List.of())
                    : call(9, new LineValue("return", "" + (n == 301), List.of())))
            .toList();

    assertThat(listing(List.of(), lines)).contains("returns true").doesNotContain("more lines");
  }

  @Test
  void hiddenFirstLineOfAStepIsMarkedBelowItsHeading() {
    LineValue value = new LineValue("i", "1", List.of());

    assertThat(
            listing(Collections.nCopies(3, call(4, value)), Collections.nCopies(2, call(9, value))))
        .containsSubsequence("event 9", "…\n", "go();");
  }
}
