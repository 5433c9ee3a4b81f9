package paxoslab.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.diagnose.StoreText;

class WordsTest {
  @ParameterizedTest
  @CsvSource({"0, nobody leads", "3, s3 leads"})
  void zeroSelectsTheSecondAlternativeWhateverItsType(int leader, String words) {
    Words.add("WordsTestNews", "s{leader} leads | nobody leads");
    for (Object number : List.of(leader, (long) leader, (short) leader)) {
      Value.Field part = new Value.Field("leader", new Value.Scalar(number));
      assertThat(Words.of(new Value.Struct("WordsTestNews", List.of(part)))).hasValue(words);
    }
  }

  @Test
  void recordsOfTwoLabsWithOneNameKeepTheirLabels() {
    class First {
      record WordsTestCopy(int index) {}
    }
    class Second {
      record WordsTestCopy(int slot) {}
    }
    Words.keys(First.WordsTestCopy.class).forEach(key -> Words.add(key, "index {index}"));
    Words.keys(Second.WordsTestCopy.class).forEach(key -> Words.add(key, "slot {slot}"));

    for (String part : List.of("index", "slot")) {
      Value.Field field = new Value.Field(part, new Value.Scalar(7));
      assertThat(Words.of(new Value.Struct("WordsTestCopy", List.of(field)))).hasValue(part + " 7");
    }
    Value.Field other = new Value.Field("executed", new Value.Scalar(7));
    assertThat(Words.of(new Value.Struct("WordsTestCopy", List.of(other))))
        .as("a third lab's, without a label")
        .isEmpty();
  }

  @Test
  void labelForReportsShowsZerosAndChangesOnlyIfAllItsListsAreEmpty() {
    Words.addForReports("WordsTestState", "{keys} and {ids} after {index} | nothing");
    Value.Sequence none = new Value.Sequence(List.of());
    Value.Sequence one = new Value.Sequence(List.of(new Value.Scalar(7)));

    assertThat(Words.inReports(state(one, none))).hasValue("7 and [] after 0");
    assertThat(Words.inReports(state(numbers(3, 4, 5, 6), one))).hasValue("3 to 6 and 7 after 0");
    assertThat(Words.inReports(state(numbers(3, 4, 6, 7), one)).orElseThrow())
        .startsWith("3, 4, 6");
    assertThat(Words.inReports(state(none, none))).hasValue("nothing");
    assertThat(Words.of(state(one, none))).as("the label in diagrams").isEmpty();
  }

  @Test
  void labelForReportsAlsoAppliesToNestedRecordsWithAnEmptyString() {
    Words.addForReports("WordsTestItem", "{word} | no-op");
    Words.addForReports("WordsTestBatch", "entry {item}");
    Value.Struct item =
        new Value.Struct("WordsTestItem", List.of(new Value.Field("word", new Value.Text(""))));

    assertThat(
            Words.inReports(
                new Value.Struct("WordsTestBatch", List.of(new Value.Field("item", item)))))
        .hasValue("entry no-op");
  }

  private static Value.Sequence numbers(Integer... all) {
    return new Value.Sequence(Stream.of(all).<Value>map(Value.Scalar::new).toList());
  }

  private static Value.Struct state(Value keys, Value ids) {
    return new Value.Struct(
        "WordsTestState",
        List.of(
            new Value.Field("keys", keys),
            new Value.Field("ids", ids),
            new Value.Field("index", new Value.Scalar(0))));
  }

  @Test
  void emptyStringSelectsTheSecondAlternative() {
    Words.add("WordsTestWrite", "write {word} | read");
    Value.Field word = new Value.Field("word", new Value.Text(""));

    assertThat(Words.of(new Value.Struct("WordsTestWrite", List.of(word)))).hasValue("read");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          yes | no;                                ok;     true;  yes
          yes | no;                                ok;     false; no
          commit trip {trip} | abort trip {trip};  commit; true;  commit trip 0
          commit trip {trip} | abort trip {trip};  commit; false; abort trip 0
          commit trip {trip}: {commit};            commit; false; commit trip 0: false
          """)
  void secondAlternativeIsUsedIfTheOnlyBooleanIsFalse(
      String sentence, String name, boolean yes, String words) {
    Words.add("WordsTestVote", sentence);
    List<Value.Field> parts =
        List.of(
            new Value.Field("trip", new Value.Scalar(0)),
            new Value.Field(name, new Value.Scalar(yes)));
    Value.Struct vote = new Value.Struct("WordsTestVote", parts);

    assertThat(Words.of(vote)).hasValue(words);
    assertThat(StoreText.outcome(new LabReply(vote))).isEqualTo(words);
  }

  @Test
  void longStringIsShortenedWithoutSplittingACharacter() {
    String smiles = "\ud83d\ude00".repeat(40);

    assertThat(Brief.of(new Value.Text(smiles))).isEqualTo('"' + smiles.substring(0, 22) + "…\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          promise {accepted} | rejected;       true;  0; promise []
          promise {accepted} | rejected;       true;  1; promise slot 0
          promise {accepted} | rejected;       true;  2; promises slot 0 and slot 1
          promise {accepted} | rejected;       false; 1; rejected
          promise {accepted} | not {ballot};   false; 0; not 7
          promise {accepted};                  false; 1; rejected (ballot 7)
          took key {accepted.slot};            true;  2; took keys 0 and 1
          with slots {accepted.slot};          true;  2; with slots 0 and 1
          """)
  void aReplyIsLabelledByItsBooleanWhateverItsListHolds(
      String template, boolean ok, int slots, String label) {
    Words.add("WordsTestSlot", "slot {slot}");
    Words.add("WordsTestPromise", template);
    List<Value> accepted = IntStream.range(0, slots).mapToObj(WordsTest::slot).toList();
    List<Value.Field> fields =
        List.of(
            new Value.Field("ok", new Value.Scalar(ok)),
            new Value.Field("ballot", new Value.Scalar(7)),
            new Value.Field("accepted", new Value.Sequence(accepted)));

    assertThat(StoreText.outcome(new LabReply(new Value.Struct("WordsTestPromise", fields))))
        .isEqualTo(label);
  }

  @ParameterizedTest
  @CsvSource({"accept {command}, 4, accept slot 4", "at {command.slot} | first, 0, first"})
  void aNestedRecordIsShown(String template, int slot, String label) {
    Words.add("WordsTestSlot", "slot {slot}");
    Words.add("WordsTestAccept", template);
    Value.Field command = new Value.Field("command", slot(slot));

    assertThat(Words.of(new Value.Struct("WordsTestAccept", List.of(command)))).hasValue(label);
  }

  private static Value slot(int number) {
    return new Value.Struct(
        "WordsTestSlot", List.of(new Value.Field("slot", new Value.Scalar(number))));
  }
}
