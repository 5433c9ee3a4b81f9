package paxoslab.visualizer.release;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Markup;
import paxoslab.visualizer.release.Site.Chapter;

/**
 * A page other than a lecture. Its bar stays in view, and leads to the contents and the search. On
 * a wide screen the contents stay beside the text.
 *
 * @param path its path in the site
 * @param chapter the lab that it belongs to, whose other pages its contents link to
 * @param landmarks the places in it that its contents list
 * @param main its HTML
 */
record SitePage(
    String path, String title, @Nullable Chapter chapter, List<Landmark> landmarks, String main) {
  private static final String PAGE =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>%1$s</title>
      <link rel="stylesheet" href="%2$spaxos-lab.css">
      <script src="%2$spaxos-lab.js"></script>
      %3$s</head>
      <body>
      <a id="skip" href="#main-text">Skip to the text</a>
      <nav id="bar" aria-label="Site">%4$s%5$s%6$s<button type="button" id="theme" aria-label="Change the theme"></button></nav>
      %7$s<main id="main-text">
      %8$s</main>
      </body>
      </html>
      """;

  private static final String CONTENTS_BUTTON =
      "<button type=\"button\" popovertarget=\"contents\">Contents</button>";

  /**
   * An entry of the contents.
   *
   * @param level 2 for a section, and 3 for a subsection
   * @param summary the sentence that says more than the title, as for a rule or a test
   */
  record Landmark(String fragment, int level, String title, @Nullable String summary) {}

  String html(String siteTitle) {
    String root = SiteHtml.pathToRoot(path);
    String contents = contents(root);
    return PAGE.formatted(
        Markup.escape(path.equals(Site.INDEX) ? siteTitle : title + " · " + siteTitle),
        root,
        SiteHtml.searchHead(root, chapter),
        SiteHtml.link(root + Site.INDEX, siteTitle),
        contents.isEmpty() ? "" : CONTENTS_BUTTON,
        SiteHtml.SEARCH_BUTTON,
        contents.isEmpty()
            ? ""
            : "<nav id=\"contents\" aria-label=\"Contents\" popover>\n" + contents + "</nav>\n",
        main);
  }

  private String contents(String root) {
    StringBuilder html = new StringBuilder();
    if (chapter != null) {
      html.append("<p><b>%s</b></p>\n".formatted(Markup.escape(chapter.lab().title())));
      html.append(SiteContents.pagesOf(chapter, root));
    }
    if (!landmarks.isEmpty()) {
      html.append("<ul>\n");
      landmarks.forEach(landmark -> html.append(item(landmark)));
      html.append("</ul>\n");
    }
    if (chapter != null && !chapter.lectures().isEmpty()) {
      html.append("<p><b>Lectures</b></p>\n");
      html.append(SiteContents.lecturesOf(chapter, root, /* current= */ null));
    }
    return html.toString();
  }

  private static String item(Landmark landmark) {
    String title = Markup.escape(landmark.title());
    String summary = landmark.summary();
    return "<li class=\"h%d\"><a href=\"%s\">%s</a></li>\n"
        .formatted(
            landmark.level(),
            Markup.escape(landmark.fragment()),
            summary == null ? title : "<small>" + title + "</small> " + Markup.escape(summary));
  }
}
