package paxoslab.bundle;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** Cuts the students' version out of {@code CHANGELOG.md}, and compares two such versions. */
final class Changelog {
  static final String NAME = "CHANGELOG.md";

  private static final String STUDENTS_HEADING = "## For students";

  /** Between paragraphs, before a list item or heading, and after a heading. */
  private static final Pattern ENTRY_BOUNDARY =
      Pattern.compile("(?m)\\n\\s*\\n|\\n(?= *(?:[-*+]|\\d+\\.|#+) )|(?<=^#.{0,200})\\n");

  private Changelog() {}

  /** The students' section as a page, with its subheadings one level higher. */
  static String forStudents(String changelog) throws IOException {
    List<String> lines = changelog.lines().map(String::stripTrailing).toList();
    int start = lines.indexOf(STUDENTS_HEADING);
    if (start < 0) {
      throw new IOException(
          "%s has no heading \"%s\"; add it above their entries".formatted(NAME, STUDENTS_HEADING));
    }
    StringBuilder page = new StringBuilder("# Changelog\n");
    boolean inCodeBlock = false;
    for (String line : lines.subList(start + 1, lines.size())) {
      inCodeBlock ^= line.startsWith("```");
      if (!inCodeBlock && line.matches("##? .*")) {
        break;
      }
      page.append(!inCodeBlock && line.startsWith("###") ? line.substring(1) : line).append('\n');
    }
    return page.toString().stripTrailing() + "\n";
  }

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
