package paxoslab.course;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.function.UnaryOperator;
import paxoslab.course.RosterTable.Row;

/**
 * Records where a student's dates came from and which were unreadable. Strings that don't apply are
 * empty.
 *
 * @param isExtension true if the due date is from a learning platform and applies only if it is
 *     later than the course's
 * @param unreadableTime the location and text of an unreadable submission time
 * @param unreadableDue the location and text of an unreadable due date
 * @param platformTime the submission time as a platform gave it; empty for a time from the staff
 * @param lacksZone true if the platform wrote its dates without an offset
 */
public record DateNotes(
    boolean isExtension,
    @SerializedName("unreadTime") String unreadableTime,
    @SerializedName("unreadDue") String unreadableDue,
    @SerializedName("delivered") String platformTime,
    boolean lacksZone) {
  public static final DateNotes NONE = new DateNotes(false, "", "", "", false);

  /** The columns that hold these notes in a results folder's saved roster. */
  public static final List<String> COLUMNS =
      List.of("is_extension", "unread_time", "unread_due", "delivered");

  /** Describes a cell's location and content for a message to the staff. */
  public static String describeCell(RosterTable table, Row row, int column) {
    String cell = row.cells().get(column).strip();
    return "%s:%d: \"%s\" in the column \"%s\"%s"
        .formatted(
            table.file().replaceFirst(".*[/\\\\]", ""),
            row.line(),
            cell,
            table.header().get(column),
            DateColumn.describeAmbiguity(cell).map(" is "::concat).orElse(""));
  }

  public static DateNotes read(UnaryOperator<String> cellOfColumn) {
    List<String> cells = COLUMNS.stream().map(cellOfColumn).toList();
    return new DateNotes(
        Boolean.parseBoolean(cells.get(0)),
        cells.get(1),
        cells.get(2),
        cells.get(3),
        /* lacksZone= */ false);
  }

  public List<String> cells() {
    return List.of(String.valueOf(isExtension), unreadableTime, unreadableDue, platformTime);
  }
}
