package paxoslab.visualizer.view.run;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.text.TextFlow;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.view.Toolkit;

/** The sentence above a run. */
class HeadlinePaneTest {
  @Test
  void warningIconIsHiddenBeforeARunIsOpened() throws Exception {
    Toolkit.onScreen(() -> {
      HeadlinePane empty = new HeadlinePane();
      assertThat(empty.lookupAll(".broken > *"))
          .filteredOn(part -> !(part instanceof TextFlow))
          .isNotEmpty()
          .noneMatch(sign -> sign.isVisible());
    });
  }
}
