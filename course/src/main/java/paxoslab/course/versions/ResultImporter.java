package paxoslab.course.versions;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.course.DateColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.results.GradeResult;
import paxoslab.course.versions.Statement.Source;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Updates one lab's recorded {@link SubmittedVersion}s to match the results on disk, which the
 * staff may have deleted, put back or copied in.
 *
 * <p>The folder {@code submissions} has a subfolder for each result that counts for a grade. A
 * result belongs to a version if the version has its name and the digest of the graded files. For
 * any other result, this class <i>imports</i> a version, and sets the student's other versions
 * aside so that it counts. This also rebuilds the versions of a folder that has no facts.
 *
 * <p>{@link #reconcile} runs when a results folder is opened. {@link #restore} and {@link
 * #enforceRestored} run when the staff bring back replaced results.
 */
public final class ResultImporter {
  /** Stands in for the digest of a submission whose result is unreadable. */
  static final String UNKNOWN_DIGEST = "unknown";

  private final CourseFacts facts;
  private final CoursePeople people;
  private final String lab;
  private final Roster savedRoster;

  /**
   * By person number: the digests of the submissions that were imported or restored, and so should
   * count.
   */
  private final Map<Integer, Set<String>> wantedDigests = new HashMap<>();

  /** The saved roster supplies the dates of imported versions. */
  public ResultImporter(CourseFacts facts, String lab, Roster savedRoster) {
    this.facts = facts;
    this.people = facts.people;
    this.lab = lab;
    this.savedRoster = savedRoster;
  }

  /**
   * Updates the versions for results that were deleted, were put back or are unknown.
   *
   * @param names the folders in {@code submissions}
   * @param results the readable results in them
   * @param standing in a folder without facts, the results whose grades stand as they are
   */
  public void reconcile(
      List<String> names, Map<String, GradeResult> results, Predicate<String> standing) {
    List<SubmittedVersion> labVersions = facts.lab(lab).versions();
    // Forget versions imported from a result that turns out to be shared by unrelated people.
    Set<String> mixedUp = people.mixedUp().separate(lab);
    labVersions.removeIf(version -> version.isImported && mixedUp.contains(version.resultName));
    Set<String> present = new HashSet<>(names);
    Set<String> accountedFor = new HashSet<>();
    for (List<SubmittedVersion> versions : facts.lab(lab).versionsByPerson(people).values()) {
      applyDeletionOrReturn(versions, present, results);
      for (SubmittedVersion version : versions) {
        GradeResult result = results.get(version.resultName);
        if (version.resultName != null && (result == null || version.files.produced(result))) {
          accountedFor.add(version.resultName);
        }
        if (version.provisionalName != null) {
          accountedFor.add(version.provisionalName);
        }
      }
    }
    people.syncWithResults(lab, names, accountedFor);
    Map<String, String> unknownResults = new HashMap<>();
    for (String name : names) {
      GradeResult result = results.get(name);
      if (!accountedFor.contains(name)) {
        unknownResults.put(name, result == null ? UNKNOWN_DIGEST : result.inputs().submission());
      }
    }
    if (people.savedFacts().isEmpty()) {
      importDatesWithoutResults();
    }
    activateAll(unknownResults);
    if (people.savedFacts().isEmpty()) {
      labVersions.forEach(version -> version.isExempt = standing.test(version.resultName));
    }
    setAsideOthers();
  }

  /** Deleting a student's result removes their versions, and putting it back undoes that. */
  private static void applyDeletionOrReturn(
      List<SubmittedVersion> versions, Set<String> present, Map<String, GradeResult> results) {
    Predicate<SubmittedVersion> hasResult =
        version -> {
          GradeResult result = results.get(version.resultName);
          return result != null && version.files.produced(result);
        };
    boolean isDeleted =
        versions.stream()
            .anyMatch(version -> version.wasCounting() && !present.contains(version.resultName));
    boolean isPutBack =
        versions.stream().noneMatch(SubmittedVersion::isActive)
            && versions.stream()
                .anyMatch(version -> version.state == State.REMOVED && hasResult.test(version));
    for (SubmittedVersion version : versions) {
      if (isDeleted && version.isActive() && !hasResult.test(version)) {
        version.state = State.REMOVED;
        version.lastVerdict = null;
      } else if (isPutBack && version.state == State.REMOVED) {
        version.state = State.ACTIVE;
      }
    }
  }

  /** Imports the saved roster's dates for the students who haven't submitted yet. */
  private void importDatesWithoutResults() {
    for (Student row : savedRoster.students()) {
      int person = people.findPerson(row);
      if (row.submission().isEmpty() && person != Student.NOBODY) {
        importPersonalDates(person, row);
      }
    }
  }

  private void importPersonalDates(int person, Student row) {
    LabFacts stated = facts.lab(lab);
    StatedDate.deadlineIn(row, facts.rubric(lab).zone())
        .ifPresent(
            due -> stated.deadlines().addIfNew(person, due.asDeadline(Source.CORRECTION), people));
    if (row.lateDays() != null) {
      stated.freeDays().addIfNew(person, new Statement<>(Source.ROSTER, row.lateDays()), people);
    }
  }

  /**
   * Activates the versions of restored results, even if the staff had deleted their students'
   * results.
   *
   * @param digests the digest of each restored result's submission, by the result's name
   * @param names the folders in {@code submissions}
   */
  public void restore(Map<String, String> digests, List<String> names) {
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      if (version.resultName != null
          && version.files.digest().equals(digests.get(version.resultName))) {
        people.submissions().setResultName(lab, version.files.name(), version.resultName);
      }
    }
    people.syncWithResults(
        lab, Stream.concat(names.stream(), digests.keySet().stream()).toList(), Set.copyOf(names));
    activateAll(digests);
  }

  /**
   * Completes {@link #restore}. If another version still wins over a restored one, sets the
   * student's other versions aside.
   *
   * @param outcome the grades as computed after {@link #restore}
   */
  public void enforceRestored(LabOutcome outcome) {
    // Leave a student alone if their restored version already counts.
    for (VersionDecision counting : outcome.decisions(VersionVerdict.COUNTS)) {
      wantedDigests.remove(counting.student().person(), Set.of(counting.files().digest()));
    }
    setAsideOthers();
  }

  /** For each person in {@link #wantedDigests}, sets all other versions aside. */
  private void setAsideOthers() {
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      Set<String> wanted = wantedDigests.get(people.personOf(version.author));
      if (wanted != null && version.isActive() && !wanted.contains(version.files.digest())) {
        version.state = State.SET_ASIDE;
      }
    }
  }

  /**
   * Gives each of these results an active version for each of its authors.
   *
   * @param digests the digest of each result's submission, by the result's name
   */
  private void activateAll(Map<String, String> digests) {
    Map<Integer, List<SubmittedVersion>> versionsByPerson = facts.lab(lab).versionsByPerson(people);
    Map<String, String> submissionNames = people.submissions().countingSubmissions(lab);
    Map<Integer, Set<String>> resultsByPerson =
        new TreeMap<>(people.submissions().resultsByPerson(lab));
    for (Map.Entry<Integer, Set<String>> entry : resultsByPerson.entrySet()) {
      int person = entry.getKey();
      List<SubmittedVersion> versions = versionsByPerson.getOrDefault(person, List.of());
      Set<String> resultNames = new TreeSet<>(entry.getValue());
      versions.stream()
          .filter(SubmittedVersion::wasCounting)
          .forEach(version -> resultNames.add(version.resultName));
      for (String resultName : resultNames) {
        String digest = digests.get(resultName);
        if (digest != null && !isOthersResult(person, resultName, digest, versionsByPerson)) {
          String submissionName = submissionNames.getOrDefault(resultName, resultName);
          activate(person, versions, resultName, new SubmissionId(submissionName, digest));
        }
      }
    }
  }

  /** A name can pass from one team to another, so its result may be known to be somebody else's. */
  private static boolean isOthersResult(
      int person,
      String resultName,
      String digest,
      Map<Integer, List<SubmittedVersion>> versionsByPerson) {
    Predicate<SubmittedVersion> hasFiles = version -> version.files.digest().equals(digest);
    return versionsByPerson.getOrDefault(person, List.of()).stream().noneMatch(hasFiles)
        && versionsByPerson.values().stream()
            .flatMap(List::stream)
            .anyMatch(hasFiles.and(version -> resultName.equals(version.resultName)));
  }

  /** Activates a person's versions with these files, or imports one if there is none. */
  private void activate(
      int person, List<SubmittedVersion> versions, String resultName, SubmissionId files) {
    List<SubmittedVersion> matching =
        versions.stream().filter(version -> version.files.digest().equals(files.digest())).toList();
    if (matching.stream().anyMatch(SubmittedVersion::wasCounting)) {
      return;
    }
    wantedDigests.computeIfAbsent(person, _ -> new HashSet<>()).add(files.digest());

    List<SubmittedVersion> toActivate =
        matching.isEmpty() ? List.of(importVersion(person, resultName, files)) : matching;
    for (SubmittedVersion version : toActivate) {
      version.state = State.ACTIVE;
      version.resultName = resultName;
    }
  }

  private SubmittedVersion importVersion(int person, String resultName, SubmissionId files) {
    int author =
        people.submissions().authorMentions(lab, files.name()).stream()
            .filter(mention -> people.personOf(mention) == person)
            .findFirst()
            .orElse(person);
    SubmittedVersion version = new SubmittedVersion(files, author, Instant.now());

    version.isImported = true;
    version.downloads.add(SubmittedVersion.UNKNOWN_DOWNLOAD);
    version.lastVerdict = VersionVerdict.COUNTS;
    savedRow(person, resultName)
        .ifPresent(row -> {
          version.times.addAll(savedTimes(row, files));
          version.replyTo = row.replyTo();
          importPersonalDates(person, row);
        });
    facts.lab(lab).versions().add(version);
    return version;
  }

  private Optional<Student> savedRow(int person, String resultName) {
    List<Student> rows = savedRoster.students(resultName);
    // Namesakes without an id can only be distinguished by their results.
    return lastRowOf(person, rows)
        .or(() -> lastRowOf(Student.NOBODY, rows))
        .or(() -> lastRowOf(person, rows.isEmpty() ? rows : savedRoster.students()));
  }

  private Optional<Student> lastRowOf(int person, List<Student> rows) {
    return rows.stream()
        .filter(row -> people.findPerson(row) == person)
        .reduce((_, later) -> later);
  }

  /**
   * Reconstructs a submission time and its origin from a saved row. The row has the time that
   * counts, and may also have the platform's own time. If they differ, the staff have corrected it.
   */
  private List<Statement<StatedDate>> savedTimes(Student row, SubmissionId files) {
    Instant time = row.submitted();
    Instant platformTime =
        DateColumn.parseWithOffset(row.dateNotes().platformTime())
            .map(OffsetDateTime::toInstant)
            .orElse(people.submissions().hasWorksheet(lab, files.name()) ? time : null);
    List<Statement<StatedDate>> times = new ArrayList<>();
    if (time == null) {
      StatedDate.timeIn(row, facts.rubric(lab).zone())
          .ifPresent(unreadable -> times.add(new Statement<>(Source.PLATFORM, unreadable)));
      return times;
    }
    if (platformTime != null) {
      times.add(new Statement<>(Source.PLATFORM, StatedDate.at(platformTime)));
    }
    if (!time.equals(platformTime)) {
      times.add(
          new Statement<>(
              platformTime == null ? Source.ROSTER : Source.CORRECTION, StatedDate.at(time)));
    }
    return times;
  }
}
