package paxoslab.visualizer.release;

import static paxoslab.visualizer.release.GitHubMarkdown.descendants;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.FileTexts;
import paxoslab.util.Markup;
import paxoslab.visualizer.release.SearchIndex.Entry;
import paxoslab.visualizer.release.SearchIndex.Kind;
import paxoslab.visualizer.release.Site.Chapter;
import paxoslab.visualizer.release.SitePage.Landmark;

/**
 * Publishes the students' Markdown files as web pages, with every file that they link to, and adds
 * them to the search. Each keeps its place in the tree, so relative links stay valid.
 */
final class MarkdownPages {
  private static final String GALLERY = "gallery/README.md";

  /** A section of a handout. Its address is relative to the site's folder. */
  record SectionLink(String title, String address) {}

  private final Path studentsFolder;
  private final Path siteFolder;
  private final String siteTitle;
  private final SiteContents contents;
  private final List<Site.Lecture> lectures;
  private final SearchIndex index;
  private final Set<Path> published = new HashSet<>();
  private final Map<Site.Lecture, SectionLink> sectionByLecture = new HashMap<>();

  /**
   * Prepares the pages.
   *
   * @param studentsFolder the students' tree; no other file is read
   * @param siteFolder the site's folder
   * @param contents the labs. A link to the trace of one of their lectures, or to its section in a
   *     gallery's README, is redirected to the lecture's page
   */
  MarkdownPages(Path studentsFolder, Path siteFolder, SiteContents contents, SearchIndex index)
      throws IOException {
    this.contents = contents;
    this.lectures = contents.lectures();
    this.index = index;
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
    return isSource(path) ? path + ".html" : path.replaceFirst("\\.md$", ".html");
  }

  /** True for Java, and for a text such as {@code LICENSE}, which a browser would download. */
  private static boolean isSource(String path) {
    return path.endsWith(".java") || SourcePage.nameOf(path).matches("[A-Z]+");
  }

  /**
   * The section that a lecture is about, once its lab's handout is published. It is the last one
   * that links to the lecture, because a handout's start only says where to begin.
   */
  @Nullable SectionLink sectionOf(Site.Lecture lecture) {
    return sectionByLecture.get(lecture);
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
        Files.writeString(target, markdownPage(path).html(siteTitle));
      } else if (isSource(path)) {
        Files.writeString(target, sourcePage(path).html(siteTitle));
      } else {
        Files.copy(file, target);
      }
    }
  }

  private SitePage sourcePage(String path) throws IOException {
    List<String> lines = FileTexts.read(studentsFolder.resolve(path)).lines().toList();
    SourcePage source = new SourcePage(path, lines, contents.testsIn(path));
    Chapter chapter = contents.chapterOf(path);
    String name = SourcePage.nameOf(path);
    index.add(
        new Entry(
            Kind.SOURCE,
            SiteHtml.url(pageOf(path)),
            chapter == null ? null : chapter.lab().name(),
            chapter == null ? siteTitle : chapter.lab().title(),
            name,
            /* summary= */ null,
            path));
    return new SitePage(pageOf(path), name, chapter, source.landmarks(), source.html());
  }

  /** Converts a Markdown file to HTML, and publishes every file that it links to. */
  private SitePage markdownPage(String path) throws IOException {
    Path file = studentsFolder.resolve(path);
    Node document = parse(file);
    Chapter chapter = contents.chapterOf(path);
    String title = pageTitle(path, document, chapter);
    List<PageSection> sections = PageSection.of(document);
    List<Landmark> landmarks = new ArrayList<>();
    for (PageSection section : sections) {
      if (section.level() == 2 || section.level() == 3) {
        landmarks.add(
            new Landmark(
                section.fragment(), section.level(), section.title(title), section.summary()));
      }
      // A gallery only lists lectures, which have their own entries.
      if (!path.endsWith(GALLERY)) {
        index.add(entry(path, title, chapter, section));
      }
    }
    redirectLinks(file, document);
    ImpliedLinks.addToLectures(document, lectures, studentsFolder, pathToRoot(file));
    if (chapter != null && chapter.lab().handout().equals(path)) {
      ImpliedLinks.addToTests(document, chapter.tests(), pathToRoot(file));
      findSectionsOfLectures(chapter, sections, title);
    }
    return new SitePage(pageOf(path), title, chapter, landmarks, GitHubMarkdown.render(document));
  }

  /** The first heading, or the file's name if that heading is only the course's title. */
  private String pageTitle(String path, Node document, @Nullable Chapter chapter) {
    String heading = title(document, siteTitle);
    if (heading.equals(siteTitle)) {
      String name = SourcePage.nameOf(path).replaceFirst("\\.md$", "");
      return name.replaceFirst("^handout$", "Main handout");
    }
    return chapter != null && path.endsWith(GALLERY) && !heading.contains(chapter.lab().title())
        ? chapter.lab().title() + ": " + heading
        : heading;
  }

  private static Entry entry(
      String path, String pageTitle, @Nullable Chapter chapter, PageSection section) {
    boolean isRule = section.summary() != null && SourcePage.nameOf(path).equals(Site.RULES);
    return new Entry(
        isRule ? Kind.RULE : Kind.HANDOUT,
        SiteHtml.url(pageOf(path)) + section.fragment(),
        chapter == null ? null : chapter.lab().name(),
        isRule && chapter != null ? chapter.lab().title() : pageTitle,
        section.title(pageTitle),
        section.summary(),
        section.body());
  }

  private void findSectionsOfLectures(Chapter chapter, List<PageSection> sections, String title) {
    String handout = pageOf(chapter.lab().handout());
    for (Site.Lecture lecture : chapter.lectures()) {
      String address = SiteHtml.pathToRoot(handout) + SiteHtml.url(lecture.page());
      sections.reversed().stream()
          .filter(section ->
              section
                  .nodes()
                  .anyMatch(node ->
                      node instanceof Link link && link.getDestination().startsWith(address)))
          .map(section ->
              new SectionLink(section.title(title), SiteHtml.url(handout) + section.fragment()))
          .findFirst()
          .ifPresent(section -> sectionByLecture.put(lecture, section));
    }
  }

  private void redirectLinks(Path file, Node document) throws IOException {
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
    if (section == null || !page.endsWith(GALLERY)) {
      return null;
    }
    Node document = parse(page);
    Map<Node, String> ids = GitHubMarkdown.headingIds(document);
    boolean inSection = false;
    for (Node node : descendants(document)) {
      if (node instanceof Heading) {
        inSection = section.equals(ids.get(node));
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
        .map(GitHubMarkdown::text)
        .orElse(fallback);
  }
}
