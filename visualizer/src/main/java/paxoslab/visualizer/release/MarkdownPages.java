package paxoslab.visualizer.release;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.FileTexts;

/**
 * Publishes the students' Markdown files as web pages, with every file that they link to. Each
 * keeps its place in the tree, so relative links stay valid.
 */
final class MarkdownPages {
  private static final String MARKDOWN = ".md";
  private static final String COMMENT = "<!--";

  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());

  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

  /** Markup in a handout stays text, so {@code List<String>} doesn't vanish. */
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder().extensions(EXTENSIONS).escapeHtml(true).sanitizeUrls(true).build();

  private final Path from;
  private final Path to;
  private final String siteTitle;
  private final Set<Path> published = new HashSet<>();

  /**
   * Prepares the pages.
   *
   * @param from the students' tree; no other file is read
   * @param to the site's folder
   */
  MarkdownPages(Path from, Path to) throws IOException {
    this.from = from.normalize();
    this.to = to;
    this.siteTitle = title(parse(from.resolve(Site.README)), "Paxos Lab");
  }

  /** The title of the students' README. */
  String siteTitle() {
    return siteTitle;
  }

  /** The path under which a file is published. */
  static String pageOf(String path) {
    return path.replaceFirst("\\.md$", ".html");
  }

  /** Publishes a file unless that is done, and returns its path in the site. */
  String publish(String path) throws IOException {
    Path file = from.resolve(path);
    if (published.add(file)) {
      Path target = to.resolve(pageOf(path));
      Files.createDirectories(target.getParent());
      if (path.endsWith(MARKDOWN)) {
        Files.writeString(target, page(file));
      } else {
        Files.copy(file, target);
      }
    }
    return pageOf(path);
  }

  private String page(Path file) throws IOException {
    Node document = parse(file);
    for (Node node : descendants(document)) {
      if (node instanceof Link link) {
        String destination = follow(file, link.getDestination());
        link.setDestination(destination);
        unwrapIfDead(link, destination);
      } else if (node instanceof Image image) {
        unwrapIfDead(image, follow(file, image.getDestination()));
      } else if (isComment(node)) {
        node.unlink();
      }
    }
    String top = "../".repeat(from.relativize(file).getNameCount() - 1);
    String body =
        "<nav>%s</nav>\n<main>\n%s</main>\n"
            .formatted(Html.link(top + Site.INDEX, siteTitle), RENDERER.render(document));
    return Html.page(title(document, siteTitle), top, body);
  }

  /** Publishes a link's target, and returns the link for the site; null if students lack it. */
  private @Nullable String follow(Path page, String destination) throws IOException {
    URI uri;
    try {
      uri = new URI(destination.replace(" ", "%20"));
    } catch (URISyntaxException e) {
      // Browsers accept more than Java does, but only an address on the web can be meant.
      return destination.contains("://") ? destination : null;
    }
    if (uri.isAbsolute() || uri.getAuthority() != null || uri.getPath().isEmpty()) {
      return destination;
    }
    Path target = page.resolveSibling(uri.getPath()).normalize();
    if (!target.startsWith(from) || !Files.isRegularFile(target)) {
      return null;
    }
    publish(from.relativize(target).toString().replace('\\', '/'));
    String fragment = uri.getRawFragment() == null ? "" : "#" + uri.getRawFragment();
    return pageOf(uri.getRawPath()) + fragment;
  }

  /** Replaces a link or an image that leads nowhere by its text. */
  private static void unwrapIfDead(Node node, @Nullable String destination) {
    if (destination == null) {
      while (node.getFirstChild() != null) {
        node.insertBefore(node.getFirstChild());
      }
      node.unlink();
    }
  }

  private static boolean isComment(Node node) {
    return (node instanceof HtmlBlock block
            && block.getLiteral().stripLeading().startsWith(COMMENT))
        || (node instanceof HtmlInline inline && inline.getLiteral().startsWith(COMMENT));
  }

  private static Node parse(Path file) throws IOException {
    return PARSER.parse(FileTexts.read(file));
  }

  private static String title(Node document, String otherwise) {
    return descendants(document).stream()
        .filter(Heading.class::isInstance)
        .findFirst()
        .map(heading -> TextContentRenderer.builder().build().render(heading).strip())
        .orElse(otherwise);
  }

  private static List<Node> descendants(Node parent) {
    List<Node> all = new ArrayList<>();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      all.add(child);
      all.addAll(descendants(child));
    }
    return all;
  }
}
