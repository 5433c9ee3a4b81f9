package paxoslab.util;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextDecoderTest {
  private static final String ROSTER = "name,id\nJosé Müller,1\nZoë Lind,2\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void byteOrderMarkNamesTheEncodingAndIsDropped(String encoding) {
    assertThat(TextDecoder.decode(("\uFEFF" + ROSTER).getBytes(Charset.forName(encoding))))
        .isEqualTo(ROSTER);
  }

  @Test
  void codePageIsRejectedOnlyByTheStrictReading() {
    byte[] bytes = ROSTER.getBytes(Charset.forName("windows-1252"));

    assertThatThrownBy(() -> TextDecoder.decodeStrictly(bytes))
        .isInstanceOf(CharacterCodingException.class);
    assertThat(TextDecoder.decode(bytes)).isEqualTo(ROSTER);
  }

  @ParameterizedTest
  @CsvSource({"größe, windows-1252", "wysłać, windows-1250", "счётчик, windows-1251"})
  void nameInACodePageIsTheSameIdentifierInEveryFile(String name, String encoding) {
    String alone = TextDecoder.decode(name.getBytes(Charset.forName(encoding)));

    assertThat(alone.chars()).hasSize(name.length()).allMatch(Character::isJavaIdentifierPart);
    assertThat(TextDecoder.decode(("int " + name + ";").getBytes(Charset.forName(encoding))))
        .isEqualTo("int " + alone + ";");
  }

  @Test
  void namesThatDifferOnlyInLettersOfACodePageStayDifferent() {
    Charset cyrillic = Charset.forName("windows-1251");

    assertThat(TextDecoder.decode("ключ".getBytes(cyrillic)))
        .isNotEqualTo(TextDecoder.decode("срок".getBytes(cyrillic)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "name\nBjörn\n", "char mark = '§';", "// ~{<:Ky2;S{#,NpJ)l6HK!#~}"})
  void validUtf8IsNeverTakenForAnotherEncoding(String text) {
    assertThat(TextDecoder.decode(text.getBytes(UTF_8))).isEqualTo(text);
  }

  @Test
  void binaryDataIsNoError() {
    assertThat(TextDecoder.decode(new byte[] {-2, -1, 0, 0, 'a'})).endsWith("a");
  }
}
