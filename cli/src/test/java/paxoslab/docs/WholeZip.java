package paxoslab.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks that the pages of a students' zip refer to nothing that it lacks. */
public final class WholeZip {
  /** Group 1 is a class of a lab, such as {@code counter.api.Adder}. */
  private static final Pattern LAB_IMPORT =
      Pattern.compile(
          "(?m)^import (?:static )?(?!java\\.|org\\.|paxoslab\\.)([a-z.]+\\.[A-Z]\\w*)");

  private WholeZip() {}

  /**
   * Checks the links, their sections, and the examples' imports. {@link PagesTest} compiles the
   * examples themselves.
   *
   * @param files the zip's texts by path
   */
  public static void assertPagesResolve(Map<String, String> files) {
    List<String> missing = new ArrayList<>();
    for (String path : files.keySet()) {
      if (path.endsWith(".md")) {
        findMissing(path, files).forEach(target -> missing.add(path + ": " + target));
      }
    }
    assertThat(missing).isEmpty();
  }

  private static List<String> findMissing(String path, Map<String, String> files) {
    Markdown page = parse(path, files);
    List<String> missing = new ArrayList<>(page.links());
    missing.removeIf(link -> files.containsKey(resolve(path, link)));
    for (String link : page.sectionLinks()) {
      String[] parts = link.split("#");
      String target = parts[0].isEmpty() ? path : resolve(path, parts[0]);
      if (files.containsKey(target) && !parse(target, files).anchors().contains(parts[1])) {
        missing.add(link);
      }
    }
    for (Markdown.Block example : page.blocks("java")) {
      LAB_IMPORT
          .matcher(example.text())
          .results()
          .map(type -> "labs/" + type.group(1).replace('.', '/') + ".java")
          .filter(source -> !files.containsKey(source))
          .forEach(missing::add);
    }
    return missing;
  }

  private static Markdown parse(String path, Map<String, String> files) {
    return Markdown.of(path, files.get(path).lines().toList());
  }

  private static String resolve(String page, String link) {
    return Path.of(page).resolveSibling(link).normalize().toString().replace('\\', '/');
  }
}
