package paxoslab.gradebook;

/** Builds an HTML table whose last column holds numbers. The caller must escape the cells. */
final class HtmlTable {
  private final StringBuilder out = new StringBuilder();

  HtmlTable(String kind, String... heads) {
    out.append("<table class=\"").append(kind).append("\">\n");
    if (heads.length > 0) {
      row("th scope=\"col\"", heads);
    }
  }

  void row(String... cells) {
    row("td", cells);
  }

  private void row(String element, String... cells) {
    String end = "</" + element.substring(0, 2) + ">";
    out.append("<tr>");
    for (int i = 0; i < cells.length; i++) {
      String kind = i == cells.length - 1 ? " class=\"points\"" : "";
      out.append('<').append(element).append(kind).append('>').append(cells[i]).append(end);
    }
    out.append("</tr>\n");
  }

  /** Adds a heading row for the rows that follow. */
  void head(String text, String last) {
    out.append(
        """
        <tr class="topic"><th scope="rowgroup" colspan="2">%s</th><td class="points">%s</td></tr>
        """
            .formatted(Html.text(text), Html.text(last)));
  }

  String html() {
    return out + "</table>\n";
  }

  static String bar(long count, long of) {
    long permille = of == 0 ? 0 : 1000 * count / of;
    return "<span class=\"bar\" style=\"--w:%d.%d%%\"></span>"
        .formatted(permille / 10, permille % 10);
  }

  static String two(String text, String below) {
    return Html.text(text) + (below.isEmpty() ? "" : "<small>" + Html.text(below) + "</small>");
  }
}
