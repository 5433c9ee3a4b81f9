package paxoslab.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.Folders;

/**
 * Converts the tables in a folder of version 2 or older to UTF-8. Those versions guessed a table's
 * code page. The folder's records have the words that they read, which show the code page again.
 */
final class EncodingMigration {
  private static final String TABLES =
      "{changes,people,history,grades,waiting-dates,canvas,moodle,moodle-*+*,.canvas*,.moodle*}.csv";
  private static final String RECORDS = ".{people,changes,scores}.json";

  /** The first applies unless the records speak for another. */
  private static final List<String> CODE_PAGES =
      List.of(
          ("windows-1252 windows-1250 windows-1251 windows-1253 windows-1254 windows-1255"
                  + " windows-1256 windows-1257 x-windows-874 ISO-8859-5 ISO-8859-7 KOI8-R IBM866"
                  + " x-MacCyrillic windows-31j EUC-JP GB18030 Big5 x-windows-949")
              .split(" "));

  private static final Pattern WORD = Pattern.compile("\\p{L}+");

  /** A wrong guess puts other letters into Latin words, or makes whole words of accented ones. */
  private static final Pattern GARBLED =
      Pattern.compile("(?=.*[a-zA-Z]).*\\P{IsLatin}.*|[\\p{IsLatin}&&[^a-zA-Z]]{3,}");

  private EncodingMigration() {}

  /** Returns the new contents by file, for a course's top folder and those of its labs. */
  static Map<Path, byte[]> convert(List<ResultFolder> folders) throws IOException {
    Map<Path, byte[]> files = new HashMap<>();
    for (ResultFolder folder : folders) {
      List<Path> tables = new ArrayList<>(Folders.entries(folder.root(), TABLES));
      for (Path shardsRosters : Folders.entries(folder.root(), ".part-roster")) {
        tables.addAll(Folders.files(shardsRosters));
      }
      tables.removeIf(table -> !Files.isRegularFile(table));
      for (Path table : tables) {
        byte[] bytes = Files.readAllBytes(table);
        if (!isUnicode(bytes)) {
          files.put(table, toUtf8(bytes, recordedWords(folders)));
        }
      }
    }
    return files;
  }

  private static boolean isUnicode(byte[] bytes) {
    try {
      TextDecoder.decodeStrictly(bytes);
      return true;
    } catch (CharacterCodingException _) {
      return false;
    }
  }

  private static byte[] toUtf8(byte[] table, Set<String> recordedWords) {
    String text =
        CODE_PAGES.stream()
            .filter(Charset::isSupported)
            .map(name -> decode(table, Charset.forName(name)))
            .max(
                Comparator.comparingLong(
                    reading -> words(reading).filter(recordedWords::contains).count()))
            .orElseThrow();
    return ("\uFEFF" + text).getBytes(UTF_8);
  }

  /** An editor may have added rows in a code page to a table in UTF-8, and kept its mark. */
  private static String decode(byte[] table, Charset codePage) {
    String bytes = new String(table, ISO_8859_1).replaceFirst("^\u00ef\u00bb\u00bf", "");
    return Stream.of(bytes.split("(?<=\n)"))
        .map(line -> line.getBytes(ISO_8859_1))
        .map(line -> new String(line, isUnicode(line) ? UTF_8 : codePage))
        .collect(Collectors.joining());
  }

  private static Set<String> recordedWords(List<ResultFolder> folders) throws IOException {
    Set<String> words = new HashSet<>();
    for (ResultFolder folder : folders) {
      for (Path record : Folders.entries(folder.root(), RECORDS)) {
        // In JSON, the escape of a line end would join the next word.
        words(TextDecoder.read(record).replace("\\n", " ")).forEach(words::add);
      }
    }
    return words;
  }

  /** The words with letters beyond ASCII, except garbled ones. */
  private static Stream<String> words(String text) {
    return WORD.matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(word -> !word.matches("[a-zA-Z]+") && !GARBLED.matcher(word).matches());
  }
}
