package paxoslab.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class BriefTest {
  private static Value.Field number(String name, int value) {
    return new Value.Field(name, new Value.Scalar(value));
  }

  @Test
  void aControlCharacterInAValueIsNotMistakenForASpace() {
    Value text = new Value.Text("a\n\0");

    assertThat(Brief.of(text)).isEqualTo("\"a\\n\\u0000\"");
    assertThat(Brief.plain(new Value.Sequence(List.of(text))))
        .contains("a\\n")
        .doesNotContain("\0");
  }

  @Test
  void scalarsOfDifferentTypesLookDifferent() {
    List<Object> sevens = List.of(7, 7L, (short) 7, (byte) 7, 7f, 7.0, '7', "7");

    assertThat(sevens).map(seven -> Brief.of(Encoder.encode(seven))).doesNotHaveDuplicates();
    assertThat(sevens)
        .map(seven -> Brief.of(Encoder.encode(List.of(seven))))
        .doesNotHaveDuplicates();
    record Stored(Object value) {}
    assertThat(List.of(7, "7", true, "true"))
        .map(value -> Brief.parts(Encoder.encode(new Stored(value))))
        .doesNotHaveDuplicates();
  }

  @Test
  void comparedValuesLookDifferentWhereverTheyDiffer() {
    record Command(String text, Object number) {}
    for (int length : new int[] {0, 23, 24, 47, 48, 10_000}) {
      String text = "a".repeat(length);
      List<Object> all =
          List.of(
              text,
              text + "b",
              text + "c" + text,
              new Command(text, 1),
              new Command(text, 1L),
              new Command(text, 2));
      List<Value> values = all.stream().map(Encoder::encode).toList();
      for (Value value : values) {
        for (Value other : values) {
          String shown = Brief.beside(value, other);
          assertThat(shown.equals(Brief.beside(other, value)))
              .as(shown)
              .isEqualTo(value.equals(other));
          assertThat(shown).hasSizeLessThan(62);
        }
      }
    }
  }

  @Test
  void aLongPartIsCutLikeAShortOne() {
    Value text = new Value.Text("a".repeat(100_000));
    Value many = new Value.Sequence(Collections.nCopies(100_000, text));
    Value put = new Value.Struct("Put", List.of(number("id", 1), new Value.Field("value", text)));

    assertThat(Brief.of(many)).isEqualTo("[\"" + "a".repeat(22) + "…");
    assertThat(Brief.of(put)).isEqualTo("Put[1, …]");
    assertThat(Brief.plain(put)).hasSizeGreaterThan(100_000);
  }

  @Test
  void allPartsReachTheFieldsOfRecordsInLists() {
    Value saved = new Value.Struct("Peer$Saved", List.of(number("seq", 0), number("promised", 17)));
    Value.Field all = new Value.Field("memories", new Value.Sequence(List.of(saved)));

    assertThat(Brief.allParts(new Value.Struct("Peer$State", List.of(number("rounds", 3), all))))
        .isEqualTo("rounds 3, memories [{seq 0, promised 17}]");
  }

  @Test
  void nestedRecordsAreNamedAsInTheSourceAtAnyDepth() {
    Value saved = new Value.Struct("a.Peer$Saved", List.of(number("seq", 0)));
    Value list = new Value.Sequence(List.of(saved));
    Value state = new Value.Struct("a.Peer$State", List.of(new Value.Field("memories", list)));

    assertThat(Brief.of(saved)).isEqualTo("Saved[seq=0]");
    assertThat(Brief.of(state)).isEqualTo("State[[Saved[seq=0]]]");
    assertThat(Brief.parts(state)).isEqualTo("memories [Saved[seq=0]]");
    assertThat(Brief.of(new Value.Sequence(List.of(new Value.Text("a$b"))))).contains("a$b");
  }
}
