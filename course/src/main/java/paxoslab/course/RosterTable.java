package paxoslab.course;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import paxoslab.util.TextDecoder;

/**
 * Reads a CSV table as spreadsheets and learning platforms save it: in Unicode, with commas,
 * semicolons or tabs, with empty rows, or with a title above the header.
 *
 * @param file the file's name, for messages
 * @param rows the non-empty rows below the header
 */
public record RosterTable(String file, List<String> header, List<Row> rows) {
  private static final char[] SEPARATORS = {',', ';', '\t'};

  /** The header must be within this many rows from the top. */
  private static final int MAX_HEADER_ROW = 10;

  /** In choosing the header, a known column name counts as much as this many filled cells. */
  private static final int KNOWN_NAME_WEIGHT = 100;

  /**
   * One row.
   *
   * @param line the number of its last line in the file
   * @param cells as many as the header has
   */
  public record Row(long line, List<String> cells) {}

  /** A row's cell in the named column; empty if there is no such column. */
  public String cell(Row row, String column) {
    int index = header.indexOf(column);
    return index < 0 ? "" : row.cells.get(index).strip();
  }

  /** The file and line of a row, for messages. */
  public String location(Row row) {
    return file + ":" + row.line;
  }

  /** This table with its columns renamed. */
  public RosterTable withHeader(UnaryOperator<String> rename) {
    return new RosterTable(file, header.stream().map(rename).toList(), rows);
  }

  /**
   * Reads a table that a program wrote, ignoring cells beyond the last column.
   *
   * @param isColumnName recognizes column names. The header is the first row with the most known
   *     names, or else with the most filled cells
   */
  public static RosterTable read(Path file, Predicate<String> isColumnName) throws IOException {
    return read(file.toString(), Files.readAllBytes(file), isColumnName);
  }

  public static RosterTable read(String file, byte[] bytes, Predicate<String> isColumnName) {
    return parse(file, bytes, isColumnName).rectangular();
  }

  /**
   * Reads a table that people edit. A separator typed inside a value shifts all later cells, so a
   * row with more cells than the header is rejected.
   */
  public static RosterTable readHandEdited(Path file, Predicate<String> isColumnName)
      throws IOException {
    RosterTable table = parse(file.toString(), Files.readAllBytes(file), isColumnName);
    int columns = table.header.size();
    if (!table.hasTrailingSeparators()) {
      for (Row row : table.rows) {
        if (row.cells.size() > columns) {
          String cells = String.join("|", row.cells).replaceAll("\\R", " ");
          throw new CourseException(
              ("%s:%d: %d cells for %d columns in '%s'; remove the surplus, or put a value that contains"
                      + " the separator in quotes, as in \"-2,5\"")
                  .formatted(file, row.line, row.cells.size(), columns, cells));
        }
      }
    }
    return table.rectangular();
  }

  /**
   * True if all rows end with the same number of empty extra cells, as some programs write them. A
   * space after a separator suggests a split value instead, such as "Lovelace, Ada".
   */
  private boolean hasTrailingSeparators() {
    return rows.stream()
        .map(Row::cells)
        .allMatch(cells ->
            cells.size() == rows.getFirst().cells.size()
                && cells.stream().skip(header.size()).allMatch(String::isEmpty)
                && cells.stream().noneMatch(cell -> cell.startsWith(" ")));
  }

  /**
   * Finds the separator and the header. Rows keep the number of cells that they have in the file.
   */
  private static RosterTable parse(String file, byte[] bytes, Predicate<String> isColumnName) {
    if (bytes.length > 1 && bytes[0] == 'P' && bytes[1] == 'K') {
      throw new CourseException(file + ": a spreadsheet or a zip; save the table as CSV");
    }
    String text = decode(file, bytes);
    List<Row> rowsFromHeader = List.of();
    long bestScore = 0;
    String problem = "an empty table";
    for (char separator : SEPARATORS) {
      try {
        List<Row> rows = parseRows(text, separator);
        for (int i = 0; i < Math.min(MAX_HEADER_ROW, rows.size()); i++) {
          List<String> cells = rows.get(i).cells;
          long filled = cells.stream().filter(cell -> !cell.isBlank()).count();
          long score = KNOWN_NAME_WEIGHT * cells.stream().filter(isColumnName).count() + filled;
          if (score > bestScore) {
            rowsFromHeader = rows.subList(i, rows.size());
            bestScore = score;
          }
        }
      } catch (IOException | UncheckedIOException | IllegalStateException e) {
        problem = "not a CSV file: " + e.getMessage();
      }
    }
    if (rowsFromHeader.isEmpty()) {
      throw new CourseException(file + ": " + problem);
    }
    return new RosterTable(
        file, rowsFromHeader.getFirst().cells, rowsFromHeader.subList(1, rowsFromHeader.size()));
  }

  private static String decode(String file, byte[] bytes) {
    String problem = file + ": not in UTF-8, so its letters are unclear; save it as \"CSV UTF-8\"";
    try {
      String text = TextDecoder.decodeStrictly(bytes);
      // UTF-16 without its mark can be valid UTF-8.
      if (text.contains("\0")) {
        throw new CourseException(problem);
      }
      return text;
    } catch (CharacterCodingException _) {
      throw new CourseException(problem);
    }
  }

  /** Pads or cuts each row to the last named column. */
  private RosterTable rectangular() {
    List<String> names = new ArrayList<>(header);
    names.replaceAll(String::strip);
    while (names.getLast().isEmpty()) {
      // Spreadsheets write trailing separators for empty columns.
      names.remove(names.size() - 1);
    }
    List<Row> fitted = new ArrayList<>();
    for (Row row : rows) {
      List<String> cells = new ArrayList<>(row.cells);
      cells.addAll(Collections.nCopies(names.size(), ""));
      fitted.add(new Row(row.line, List.copyOf(cells.subList(0, names.size()))));
    }
    return new RosterTable(file, List.copyOf(names), fitted);
  }

  private static List<Row> parseRows(String text, char separator) throws IOException {
    CSVFormat format =
        CSVFormat.DEFAULT.builder().setDelimiter(separator).setIgnoreEmptyLines(true).get();
    List<Row> rows = new ArrayList<>();
    try (CSVParser parser = CSVParser.parse(text, format)) {
      for (CSVRecord record : parser) {
        // A table that was copied from a page or a chat may keep its code fence.
        boolean isFence = record.size() == 1 && record.get(0).startsWith("```");
        if (!isFence && !record.stream().allMatch(String::isBlank)) {
          rows.add(new Row(parser.getCurrentLineNumber(), record.toList()));
        }
      }
    }
    return rows;
  }
}
