package paxoslab.visualizer.release;

import java.net.URI;
import java.net.URISyntaxException;
import paxoslab.util.Markup;

/** The markup that all pages of the site share. */
final class SiteHtml {
  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%s</title>
      <link rel="stylesheet" href="%s">
      </head>
      <body>
      %s</body>
      </html>
      """;

  private SiteHtml() {}

  /**
   * A whole page.
   *
   * @param pathToRoot the relative path from the page to the site's folder, such as {@code ../../}
   */
  static String page(String title, String pathToRoot, String body) {
    return PAGE.formatted(Markup.escape(title), pathToRoot + Site.STYLE, body);
  }

  static String link(String url, String text) {
    return "<a href=\"%s\">%s</a>".formatted(Markup.escape(url), Markup.escape(text));
  }

  /** A relative path as a URL, which needs no escaping in an attribute. */
  static String url(String path) {
    try {
      return new URI(null, null, path, null).toASCIIString().replace("&", "%26");
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("no link can lead to " + path, e);
    }
  }
}
