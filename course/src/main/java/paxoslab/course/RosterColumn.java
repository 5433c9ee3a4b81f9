package paxoslab.course;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.intake.Intake;

/** The columns of a roster, with the names that learning platforms give them. */
public enum RosterColumn {
  SUBMISSION("submission", "submission id"),
  NAME("name", "full name", "student", "student name", "vollständiger name"),
  FIRST_NAME("first name", "vorname"),
  LAST_NAME("last name", "surname", "nachname"),
  EMAIL("email", "email address", "mail", "e-mail-adresse"),
  ID("id", "identifier", "canvas user id"),
  SIS_ID("sis_id", "sis user id", "sid", "student id", "student number", "org defined id"),
  LOGIN(
      "login",
      "login id",
      "sis login id",
      "display id",
      "username",
      "user name",
      "github username"),
  SECTION("section", "sections"),
  /** The group that a student submitted with, as the platform names it. */
  GROUP("group", "group name"),
  SUBMITTED("submitted", "submission time", "submission date"),
  DUE("due", "due date"),
  LATE_DAYS("late_days"),
  REPLY_TO("reply_to");

  /** A holder class, because the enum constants need the pattern before static fields are set. */
  private static final class Patterns {
    static final Pattern NOT_ALPHANUMERIC = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]");
  }

  private final List<String> names;

  RosterColumn(String... names) {
    this.names = Stream.of(names).map(RosterColumn::normalize).toList();
  }

  public static Optional<RosterColumn> forHeader(String name) {
    String normalized = normalize(name);
    return Stream.of(values()).filter(column -> column.names.contains(normalized)).findFirst();
  }

  /** The index of this column in a header; -1 if it isn't there. */
  public int indexIn(List<String> header) {
    for (int index = 0; index < header.size(); index++) {
      if (names.contains(normalize(header.get(index)))) {
        return index;
      }
    }
    return -1;
  }

  /** Normalizes text for comparison, keeping only its case-folded letters and digits. */
  public static String normalize(String text) {
    String lower = foldCase(Normalizer.normalize(text, Normalizer.Form.NFKC));
    return Patterns.NOT_ALPHANUMERIC.matcher(lower).replaceAll("");
  }

  /**
   * Folds case. Lower-casing alone would distinguish Strauß from STRAUSS, Yılmaz from YILMAZ, İnci
   * from inci, and a final sigma from any other.
   */
  public static String foldCase(String text) {
    return Intake.foldCase(text.toLowerCase(Locale.ROOT)).replace('ς', 'σ').replace("i\u0307", "i");
  }

  public static boolean isKnownHeader(String name) {
    return forHeader(name).isPresent();
  }
}
