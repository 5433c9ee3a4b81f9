package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("changes the default locale")
class SurroundingsTest {
  private static boolean coloured(boolean terminal, Map<String, String> environment) {
    Path here = Path.of("");
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return new Surroundings(
            here, here, nowhere, nowhere, terminal, terminal, environment, List.of())
        .palette()
        .coloured();
  }

  @Test
  void numberFormatAndLetterCaseDoNotDependOnTheLocale() {
    Locale users = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      Surroundings.ofProcess();
      assertThat("%,d".formatted(5_000)).isEqualTo("5,000");
      Locale.setDefault(Locale.forLanguageTag("tr-TR"));
      Surroundings.ofProcess();
      assertThat("%S".formatted("title")).isEqualTo("TITLE");
    } finally {
      Locale.setDefault(users);
    }
  }

  private static String told(boolean terminal, String notice) {
    StringWriter err = new StringWriter();
    PrintWriter both = new PrintWriter(err, true);
    new Surroundings(Path.of(""), Path.of(""), both, both, false, terminal, Map.of(), List.of())
        .tell(notice);
    return err.toString();
  }

  @Test
  void aLongNoticeIsWrappedBetweenWordsOnATerminalOnly() {
    String path = "/folder".repeat(13);
    String notice = "lab test: " + path + " holds" + " many words".repeat(12);

    assertThat(told(false, notice).lines()).containsExactly(notice);
    assertThat(told(true, notice)).isEqualToNormalizingWhitespace(notice);
    assertThat(told(true, notice).lines().skip(1))
        .allMatch(line -> line.startsWith("  "))
        .filteredOn(line -> line.length() > 80)
        .containsExactly("  " + path);
  }

  @Test
  void onlyATerminalThatHasColoursGetsThem() {
    assertThat(coloured(true, Map.of("TERM", "xterm-256color"))).isTrue();
    assertThat(coloured(true, Map.of())).isTrue();
    assertThat(coloured(true, Map.of("TERM", "dumb"))).isFalse();
    assertThat(coloured(true, Map.of("NO_COLOR", "1"))).isFalse();
    assertThat(coloured(false, Map.of("TERM", "xterm"))).isFalse();
  }
}
