package paxoslab.course.versions;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.InstantJson;
import paxoslab.course.Student;

/**
 * One student's submission of one lab. A team's submission is a version for each member, and a
 * submission with two labs is a version of each. The fields are saved as JSON under their names.
 */
final class SubmittedVersion {
  /** Only active versions can count. */
  enum State {
    ACTIVE,

    /** The staff restored what was there before it. It is active when its files come again. */
    SET_ASIDE,

    /** The staff chose another version with {@code --regrade}. Only that option brings it back. */
    OVERRULED,

    /** The staff deleted the student's result. It is active when its files come again. */
    REMOVED
  }

  /** Stands in for the download of a version that was imported from its result. */
  static final String UNKNOWN_DOWNLOAD = "";

  SubmissionId files;

  /** The keys of the downloads that had it. */
  final Set<String> downloads = new LinkedHashSet<>();

  /** See {@link SubmissionOrigin#repairOf}. */
  @Nullable String repairOf;

  /** True if Canvas took it for this lab without marking it as late. */
  boolean isPunctual;

  /** Canvas's number of the uploaded file. A later upload has a greater one. */
  @Nullable BigInteger uploadNumber;

  /** The teams that have come with these files, as mentions. */
  final List<List<Integer>> statedTeams = new ArrayList<>();

  /** True if the staff's table, given without files, has changed its authors. */
  boolean hasCorrectedAuthors;

  /**
   * The index of the student's mention in the list of people. Unlike a person's number, it never
   * changes.
   */
  int author;

  /** When the grader first saw the files. */
  Instant firstSeen;

  /** What was stated about when it was submitted, oldest first. */
  final List<Statement<StatedDate>> times = new ArrayList<>();

  /**
   * The platform's time of a later upload of the same files, which counts if others came between.
   */
  @Nullable StatedDate uploadedAgain;

  /** See {@link Student#replyTo}. */
  String replyTo = "";

  State state = State.ACTIVE;

  /** True if its grade stands although its authors, its time or a deadline were never stated. */
  boolean isExempt;

  /**
   * True if it doesn't replace an accepted version while it is too late to earn anything. One that
   * came before folder version 3 does, so that its grade stays.
   */
  boolean yieldsIfTooLate;

  /** True if {@link ResultImporter} inferred it from a result. */
  boolean isImported;

  /** The folder in {@code submissions} that has, had or will get its result. */
  @Nullable String resultName;

  /**
   * A numbered result name that it got while results were missing, and gives up once they are
   * there.
   */
  @Nullable String provisionalName;

  /**
   * Its verdict when the grades were last written. It only serves to notice what has changed since.
   */
  @Nullable VersionVerdict lastVerdict;

  SubmittedVersion(SubmissionId files, int author, Instant firstSeen) {
    this.files = files;
    this.author = author;
    this.firstSeen = firstSeen;
  }

  SubmittedVersion copyFor(int otherAuthor) {
    SubmittedVersion copy =
        InstantJson.GSON.fromJson(InstantJson.GSON.toJsonTree(this), SubmittedVersion.class);
    copy.author = otherAuthor;
    return copy;
  }

  Optional<StatedDate> statedTime() {
    return Statement.effective(times).map(Statement::value);
  }

  /** Empty if no time was stated, or it is unreadable. */
  Optional<Instant> time(CourseZone zone) {
    return statedTime().map(stated -> stated.in(zone));
  }

  boolean hasLocalTime() {
    return statedTime().filter(time -> time.local() != null).isPresent();
  }

  boolean hasHadTime(StatedDate time, CourseZone zone) {
    return times.stream().anyMatch(statement -> statement.value().isSameAs(time, zone));
  }

  /** True if their times, or else Canvas's numbers, show that this version came first. */
  boolean isOlderThan(SubmittedVersion other, CourseZone zone) {
    Instant time = time(zone).orElse(null);
    Instant otherTime = other.time(zone).orElse(null);
    // Without a zone, a local time can be compared only with another one.
    boolean areComparable =
        zone.zoneId() != null
            || hasLocalTime() == other.hasLocalTime()
            || (isExempt && other.isExempt);
    if (time != null && otherTime != null && !time.equals(otherTime) && areComparable) {
      return time.isBefore(otherTime);
    }
    return uploadNumber != null
        && other.uploadNumber != null
        && uploadNumber.compareTo(other.uploadNumber) < 0;
  }

  /**
   * Sorts a student's versions. Where nothing shows which is older, the one given last is newer.
   */
  static List<SubmittedVersion> oldestFirst(List<SubmittedVersion> inGivenOrder, CourseZone zone) {
    List<SubmittedVersion> sorted = new ArrayList<>();
    for (SubmittedVersion version : inGivenOrder) {
      sorted.add(
          (int) sorted.stream().takeWhile(other -> !version.isOlderThan(other, zone)).count(),
          version);
    }
    return sorted;
  }

  /** The newest of these versions that is active. */
  static Optional<SubmittedVersion> newest(List<SubmittedVersion> versions, CourseZone zone) {
    List<SubmittedVersion> active = versions.stream().filter(SubmittedVersion::isActive).toList();
    return oldestFirst(active, zone).stream().reduce((_, newer) -> newer);
  }

  /** Those of the versions that have the upload of the {@link #newest}. */
  static List<SubmittedVersion> newestUpload(List<SubmittedVersion> versions, CourseZone zone) {
    return newest(versions, zone).stream()
        .flatMap(newest -> versions.stream().filter(newest::isSameUpload))
        .toList();
  }

  static List<Integer> authorsOf(List<SubmittedVersion> versions) {
    return versions.stream().map(version -> version.author).distinct().toList();
  }

  boolean isActive() {
    return state == State.ACTIVE;
  }

  boolean hasProvisionalName() {
    return provisionalName != null && provisionalName.equals(resultName);
  }

  boolean wasCounting() {
    return lastVerdict == VersionVerdict.COUNTS;
  }

  /** What the student uploaded, which a repair shares with its original. */
  SubmissionId upload() {
    return repairOf == null ? files : new SubmissionId(files.name(), repairOf);
  }

  boolean isSameUpload(SubmittedVersion other) {
    return upload().equals(other.upload());
  }
}
