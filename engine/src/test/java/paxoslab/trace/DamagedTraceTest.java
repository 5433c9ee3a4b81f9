package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DamagedTraceTest {
  private static final int CHANGES = 3_000;

  /** The replacement characters, which include both JSON syntax and characters that aren't. */
  private static final String CHARACTERS = "0123456789-.e,:\"{}[]\\ \tnulltruefalse\u0001é";

  @Test
  void corruptedCharacterKeepsEarlierEventsAndAnyErrorHasAValidPosition() throws IOException {
    List<TraceEvent> whole = Samples.events();
    String text = Samples.text(Samples.trace(whole));
    int header = text.indexOf('\n');
    Random random = new Random(1);
    int named = 0;
    for (int i = 0; i < CHANGES; i++) {
      int place = header + 1 + random.nextInt(text.length() - header - 2);
      if (text.charAt(place) == '\n') {
        continue;
      }
      char other = CHARACTERS.charAt(random.nextInt(CHARACTERS.length()));
      String changed = text.substring(0, place) + other + text.substring(place + 1);
      int before = (int) text.substring(header + 1, place).chars().filter(c -> c == '\n').count();
      List<TraceEvent> events = new ArrayList<>();

      try {
        read(changed, events);
      } catch (TraceFormatException e) {
        named++;
        // An id or a time that was made larger shows in the line after it.
        assertThat(e.line()).as(e.getMessage()).isGreaterThanOrEqualTo(before + 2);
      }

      assertThat(events.subList(0, before)).isEqualTo(whole.subList(0, before));
    }
    assertThat(named).isGreaterThan(CHANGES / 4);
  }

  private static void read(String text, List<TraceEvent> events) throws IOException {
    TraceSink sink =
        new TraceSink() {
          @Override
          public void event(TraceEvent event) {
            events.add(event);
          }
        };
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    TraceReader.read("t", new ByteArrayInputStream(bytes), sink);
  }
}
