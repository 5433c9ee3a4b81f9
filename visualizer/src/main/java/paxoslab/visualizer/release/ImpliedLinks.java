package paxoslab.visualizer.release;

import static paxoslab.visualizer.release.GitHubMarkdown.descendants;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.Text;

/**
 * Adds the links that a page needs only on the site. The zip's reader types a command to open a
 * lecture, and finds a test in the editor.
 */
final class ImpliedLinks {
  /** A word with a digit. An id without one could be an ordinary word. */
  private static final Pattern POSSIBLE_ID = Pattern.compile("\\b[A-Za-z]+\\d\\w*");

  private ImpliedLinks() {}

  /** Links each command that opens a lecture. A block with only that command becomes a link. */
  static void addToLectures(
      Node document, List<Site.Lecture> lectures, Path studentsFolder, String pathToRoot) {
    Map<String, String> addressByCommand = new HashMap<>();
    for (Site.Lecture lecture : lectures) {
      String file = studentsFolder.relativize(lecture.file()).toString().replace('\\', '/');
      addressByCommand.put("./lab view " + file, pathToRoot + SiteHtml.url(lecture.page()));
    }
    for (Node node : descendants(document)) {
      if (node instanceof Code code && addressByCommand.containsKey(code.getLiteral())) {
        if (mayBeLinked(code)) {
          Link link = new Link(addressByCommand.get(code.getLiteral()), null);
          code.insertBefore(link);
          link.appendChild(code);
        }
      } else if (node instanceof FencedCodeBlock block) {
        String address = addressByCommand.get(block.getLiteral().strip());
        if (address != null) {
          Paragraph paragraph = new Paragraph();
          paragraph.appendChild(link(address, "Start this lecture"));
          block.insertBefore(paragraph);
          block.unlink();
        }
      }
    }
  }

  /** Links each id of one of these tests to its source. */
  static void addToTests(Node document, List<VisibleTest> tests, String pathToRoot) {
    Map<String, String> addressById = new HashMap<>();
    tests.forEach(test -> addressById.put(test.id(), pathToRoot + test.address()));
    for (Node node : descendants(document)) {
      if (node instanceof Text text && mayBeLinked(text)) {
        String literal = text.getLiteral();
        int done = 0;
        for (Matcher word = POSSIBLE_ID.matcher(literal); word.find(); ) {
          String address = addressById.get(word.group());
          if (address != null) {
            text.insertBefore(new Text(literal.substring(done, word.start())));
            text.insertBefore(link(address, word.group()));
            done = word.end();
          }
        }
        text.setLiteral(literal.substring(done));
      }
    }
  }

  /** Links don't nest, and the text after a tag may be in a link that the tag has opened. */
  private static boolean mayBeLinked(Node node) {
    return !(node.getPrevious() instanceof HtmlInline)
        && Stream.iterate(node, Objects::nonNull, Node::getParent)
            .noneMatch(outer ->
                outer instanceof Link || outer instanceof Image || outer instanceof Heading);
  }

  private static Link link(String address, String text) {
    Link link = new Link(address, null);
    link.appendChild(new Text(text));
    return link;
  }
}
