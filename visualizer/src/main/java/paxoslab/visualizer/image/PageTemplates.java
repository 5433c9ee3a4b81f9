package paxoslab.visualizer.image;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.util.Resources;

/** Reads this package's HTML, CSS and JavaScript resources, and fills in the HTML templates. */
final class PageTemplates {
  private static final Pattern PLACEHOLDER = Pattern.compile("@[A-Z]+@");

  private PageTemplates() {}

  /**
   * Returns a template with each placeholder replaced by its value, or removed if it has none. It
   * makes a single pass, because a value may itself contain a placeholder's name.
   */
  static String fill(String templateName, Map<String, String> valuesByPlaceholder) {
    return PLACEHOLDER
        .matcher(read(templateName))
        .replaceAll(placeholder ->
            Matcher.quoteReplacement(valuesByPlaceholder.getOrDefault(placeholder.group(), "")));
  }

  static String read(String name) {
    return Resources.text(PageTemplates.class, name);
  }
}
