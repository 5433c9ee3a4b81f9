package paxoslab.visualizer.release;

import static paxoslab.visualizer.release.GitHubMarkdown.descendants;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.renderer.text.TextContentRenderer;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.FileTexts;
import paxoslab.util.Markup;

/**
 * Publishes the students' Markdown files as web pages, with every file that they link to. Each
 * keeps its place in the tree, so relative links stay valid.
 */
final class MarkdownPages {
  /** A page with this many sections and subsections gets a list of them. */
  private static final int MIN_LISTED_SECTIONS = 3;

  /** A rendered heading of a section or subsection, with its level, its id and its content. */
  private static final Pattern SECTION = Pattern.compile("<h([23]) id=\"([^\"]*)\">(.*?)</h\\1>");

  private final Path studentsFolder;
  private final Path siteFolder;
  private final String siteTitle;
  private final List<Site.Lecture> lectures;
  private final Set<Path> published = new HashSet<>();

  /**
   * Prepares the pages.
   *
   * @param studentsFolder the students' tree; no other file is read
   * @param siteFolder the site's folder
   * @param lectures the lectures that have a page. A link to a lecture's trace, or to its section
   *     in a gallery's README, is redirected to that page
   */
  MarkdownPages(Path studentsFolder, Path siteFolder, List<Site.Lecture> lectures)
      throws IOException {
    this.lectures = lectures;
    this.studentsFolder = studentsFolder.normalize();
    this.siteFolder = siteFolder;
    this.siteTitle = title(parse(studentsFolder.resolve(Site.README)), "Paxos Lab");
  }

  /** The title of the students' README. */
  String siteTitle() {
    return siteTitle;
  }

  /** The path under which a file is published. */
  static String pageOf(String path) {
    return path.replaceFirst("\\.md$|(?<=\\.java)$", ".html");
  }

  /** A link from the site's folder to a file, which is published; only text if students lack it. */
  String link(String path, String text) throws IOException {
    String url = publishLinkTarget(studentsFolder.resolve(Site.README), SiteHtml.url(path));
    return url == null ? Markup.escape(text) : SiteHtml.link(url, text);
  }

  /** Publishes a file unless it is already published. */
  void publish(String path) throws IOException {
    Path file = studentsFolder.resolve(path);
    if (published.add(file)) {
      Path target = siteFolder.resolve(pageOf(path));
      Files.createDirectories(target.getParent());
      if (path.endsWith(".md")) {
        Files.writeString(target, renderMarkdown(file));
      } else if (path.endsWith(".java")) {
        String source =
            "<h1>%s</h1>\n<p>The zip has this file as <code>%s</code>.</p>\n<pre tabindex=\"0\"><code>%s</code></pre>\n";
        String name = file.getFileName().toString();
        String html =
            source.formatted(
                Markup.escape(name), Markup.escape(path), Markup.escape(FileTexts.read(file)));
        Files.writeString(target, page(file, name, html));
      } else {
        Files.copy(file, target);
      }
    }
  }

  /** Converts a Markdown file to HTML, and publishes every file that it links to. */
  private String renderMarkdown(Path file) throws IOException {
    Node document = parse(file);
    String title = title(document, siteTitle);
    InlineHtml html = new InlineHtml(destination -> publishLinkTarget(file, destination));
    for (Node node : descendants(document)) {
      if (node instanceof Link link) {
        redirect(link, publishLinkTarget(file, link.getDestination()), link::setDestination);
      } else if (node instanceof Image image) {
        redirect(image, publishLinkTarget(file, image.getDestination()), image::setDestination);
      } else if (node instanceof HtmlInline inline) {
        inline.setLiteral(html.filter(inline.getLiteral()));
      } else if (node instanceof HtmlBlock block) {
        String safe = html.filter(block.getLiteral()).strip();
        block.setLiteral(safe.isEmpty() || safe.startsWith("<") ? safe : "<p>" + safe + "</p>");
      }
    }
    return page(file, title, withContents(GitHubMarkdown.render(document)));
  }

  private String page(Path file, String title, String html) {
    String home = SiteHtml.link(pathToRoot(file) + Site.INDEX, siteTitle);
    return SiteHtml.page(
        title, pathToRoot(file), "<nav>%s</nav>\n<main>\n%s</main>\n".formatted(home, html));
  }

  /** Inserts a list of a long page's sections before the first one. */
  private static String withContents(String html) {
    List<MatchResult> sections = SECTION.matcher(html).results().toList();
    if (sections.size() < MIN_LISTED_SECTIONS) {
      return html;
    }
    StringBuilder list =
        new StringBuilder("<details class=\"contents\" open><summary>Contents</summary><ul>\n");
    for (MatchResult heading : sections) {
      String title = heading.group(3).replaceAll("</?a\\b[^>]*>", "");
      list.append(
          "<li class=\"h%s\"><a href=\"#%s\">%s</a></li>\n"
              .formatted(heading.group(1), heading.group(2), title));
    }
    int start = sections.getFirst().start();
    return html.substring(0, start) + list + "</ul></details>\n" + html.substring(start);
  }

  /** The relative path from a page to the site's folder. */
  private String pathToRoot(Path page) {
    return "../".repeat(studentsFolder.relativize(page).getNameCount() - 1);
  }

  /** Publishes a link's target, and returns the link for the site; null if students lack it. */
  private @Nullable String publishLinkTarget(Path page, String destination) throws IOException {
    URI uri;
    try {
      uri = new URI(destination.replace(" ", "%20"));
    } catch (URISyntaxException _) {
      // Browsers accept more than Java does, but only an address on the web can be meant.
      return destination.contains("://") ? destination : null;
    }
    if (uri.isAbsolute() || uri.getAuthority() != null || uri.getPath().isEmpty()) {
      return destination;
    }
    if (uri.getPath().startsWith("/")) {
      // As on GitHub, such a link starts at the repository's root.
      return publishLinkTarget(page, "./" + pathToRoot(page) + destination.substring(1));
    }
    Path target = page.resolveSibling(uri.getPath()).normalize();
    if (!target.startsWith(studentsFolder) || !Files.isRegularFile(target)) {
      return null;
    }
    String fragment = uri.getRawFragment() == null ? "" : "#" + uri.getRawFragment();
    Path sectionTrace = traceOfGallerySection(target, uri.getFragment());
    for (Site.Lecture lecture : lectures) {
      if (lecture.file().equals(sectionTrace)) {
        return pathToRoot(page) + SiteHtml.url(lecture.page());
      } else if (lecture.file().equals(target)) {
        return pathToRoot(page) + SiteHtml.url(lecture.page()) + fragment;
      }
    }
    publish(studentsFolder.relativize(target).toString().replace('\\', '/'));
    return pageOf(uri.getRawPath()) + fragment;
  }

  /**
   * If a link leads to a section of a gallery's README, returns the trace whose image that section
   * shows. Otherwise returns null.
   */
  private static @Nullable Path traceOfGallerySection(Path page, @Nullable String section)
      throws IOException {
    if (section == null || !page.endsWith("gallery/README.md")) {
      return null;
    }
    IdGenerator ids = IdGenerator.builder().build();
    boolean inSection = false;
    for (Node node : descendants(parse(page))) {
      if (node instanceof Heading) {
        inSection = ids.generateId(text(node)).equals(section);
      } else if (inSection && node instanceof Image picture) {
        return page.resolveSibling(picture.getDestination().replaceFirst("\\.png$", ".jsonl"));
      }
    }
    return null;
  }

  /** Gives a link or an image its destination. One that leads nowhere is replaced by its text. */
  private static void redirect(Node node, @Nullable String destination, Consumer<String> setter) {
    if (destination != null) {
      setter.accept(destination);
      return;
    }
    while (node.getFirstChild() != null) {
      node.insertBefore(node.getFirstChild());
    }
    node.unlink();
  }

  private static Node parse(Path file) throws IOException {
    return GitHubMarkdown.parse(FileTexts.read(file));
  }

  private static String title(Node document, String fallback) {
    return descendants(document).stream()
        .filter(Heading.class::isInstance)
        .findFirst()
        .map(MarkdownPages::text)
        .orElse(fallback);
  }

  private static String text(Node heading) {
    return TextContentRenderer.builder()
        .build()
        .render(heading)
        .replaceAll(InlineHtml.COMMENT, "")
        .strip();
  }
}
