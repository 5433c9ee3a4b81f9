package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.debug.Line;
import paxoslab.debug.Place;
import paxoslab.debug.Step;

class StepTextTest {
  private static final List<String> SOURCE =
      List.of("ok = term() == 5", "  && before < commit ||", "  isFirst", "  || isNew();", "go();");

  @Test
  void partsOfAConditionThatTheCompilerGaveNoLineAreShownWithTheLineBefore() {
    Line first = new Line(new Place("A.java", 1), "a", 0, 0, false, List.of(), List.of());
    Step step = new Step(0, List.of(0), List.of(), List.of(first), List.of(), List.of());

    assertThat(new StepText(Map.of("A.java", SOURCE), false).lines(step, at -> at.line() > 3))
        .contains("ok = term() == 5 && before < commit || isFirst")
        .doesNotContain("isNew");
  }
}
