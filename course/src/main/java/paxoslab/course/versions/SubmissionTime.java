package paxoslab.course.versions;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.DateNotes;
import paxoslab.course.StudentDetails;

/**
 * Everything that was stated about when a version was submitted, oldest first. No statement is ever
 * changed or removed; {@link #value} computes the time that counts.
 */
record SubmissionTime(List<Statement> statements) {
  static final SubmissionTime UNKNOWN = new SubmissionTime(List.of());

  /**
   * What one source said. It supersedes the earlier statements of that source.
   *
   * @param time null if it is unreadable, or if the staff emptied the cell
   * @param unreadable the location and text of an unreadable time
   * @param platformZone the course's time zone when a platform's time was read; null for a time
   *     from the staff
   * @param table the file name of the staff's table; empty for a platform, or if an earlier release
   *     didn't record it
   */
  record Statement(
      @Nullable Instant time,
      @Nullable String unreadable,
      @Nullable String platformZone,
      String table) {
    static Statement byStaff(@Nullable Instant time, String table) {
      return new Statement(time, null, null, table);
    }

    static Statement byPlatform(Instant time, CourseZone zone) {
      return new Statement(time, null, Objects.toString(zone.zoneId(), "unnamed"), "");
    }

    boolean isFromStaff() {
      return platformZone == null && unreadable == null;
    }
  }

  /**
   * The earliest time that the platform gives in a team's rows or entries, and the earliest from
   * the staff.
   */
  static SubmissionTime statedIn(
      List<? extends StudentDetails> sources, String table, CourseZone zone) {
    List<Statement> all = new ArrayList<>();
    for (StudentDetails source : sources) {
      DateNotes notes = source.dateNotes();
      Instant time = source.submitted();
      if (!notes.unreadableTime().isEmpty()) {
        all.add(new Statement(null, notes.unreadableTime(), null, ""));
      } else if (time != null) {
        all.add(
            notes.platformTime().isEmpty()
                ? Statement.byStaff(time, table)
                : Statement.byPlatform(time, zone));
      }
    }
    all.sort(
        Comparator.comparing(statement -> Objects.requireNonNullElse(statement.time, Instant.MAX)));
    return new SubmissionTime(
        Stream.concat(
                all.stream().filter(statement -> !statement.isFromStaff()).limit(1),
                all.stream().filter(Statement::isFromStaff).limit(1))
            .toList());
  }

  /** The staff's last statement that they haven't withdrawn, or else the platform's last. */
  Optional<Statement> effective() {
    Statement platform = null;
    Set<String> seenTables = new HashSet<>();
    for (int i = statements.size() - 1; i >= 0; i--) {
      Statement statement = statements.get(i);
      if (statement.isFromStaff() && seenTables.add(statement.table) && statement.time != null) {
        return Optional.of(statement);
      }
      if (!statement.isFromStaff() && platform == null) {
        platform = statement;
      }
    }
    return Optional.ofNullable(platform);
  }

  @Nullable Instant value() {
    return effective().map(Statement::time).orElse(null);
  }

  @Nullable String unreadable() {
    return effective().map(Statement::unreadable).orElse(null);
  }

  /** The time that came with the files. */
  @Nullable Instant original() {
    return statements.stream()
        .flatMap(statement -> Stream.ofNullable(statement.time))
        .findFirst()
        .orElse(null);
  }

  boolean isKnown() {
    return value() != null;
  }

  boolean isUnreadable() {
    return unreadable() != null;
  }

  boolean isFromStaff() {
    return effective().filter(Statement::isFromStaff).isPresent();
  }

  boolean wasStated(@Nullable Instant time) {
    return time != null && statements.stream().anyMatch(statement -> time.equals(statement.time));
  }

  /** True if both describe the same upload, before or after a correction. */
  boolean matches(SubmissionTime other) {
    return other.statements.stream().anyMatch(statement -> wasStated(statement.time));
  }

  Optional<Statement> lastFrom(String table) {
    return statements.stream()
        .filter(statement -> statement.isFromStaff() && statement.table.equals(table))
        .reduce((earlier, later) -> later);
  }

  boolean wasCorrectedBy(String table) {
    return lastFrom(table).isPresent() && !statements.get(0).table.equals(table);
  }

  SubmissionTime orElse(SubmissionTime fallback) {
    return effective().isPresent() ? this : fallback;
  }

  SubmissionTime with(Statement statement) {
    return insert(statements.size(), statement);
  }

  /** Adds a statement that only confirms the original time, and so overrides no correction. */
  SubmissionTime confirmedBy(Statement statement) {
    return insert(1, statement);
  }

  private SubmissionTime insert(int index, Statement statement) {
    List<Statement> longer = new ArrayList<>(statements);
    longer.add(index, statement);
    return new SubmissionTime(longer);
  }

  /** This time after a table has withdrawn its statement, if it made one. */
  SubmissionTime withdrawnBy(String table) {
    return lastFrom(table).map(Statement::time).isPresent()
        ? with(Statement.byStaff(null, table))
        : this;
  }

  /** The time that counts, with the table that it is from. */
  String describe(CourseZone zone) {
    Instant time = value();
    String table = effective().map(Statement::table).orElse("");
    if (time == null) {
      return "no time";
    }
    return zone.format(time) + (table.isEmpty() ? "" : ", from " + table);
  }
}
