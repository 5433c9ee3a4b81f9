package paxoslab.visualizer.release;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import paxoslab.bundle.ZipFile;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.release.Site.Chapter;
import paxoslab.visualizer.release.Site.Lecture;

/**
 * The site's first page: the students' zip, then each lab's deadlines, handout and lectures.
 *
 * @param references the protocols whose compiled reference solution is in the zip
 */
record DownloadPage(
    String title, StudentsZip students, List<Chapter> chapters, List<String> references) {
  private static final String BODY =
      """
      <main class="front">
      <header>
      <h1>%s</h1>
      <p class="lead">Programming labs in Java on distributed systems. A simulator runs your code on
      a network that loses, delays and duplicates messages, reports the first violated invariant, and
      replays any run exactly.</p>
      <p><a class="download" href="%s" download>Download the labs</a>
      <span class="quiet">zip, %d MB; needs a JDK, 17 or newer</span></p>
      <p>Unpack the zip, and run this in its folder (in cmd or PowerShell, type <code>.\\lab</code>):</p>
      <pre><code>./lab test    # grade your code
      ./lab view    # open the visualizer</code></pre>
      <p>Every test fails until you implement the stubs. %s has the other commands,
      and %s explains the simulator and how to hand in.
      The lectures below play in the browser.</p>
      </header>
      %s<footer class="quiet">
      <p>%s</p>
      <p>SHA-256 of %s: <code>%s</code></p>
      </footer>
      </main>
      """;

  private static final String PREVIEW =
      """
      <a class="preview" href="%s"><picture>
      <source media="(prefers-color-scheme: dark)" srcset="%s">
      <img src="%s" alt="%s" width="%d" height="%d" loading="lazy">
      </picture></a>
      """;

  String html() throws IOException {
    byte[] zip = Files.readAllBytes(students.file());
    StringBuilder sections = new StringBuilder();
    chapters.forEach(chapter -> sections.append(section(chapter)));
    String body =
        BODY.formatted(
            Html.escaped(title),
            Html.url(students.name()),
            Math.round(zip.length / 1e6),
            Html.link(MarkdownPages.pageOf(Site.README), "The README"),
            Html.link(MarkdownPages.pageOf(Site.HANDOUT), "the main handout"),
            sections,
            Html.escaped(solutions()),
            Html.escaped(students.name()),
            ZipFile.sha256(zip));
    return Html.page(title, "", body);
  }

  private String solutions() {
    return references.isEmpty()
        ? "This site has no solutions."
        : "The zip includes the reference %s as compiled classes, for other labs to run on."
            .formatted(String.join(" and ", references));
  }

  private static String section(Chapter chapter) {
    StringBuilder html = new StringBuilder("<section>\n<div>\n");
    html.append("<h2>").append(Html.escaped(chapter.title())).append("</h2>\n");
    for (String sentence : chapter.deadlines()) {
      html.append("<p>").append(Html.escaped(sentence)).append("</p>\n");
    }
    if (chapter.handout() != null) {
      html.append("<p>").append(Html.link(chapter.handout(), "Read the handout")).append("</p>\n");
    }
    if (chapter.lectures().isEmpty()) {
      return html + "</div>\n</section>\n";
    }
    html.append("<h3>Lectures</h3>\n<ol>\n");
    for (Lecture lecture : chapter.lectures()) {
      html.append("<li>").append(Html.link(lecture.page(), lecture.title())).append("</li>\n");
    }
    return html + "</ol>\n</div>\n" + preview(chapter.lectures().get(0)) + "</section>\n";
  }

  private static String preview(Lecture lecture) {
    return PREVIEW.formatted(
        Html.url(lecture.page()),
        Html.url(lecture.preview(Theme.DARK)),
        Html.url(lecture.preview(Theme.LIGHT)),
        Html.escaped("Lecture: " + lecture.title()),
        Site.PREVIEW_WIDTH,
        Site.PREVIEW_HEIGHT);
  }
}
