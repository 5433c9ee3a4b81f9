package paxoslab.visualizer.release;

import java.io.IOException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOFunction;
import org.commonmark.renderer.html.DefaultUrlSanitizer;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Markup;

/**
 * Filters the HTML in a Markdown page. Formatting tags stay, and comments go. Any other markup
 * becomes text: a sanitizer would delete it, and with it half of {@code List<String>}.
 *
 * @param siteLink maps a link of the page to one of the site, or to null if it leads nowhere
 */
record InlineHtml(IOFunction<String, @Nullable String> siteLink) {
  private static final String COMMENT = "(?s:<!--.*?-->)";

  private static final String TAGS =
      "a|b|blockquote|br|code|dd|del|details|div|dl|dt|em|h[1-6]|hr|i|img|ins|kbd|li|mark|ol|p|"
          + "pre|s|samp|span|strong|sub|summary|sup|table|tbody|td|tfoot|th|thead|tr|ul|var";
  private static final Set<String> HARMLESS =
      Set.of(
          "align", "alt", "colspan", "height", "id", "name", "open", "rowspan", "start", "title",
          "width");
  private static final Pattern ATTRIBUTE =
      Pattern.compile("\\s+([\\w-]+)(?:\\s*=\\s*(\"[^\"]*\"|'[^']*'|[^\\s\"'<>]+))?");
  private static final Pattern MARKUP =
      Pattern.compile(
          "%s|<(/?(?:%s))((?:%s)*)\\s*/?>|[<>]".formatted(COMMENT, TAGS, ATTRIBUTE.pattern()));

  /** What a reader sees of some HTML, without its tags and comments. */
  static String text(String html) {
    return MARKUP.matcher(html).replaceAll(markup -> markup.group().length() == 1 ? "$0" : "");
  }

  String filter(String html) throws IOException {
    StringBuilder safe = new StringBuilder();
    Matcher markup = MARKUP.matcher(html);
    while (markup.find()) {
      markup.appendReplacement(safe, "");
      if (markup.group(1) != null) {
        safe.append('<').append(markup.group(1)).append(attributes(markup.group(2))).append('>');
      } else if (markup.group().length() == 1) {
        safe.append(Markup.escape(markup.group()));
      }
    }
    return markup.appendTail(safe).toString();
  }

  private String attributes(String written) throws IOException {
    StringBuilder kept = new StringBuilder();
    Matcher attribute = ATTRIBUTE.matcher(written);
    while (attribute.find()) {
      String name = attribute.group(1);
      String value =
          attribute.group(2) == null ? "" : attribute.group(2).replaceAll("^[\"']|[\"']$", "");
      if (HARMLESS.contains(name)) {
        kept.append(" %s=\"%s\"".formatted(name, value.replace("\"", "&quot;")));
      } else if (name.equals("href") || name.equals("src")) {
        String link = siteLink.apply(value.replace("&amp;", "&"));
        if (link != null) {
          kept.append(
              " %s=\"%s\""
                  .formatted(name, Markup.escape(new DefaultUrlSanitizer().sanitizeLinkUrl(link))));
        }
      }
    }
    return kept.toString();
  }
}
