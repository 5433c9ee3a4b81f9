package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import org.junit.jupiter.api.Test;

/** Reports on a terminal of fewer than 80 columns. */
class NarrowWriterTest {
  @Test
  void wideTableLosesPaddingAndStaysAligned() {
    assertThat(
            NarrowWriter.fit(
                """
                Topic           lessons      points
                Partitions     6 of  13    50 / 120
                Limits         4 of   9    25 /  50
                """,
                31))
        .isEqualTo(
            """
            Topic        lessons     points
            Partitions  6 of  13   50 / 120
            Limits      4 of   9   25 /  50
            """);
  }

  @Test
  void paragraphIsRewrappedWithAHangingIndent() {
    assertThat(
            NarrowWriter.fit(
                """
                  The rule        Each operation takes effect at one moment between its call and
                                  its reply, and all clients see the same order.
                  Where           PaxosPeer.java:41
                """,
                50))
        .isEqualTo(
            """
              The rule  Each operation takes effect at one
                        moment between its call and its reply,
                        and all clients see the same order.
              Where     PaxosPeer.java:41
            """);
  }

  @Test
  void lessIndentedLineIsNotJoinedToThePreviousOne() {
    String full = "    " + "word ".repeat(14) + "last";
    assertThat(NarrowWriter.fit(full + "\n  Next one", 40)).endsWith("last\n  Next one");
  }

  @Test
  void onlyALineThatHadNoRoomForTheNextWordIsJoinedWithIt() {
    String words = "word ".repeat(13);

    assertThat(NarrowWriter.fit(words + "fullest\nnext", 40)).endsWith("fullest next");
    assertThat(NarrowWriter.fit(words + "fuller\nnext", 40)).endsWith("fuller\nnext");
  }

  @Test
  void gapsOfARowAreNarrowedBeforeItIsWrapped() {
    // The rule leaves the table no blank column.
    String rule = "-".repeat(38) + "\n";
    String title = "A01  A title of some length";
    String table = rule + title + " ".repeat(10) + "5 / 5";

    assertThat(NarrowWriter.fit(table, 38)).isEqualTo(rule + title + "      5 / 5");
    assertThat(NarrowWriter.fit(table, 34)).isEqualTo(rule + title + "  5 / 5");
    assertThat(NarrowWriter.fit(table, 33))
        .isEqualTo(rule + title + "\n" + " ".repeat(28) + "5 / 5");
  }

  @Test
  void aPathThatIsWiderThanTheTerminalStaysWhole() {
    String path = "target/lab/results/grades.csv";

    assertThat(NarrowWriter.fit("see " + path + " for more", 12).lines())
        .containsExactly("see", path, "for more");
  }

  @Test
  void onlyTheFirstLineOfANoticeIsWrapped() {
    String code = "    int promised = Math.max(promised, ballot);";

    assertThat(NarrowWriter.wrapNotice("Note: this line never runs\n" + code, 15).lines())
        .containsExactly("Note: this line", "  never runs", code);
  }

  @Test
  void flushIsPassedToTheUnderlyingWriter() throws IOException {
    StringWriter screen = new StringWriter();
    Writer out = new NarrowWriter(new BufferedWriter(screen), 20);

    out.write("running A01");
    out.flush();

    assertThat(screen).hasToString("running A01");
  }

  @Test
  void descriptionsOfHelpExamplesMoveBelowTheirCommands() {
    assertThat(
            NarrowWriter.fit(
                """
                Examples:
                  ./lab test                grade your peer
                  ./lab test --only A01,B   test A01 and all tests of topic B
                """,
                45))
        .isEqualTo(
            """
            Examples:
              ./lab test
                  grade your peer
              ./lab test --only A01,B
                  test A01 and all tests of topic B
            """);
  }

  @Test
  void lastColumnsOfALongRowMoveToTheNextLine() {
    assertThat(NarrowWriter.fit("  FAIL  B04  Five proposers compete   bug 1    0 / 10\n", 40))
        .isEqualTo(
            "  FAIL  B04  Five proposers compete\n                           bug 1  0 / 10\n");
  }

  @Test
  void commandsAreLeftToTheTerminalSoThatTheyCanBeCopied() {
    String command = "  Watch it  ./lab view target/lab/B05-1.jsonl --at 51\n";
    assertThat(NarrowWriter.fit(command, 30)).isEqualTo(command);
  }

  @Test
  void colourCodesDoNotCountTowardsTheWidth() {
    String line = "\033[31mFAIL\033[0m  one two\n";
    assertThat(NarrowWriter.fit(line, 13)).isEqualTo(line);
    assertThat(NarrowWriter.fit(line, 12)).isEqualTo("\033[31mFAIL\033[0m  one\n      two\n");
  }

  @Test
  void writerWrapsProseButNotJson() {
    StringWriter screen = new StringWriter();
    try (PrintWriter out = new PrintWriter(new NarrowWriter(screen, 20), true)) {
      out.println("a sentence of more than twenty columns");
      out.print("{\"json\": \"is not for people, and stays as it is\"}");
    }
    assertThat(screen.toString())
        .isEqualToNormalizingNewlines(
            "a sentence of more\nthan twenty columns\n"
                + "{\"json\": \"is not for people, and stays as it is\"}");
  }
}
