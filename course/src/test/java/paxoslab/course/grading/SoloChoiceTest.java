package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SoloChoiceTest {
  private static final Map<SoloChoice.Run, Integer> RUNS = runs();

  private static Map<SoloChoice.Run, Integer> runs() {
    Map<SoloChoice.Run, Integer> runs = new LinkedHashMap<>();
    for (int lesson = 1; lesson <= 50; lesson++) {
      for (long seed = 1; seed <= 4; seed++) {
        runs.put(new SoloChoice.Run("L" + lesson, seed), 1 + lesson % 5);
      }
    }
    return runs;
  }

  private static List<String> drawn(String secret, int most) {
    SoloChoice choice = new SoloChoice(secret, most, RUNS);
    List<String> drawn = new ArrayList<>();
    RUNS.forEach((run, peers) -> {
      OptionalInt peer = choice.peer(run.lesson(), run.seed());
      peer.ifPresent(p -> drawn.add(run + " p" + p));
      assertThat(peer.orElse(0)).isLessThan(peers);
      assertThat(peer.isPresent() && peers == 1).as("alone anyway").isFalse();
    });
    return drawn;
  }

  @Test
  void requestedNumberOfPeersIsPicked() {
    assertThat(drawn("hush", 6)).hasSize(6);
    assertThat(drawn("hush", 0)).isEmpty();
    assertThat(drawn("hush", 1_000)).hasSize(160);
  }

  @Test
  void choiceIsRepeatableAndDependsOnTheSecret() {
    assertThat(drawn("hush", 6)).isEqualTo(drawn("hush", 6)).isNotEqualTo(drawn("hush!", 6));
  }

  /** A peer that knows that it is never replayed could cheat. */
  @Test
  void everyPeerCanBePicked() {
    TreeSet<String> peers = new TreeSet<>();
    for (String pick : drawn("hush", 1_000)) {
      peers.add(pick.substring(pick.length() - 2));
    }
    assertThat(peers).containsExactly("p0", "p1", "p2", "p3", "p4");
  }
}
