package paxoslab.visualizer.release;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import paxoslab.util.Markup;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.release.Site.Chapter;

/**
 * The site's first page: Paxos if the course has it, the students' zip, and the other labs, each
 * with its deadlines, handout and lectures.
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
      <p class="lead">Distributed systems, in lectures that play in your browser and programming labs
      in Java.</p>
      <p>%s<a class="button second" href="#get-the-labs">Get the labs</a></p>
      </header>
      %s<section id="get-the-labs">
      <div>
      <h2>Get the labs</h2>
      <p>A simulator runs your code on a network that loses, delays and duplicates messages, reports
      the first violated invariant, and replays any run exactly.</p>
      <p><a class="button" href="%s" download>Download the labs</a>
      <span class="quiet">zip, %d MB; needs a JDK, 17 or newer</span></p>
      </div>
      <div>
      <p>Unpack the zip, and run this in its folder (in cmd or PowerShell, type <code>.\\lab</code>):</p>
      <pre tabindex="0"><code>./lab test    # grade your code
      ./lab view    # open the visualizer</code></pre>
      <p>Every test fails until you implement the stubs. %s has the other commands,
      and %s explains the simulator and how to hand in.</p>
      </div>
      </section>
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
    // The download follows the first lab's section.
    String firstSection =
        chapters.stream().limit(1).map(this::section).collect(Collectors.joining());
    String otherSections =
        chapters.stream().skip(1).map(this::section).collect(Collectors.joining());
    String body =
        BODY.formatted(
            Markup.escape(title),
            startButton(),
            firstSection,
            SiteHtml.url(students.name()),
            Math.round(zip.length / 1e6),
            SiteHtml.link(MarkdownPages.pageOf(Site.README), "The README"),
            SiteHtml.link(MarkdownPages.pageOf(Site.HANDOUT), "the main handout"),
            otherSections,
            Markup.escape(solutionsNotice()),
            Markup.escape(students.name()),
            DigestUtils.sha256Hex(zip));
    return SiteHtml.page(title, "", body);
  }

  private String solutionsNotice() {
    return references.isEmpty()
        ? "This site has no solutions."
        : "The zip includes the reference %s as compiled classes, for other labs to run on."
            .formatted(String.join(" and ", references));
  }

  /** The button that starts the Paxos lectures, or else the first ones. */
  private String startButton() {
    List<Chapter> withLectures =
        chapters.stream().filter(chapter -> !chapter.lectures().isEmpty()).toList();
    if (withLectures.isEmpty()) {
      return "";
    }
    Chapter first =
        withLectures.stream().filter(Chapter::isPaxos).findFirst().orElse(withLectures.get(0));
    return "<a class=\"button\" href=\"%s\">%s</a>"
        .formatted(
            SiteHtml.url(first.lectures().get(0).page()),
            first.isPaxos() ? "Learn Paxos" : "Start the lectures");
  }

  private String section(Chapter chapter) {
    StringBuilder html =
        new StringBuilder("<section>\n<div>\n<h2>" + Markup.escape(chapter.lab().title()));
    if (chapter.handout() != null && chapters.size() > 1) {
      html.append(" <span class=\"quiet\">lab ")
          .append(chapters.indexOf(chapter) + 1)
          .append("</span>");
    }
    html.append("</h2>\n");
    for (String sentence : chapter.terms()) {
      html.append("<p>").append(Markup.escape(sentence)).append("</p>\n");
    }
    return html
        + SiteContents.entries(chapter, "", null)
        + "</div>\n"
        + preview(chapter)
        + "</section>\n";
  }

  private static String preview(Chapter chapter) {
    if (chapter.lectures().isEmpty()) {
      return "";
    }
    return PREVIEW.formatted(
        SiteHtml.url(chapter.lectures().get(0).page()),
        SiteHtml.url(chapter.preview(Theme.DARK)),
        SiteHtml.url(chapter.preview(Theme.LIGHT)),
        Markup.escape("Start the lectures: " + chapter.lab().title()),
        Site.PREVIEW_WIDTH,
        Site.PREVIEW_HEIGHT);
  }
}
