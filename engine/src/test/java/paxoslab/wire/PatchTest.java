package paxoslab.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A patch restores a value's new version from the old one, and is as small as the change. */
class PatchTest {
  private record Entry(int index, String word) {}

  private record State(int term, List<Entry> log) {}

  private record Pair(Object first, Object second) {}

  private static final List<Entry> LOG =
      IntStream.range(0, 1_000).mapToObj(index -> new Entry(index, "word")).toList();

  private static final List<Consumer<List<Entry>>> SMALL_CHANGES =
      List.of(
          _ -> {},
          log -> log.add(new Entry(1_000, "appended")),
          log -> log.add(300, new Entry(-1, "inserted")),
          log -> log.set(300, new Entry(300, "replaced")),
          log -> log.subList(0, 400).clear(),
          log -> log.subList(400, 1_000).clear(),
          log -> {
            log.subList(0, 3).clear();
            log.add(500, new Entry(-1, "inserted"));
            log.addAll(List.of(new Entry(1_000, "a"), new Entry(1_001, "b")));
          });

  @Test
  void smallChangeGivesASmallPatch() {
    Value before = Encoder.encode(new State(1, LOG));
    for (Consumer<List<Entry>> change : SMALL_CHANGES) {
      List<Entry> log = new ArrayList<>(LOG);
      change.accept(log);
      Value after = Encoder.encode(new State(2, log));

      Value patch = Patch.between(before, after);

      assertThat(patch.letters()).isLessThan(50);
      assertThat(Patch.apply(before, patch)).isEqualTo(after);
    }
  }

  @Test
  void itemsThatMovedAreShared() {
    Value.Sequence before = (Value.Sequence) Encoder.encode(LOG);
    Value.Sequence after =
        (Value.Sequence) Patch.shareUnchangedParts(before, Encoder.encode(LOG.subList(1, 1_000)));

    assertThat(after.items().get(500)).isSameAs(before.items().get(501));
  }

  @Test
  void anyVersionIsRestoredFromAnyOther() {
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      Value before = Encoder.encode(any(random, 3));
      Value after = Encoder.encode(any(random, 3));

      assertThat(Patch.shareUnchangedParts(before, after)).isEqualTo(after);
    }
  }

  private static Object any(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 2 : 6)) {
      case 0 -> random.nextInt(2);
      case 1 -> "text";
      case 2 -> new Pair(any(random, depth - 1), any(random, depth - 1));
      default ->
          IntStream.range(0, random.nextInt(6)).mapToObj(_ -> any(random, depth - 1)).toList();
    };
  }

  @Test
  void patchForAnotherVersionIsRejected() {
    Value patch = Patch.between(Encoder.encode(List.of(1, 2, 3)), Encoder.encode(List.of(1, 2, 3)));

    assertThatIllegalArgumentException().isThrownBy(() -> Patch.apply(null, patch));
    for (Object other : List.of("text", List.of(1, 2), new Pair(1, 2))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Patch.apply(Encoder.encode(other), patch));
    }
  }
}
