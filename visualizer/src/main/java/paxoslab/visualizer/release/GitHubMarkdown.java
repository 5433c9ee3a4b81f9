package paxoslab.visualizer.release;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.ext.footnotes.FootnotesExtension;
import org.commonmark.ext.gfm.strikethrough.StrikethroughExtension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.ext.task.list.items.TaskListItemsExtension;
import org.commonmark.node.Block;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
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
          StrikethroughExtension.create(),
          TablesExtension.create(),
          TaskListItemsExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

  /** The characters in a table's row that a phone can show in columns. */
  private static final int MAX_NARROW_ROW = 60;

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
    Map<Node, String> ids = headingIds(document);
    return HtmlRenderer.builder()
        .extensions(EXTENSIONS)
        .sanitizeUrls(true)
        .attributeProviderFactory(_ ->
            (node, tag, attributes) -> {
              if (ids.containsKey(node)) {
                attributes.put("id", ids.get(node));
              }
              makeAccessible(tag, attributes);
              prepareTableForPhones(node, attributes);
            })
        .build()
        .render(document);
  }

  /** The id of each heading, as on GitHub. */
  static Map<Node, String> headingIds(Node document) {
    IdGenerator generator = IdGenerator.builder().build();
    Map<Node, String> ids = new HashMap<>();
    for (Node node : descendants(document)) {
      if (node instanceof Heading) {
        String words =
            descendants(node).stream()
                .filter(part -> part instanceof Text || part instanceof Code)
                .map(GitHubMarkdown::literal)
                .collect(Collectors.joining());
        ids.put(node, generator.generateId(words.strip()));
      }
    }
    return ids;
  }

  /** The text that a reader sees, on one line. Call it before the node's HTML is filtered. */
  static String text(Node node) {
    return Stream.concat(Stream.of(node), descendants(node).stream())
        .map(GitHubMarkdown::literal)
        .collect(Collectors.joining())
        .replaceAll("\\s+", " ")
        .strip();
  }

  private static String literal(Node node) {
    return switch (node) {
      case Text text -> text.getLiteral();
      case Code code -> code.getLiteral();
      case HtmlInline html -> InlineHtml.text(html.getLiteral());
      case HtmlBlock html -> " " + InlineHtml.text(html.getLiteral());
      case FencedCodeBlock code -> " " + code.getLiteral();
      case IndentedCodeBlock code -> " " + code.getLiteral();
      case Block _, TableCell _, SoftLineBreak _, HardLineBreak _ -> " ";
      default -> "";
    };
  }

  /** A phone shows a wide table's cells below each other, each with its column's heading. */
  private static void prepareTableForPhones(Node node, Map<String, String> attributes) {
    if (node instanceof TableBlock) {
      boolean isWide =
          descendants(node).stream()
              .anyMatch(row -> row instanceof TableRow && text(row).length() > MAX_NARROW_ROW);
      if (isWide) {
        attributes.put("class", "wide");
      }
    } else if (node instanceof TableCell cell && !cell.isHeader()) {
      Node table = cell.getParent().getParent().getParent();
      Node heading = table.getFirstChild().getFirstChild().getFirstChild();
      for (Node left = cell.getPrevious(); left != null; left = left.getPrevious()) {
        heading = heading.getNext();
      }
      attributes.put("data-column", text(heading));
    }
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
