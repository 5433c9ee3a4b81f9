package paxoslab.visualizer.release;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.util.Markup;
import paxoslab.visualizer.release.SitePage.Landmark;

/**
 * Shows a source file. Each line has an address such as {@code #L12}, and each test one such as
 * {@code #D06}.
 *
 * @param path the file in the students' tree
 * @param tests the tests in it
 */
record SourcePage(String path, List<String> lines, List<VisibleTest> tests) {
  /** The style sheet writes the number, so that copied code doesn't include it. */
  private static final String LINE =
      "<span id=\"L%1$d\"><a href=\"#L%1$d\" tabindex=\"-1\" aria-hidden=\"true\"></a>%2$s\n</span>";

  static String nameOf(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  List<Landmark> landmarks() {
    List<Landmark> landmarks = new ArrayList<>();
    for (VisibleTest test :
        tests.stream().sorted(Comparator.comparing(VisibleTest::line)).toList()) {
      String summary = test.title().isEmpty() ? null : test.title();
      landmarks.add(new Landmark(SiteHtml.fragment(test.id()), 2, test.id(), summary));
    }
    return landmarks;
  }

  String html() {
    Map<Integer, List<VisibleTest>> testsByLine =
        tests.stream().collect(Collectors.groupingBy(this::firstLine));
    StringBuilder code = new StringBuilder();
    for (int number = 1; number <= lines.size(); number++) {
      for (VisibleTest test : testsByLine.getOrDefault(number, List.of())) {
        code.append("<i id=\"%s\"></i>".formatted(Markup.escape(test.id())));
      }
      code.append(LINE.formatted(number, Markup.escape(lines.get(number - 1))));
    }
    return """
    <h1>%s</h1>
    <p>The zip has this file as <code>%s</code>.</p>
    <pre class="source"><code>%s</code></pre>
    """
        .formatted(Markup.escape(nameOf(path)), Markup.escape(path), code);
  }

  /** A test begins with its comment and annotations, after the line that ends the code before. */
  private int firstLine(VisibleTest test) {
    int number = test.line();
    while (number > 1 && !lines.get(number - 2).matches("\\s*|[^*/]*[;{}]\\s*")) {
      number--;
    }
    return number;
  }
}
