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
 * @param prefixes the prefixes of the excluded paths. An entry {@code PAGE#HEADING} excludes the
 *     sections of a Markdown page whose headings begin that way.
 */
public record ExcludedLabFiles(List<String> prefixes) {
  /** Excludes nothing, for a course that teaches every lab. */
  public static final ExcludedLabFiles NOTHING = new ExcludedLabFiles(List.of());

  private static final Pattern HEADING = Pattern.compile("(#{2,6}) (.*)");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final String FENCE = "```";

  public ExcludedLabFiles {
    prefixes = List.copyOf(prefixes);
  }

  /** These exclusions, plus the sources of the Paxos tests with these ids. */
  public ExcludedLabFiles withTests(List<String> ids) {
    List<String> all = new ArrayList<>(prefixes);
    ids.forEach(id -> all.add(TestSources.FOLDER + "#" + id));
    return new ExcludedLabFiles(all);
  }

  public boolean excludes(String path) {
    return prefixes.stream().anyMatch(path::startsWith);
  }

  /**
   * Removes the excluded sections from a page, and the list items and table rows with dead links.
   */
  public String filterPage(String page, String text) {
    if (prefixes.isEmpty()) {
      return text;
    }
    Map<String, Boolean> isKeptByAnchor = new HashMap<>();
    List<String> kept = new ArrayList<>();
    boolean inCodeBlock = false;
    int excludedDepth = 0; // The heading level of the section being removed, or 0.
    for (String line : text.split("\n", -1)) {
      Matcher heading = HEADING.matcher(line);
      inCodeBlock ^= line.startsWith(FENCE);
      if (!inCodeBlock && heading.matches()) {
        int depth = heading.group(1).length();
        if (excludedDepth == 0 || depth <= excludedDepth) {
          excludedDepth = excludes(page + "#" + heading.group(2)) ? depth : 0;
        }
        isKeptByAnchor.merge(
            "#" + anchor(heading.group(2)), excludedDepth == 0, Boolean::logicalOr);
      }
      if (excludedDepth == 0) {
        kept.add(line);
      }
    }
    // A link to an unknown anchor is probably a typo, and stays. The exception is the handout,
    // whose numbered sections on Paxos may have been removed earlier.
    Predicate<String> isRemovedAnchor =
        link ->
            isKeptByAnchor.containsKey(link)
                ? !isKeptByAnchor.get(link)
                : page.equals("handout.md") && link.matches("#\\d.*");
    return String.join("\n", withoutDeadLinks(page, kept, isRemovedAnchor));
  }

  /** Removes each list item and table row that links to a missing file or section. */
  private List<String> withoutDeadLinks(
      String page, List<String> lines, Predicate<String> isRemovedAnchor) {
    List<String> kept = new ArrayList<>();
    int next;
    for (int i = 0; i < lines.size(); i = next) {
      next = i + 1;
      boolean isListItem = lines.get(i).startsWith("- ");
      while (isListItem && next < lines.size() && lines.get(next).startsWith("  ")) {
        next++;
      }
      List<String> block = lines.subList(i, next);
      boolean isRemovable = isListItem || lines.get(i).startsWith("| ");
      if (!isRemovable || !hasDeadLink(page, block, isRemovedAnchor)) {
        kept.addAll(block);
      }
    }
    return kept;
  }

  private boolean hasDeadLink(String page, List<String> block, Predicate<String> isRemovedAnchor) {
    return LINK.matcher(String.join("\n", block))
        .results()
        .map(link -> link.group(1))
        .filter(target -> !target.contains(":"))
        .anyMatch(target ->
            target.startsWith("#")
                ? isRemovedAnchor.test(target)
                : isWithheld(resolveLink(page, target)));
  }

  private boolean isWithheld(String path) {
    return excludes(path) || StudentTree.isStaffs(path);
  }

  private static String resolveLink(String page, String target) {
    Path file = Path.of(page).resolveSibling(target.replaceFirst("#.*", "")).normalize();
    return file.toString().replace('\\', '/');
  }

  /** The anchor that links use for a section's heading. */
  static String anchor(String heading) {
    return heading
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}_\\- ]", "")
        .replace(' ', '-');
  }
}
