package paxoslab.visualizer.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import paxoslab.util.Markup;
import paxoslab.util.files.Folders;
import paxoslab.visualizer.release.SearchIndex.Entry;
import paxoslab.visualizer.release.SearchIndex.Kind;
import paxoslab.visualizer.release.Site.Chapter;
import paxoslab.visualizer.release.SitePage.Landmark;

/** Writes each lab's list of tests, and publishes the sources that it links to. */
record TestPages(Path studentsFolder, Path siteFolder, MarkdownPages pages, SearchIndex index) {
  /** The path of a lab's list in the site. */
  static String pageOf(Chapter chapter) {
    return "tests/" + chapter.lab().name() + ".html";
  }

  void write(Chapter chapter) throws IOException {
    String path = pageOf(chapter);
    String root = SiteHtml.pathToRoot(path);
    String title = chapter.lab().title() + ": tests";
    StringBuilder html = new StringBuilder("<h1>" + Markup.escape(title) + "</h1>\n");
    List<Landmark> landmarks = new ArrayList<>();
    Map<String, List<VisibleTest>> byTopic =
        chapter.tests().stream()
            .collect(
                Collectors.groupingBy(VisibleTest::topic, LinkedHashMap::new, Collectors.toList()));
    for (var topic : byTopic.entrySet()) {
      String id = "topic-" + (landmarks.size() + 1);
      landmarks.add(new Landmark("#" + id, 2, topic.getKey(), /* summary= */ null));
      html.append("<h2 id=\"%s\">%s</h2>\n".formatted(id, Markup.escape(topic.getKey())));
      html.append("<ul class=\"tests\">\n");
      for (VisibleTest test : topic.getValue()) {
        pages.publish(test.path());
        index.add(entry(test, chapter));
        html.append(
            "<li>%s <span>%s</span></li>\n"
                .formatted(
                    SiteHtml.link(root + test.address(), test.id()), Markup.escape(test.title())));
      }
      html.append("</ul>\n");
    }
    html.append(helpers(chapter, root));
    Files.createDirectories(siteFolder.resolve(path).getParent());
    Files.writeString(
        siteFolder.resolve(path),
        new SitePage(path, title, chapter, landmarks, html.toString()).html(pages.siteTitle()));
  }

  private static Entry entry(VisibleTest test, Chapter chapter) {
    return new Entry(
        Kind.TEST,
        test.address(),
        chapter.lab().name(),
        chapter.lab().title(),
        test.id(),
        test.title().isEmpty() ? null : test.title(),
        test.topic() + " · " + test.method());
  }

  /** Links the other classes in the tests' folders, whose lines a report may name too. */
  private String helpers(Chapter chapter, String root) throws IOException {
    SortedSet<String> paths = new TreeSet<>();
    List<String> testFiles = chapter.tests().stream().map(VisibleTest::path).distinct().toList();
    for (String testFile : testFiles) {
      String folder = testFile.substring(0, testFile.lastIndexOf('/') + 1);
      for (Path file : Folders.entries(studentsFolder.resolve(folder), "[A-Z]*.java")) {
        paths.add(folder + file.getFileName());
      }
    }
    paths.removeAll(testFiles);
    List<String> links = new ArrayList<>();
    for (String path : paths) {
      pages.publish(path);
      links.add(
          SiteHtml.link(root + SiteHtml.url(MarkdownPages.pageOf(path)), SourcePage.nameOf(path)));
    }
    return links.isEmpty()
        ? ""
        : "<h2>Other classes beside the tests</h2>\n<p>" + String.join(", ", links) + "</p>\n";
  }
}
