package paxoslab.bundle;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Files and sections of pages that students don't get, because they belong to labs that their
 * course doesn't teach.
 *
 * @param begins the prefixes of their paths; a {@code #} is followed by the prefix of a section's
 *     heading
 */
public record ExcludedLabFiles(List<String> begins) {
  /** Excludes nothing, for a course that teaches every lab. */
  public static final ExcludedLabFiles NOTHING = new ExcludedLabFiles(List.of());

  private static final Pattern HEADING = Pattern.compile("(#{2,6}) (.*)");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final String FENCE = "```";

  public ExcludedLabFiles {
    begins = List.copyOf(begins);
  }

  /** These exclusions, plus the sources of the Paxos tests with these ids. */
  public ExcludedLabFiles withTests(List<String> ids) {
    List<String> all = new ArrayList<>(begins);
    ids.forEach(id -> all.add(TestSources.FOLDER + "#" + id));
    return new ExcludedLabFiles(all);
  }

  public boolean has(String path) {
    return begins.stream().anyMatch(path::startsWith);
  }

  /**
   * Removes the excluded sections from a page, and the list items and table rows with dead links.
   */
  public String fitted(String page, String text) {
    if (begins.isEmpty()) {
      return text;
    }
    Map<String, Boolean> isKept = new HashMap<>();
    List<String> kept = new ArrayList<>();
    boolean code = false;
    int level = 0; // of the section that is being left out
    for (String line : text.split("\n", -1)) {
      Matcher heading = HEADING.matcher(line);
      code ^= line.startsWith(FENCE);
      if (!code && heading.matches()) {
        int depth = heading.group(1).length();
        if (level == 0 || depth <= level) {
          level = has(page + "#" + heading.group(2)) ? depth : 0;
        }
        isKept.merge("#" + anchor(heading.group(2)), level == 0, Boolean::logicalOr);
      }
      if (level == 0) {
        kept.add(line);
      }
    }
    // A handout without Paxos already lacks some numbered sections. A mistyped link keeps its text.
    Predicate<String> isCut =
        link ->
            isKept.containsKey(link)
                ? !isKept.get(link)
                : page.equals("handout.md") && link.matches("#\\d.*");
    return String.join("\n", withoutLinks(page, kept, isCut));
  }

  /** Removes each list item and table row that links to a missing file or section. */
  private List<String> withoutLinks(String page, List<String> lines, Predicate<String> isCut) {
    List<String> kept = new ArrayList<>();
    int next;
    for (int i = 0; i < lines.size(); i = next) {
      next = i + 1;
      boolean item = lines.get(i).startsWith("- ");
      while (item && next < lines.size() && lines.get(next).startsWith("  ")) {
        next++;
      }
      List<String> block = lines.subList(i, next);
      if (!item && !lines.get(i).startsWith("| ") || !hasDeadLink(page, block, isCut)) {
        kept.addAll(block);
      }
    }
    return kept;
  }

  private boolean hasDeadLink(String page, List<String> block, Predicate<String> isCut) {
    return LINK.matcher(String.join("\n", block))
        .results()
        .map(link -> link.group(1))
        .filter(target -> !target.contains(":"))
        .anyMatch(
            target -> target.startsWith("#") ? isCut.test(target) : lacks(beside(page, target)));
  }

  private boolean lacks(String path) {
    return has(path) || StudentTree.isStaffs(path);
  }

  private static String beside(String page, String target) {
    Path file = Path.of(page).resolveSibling(target.replaceFirst("#.*", "")).normalize();
    return file.toString().replace('\\', '/');
  }

  /** The anchor that links use for a section's heading. */
  private static String anchor(String heading) {
    return heading
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}_\\- ]", "")
        .replace(' ', '-');
  }
}
