package paxoslab.debug;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import paxoslab.trace.TraceEvent;

/** What a line reads and alters. The code below runs when the counter's server has added 5. */
class LineValuesTest {
  private static final String FIELDS =
      """
      record Vote(int ballot, String by, List<Integer> slots) {}
      static class Box { long size = 3; Vote vote = new Vote(9, "a", List.of()); }
      Box box = new Box();
      int peek() { return box.vote.slots().size(); }
      Vote none;
      int[] marks = {4, 6};
      int one = 2;
      Map<Integer, Vote> votes = new java.util.TreeMap<>();
      { votes.put(2, box.vote); votes.put(6, box.vote); }
      java.util.Set<Integer> seen = new java.util.TreeSet<>();
      List<Integer> queue = new java.util.ArrayList<>();
      { for (int i = 100; i < 200; i++) { seen.add(i); queue.add(i); } }
      """;
  private static final String CODE =
      """
      int one = 1;
      boolean above = args.by() > box.size;
      above = votes.get(one + 1).ballot() < marks[one];
      above = this.one > one;
      above = box.vote != null && box.vote.ballot() > 0;
      int copy = box.vote.ballot();
      votes.put(2, new Vote(8, "a", List.of()));
      votes.remove(6);
      seen.add(150 + 850);
      queue.remove(0);
      votes.put(7, new Vote(1, "x".repeat(90), List.of(1, 2, 3, 4, 5, 6, 7, 8, 77)));
      above = !box.vote.by().equals("\\u001b");
      List<Integer> mine = new java.util.ArrayList<>(queue);
      mine.add(7);
      peek();
      none.ballot();
      """;

  private static DebuggedRun run;
  private static List<ExecutedLine> lines;

  @BeforeAll
  static void record() throws DebugException {
    String field = "private int sum;";
    String addition = "sum += args.by();";
    run = DebuggedRun.of("counter", "Z01", field, field + FIELDS, addition, addition + "\n" + CODE);
    int arrival = run.events(TraceEvent.Deliver.class, 0).getFirst();
    lines = run.debugger().record(0).step(arrival).orElseThrow().lines();
  }

  private static List<String> notesOf(String code) {
    return lines.stream()
        .filter(line -> run.code(line.place()).contains(code))
        .flatMap(line ->
            Stream.concat(
                line.locals().stream().map(LineValue::describe),
                line.changes().stream().map(VariableChange::text)))
        .toList();
  }

  @Test
  void aComparisonShowsItsOperandsAndNotTheObjectsThatHoldThem() {
    assertThat(notesOf("> box.size"))
        .containsExactly("args.by() = 5", "box.size = 3", "above = true");
    assertThat(notesOf("< marks"))
        .containsExactly(
            "one = 1", "votes.get(one + 1).ballot() = 9", "marks[one] = 6", "above = false");
    assertThat(notesOf("!= null &&")).containsExactly("box.vote.ballot() = 9", "above = true");
  }

  @Test
  void aFieldIsDistinguishedFromALocalVariableOfTheSameName() {
    assertThat(notesOf("this.one")).startsWith("this.one = 2", "one = 1");
  }

  @Test
  void aValueIsShownOnce() {
    assertThat(notesOf("int copy")).containsExactly("copy = 9");
    assertThat(notesOf("int peek")).containsExactly("returns 0");
    assertThat(notesOf("sum +=")).containsExactly("args.by() = 5", "sum 0 → 5");
  }

  @Test
  void aStringInAnExpressionCannotControlTheTerminal() {
    assertThat(notesOf("by().equals")).contains("box.vote.by().equals(\"\\u001b\") = false");
  }

  @Test
  void theNullThatALineFailsOnIsShown() {
    assertThat(notesOf("none.ballot"))
        .containsExactly("none = null", "THROWS NullPointerException");
  }

  @Test
  void aChangeShowsOnlyWhatDiffers() {
    assertThat(notesOf("put(2")).containsExactly("votes[2].ballot 9 → 8");
    assertThat(notesOf("remove(6")).containsExactly("votes[6] removed");
    assertThat(notesOf("seen.add(150")).containsExactly("seen[1000] added");
    assertThat(notesOf("mine.add")).containsExactly("mine[99] = 7");
    assertThat(notesOf("queue.remove")).containsExactly("queue[0] removed");
  }

  @Test
  void aNewRecordIsShownWithAllItsFields() {
    assertThat(notesOf("put(7")).last().asString().endsWith("77])");
  }
}
