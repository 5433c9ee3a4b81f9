package paxoslab.bundle;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Cuts the students' pages out of {@code CHANGELOG.md}, and compares two versions of them. */
final class Changelog {
  static final String NAME = "CHANGELOG.md";

  /**
   * The steps after an upgrade of the lab itself. New students get the same zip as those who
   * update, and need none of them, so the file is hidden.
   */
  static final String UPGRADE_STEPS = ".lab-upgrade.md";

  private static final String STUDENTS_HEADING = "## For students";
  private static final String UPGRADE_HEADING = "## For students who upgrade";

  /** Between paragraphs, before a list item or heading, and after a heading. */
  private static final Pattern ENTRY_BOUNDARY =
      Pattern.compile("(?m)\\n\\s*\\n|\\n(?= *(?:[-*+]|\\d+\\.|#+) )|(?<=^#.{0,200})\\n");

  private Changelog() {}

  /** The students' section as a page. */
  static String forStudents(String changelog) throws IOException {
    return page(changelog, STUDENTS_HEADING, "Changelog")
        .orElseThrow(() ->
            new IOException(
                "%s has no heading \"%s\"; add it above their entries"
                    .formatted(NAME, STUDENTS_HEADING)));
  }

  /** The text of {@link #UPGRADE_STEPS}; empty if the changelog has no such section. */
  static Optional<String> upgradeSteps(String changelog) {
    return page(changelog, UPGRADE_HEADING, "After an upgrade");
  }

  /** True for a file in the students' tree whose new entries an update shows. */
  static boolean hasNews(String path) {
    return path.equals(NAME) || path.equals(UPGRADE_STEPS);
  }

  /** A section as a page with this title, and with its subheadings one level higher. */
  private static Optional<String> page(String changelog, String heading, String title) {
    List<String> lines = changelog.lines().map(String::stripTrailing).toList();
    int start = lines.indexOf(heading);
    if (start < 0) {
      return Optional.empty();
    }
    StringBuilder page = new StringBuilder("# " + title + "\n");
    boolean inCodeBlock = false;
    for (String line : lines.subList(start + 1, lines.size())) {
      inCodeBlock ^= line.startsWith("```");
      if (!inCodeBlock && line.matches("##? .*")) {
        break;
      }
      page.append(!inCodeBlock && line.startsWith("###") ? line.substring(1) : line).append('\n');
    }
    return Optional.of(page.toString().stripTrailing() + "\n");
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
