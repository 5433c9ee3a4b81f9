package paxoslab.course.people;

import static org.apache.commons.lang3.StringUtils.defaultIfEmpty;

import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.StudentDetails;

/**
 * One mention of a person: a row in a roster or other table, or a submitter's name in a learning
 * platform's download. {@link PersonGrouping} decides which mentions refer to the same person by
 * comparing their names and {@link #identifiers}. Mentions are saved as JSON, and unknown strings
 * are empty.
 *
 * @param isRow true for a table row, false for a name in a download
 * @param id the id that the table or the learning platform gives the person
 * @param submissionNumber the person's number in the submission's name, such as 12345 in {@code
 *     Jane Doe_12345}
 * @param hasStableIds true if the platform keeps those two ids for the whole term; Moodle assigns
 *     new ones in each assignment
 * @param sisId the id in the university's student information system
 * @param submission the name of the person's submission, which may reveal who made it
 * @param groups the cells of the row that may name the person's group. There are several if the
 *     group column couldn't be recognized
 * @param isIdFromStaff true if the id is a plain number from a table that the staff wrote
 */
record PersonMention(
    boolean isRow,
    String name,
    String email,
    String id,
    @SerializedName("number") String submissionNumber,
    @SerializedName("isLasting") boolean hasStableIds,
    String sisId,
    String login,
    String section,
    @SerializedName("folder") String submission,
    List<String> groups,
    @SerializedName("isStaffsId") boolean isIdFromStaff) {
  /** A submission name such as {@code Jane Doe_12345}. */
  private static final Pattern NAME_AND_NUMBER = Pattern.compile("(.+)_(\\d{3,})", Pattern.DOTALL);

  /** An id such as u1234, whose letters are part of it, unlike the word in "Participant 17". */
  private static final Pattern LETTERED_ID = Pattern.compile("[^\\s/\\d]*\\p{L}[^\\s/\\d]*\\d.*");

  /** The kinds of identifiers that are unique to a person. */
  enum Kind {
    ID,
    SIS_ID,
    LOGIN,
    EMAIL
  }

  /** An id, login or email. */
  record Identifier(Kind kind, String text) {}

  /** Creates a mention with the name and identifiers by which to find a person. */
  static PersonMention forLookup(StudentDetails student) {
    return asRow(student, /* section= */ "", List.of(), RosterFile.of(List.of()));
  }

  /** Creates a mention from a table row. */
  static PersonMention fromRow(RosterEntry row, RosterFile table) {
    return asRow(row.student(), row.student().section(), row.groups(), table);
  }

  private static PersonMention asRow(
      StudentDetails student, String section, List<String> groups, RosterFile table) {
    Matcher numbered = NAME_AND_NUMBER.matcher(student.submission());
    boolean isNumbered =
        numbered.matches() && PersonName.areAlike(numbered.group(1), student.name());
    return new PersonMention(
        /* isRow= */ true,
        student.isNameless() ? "" : student.name(),
        student.email(),
        student.id(),
        isNumbered ? numbered.group(2) : "",
        table.source() == RosterFile.Source.PLATFORM_WITH_STABLE_IDS,
        student.sisId(),
        student.login(),
        section,
        student.submission(),
        groups.stream().filter(group -> !group.isBlank()).toList(),
        table.givenColumns().contains(RosterColumn.ID) && student.id().matches("\\d+"));
  }

  /** Creates a mention from a student named in a download. */
  static PersonMention fromDownload(DownloadEntry student) {
    boolean isFromMoodle = student.isFromMoodle();
    Matcher numbered = NAME_AND_NUMBER.matcher(student.submission());
    // Brightspace's id appears in no table, but it is in the file names of every lab.
    boolean hasIdOnlyInName =
        student.hasNoIdentifier() && !student.isNameless() && numbered.matches();
    String parsedNumber = "";
    if (isFromMoodle) {
      parsedNumber = student.idNumber();
    } else if (hasIdOnlyInName) {
      parsedNumber = numbered.group(2);
    }
    return new PersonMention(
        /* isRow= */ false,
        student.isNameless() ? "" : student.name(),
        student.email(),
        isFromMoodle ? "" : student.id(),
        parsedNumber,
        /* hasStableIds= */ !isFromMoodle,
        student.sisId(),
        student.login(),
        /* section= */ "",
        student.submission(),
        /* groups= */ List.of(),
        /* isIdFromStaff= */ false);
  }

  /**
   * This mention with a different name and number, for removing a group's name or number from it.
   */
  PersonMention withNameAndNumber(String newName, String newNumber) {
    return new PersonMention(
        isRow,
        newName,
        email,
        id,
        newNumber,
        hasStableIds,
        sisId,
        login,
        section,
        submission,
        groups,
        isIdFromStaff);
  }

  /**
   * Updates what is known about a person with this mention's non-empty fields. The result has no
   * dates.
   *
   * @param replacesName true if this mention's name and email replace the known ones too
   */
  Student mergeInto(Student student, boolean replacesName) {
    // The number in the submission's name is not used as an id, because it may be a group's.
    return Student.undated(
        defaultIfEmpty(submission, student.submission()),
        replacesName ? name : student.name(),
        replacesName && !email.isEmpty() ? email : defaultIfEmpty(student.email(), email),
        defaultIfEmpty(id, student.id()),
        defaultIfEmpty(sisId, student.sisId()),
        defaultIfEmpty(login, student.login()),
        defaultIfEmpty(section, student.section()));
  }

  /** False if the name is missing, or an identifier stands in for it. */
  boolean hasName() {
    return !List.of("", email, login, id, sisId).contains(name);
  }

  /** False for a mention that has only the name of a submission. */
  boolean identifiesPerson() {
    return !name.isEmpty() || !identifiers().isEmpty();
  }

  /**
   * The normalized ids, login and email. An id such as u1234 appears both with and without its
   * letters.
   */
  List<Identifier> identifiers() {
    return Stream.of(
            new Identifier(Kind.ID, letteredId()),
            new Identifier(Kind.ID, digitsOfId()),
            new Identifier(Kind.ID, normalizeId(submissionNumber)),
            new Identifier(Kind.SIS_ID, normalizeId(sisId)),
            new Identifier(Kind.LOGIN, RosterColumn.foldCase(login)),
            new Identifier(Kind.EMAIL, RosterColumn.foldCase(email)))
        .filter(identifier -> !identifier.text.isEmpty())
        .toList();
  }

  /** The whole id if it begins with letters; else empty. */
  String letteredId() {
    return LETTERED_ID.matcher(id).matches() ? normalizeId(id) : "";
  }

  /** The id from its first digit on, because another table may write u1234 as 1234. */
  String digitsOfId() {
    return normalizeId(id.replaceFirst("^\\D+(?=\\d)", ""));
  }

  /** True for an identifier that normally stays the same for the whole term. */
  boolean isStable(Identifier identifier) {
    return identifier.kind != Kind.ID || hasStableIds;
  }

  /** Normalizes an id, because spreadsheets drop leading zeros and change punctuation. */
  static String normalizeId(String text) {
    return RosterColumn.normalize(text).replaceFirst("^0+(?=\\d)", "");
  }

  /** True if two rows of one table may be the same person: no name, id or SIS id differs. */
  boolean mayBeSamePerson(PersonMention other) {
    return (name.isEmpty() || other.name.isEmpty() || PersonName.areAlike(name, other.name))
        && mayEqual(id, other.id)
        && mayEqual(sisId, other.sisId);
  }

  private static boolean mayEqual(String first, String second) {
    return first.isEmpty() || second.isEmpty() || normalizeId(first).equals(normalizeId(second));
  }

  /** True for a name in a Canvas download, which may be that of the user's group. */
  boolean isCanvasUploader() {
    return !isRow && !id.isEmpty() && email.isEmpty() && submission.endsWith("_" + id);
  }
}
