package paxoslab.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.diagnose.StoreText;

class RecordLabelsTest {
  @ParameterizedTest
  @CsvSource({"0, nobody leads", "3, s3 leads"})
  void zeroSelectsTheSecondAlternativeWhateverItsType(int leader, String words) {
    RecordLabels.register("WordsTestNews", "s{leader} leads | nobody leads");
    for (Object number : List.of(leader, (long) leader, (short) leader)) {
      Value.Field part = new Value.Field("leader", new Value.Scalar(number));
      assertThat(RecordLabels.label(new Value.Struct("WordsTestNews", List.of(part))))
          .hasValue(words);
    }
  }

  @Test
  void aBriefLabelHasARangeOnlyForConsecutiveNumbers() {
    assertThat(
            RecordLabels.fillBriefly(
                "slot {keys}, id {ids}", state(numbers(3, 4, 5, 6), numbers(1, 2, 4))))
        .isEqualTo("slots 3–6, ids 1, …, 4");
  }

  @Test
  void recordsOfTwoLabsWithOneNameKeepTheirLabels() {
    class First {
      record WordsTestCopy(int index) {}
    }
    class Second {
      record WordsTestCopy(int slot) {}
    }
    RecordLabels.keys(First.WordsTestCopy.class)
        .forEach(key -> RecordLabels.register(key, "index {index}"));
    RecordLabels.keys(Second.WordsTestCopy.class)
        .forEach(key -> RecordLabels.register(key, "slot {slot}"));

    for (String part : List.of("index", "slot")) {
      Value.Field field = new Value.Field(part, new Value.Scalar(7));
      assertThat(RecordLabels.label(new Value.Struct("WordsTestCopy", List.of(field))))
          .hasValue(part + " 7");
    }
    Value.Field other = new Value.Field("executed", new Value.Scalar(7));
    assertThat(RecordLabels.label(new Value.Struct("WordsTestCopy", List.of(other))))
        .as("a third lab's, without a label")
        .isEmpty();
  }

  @Test
  void labelForReportsShowsZerosAndChangesOnlyIfAllItsListsAreEmpty() {
    RecordLabels.registerForReports("WordsTestState", "{keys} and {ids} after {index} | nothing");
    Value.Sequence none = new Value.Sequence(List.of());
    Value.Sequence singleItem = new Value.Sequence(List.of(new Value.Scalar(7)));

    assertThat(RecordLabels.reportLabel(state(singleItem, none))).hasValue("7 and [] after 0");
    assertThat(RecordLabels.reportLabel(state(numbers(3, 4, 5, 6), singleItem)))
        .hasValue("3 to 6 and 7 after 0");
    assertThat(RecordLabels.reportLabel(state(numbers(3, 4, 6, 7), singleItem)).orElseThrow())
        .startsWith("3, 4, 6");
    assertThat(RecordLabels.reportLabel(state(none, none))).hasValue("nothing");
    assertThat(RecordLabels.label(state(singleItem, none))).as("the label in diagrams").isEmpty();
  }

  @Test
  void labelForReportsAlsoAppliesToNestedRecordsWithAnEmptyString() {
    RecordLabels.registerForReports("WordsTestItem", "{word} | no-op");
    RecordLabels.registerForReports("WordsTestBatch", "entry {item}");
    Value.Struct item =
        new Value.Struct("WordsTestItem", List.of(new Value.Field("word", new Value.Text(""))));

    assertThat(
            RecordLabels.reportLabel(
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
    RecordLabels.register("WordsTestWrite", "write {word} | read");
    Value.Field word = new Value.Field("word", new Value.Text(""));

    assertThat(RecordLabels.label(new Value.Struct("WordsTestWrite", List.of(word))))
        .hasValue("read");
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
    RecordLabels.register("WordsTestVote", sentence);
    List<Value.Field> parts =
        List.of(
            new Value.Field("trip", new Value.Scalar(0)),
            new Value.Field(name, new Value.Scalar(yes)));
    Value.Struct vote = new Value.Struct("WordsTestVote", parts);

    assertThat(RecordLabels.label(vote)).hasValue(words);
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
    RecordLabels.register("WordsTestSlot", "slot {slot}");
    RecordLabels.register("WordsTestPromise", template);
    List<Value> accepted = IntStream.range(0, slots).mapToObj(RecordLabelsTest::slot).toList();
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
    RecordLabels.register("WordsTestSlot", "slot {slot}");
    RecordLabels.register("WordsTestAccept", template);
    Value.Field command = new Value.Field("command", slot(slot));

    assertThat(RecordLabels.label(new Value.Struct("WordsTestAccept", List.of(command))))
        .hasValue(label);
  }

  private static Value slot(int number) {
    return new Value.Struct(
        "WordsTestSlot", List.of(new Value.Field("slot", new Value.Scalar(number))));
  }

  @ParameterizedTest
  @CsvSource({"2, page 2", "0, cover", "-1, last page"})
  void minusOneSelectsTheThirdAlternative(int number, String words) {
    RecordLabels.register("WordsTestPage", "page {number} | cover | last page");
    Value.Field field = new Value.Field("number", new Value.Scalar(number));
    assertThat(RecordLabels.label(new Value.Struct("WordsTestPage", List.of(field))))
        .hasValue(words);
  }
}
