package paxoslab.visualizer.release;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Markup;
import paxoslab.visualizer.image.LectureLinks;
import paxoslab.visualizer.release.Site.Chapter;
import paxoslab.visualizer.release.Site.Lecture;

/**
 * Builds the navigation between the site's lectures: a table of contents, and links to the previous
 * and next lecture, in the order of the labs.
 */
record SiteContents(List<Chapter> chapters) {
  /** The relative path from a lecture's page to the site's folder. */
  private static final String PATH_TO_ROOT = "../../";

  List<Lecture> lectures() {
    return chapters.stream().flatMap(chapter -> chapter.lectures().stream()).toList();
  }

  LectureLinks links(Lecture lecture) {
    List<Lecture> all = lectures();
    int position = all.indexOf(lecture);
    String previous =
        position == 0 ? "" : PATH_TO_ROOT + SiteHtml.url(all.get(position - 1).page());
    if (position == all.size() - 1) {
      return new LectureLinks(
          tableOfContents(lecture), previous, PATH_TO_ROOT + Site.INDEX, "Finish");
    }
    Lecture next = all.get(position + 1);
    boolean beginsLab =
        chapters.stream().anyMatch(chapter -> chapter.lectures().indexOf(next) == 0);
    return new LectureLinks(
        tableOfContents(lecture),
        previous,
        PATH_TO_ROOT + SiteHtml.url(next.page()),
        beginsLab ? "Next lab" : "Next lecture");
  }

  private String tableOfContents(Lecture current) {
    StringBuilder html =
        new StringBuilder(
            "<p>" + SiteHtml.link(PATH_TO_ROOT + Site.INDEX, "Front page") + "</p>\n");
    for (Chapter chapter : chapters) {
      String open = chapter.lectures().contains(current) ? " open" : "";
      html.append(
          "<details%s><summary>%s</summary>\n%s</details>\n"
              .formatted(
                  open,
                  Markup.escape(chapter.lab().title()),
                  entries(chapter, PATH_TO_ROOT, "", current)));
    }
    return html.toString();
  }

  /**
   * The links to a chapter's handout and lectures.
   *
   * @param pathToRoot the relative path from the page that shows the links to the site's folder
   * @param moreLinks the HTML that follows the handout's link
   */
  static String entries(
      Chapter chapter, String pathToRoot, String moreLinks, @Nullable Lecture current) {
    StringBuilder html = new StringBuilder();
    if (chapter.handout() != null) {
      html.append("<p>")
          .append(SiteHtml.link(pathToRoot + chapter.handout(), "Read the handout"))
          .append(moreLinks)
          .append("</p>\n");
    }
    html.append("<ol aria-label=\"Lectures\">\n");
    for (Lecture lecture : chapter.lectures()) {
      html.append(lecture.equals(current) ? "<li aria-current=\"page\">" : "<li>");
      html.append(SiteHtml.link(pathToRoot + SiteHtml.url(lecture.page()), lecture.title()))
          .append("</li>\n");
    }
    return html + "</ol>\n";
  }
}
