package paxoslab.bundle;

import java.util.List;
import java.util.regex.Pattern;

/** Compares two versions of {@code CHANGELOG.md}. */
final class Changelog {
  /** Between paragraphs, before a list item or heading, and after a heading. */
  private static final Pattern ENTRY_BOUNDARY =
      Pattern.compile("(?m)\\n\\s*\\n|\\n(?= *(?:[-*+]|\\d+\\.|#+) )|(?<=^#.{0,200})\\n");

  private Changelog() {}

  /** The headings, paragraphs and list items that are new or changed, each joined into one line. */
  static List<String> newEntries(byte[] before, byte[] after) {
    List<String> known = entries(before);
    return entries(after).stream().filter(entry -> !known.contains(entry)).toList();
  }

  private static List<String> entries(byte[] content) {
    return ENTRY_BOUNDARY
        .splitAsStream(FileTexts.decode(content))
        .map(entry -> entry.strip().replaceAll("\\s+", " "))
        .filter(entry -> !entry.isEmpty())
        .toList();
  }
}
