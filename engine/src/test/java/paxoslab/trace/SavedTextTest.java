package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Traces as editors, shells and mail programs save them. */
@Tag("slow")
class SavedTextTest {
  private static final String CLEAN = Samples.text(Samples.everything());

  @TempDir private Path dir;

  private TraceReader.Result read(byte[] bytes) throws IOException {
    return TraceReader.read(Files.write(dir.resolve("t.jsonl"), bytes));
  }

  private void assertReadWhole(byte[] bytes) throws IOException {
    TraceReader.Result result = read(bytes);

    assertThat(result.warnings()).isEmpty();
    assertThat(result.trace()).isEqualTo(Samples.everything());
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
  void byteOrderMarkNamesTheEncoding(String encoding) throws IOException {
    assertReadWhole(("\ufeff" + CLEAN).getBytes(Charset.forName(encoding)));
  }

  @Test
  void compressedTraceWithAByteOrderMarkIsRead() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(utf8("\ufeff" + CLEAN));
    }

    assertReadWhole(bytes.toByteArray());
  }

  @ParameterizedTest
  @CsvSource({"'\\r\\n'", "'\\n\\n'", "'\\r\\n \\t\\r\\n'", "' \\n'", "'\\r'"})
  void lineEndsOfAnySystemAndBlankLinesAreAccepted(String end) throws IOException {
    String ends = end.translateEscapes();

    assertReadWhole(utf8(CLEAN.replace("\n", ends)));
    assertReadWhole(utf8(ends + CLEAN.strip()));
  }

  @ParameterizedTest
  @CsvSource({"windows-1252", "UTF-16LE", "UTF-16BE"})
  void otherEncodingIsReportedWithARemedy(String encoding) {
    byte[] bytes = CLEAN.getBytes(Charset.forName(encoding));

    assertThatExceptionOfType(TraceFormatException.class)
        .isThrownBy(() -> read(bytes))
        .withMessageContaining("save the file as UTF-8");
  }

  @Test
  void correctlyEncodedReplacementCharacterIsAccepted() throws IOException {
    List<TraceEvent> events = new ArrayList<>();
    events.add(new TraceEvent.Caption(0, 0, "\ufffd"));

    assertThat(read(Samples.bytes(Samples.trace(events))).trace().events()).isEqualTo(events);
  }

  @Test
  void aLineWithoutEndDoesNotFillTheMemory() {
    byte[] line = new byte[JsonLines.MAX_LINE_BYTES + (1 << 17)];
    Arrays.fill(line, (byte) ' ');

    assertThatExceptionOfType(TraceFormatException.class)
        .isThrownBy(() -> read(line))
        .withMessageContaining("line 1: the line is longer than 64 MB");
  }

  @Test
  void limitAppliesToEachLineAndNotToTheFile() throws IOException {
    assertReadWhole(
        utf8(" ".repeat(JsonLines.MAX_LINE_BYTES - 1) + "\n" + CLEAN + " ".repeat(1 << 17)));
  }
}
