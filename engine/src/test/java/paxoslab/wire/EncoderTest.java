package paxoslab.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EncoderTest {
  record Entry(long term, String command) {}

  record Twin(long term, String command) {}

  private static final List<Object> VALUES =
      List.of(
          1,
          1L,
          "a",
          "",
          new Entry(1, "a"),
          new Entry(1, "b"),
          new Entry(1, null),
          new Twin(1, "a"),
          List.of(),
          List.of(new Entry(1, "a")),
          Arrays.asList(new Entry(2, "a"), null, 1));

  @Test
  void earlierValueNeverChangesTheResult() {
    for (Object before : VALUES) {
      for (Object now : VALUES) {
        assertThat(Encoder.encode(now, Encoder.encode(before), new EncodedItems()))
            .isEqualTo(Encoder.encode(now));
      }
    }
  }

  @Test
  void longerLogSharesItsOldEntries() {
    Value.Sequence before = (Value.Sequence) Encoder.encode(List.of(new Entry(1, "a")));
    Value.Sequence now =
        (Value.Sequence)
            Encoder.encode(
                List.of(new Entry(1, "a"), new Entry(1, "b")), before, new EncodedItems());

    assertThat(now.items().getFirst()).isSameAs(before.items().getFirst());
  }

  @Test
  void cacheNoticesAnItemWhoseListHasChanged() {
    record Batch(List<String> commands) {}
    List<String> commands = new ArrayList<>(List.of("a"));
    List<Record> log = List.of(new Entry(1, "a"), new Batch(commands));
    EncodedItems cache = new EncodedItems();
    Value before = Encoder.encode(log, null, cache);
    commands.add("b");

    assertThat(Encoder.encode(log, before, cache))
        .isEqualTo(Encoder.encode(log))
        .isNotEqualTo(before);
  }

  @Test
  void limitCountsCachedItems() {
    Entry half = new Entry(1, "x".repeat(Encoder.MOST_LETTERS / 2));

    assertThatThrownBy(() -> Encoder.encode(List.of(half, half), null, new EncodedItems()))
        .isInstanceOf(Encoder.TooLongException.class);
  }

  @Test
  void limitCountsEveryPart() {
    // The list, the record and its number count one each.
    String longest = "x".repeat(Encoder.MOST_LETTERS - 3);

    assertThat(Encoder.encode(List.of(new Entry(1, longest))).letters())
        .isEqualTo(Encoder.MOST_LETTERS);
    assertThatThrownBy(() -> Encoder.encode(List.of(new Entry(1, longest + "x"))))
        .isInstanceOf(Encoder.TooLongException.class);
  }

  @Test
  void rejectionNamesTheInnermostComponent() {
    record Put(String key, List<Optional<String>> values) {}
    record Batch(int id, List<Put> puts) {}
    Batch batch = new Batch(1, List.of(new Put("a", List.of(Optional.empty()))));

    assertThatThrownBy(() -> Encoder.proposal(batch))
        .isInstanceOfSatisfying(
            Encoder.UnsendableException.class,
            e ->
                assertThat(List.of(e.getMessage(), e.aboutDisk()))
                    .allSatisfy(text ->
                        assertThat(text)
                            .contains("Optional", "Put.values")
                            .doesNotContain("Batch")));
  }
}
