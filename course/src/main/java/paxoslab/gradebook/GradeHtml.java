package paxoslab.gradebook;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import paxoslab.util.Markup;
import paxoslab.util.Resources;

/**
 * Builds self-contained HTML pages with no scripts or external resources. A content security policy
 * forbids both, so even text that bypassed {@link #escape} would be harmless.
 */
final class GradeHtml {
  private static final String CSS = Resources.text(GradeHtml.class, "pages.css");
  private static final Pattern CONTROL_CHARACTERS =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\u202a-\\u202e\\u2066-\\u2069&&[^\\n\\t]]");

  private GradeHtml() {}

  /**
   * Builds a page. {@code belowHeading} and {@code main} are HTML, and the other arguments are
   * escaped.
   *
   * @param aboveHeading the line above the heading, which says whose page it is
   * @param belowHeading the content directly below the heading; may be empty
   */
  static String page(
      String title, String aboveHeading, String heading, String belowHeading, String main) {
    return """
    <!DOCTYPE html>
    <html lang="en">
    <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" \
    content="default-src 'none'; style-src 'unsafe-inline'; img-src data:">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>%s</title>
    <style>
    %s</style>
    </head>
    <body>
    <header><p class="over">%s</p>
    <h1>%s</h1>
    %s</header>
    <main>
    %s</main>
    </body>
    </html>
    """
        .formatted(escape(title), CSS, escape(aboveHeading), escape(heading), belowHeading, main);
  }

  static String note(String sentence) {
    return sentence.isEmpty() ? "" : "<p class=\"note\">" + escape(sentence) + "</p>\n";
  }

  /**
   * Escapes text for an element or a double-quoted attribute. Control characters, including those
   * that reverse the text direction, become replacement characters.
   */
  static String escape(String text) {
    return Markup.escape(CONTROL_CHARACTERS.matcher(text).replaceAll("\ufffd"));
  }

  static String urlEncode(String fileName) {
    return URLEncoder.encode(fileName, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
