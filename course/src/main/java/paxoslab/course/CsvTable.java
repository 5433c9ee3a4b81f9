package paxoslab.course;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.apache.commons.csv.CSVFormat;

/**
 * Builds a CSV file. Names come from students, so a cell that a spreadsheet would read as a formula
 * gets a leading apostrophe, which marks it as text (OWASP, CSV injection). A lone sign, which
 * learning platforms write for "none", is not a formula.
 */
public final class CsvTable {
  private static final String FORMULA_STARTS = "=+-@\t\r\n";

  /** The byte order mark, without which Excel assumes a legacy encoding. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final StringBuilder text = new StringBuilder();

  public CsvTable row(List<String> cells) {
    return row(cells, _ -> false);
  }

  /**
   * Adds a row.
   *
   * @param trusted true for a column that only staff write, which is not escaped
   */
  public CsvTable row(List<String> cells, IntPredicate trusted) {
    List<String> safe = new ArrayList<>(cells);
    for (int i = 0; i < safe.size(); i++) {
      safe.set(i, trusted.test(i) ? cells.get(i) : escapeCell(cells.get(i)));
    }
    text.append(CSVFormat.RFC4180.format(safe.toArray())).append("\r\n");
    return this;
  }

  /** Escapes a formula, and replaces null characters, which end the cell in some readers. */
  public static String escapeCell(String cell) {
    String clean = cell.replace('\0', ' ');
    String unindented = clean.stripLeading();
    boolean isFormula =
        clean.strip().length() > 1
            && (FORMULA_STARTS.indexOf(clean.charAt(0)) >= 0
                || FORMULA_STARTS.indexOf(unindented.charAt(0)) >= 0);
    return isFormula ? "'" + clean : clean;
  }

  public String text() {
    return text.toString();
  }

  public byte[] bytes() {
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** The file with a byte order mark, for opening in Excel. */
  public byte[] bytesForExcel() {
    return (BYTE_ORDER_MARK + text).getBytes(StandardCharsets.UTF_8);
  }
}
