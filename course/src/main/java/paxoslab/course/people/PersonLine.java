package paxoslab.course.people;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;

/**
 * One mention of a person: a row in a table or a name in a download. Unknown strings are empty.
 *
 * @param isRow true for a table row, false for a name in a download
 * @param id the id in the learning platform's table
 * @param number the person's number in the submission's name
 * @param isLasting true if the platform keeps these numbers for the whole term; Moodle assigns new
 *     ones in each assignment
 * @param folder the name of the line's submission, which may reveal who made it
 * @param groups cells of the row, one of which may be the name of the person's group
 * @param isStaffsId true if the id comes from a table that the staff wrote
 */
record PersonLine(
    boolean isRow,
    String name,
    String email,
    String id,
    String number,
    boolean isLasting,
    String sisId,
    String login,
    String section,
    String folder,
    List<String> groups,
    boolean isStaffsId) {
  private static final Pattern NUMBERED = Pattern.compile("(.+)_(\\d{3,})", Pattern.DOTALL);

  /** An id such as u1234, whose letters are part of it, unlike the word in "Participant 17". */
  private static final Pattern LETTERED = Pattern.compile("[^\\s/\\d]*\\p{L}[^\\s/\\d]*\\d.*");

  /** The kinds of identifiers that are unique to a person. */
  enum Kind {
    ID,
    SIS_ID,
    LOGIN,
    EMAIL
  }

  /** An id, login or email. */
  record Key(Kind kind, String text) {}

  /**
   * Creates a line from a table row.
   *
   * @param isLasting true if the table's ids are the same in all labs
   */
  static PersonLine row(RosterEntry row, boolean isLasting) {
    Student is = row.student();
    Matcher numbered = NUMBERED.matcher(is.submission());
    boolean isNumbered = numbered.matches() && PersonName.alike(numbered.group(1), is.name());
    return new PersonLine(
        true,
        is.isNameless() ? "" : is.name(),
        is.email(),
        is.id(),
        isNumbered ? numbered.group(2) : "",
        isLasting,
        is.sisId(),
        is.login(),
        is.section(),
        is.submission(),
        row.groups().stream().filter(group -> !group.isBlank()).toList(),
        false);
  }

  /** This line, marked as coming from a table that the staff wrote. */
  PersonLine fromStaffTable() {
    return new PersonLine(
        isRow,
        name,
        email,
        id,
        number,
        isLasting,
        sisId,
        login,
        section,
        folder,
        groups,
        id.matches("\\d+"));
  }

  /** Creates a line from a student named in a download. */
  static PersonLine handedIn(Student is) {
    boolean isMoodles = is.isFromMoodle();
    Matcher numbered = NUMBERED.matcher(is.submission());
    // Brightspace's id appears in no table, but it is in the file names of every lab.
    boolean isInNames = is.isUnknown() && !is.isNameless() && numbered.matches();
    String number = "";
    if (isMoodles) {
      number = is.number();
    } else if (isInNames) {
      number = numbered.group(2);
    }
    return new PersonLine(
        false,
        is.isNameless() ? "" : is.name(),
        is.email(),
        isMoodles ? "" : is.id(),
        number,
        !isMoodles,
        is.sisId(),
        is.login(),
        is.section(),
        is.submission(),
        List.of(),
        false);
  }

  /** This line with a different name and number, used to remove a group's. */
  PersonLine as(String itsName, String itsNumber) {
    return new PersonLine(
        isRow,
        itsName,
        email,
        id,
        itsNumber,
        isLasting,
        sisId,
        login,
        section,
        folder,
        groups,
        isStaffsId);
  }

  /**
   * Merges this line into what is known about the person.
   *
   * @param isNewer true if this line's name and email replace the known ones
   */
  Student completing(Student is, boolean isNewer) {
    // Leave out Moodle's number from the submission's name, because it may be a group's.
    return new Student(
        or(folder, is.submission()),
        isNewer ? name : is.name(),
        isNewer && !email.isEmpty() ? email : or(is.email(), email),
        or(id, is.id()),
        or(sisId, is.sisId()),
        or(login, is.login()),
        or(section, is.section()),
        null,
        null,
        null,
        "");
  }

  private static String or(String text, String other) {
    return text.isEmpty() ? other : text;
  }

  /** False if the table had no name, so that an identifier stands in for it. */
  boolean hasName() {
    return !List.of("", email, login, id, sisId).contains(name);
  }

  /** False for a line that has only the name of a submission. */
  boolean identifiesPerson() {
    return !name.isEmpty() || !keys().isEmpty();
  }

  /** The line's normalized ids, login and email. */
  List<Key> keys() {
    return Stream.of(
            new Key(Kind.ID, letteredId()),
            new Key(Kind.ID, digitsOfId()),
            new Key(Kind.ID, number(number)),
            new Key(Kind.SIS_ID, number(sisId)),
            new Key(Kind.LOGIN, RosterColumn.caseless(login)),
            new Key(Kind.EMAIL, RosterColumn.caseless(email)))
        .filter(key -> !key.text.isEmpty())
        .toList();
  }

  /** The whole id if it begins with letters; else empty. */
  String letteredId() {
    return LETTERED.matcher(id).matches() ? number(id) : "";
  }

  /** The id from its first digit on, as another table may have it. */
  String digitsOfId() {
    return number(id.replaceFirst("^\\D+(?=\\d)", ""));
  }

  /** True for a key that normally stays the same for the whole term. */
  boolean isLasting(Key key) {
    return key.kind != Kind.ID || isLasting;
  }

  /** Normalizes an id, because spreadsheets drop leading zeros and change punctuation. */
  static String number(String text) {
    return RosterColumn.plain(text).replaceFirst("^0+(?=\\d)", "");
  }

  /** True if two lines of one table may be the same person: no name, id or SIS id differs. */
  boolean mayRepeat(PersonLine other) {
    return (name.isEmpty() || other.name.isEmpty() || PersonName.alike(name, other.name))
        && mayEqual(id, other.id)
        && mayEqual(sisId, other.sisId);
  }

  private static boolean mayEqual(String one, String other) {
    return one.isEmpty() || other.isEmpty() || number(one).equals(number(other));
  }
}
