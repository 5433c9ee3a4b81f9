package paxoslab.cli.common;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.cli.Main;
import paxoslab.report.Shell;

class TerminalTest {
  private static final Charset CP437 = Charset.forName("IBM437");
  private static final Terminal WINDOWS = new Terminal(Shell.WINDOWS, ".\\lab", CP437);

  @Test
  void windowsOutputHasWindowsCommandsAndAsciiSymbols() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintWriter out = new PrintWriter(WINDOWS.writer(bytes));

    out.print("Jürgen: s0 → s2 … see ./l");
    out.print("ab why 1");
    out.flush();

    assertThat(bytes.toString(CP437)).isEqualTo("Jürgen: s0 -> s2 ... see .\\lab why 1");
  }

  @Test
  void textIsPrintedOnceWhetherItIsFlushedOrTheWriterIsClosed() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintWriter out = new PrintWriter(WINDOWS.writer(bytes))) {
      out.print("one");
      out.flush();
      out.print(" two");
    }

    assertThat(bytes.toString(CP437)).isEqualTo("one two");
  }

  @Test
  void aUtf8TerminalGetsTheTextAsItIs() {
    String text = "s0 → s2 … §4 ./lab why 1\n  curl localhost:8000/a";

    assertThat(new Terminal(Shell.POSIX, "./lab", UTF_8).adapt(text)).isEqualTo(text);
  }

  @Test
  void jsonKeepsItsValuesInAnyCharset() {
    String json = "{\"text\": \"s0 → s2 鍵; run ./lab submit\"}";

    String printed = new String(WINDOWS.adapt(json).getBytes(CP437), US_ASCII);

    assertThat(JsonParser.parseString(printed)).isEqualTo(JsonParser.parseString(json));
  }

  @ParameterizedTest
  @CsvSource({
    "Windows 11, cp437, IBM437",
    "Windows 11, cp65001, UTF-8",
    "Windows 11, cp99999, US-ASCII",
    "Windows 11, Cp1252, windows-1252",
    "Linux, ISO-8859-1, ISO-8859-1",
    "Linux, ANSI_X3.4-1968, UTF-8"
  })
  void charsetIsThatOfStandardOutput(String system, String value, String expected) {
    Properties properties = new Properties();
    properties.setProperty("os.name", system);
    properties.setProperty("stdout.encoding", value);

    assertThat(Terminal.charset(properties).name()).isEqualTo(expected);
  }

  @Test
  void aCommentThatCmdPassesOnIsIgnored() {
    String[] typed = {"why", "1", "#", "the", "first"};

    assertThat(Main.withoutComment(typed, Shell.WINDOWS)).containsExactly("why", "1");
    assertThat(Main.withoutComment(typed, Shell.POSIX)).isEqualTo(typed);
  }

  @Test
  void columnsStayAlignedInAscii() {
    assertThat(WINDOWS.adapt("p1       start\np1 → p2  prepare │ 1"))
        .isEqualTo("p1       start\np1 -> p2 prepare | 1");
  }
}
