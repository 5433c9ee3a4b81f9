package paxoslab.visualizer.release;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Markup;
import paxoslab.visualizer.image.LectureLinks;
import paxoslab.visualizer.release.MarkdownPages.SectionLink;
import paxoslab.visualizer.release.Site.Chapter;
import paxoslab.visualizer.release.Site.Lecture;

/** Builds the navigation between the site's labs and lectures, in the order of the labs. */
record SiteContents(List<Chapter> chapters) {
  /** The relative path from a lecture's page to the site's folder. */
  private static final String PATH_TO_ROOT = "../../";

  List<Lecture> lectures() {
    return chapters.stream().flatMap(chapter -> chapter.lectures().stream()).toList();
  }

  /** The tests in a file of the students' tree. A lab may repeat those of an earlier one. */
  List<VisibleTest> testsIn(String path) {
    return chapters.stream()
        .flatMap(chapter -> chapter.tests().stream())
        .filter(test -> test.path().equals(path))
        .distinct()
        .toList();
  }

  /** The lab that a file of the students' tree belongs to; null for one that all labs share. */
  @Nullable Chapter chapterOf(String path) {
    Stream<Chapter> byHandout =
        chapters.stream().filter(chapter -> chapter.lab().handout().equals(path));
    Stream<Chapter> byFolder =
        chapters.stream()
            .filter(chapter ->
                chapter.lab().files().stream().anyMatch(path::startsWith)
                    || chapter.tests().stream().anyMatch(test -> test.path().equals(path)));
    return Stream.concat(byHandout, byFolder).findFirst().orElse(null);
  }

  /**
   * What connects a lecture's page to the site.
   *
   * @param section the section of the lab's handout that the lecture is about, if it has one
   */
  LectureLinks links(Chapter chapter, Lecture lecture, @Nullable SectionLink section) {
    List<Lecture> all = lectures();
    int position = all.indexOf(lecture);
    String previous =
        position == 0 ? "" : PATH_TO_ROOT + SiteHtml.url(all.get(position - 1).page());
    String head = SiteHtml.searchHead(PATH_TO_ROOT, chapter);
    String tools = SiteHtml.SEARCH_BUTTON;
    String contents = tableOfContents(lecture);
    if (section != null) {
      String link = SiteHtml.link(PATH_TO_ROOT + section.address(), "Handout: " + section.title());
      tools = link + tools;
      contents = "<p id=\"to-handout\">" + link + "</p>\n" + contents;
    }
    if (position == all.size() - 1) {
      return new LectureLinks(head, tools, contents, previous, PATH_TO_ROOT + Site.INDEX, "Finish");
    }
    Lecture next = all.get(position + 1);
    return new LectureLinks(
        head,
        tools,
        contents,
        previous,
        PATH_TO_ROOT + SiteHtml.url(next.page()),
        chapter.lectures().contains(next) ? "Next lecture" : "Next lab");
  }

  private String tableOfContents(Lecture current) {
    StringBuilder html =
        new StringBuilder(
            "<p>" + SiteHtml.link(PATH_TO_ROOT + Site.INDEX, "Front page") + "</p>\n");
    for (Chapter chapter : chapters) {
      String open = chapter.lectures().contains(current) ? " open" : "";
      html.append(
          "<details%s><summary>%s</summary>\n%s%s</details>\n"
              .formatted(
                  open,
                  Markup.escape(chapter.lab().title()),
                  pagesOf(chapter, PATH_TO_ROOT),
                  lecturesOf(chapter, PATH_TO_ROOT, current)));
    }
    return html.toString();
  }

  /**
   * The links to a lab's handout, rules and tests.
   *
   * @param pathToRoot the relative path from the page that shows the links to the site's folder
   */
  static String pagesOf(Chapter chapter, String pathToRoot) {
    List<String> links = new ArrayList<>();
    if (chapter.handout() != null) {
      links.add(SiteHtml.link(pathToRoot + chapter.handout(), "Handout"));
    }
    if (chapter.rules() != null) {
      String page = SiteHtml.url(MarkdownPages.pageOf(chapter.rules()));
      links.add(SiteHtml.link(pathToRoot + page, "Rules"));
    }
    if (!chapter.tests().isEmpty()) {
      links.add(SiteHtml.link(pathToRoot + SiteHtml.url(TestPages.pageOf(chapter)), "Tests"));
    }
    return links.isEmpty() ? "" : "<p class=\"pages\">" + String.join(" · ", links) + "</p>\n";
  }

  static String lecturesOf(Chapter chapter, String pathToRoot, @Nullable Lecture current) {
    if (chapter.lectures().isEmpty()) {
      return "";
    }
    StringBuilder html = new StringBuilder("<ol aria-label=\"Lectures\">\n");
    for (Lecture lecture : chapter.lectures()) {
      html.append(lecture.equals(current) ? "<li aria-current=\"page\">" : "<li>");
      html.append(SiteHtml.link(pathToRoot + SiteHtml.url(lecture.page()), lecture.title()))
          .append("</li>\n");
    }
    return html + "</ol>\n";
  }
}
