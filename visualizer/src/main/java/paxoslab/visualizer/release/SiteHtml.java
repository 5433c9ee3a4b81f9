package paxoslab.visualizer.release;

import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Markup;
import paxoslab.visualizer.release.Site.Chapter;

/** The markup that all pages of the site share. */
final class SiteHtml {
  static final String SEARCH_BUTTON =
      "<button type=\"button\" id=\"open-search\" aria-haspopup=\"dialog\"><span>Search</span></button>";

  private static final String SEARCH_HEAD =
      """
      <link rel="stylesheet" href="%1$ssearch.css">
      <script src="%1$ssearch.js" data-lab="%2$s" defer></script>
      """;

  private SiteHtml() {}

  /** The elements that load the search, which prefers the results of the page's own lab. */
  static String searchHead(String pathToRoot, @Nullable Chapter chapter) {
    String lab = chapter == null ? "" : chapter.lab().name();
    return SEARCH_HEAD.formatted(pathToRoot + SearchIndex.FOLDER, Markup.escape(lab));
  }

  /** The relative path from a page to the site's folder, such as {@code ../../}. */
  static String pathToRoot(String page) {
    return "../".repeat((int) page.chars().filter(character -> character == '/').count());
  }

  static String link(String url, String text) {
    return "<a href=\"%s\">%s</a>".formatted(Markup.escape(url), Markup.escape(text));
  }

  /** A relative path as a URL, which needs no escaping in an attribute. */
  static String url(String path) {
    return encode(path, /* id= */ null);
  }

  /** The end of a URL that leads to the element with this id. */
  static String fragment(String id) {
    return encode("", id);
  }

  private static String encode(String path, @Nullable String id) {
    try {
      return new URI(null, null, path, id).toASCIIString().replace("&", "%26");
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("no link can lead to " + path, e);
    }
  }
}
