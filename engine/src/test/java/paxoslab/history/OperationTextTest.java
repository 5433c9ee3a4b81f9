package paxoslab.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import paxoslab.wire.Value;

class OperationTextTest {
  @Test
  void resultsOfDifferentLengthsThatDifferInTheirOmittedMiddleShowThatPart() {
    String filler = "x".repeat(100);
    Value correct = new Value.Text(filler + "A" + filler);
    Value wrong = new Value.Text(filler + "BB" + filler);

    assertThat(OperationText.contrastedWith(correct, wrong)).contains("xAx", "xBBx");
  }
}
