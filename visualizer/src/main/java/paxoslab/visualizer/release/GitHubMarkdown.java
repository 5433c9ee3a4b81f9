package paxoslab.visualizer.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.ext.footnotes.FootnotesExtension;
import org.commonmark.ext.gfm.strikethrough.StrikethroughExtension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.ext.task.list.items.TaskListItemsExtension;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Parses and renders GitHub's dialect of Markdown. */
final class GitHubMarkdown {
  private static final List<Extension> EXTENSIONS =
      List.of(
          AutolinkExtension.create(),
          FootnotesExtension.create(),
          HeadingAnchorExtension.create(),
          StrikethroughExtension.create(),
          TablesExtension.create(),
          TaskListItemsExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .extensions(EXTENSIONS)
          .sanitizeUrls(true)
          .attributeProviderFactory(_ -> (_, tag, attributes) -> makeAccessible(tag, attributes))
          .build();
  private static final List<String> ALERTS =
      List.of("Note", "Tip", "Important", "Warning", "Caution");

  private GitHubMarkdown() {}

  static Node parse(String source) {
    Node document = PARSER.parse(source);
    for (Node node : descendants(document)) {
      if (node instanceof BlockQuote && node.getFirstChild() instanceof Paragraph first) {
        titleAlert(first);
      }
    }
    return document;
  }

  /**
   * Renders a document. Embedded HTML is copied unchanged, so filter it with {@link InlineHtml}
   * first.
   */
  static String render(Node document) {
    return RENDERER.render(document);
  }

  private static void makeAccessible(String tag, Map<String, String> attributes) {
    if (tag.equals("pre") || tag.equals("table")) {
      // These scroll on a narrow screen, and the keyboard scrolls only what has the focus.
      attributes.put("tabindex", "0");
    } else if (tag.equals("input")) {
      attributes.put("aria-label", "Done");
    }
  }

  /** Replaces a marker such as {@code [!WARNING]} at the start of a quotation by a bold title. */
  private static void titleAlert(Paragraph first) {
    for (String kind : ALERTS) {
      if (first.getFirstChild() instanceof Text marker
          && marker.getLiteral().equalsIgnoreCase("[!" + kind + "]")) {
        Node title = new StrongEmphasis();
        title.appendChild(new Text(kind + ":"));
        marker.insertBefore(title);
        marker.unlink();
      }
    }
  }

  static List<Node> descendants(Node parent) {
    List<Node> all = new ArrayList<>();
    for (Node child = parent.getFirstChild(); child != null; child = child.getNext()) {
      all.add(child);
      all.addAll(descendants(child));
    }
    return all;
  }
}
