package paxoslab.visualizer.image;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads this package's HTML, CSS and JavaScript resources, and fills in the HTML templates. */
final class PageTemplates {
  private static final Pattern PLACEHOLDER = Pattern.compile("@[A-Z]+@");

  private PageTemplates() {}

  /**
   * Returns a template with each placeholder replaced by its value, or removed if it has none. It
   * makes a single pass, because a value may itself contain a placeholder's name.
   */
  static String fill(String templateName, Map<String, String> valuesByPlaceholder) {
    String template = read(templateName);
    StringBuilder page = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(template);
    int copiedUpTo = 0;
    while (placeholder.find()) {
      page.append(template, copiedUpTo, placeholder.start());
      page.append(valuesByPlaceholder.getOrDefault(placeholder.group(), ""));
      copiedUpTo = placeholder.end();
    }
    return page.append(template, copiedUpTo, template.length()).toString();
  }

  static String read(String name) {
    try (InputStream in = PageTemplates.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
