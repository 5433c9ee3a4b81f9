package paxoslab.gradebook;

/** Builds an HTML table whose last column holds numbers. The caller must escape the cells. */
final class HtmlTable {
  private final StringBuilder out = new StringBuilder();

  HtmlTable(String cssClass, String... headings) {
    out.append("<table class=\"").append(cssClass).append("\">\n");
    if (headings.length > 0) {
      addRow("th scope=\"col\"", headings);
    }
  }

  void addRow(String... cells) {
    addRow("td", cells);
  }

  private void addRow(String element, String... cells) {
    String closingTag = "</" + element.substring(0, 2) + ">";
    out.append("<tr>");
    for (int i = 0; i < cells.length; i++) {
      String classAttribute = i == cells.length - 1 ? " class=\"points\"" : "";
      out.append('<')
          .append(element)
          .append(classAttribute)
          .append('>')
          .append(cells[i])
          .append(closingTag);
    }
    out.append("</tr>\n");
  }

  /** Adds a heading row for the rows that follow. */
  void addGroupHeading(String text, String points) {
    out.append(
        """
        <tr class="topic"><th scope="rowgroup" colspan="2">%s</th><td class="points">%s</td></tr>
        """
            .formatted(GradeHtml.escape(text), GradeHtml.escape(points)));
  }

  String html() {
    return out + "</table>\n";
  }

  /** A horizontal bar whose length is proportional to {@code count / max}. */
  static String bar(long count, long max) {
    long permille = max == 0 ? 0 : 1000 * count / max;
    return "<span class=\"bar\" style=\"--w:%d.%d%%\"></span>"
        .formatted(permille / 10, permille % 10);
  }

  /** A cell's text with an optional line in small print below it. Both are escaped. */
  static String withSubtitle(String text, String subtitle) {
    return GradeHtml.escape(text)
        + (subtitle.isEmpty() ? "" : "<small>" + GradeHtml.escape(subtitle) + "</small>");
  }
}
