package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.sample.LongSample;

class ArrowsTest {
  private static final int SIGHT = 60;

  private final Timeline timeline = new Timeline(LongSample.of(6_000));
  private final Arrows arrows = timeline.arrows();

  @Test
  void crossingFindsTheSameArrowsAsALinearScan() {
    for (int first = 0; first < timeline.size(); first += 97) {
      int from = first;
      int to = first + SIGHT;
      List<Arrow> expected =
          arrows.stream()
              .filter(a -> a.start() <= to && Math.max(a.start(), a.end()) >= from)
              .toList();
      assertThat(arrows.crossing(from, to)).as("from event %d", from).isEqualTo(expected);
    }
  }
}
