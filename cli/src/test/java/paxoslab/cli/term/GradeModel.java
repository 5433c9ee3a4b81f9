package paxoslab.cli.term;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Upload;

/**
 * The manual's rules for the grades of one lab (docs/instructor/grading-reference.md), without any
 * class of the grader.
 */
final class GradeModel {
  /** When the grader sees the files: after all deadlines, or in a trial run before all of them. */
  private static final Instant NOW = Instant.parse("2070-01-01T00:00:00Z");

  /** The reasons for which a grade is open. */
  enum Hold {
    UNKNOWN_AUTHORS,
    UNCHOSEN_VERSION,
    NO_TIME,
    NO_DEADLINE,
    NO_ZONE,
    EXTENDED_BY_PLATFORM,
    CHANGED_AFTER_APPEAL,
    UNEQUAL_CANVAS_GROUP
  }

  /**
   * What a command states about one submission.
   *
   * @param authors the uploader or nobody, unless {@code hasKnownAuthors}
   * @param row identifies the file and row that have the time
   */
  record Submission(
      String name,
      Upload upload,
      Set<Integer> authors,
      boolean hasKnownAuthors,
      @Nullable Instant time,
      String row) {}

  private static final class Version {
    final String name;
    final Upload upload;
    final Set<Instant> statedTimes = new HashSet<>();
    final Set<Set<Integer>> statedTeams = new HashSet<>();

    /** The upload, or its repair. */
    Upload files;

    Set<Integer> authors = Set.of();
    boolean hasKnownAuthors;
    @Nullable Instant downloadedTime;
    @Nullable Instant correctedTime;
    @Nullable Instant starTime;
    boolean isOverruled;

    /** The other submissions of its author that came in the same download. */
    final Set<Version> rivalsInDownload = new HashSet<>();

    Version(String name, Upload upload) {
      this.name = name;
      this.upload = upload;
      files = upload;
    }

    @Nullable Instant time() {
      return Stream.of(correctedTime, starTime, downloadedTime)
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    }
  }

  private record Result(int content, int maximum) {}

  private record Appeal(int student, int points, Result result) {}

  private final TermCourse course;
  private final TermPlatform platform;
  private final int lab;
  private final int assignment;

  /** In the order in which they were given. */
  private final List<Version> versions = new ArrayList<>();

  private final Map<String, Set<Integer>> correctedTeams = new HashMap<>();
  private final Map<Integer, PersonalDates> dates = new HashMap<>();
  private final List<Appeal> appeals = new ArrayList<>();
  private final Set<Integer> excused = new HashSet<>();
  private final Set<String> givenRows = new HashSet<>();
  private boolean knowsCanvasGroups;

  GradeModel(TermCourse course, TermPlatform platform, int lab, int assignment) {
    this.course = course;
    this.platform = platform;
    this.lab = lab;
    this.assignment = assignment;
  }

  /** Adds the files of one command. */
  void handIn(List<Submission> submissions) {
    List<Version> known = List.copyOf(versions);
    List<Version> given = submissions.stream().map(this::handIn).toList();
    for (Version version : known.containsAll(given) ? List.<Version>of() : given) {
      given.stream()
          .filter(other -> isRival(version, other))
          .forEach(version.rivalsInDownload::add);
    }
  }

  private Version handIn(Submission submission) {
    Optional<Version> known = find(submission.upload);
    Version version = known.orElseGet(() -> new Version(submission.name, submission.upload));
    if (correctedTeams.containsKey(submission.name)) {
      setAuthors(version, correctedTeams.get(submission.name));
    } else if (platform == TermPlatform.CANVAS && knowsCanvasGroups) {
      setAuthors(version, Set.copyOf(submission.upload.authors()));
    } else if (version.statedTeams.add(submission.authors)) {
      version.authors = submission.authors;
      version.hasKnownAuthors = submission.hasKnownAuthors;
    }
    Instant timeBefore = version.time();
    if (submission.time != null && platform.hasTimes()) {
      dateOnPlatform(version, submission.time);
    } else if (submission.time != null) {
      dateByStaff(version, submission.time, givenRows.add(submission.row));
    }
    // Files that come again keep their place, unless a new time makes them the newest.
    if (known.isEmpty()
        || (!Objects.equals(timeBefore, version.time())
            && rivals(version).stream()
                .allMatch(other -> other.isOverruled || compare(version, other) > 0))) {
      versions.remove(version);
      versions.add(version);
    }
    return version;
  }

  private void dateOnPlatform(Version version, Instant time) {
    // An outdated table has the time of the student's other files.
    if (version.downloadedTime != null && isTimeOfOtherFiles(version, time)) {
      return;
    }
    boolean isUploadedAgain =
        version.downloadedTime != null && time.isAfter(version.downloadedTime);
    if (version.statedTimes.add(time) && !isUploadedAgain) {
      version.downloadedTime = time;
    }
  }

  /** A changed time that comes with files is used, even instead of a correction. */
  private void dateByStaff(Version version, Instant time, boolean isNewRow) {
    // For files without a time, only Canvas's numbers show that a row is outdated.
    boolean isUsed =
        version.time() == null
            ? platform != TermPlatform.CANVAS || !isTimeOfOtherFiles(version, time)
            : isNewRow && !version.statedTimes.contains(time);
    if (isUsed) {
      version.statedTimes.add(time);
      version.downloadedTime = time;
      version.correctedTime = null;
      version.starTime = null;
    }
  }

  private boolean isTimeOfOtherFiles(Version version, Instant time) {
    return rivals(version).stream().anyMatch(other -> other.statedTimes.contains(time));
  }

  private static void setAuthors(Version version, Set<Integer> authors) {
    version.authors = authors;
    version.hasKnownAuthors = true;
  }

  /** The staff name given files with {@code --regrade}. */
  void choose(Upload upload) {
    Version chosen = find(upload).orElseThrow();
    for (Version other : rivals(chosen)) {
      other.isOverruled = true;
    }
    chosen.isOverruled = false;

    versions.remove(chosen);
    versions.add(chosen);
  }

  void repair(Upload upload, Upload files) {
    find(upload).orElseThrow().files = files;
  }

  /** A table of groups that comes with files says nothing about the stored files of other teams. */
  void listCanvasGroups(List<Upload> given) {
    knowsCanvasGroups = true;
    versions.stream()
        .filter(version ->
            given.stream().anyMatch(upload -> upload.authors().equals(version.upload.authors())))
        .forEach(version -> setAuthors(version, Set.copyOf(version.upload.authors())));
  }

  void listCanvasGroups() {
    knowsCanvasGroups = true;
    versions.forEach(version -> setAuthors(version, Set.copyOf(version.upload.authors())));
  }

  void correctTeam(String name, Set<Integer> authors) {
    correctedTeams.put(name, authors);
    versions.stream()
        .filter(version -> version.name.equals(name))
        .forEach(version -> setAuthors(version, authors));
  }

  void correctTime(int student, Instant time) {
    Version version = toDate(student).orElseThrow();
    version.correctedTime = time;
  }

  void withdrawTimes(int student) {
    versionsOf(student).forEach(version -> version.correctedTime = null);
  }

  /** The row {@code *,TIME}. */
  void dateAll(Instant time) {
    Set<Version> undated = new HashSet<>();
    for (Version version : versions) {
      boolean isMissed =
          version.authors.stream()
              .anyMatch(author ->
                  toDate(author).orElseThrow() == version && !isKnownOnTime(version, author));
      if (version.time() == null && (isMissed || version.authors.isEmpty())) {
        undated.add(version);
      }
    }
    undated.forEach(version -> version.starTime = time);
  }

  /** The row {@code *,}. */
  void withdrawStar() {
    versions.forEach(version -> version.starTime = null);
  }

  /** Takes a time from a Moodle worksheet that comes without files; true if it was missing. */
  boolean fillInTime(int student, Instant time) {
    Optional<Version> undated = toDate(student).filter(version -> version.downloadedTime == null);
    undated.ifPresent(version -> dateOnPlatform(version, time));
    return undated.isPresent();
  }

  /**
   * True if a date that comes with a student's first files contradicts one that came before them.
   */
  <T> boolean rejects(int student, PersonalDates.Cell<T> cell, T value) {
    return versionsOf(student).isEmpty() && cell.contradictsFirstCorrection(value);
  }

  PersonalDates dates(int student) {
    return dates.computeIfAbsent(student, _ -> new PersonalDates());
  }

  void appeal(int student, int points) {
    appeals.add(new Appeal(student, points, result(student)));
  }

  /** A row with {@code excused}, which needs no files. */
  void excuse(int student) {
    excused.add(student);
  }

  boolean isExcused(int student) {
    return excused.contains(student);
  }

  void confirmAppeals() {
    appeals.replaceAll(old -> new Appeal(old.student, old.points, result(old.student)));
  }

  private Result result(int student) {
    return new Result(counting(student).orElseThrow().files.content(), course.maximum);
  }

  boolean hasGrades() {
    return !versions.isEmpty();
  }

  /** The upload that counts for a student. */
  Optional<Upload> upload(int student) {
    return counting(student).map(version -> version.upload);
  }

  /** The authors of the last files with this name; empty if there are none. */
  Set<Integer> authors(String name) {
    return versions.stream()
        .filter(version -> version.name.equals(name))
        .reduce((_, later) -> later)
        .map(version -> version.authors)
        .orElse(Set.of());
  }

  /** The uploads whose authors nobody has stated, by their names. */
  Map<String, Upload> unclaimed() {
    Map<String, Upload> uploads = new HashMap<>();
    versions.stream()
        .filter(version -> !version.hasKnownAuthors)
        .forEach(version -> uploads.put(version.name, version.upload));
    return uploads;
  }

  Set<Hold> holds(int student) {
    Set<Hold> holds = ownHolds(student);
    Version version = counting(student).orElse(null);
    if (isExcused(student)) {
      holds.retainAll(Set.of(Hold.UNKNOWN_AUTHORS));
    } else if (holds.isEmpty()
        && version != null
        && platform == TermPlatform.CANVAS
        && version.upload.isTeam()
        && version.authors.stream()
            .filter(partner -> !isExcused(partner))
            .anyMatch(
                partner -> !ownHolds(partner).isEmpty() || points(partner) != points(student))) {
      holds.add(Hold.UNEQUAL_CANVAS_GROUP);
    }
    return holds;
  }

  private Set<Hold> ownHolds(int student) {
    Set<Hold> holds = EnumSet.noneOf(Hold.class);
    Version version = counting(student).orElse(null);
    if (version == null) {
      return holds;
    }
    if (!version.hasKnownAuthors) {
      holds.add(Hold.UNKNOWN_AUTHORS);
    }
    List<Version> candidates = eligible(student);
    if (candidates.stream().anyMatch(version.rivalsInDownload::contains)
        || candidates.getLast() != version) {
      holds.add(Hold.UNCHOSEN_VERSION);
    }
    if (appeals.stream()
        .anyMatch(appeal -> appeal.student == student && !appeal.result.equals(result(student)))) {
      holds.add(Hold.CHANGED_AFTER_APPEAL);
    }
    if (course.hasPenalty && (version.time() != null || !isKnownOnTime(version, student))) {
      holds.addAll(holdsForDates(version, student));
    }
    return holds;
  }

  private Set<Hold> holdsForDates(Version version, int student) {
    Set<Hold> holds = EnumSet.noneOf(Hold.class);
    PersonalDates own = dates(student);
    if (own.isExtendedBeyondStatement) {
      holds.add(Hold.EXTENDED_BY_PLATFORM);
    }
    if (deadline(student) == null || own.isUnreadable) {
      holds.add(Hold.NO_DEADLINE);
    }
    if (version.time() == null) {
      holds.add(Hold.NO_TIME);
    }
    if (lacksZone(version)
        || (!course.hasZone && platform.hasLocalTimes() && own.hasPlatformsDeadline())) {
      holds.add(Hold.NO_ZONE);
    }
    return holds;
  }

  /** Without a zone, a platform's local time is never interpreted. */
  private boolean lacksZone(Version version) {
    return !course.hasZone
        && platform.hasLocalTimes()
        && version.correctedTime == null
        && version.starTime == null
        && version.downloadedTime != null;
  }

  /** The points of a student who has a version and no hold. */
  int points(int student) {
    Version version = counting(student).orElseThrow();
    int earned = version.files.isRejected() ? 0 : version.files.points().getOrDefault(lab, 0);
    if (TermFiles.isUnsafe(version.files.content())) {
      earned = Math.min(earned, course.maximum * course.unsafeShare(lab) / 100);
    }
    earned = earned * percentLeft(version, student) / 100;
    return earned
        + appeals.stream()
            .filter(appeal -> appeal.student == student)
            .mapToInt(Appeal::points)
            .sum();
  }

  private int percentLeft(Version version, int student) {
    if (!course.hasPenalty || version.time() == null || deadline(student) == null) {
      return 100;
    }
    long minutes = Duration.between(deadline(student), version.time()).toMinutes();
    int days = (int) Math.ceil(minutes / (24.0 * 60));
    int penalized = Math.max(0, days - dates(student).freeDays());
    return days > course.mostDays ? 0 : Math.max(0, 100 - TermCourse.PERCENT_PER_DAY * penalized);
  }

  private @Nullable Instant deadline(int student) {
    return dates(student).deadline(course.due(assignment));
  }

  private boolean isKnownOnTime(Version version, int student) {
    Instant deadline = deadline(student);
    return (deadline != null && NOW.isBefore(deadline))
        || (platform == TermPlatform.CANVAS && !version.upload.isLate());
  }

  private Optional<Version> counting(int student) {
    return newest(eligible(student));
  }

  /** A version from after the last accepted day doesn't replace an accepted one. */
  private List<Version> eligible(int student) {
    List<Version> accepted =
        notOverruled(student).stream()
            .filter(version ->
                percentLeft(version, student) > 0 || !holdsForDates(version, student).isEmpty())
            .toList();
    return accepted.isEmpty() ? notOverruled(student) : accepted;
  }

  /** A time is about the newest version, unless another counts and lacks one. */
  private Optional<Version> toDate(int student) {
    return counting(student)
        .filter(version -> version.time() == null && !isKnownOnTime(version, student))
        .or(() -> newest(notOverruled(student)));
  }

  private List<Version> notOverruled(int student) {
    return versionsOf(student).stream().filter(version -> !version.isOverruled).toList();
  }

  private Optional<Version> newest(List<Version> given) {
    return given.stream().reduce((earlier, later) -> compare(later, earlier) < 0 ? earlier : later);
  }

  /** Negative if the first is older, and 0 if neither times nor file numbers order them. */
  private int compare(Version first, Version second) {
    if (first.time() != null && second.time() != null && lacksZone(first) == lacksZone(second)) {
      return first.time().compareTo(second.time());
    }
    return platform == TermPlatform.CANVAS ? first.upload.content() - second.upload.content() : 0;
  }

  private Optional<Version> find(Upload upload) {
    return versions.stream()
        .filter(version -> version.upload.content() == upload.content())
        .findFirst();
  }

  private List<Version> versionsOf(int student) {
    return versions.stream().filter(version -> version.authors.contains(student)).toList();
  }

  private List<Version> rivals(Version version) {
    return versions.stream().filter(other -> isRival(version, other)).toList();
  }

  private static boolean isRival(Version version, Version other) {
    return version != other && !Collections.disjoint(version.authors, other.authors);
  }
}
