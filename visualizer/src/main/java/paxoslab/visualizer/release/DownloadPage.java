package paxoslab.visualizer.release;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import paxoslab.cli.common.LabContents;
import paxoslab.util.Markup;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.release.Site.Chapter;

/**
 * The site's first page: the students' zip, and the labs in order, each with its deadlines,
 * handout, rules, tests and lectures.
 *
 * @param references the protocols whose compiled reference solution is in the zip
 */
record DownloadPage(
    MarkdownPages pages, StudentsZip students, List<Chapter> chapters, List<String> references) {
  private static final String BODY =
      """
      <div class="front">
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
      <span class="quiet">zip, %d MB; needs %s, 25 or newer</span></p>
      </div>
      <div>
      <p>Unpack the zip, and run this in its folder (in cmd or PowerShell, type <code>.\\lab</code>):</p>
      <pre tabindex="0"><code>./lab test    # grade your code
      ./lab view    # open the visualizer</code></pre>
      <p>Every test fails until you implement the stubs. %s has the other commands,
      and %s explains the simulator and how to hand in. You can also %s.</p>
      </div>
      </section>
      %s<footer class="quiet">
      <p>%s</p>
      <p>SHA-256 of %s: <code>%s</code></p>
      <p>The search runs in your browser, with Fuse.js (<a href="%s">its licence</a>), and sends nothing.</p>
      </footer>
      </div>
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
    List<String> sections = new ArrayList<>();
    for (Chapter chapter : chapters) {
      sections.add(section(chapter));
    }
    String title = pages.siteTitle();
    // The download follows the first lab's section.
    String body =
        BODY.formatted(
            Markup.escape(title),
            startButton(),
            sections.stream().findFirst().orElse(""),
            SiteHtml.url(students.name()),
            Math.round(zip.length / 1e6),
            pages.link("docs/student/jdk.md", "a JDK"),
            pages.link(Site.README, "The README"),
            pages.link("handout.md", "the main handout"),
            pages.link("docs/student/editors.md", "set up your editor"),
            sections.stream().skip(1).collect(Collectors.joining()),
            Markup.escape(solutionsNotice()),
            Markup.escape(students.name()),
            DigestUtils.sha256Hex(zip),
            SearchIndex.LICENCE);
    return new SitePage(Site.INDEX, title, /* chapter= */ null, List.of(), body).html(title);
  }

  private String solutionsNotice() {
    return references.isEmpty()
        ? "This site has no solutions."
        : "The zip includes the reference %s as compiled classes, for other labs to run on."
            .formatted(String.join(" and ", references));
  }

  /** The button that starts the first lab's lectures, as the README does. */
  private String startButton() {
    return chapters.stream()
        .flatMap(chapter -> chapter.lectures().stream())
        .findFirst()
        .map(first -> SiteHtml.url(first.page()))
        .map("<a class=\"button\" href=\"%s\">Start the lectures</a>"::formatted)
        .orElse("");
  }

  private static String section(Chapter chapter) {
    LabContents lab = chapter.lab();
    StringBuilder html = new StringBuilder("<section>\n<div>\n<h2>" + Markup.escape(lab.title()));
    if (chapter.handout() != null) {
      html.append(" <span class=\"quiet\">")
          .append(Markup.escape(chapter.label()))
          .append("</span>");
    }
    html.append("</h2>\n");
    for (String sentence : chapter.terms()) {
      html.append("<p>").append(Markup.escape(sentence)).append("</p>\n");
    }
    return html
        + SiteContents.pagesOf(chapter, "")
        + SiteContents.lecturesOf(chapter, "", /* current= */ null)
        + "</div>\n"
        + preview(chapter)
        + "</section>\n";
  }

  private static String preview(Chapter chapter) {
    if (chapter.lectures().isEmpty()) {
      return "";
    }
    return PREVIEW.formatted(
        SiteHtml.url(chapter.lectures().getFirst().page()),
        SiteHtml.url(chapter.preview(Theme.DARK)),
        SiteHtml.url(chapter.preview(Theme.LIGHT)),
        Markup.escape("Start the lectures: " + chapter.lab().title()),
        Site.PREVIEW_WIDTH,
        Site.PREVIEW_HEIGHT);
  }
}
