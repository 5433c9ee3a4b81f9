package paxoslab.visualizer.release;

import static paxoslab.visualizer.release.GitHubMarkdown.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.jspecify.annotations.Nullable;

/**
 * A heading of a Markdown page, with the blocks up to the next heading.
 *
 * @param heading null for the text before the first one
 * @param fragment the end of its address, with "#"; empty without a heading
 */
record PageSection(@Nullable Heading heading, String fragment, List<Node> blocks) {
  static List<PageSection> of(Node document) {
    Map<Node, String> ids = GitHubMarkdown.headingIds(document);
    List<PageSection> sections = new ArrayList<>();
    for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
      if (block instanceof Heading heading) {
        sections.add(new PageSection(heading, "#" + ids.get(heading), new ArrayList<>()));
      } else {
        if (sections.isEmpty()) {
          sections.add(new PageSection(/* heading= */ null, "", new ArrayList<>()));
        }
        sections.getLast().blocks.add(block);
      }
    }
    return sections;
  }

  /** The heading's level, from 1. Text before the first heading belongs to the page's title. */
  int level() {
    return heading == null ? 1 : heading.getLevel();
  }

  String title(String pageTitle) {
    return heading == null ? pageTitle : text(heading);
  }

  /** Its first paragraph if that is all bold, as a rule's sentence is. */
  @Nullable String summary() {
    boolean hasSummary =
        !blocks.isEmpty()
            && blocks.getFirst() instanceof Paragraph first
            && first.getFirstChild() instanceof StrongEmphasis bold
            && bold.getNext() == null;
    return hasSummary ? text(blocks.getFirst()) : null;
  }

  /** Its text after the summary. */
  String body() {
    return blocks.stream()
        .skip(summary() == null ? 0 : 1)
        .map(GitHubMarkdown::text)
        .collect(Collectors.joining(" "));
  }

  Stream<Node> nodes() {
    return blocks.stream()
        .flatMap(
            block -> Stream.concat(Stream.of(block), GitHubMarkdown.descendants(block).stream()));
  }
}
