package paxoslab.course.people;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;

/**
 * What a table or a download once said of a person. Texts that aren't known are empty.
 *
 * @param isRow true for a row of a table, false for a name in a download
 * @param id the number in the platform's table
 * @param number a number in the submission's name that belongs to the person
 * @param isLasting true if the platform keeps these numbers for the whole term; Moodle gives others
 *     in each assignment
 * @param folder the submission that the line names; its text may tell who handed it in
 * @param groups texts in a row, one of which may be the name of the person's group
 * @param isStaffsId true if the staff have written the id into their own table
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

  /** An id such as u1234, whose letters are part of it, unlike those of "Participant 17". */
  private static final Pattern LETTERED = Pattern.compile("[^\\s/\\d]*\\p{L}[^\\s/\\d]*\\d.*");

  /** The kinds of texts that tell one person from all others. */
  enum Kind {
    ID,
    SIS_ID,
    LOGIN,
    EMAIL
  }

  /** A number, login or address. */
  record Key(Kind kind, String text) {}

  /**
   * A row of a table.
   *
   * @param isLasting true if its numbers are the same in all labs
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

  /** The same row in a table that the staff have written. */
  PersonLine ofTheStaff() {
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

  /** A student as a download names them. */
  static PersonLine handedIn(Student is) {
    boolean isMoodles = is.isFromMoodle();
    Matcher numbered = NUMBERED.matcher(is.submission());
    // Brightspace has the number in no table, but in the files' names of all labs.
    boolean isInNames = is.isUnknown() && !is.isNameless() && numbered.matches();
    return new PersonLine(
        false,
        is.isNameless() ? "" : is.name(),
        is.email(),
        isMoodles ? "" : is.id(),
        isMoodles ? is.number() : isInNames ? numbered.group(2) : "",
        !isMoodles,
        is.sisId(),
        is.login(),
        is.section(),
        is.submission(),
        List.of(),
        false);
  }

  /** The same without a number that is a group's, or with another name. */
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
   * What is known of the person, completed by this line.
   *
   * @param isNewer true if its name and address count
   */
  Student completing(Student is, boolean isNewer) {
    // Moodle's number in a submission's name may be a group's.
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

  /** What tells the person from all others. */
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

  /** True for a text of which a person has one for the whole term, unless something changes. */
  boolean isLasting(Key key) {
    return key.kind != Kind.ID || isLasting;
  }

  /** Spreadsheets drop zeros at the beginning of a number, and change signs. */
  static String number(String text) {
    return RosterColumn.plain(text).replaceFirst("^0+(?=\\d)", "");
  }

  /** True if two lines of one table may be one person's: no name, id or student number differs. */
  boolean mayRepeat(PersonLine other) {
    return (name.isEmpty() || other.name.isEmpty() || PersonName.alike(name, other.name))
        && mayEqual(id, other.id)
        && mayEqual(sisId, other.sisId);
  }

  private static boolean mayEqual(String one, String other) {
    return one.isEmpty() || other.isEmpty() || number(one).equals(number(other));
  }
}
