package paxoslab.course.versions;

import java.time.Instant;
import java.time.OffsetDateTime;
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
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.results.GradeResult;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Brings one lab's facts in line with its folder {@code submissions}. A result that no version
 * explains becomes a version that counts. Earlier releases saved no versions, so this is also how
 * their folders open.
 */
public final class ResultImporter {
  /** Stands for the digest in a damaged result. */
  static final String UNKNOWN_DIGEST = "unknown";

  private final CourseFacts facts;
  private final CoursePeople people;
  private final String lab;
  private final Roster savedRoster;

  /** By person: the digests of the files that were imported or restored. */
  private final Map<Integer, Set<String>> wantedDigests = new HashMap<>();

  /** The saved roster supplies the dates of imported versions. */
  public ResultImporter(CourseFacts facts, String lab, Roster savedRoster) {
    this.facts = facts;
    this.people = facts.people;
    this.lab = lab;
    this.savedRoster = savedRoster;
  }

  /**
   * Notices deleted, returned and unknown results.
   *
   * @param names the folders in {@code submissions}
   * @param results the readable results in them
   */
  public void reconcile(List<String> names, Map<String, GradeResult> results) {
    List<SubmittedVersion> all = facts.lab(lab).versions();
    Set<String> mixedUp = people.separateMixedUp(lab);
    all.removeIf(version -> version.isImported && mixedUp.contains(version.resultName));
    Set<String> present = new HashSet<>(names);
    Set<String> explained = new HashSet<>();
    for (List<SubmittedVersion> versions : facts.lab(lab).versionsByPerson(people).values()) {
      followDeletion(versions, present, results);
      for (SubmittedVersion version : versions) {
        GradeResult result = results.get(version.resultName);
        if (version.resultName != null && (result == null || version.files.produced(result))) {
          explained.add(version.resultName);
        }
      }
    }
    people.findResults(lab, names, explained);
    Map<String, String> digests = new HashMap<>();
    for (String name : names) {
      GradeResult result = results.get(name);
      if (!explained.contains(name)) {
        digests.put(name, result == null ? UNKNOWN_DIGEST : result.basis().submission());
      }
    }
    if (all.isEmpty() && people.savedFacts().isEmpty()) {
      importDatesWithoutResults();
    }
    activate(digests);
    setAsideOthers();
  }

  /** Deleting a student's result removes their versions, and putting it back undoes that. */
  private static void followDeletion(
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

  private void importDatesWithoutResults() {
    for (Student row : savedRoster.students()) {
      int person = people.person(row);
      if (row.submission().isEmpty() && person != Student.NOBODY) {
        PersonalDeadline.statedIn(row, person, null).ifPresent(facts.lab(lab).deadlines()::add);
        if (facts.schedule.isSingleLab()) {
          people.pending.addIfAbsent(person, row);
        }
      }
    }
  }

  /**
   * Activates the versions of restored results, even if the staff had deleted their students'
   * results. {@code names} are the folders in {@code submissions}.
   */
  public void restore(Map<String, String> digests, List<String> names) {
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      if (version.resultName != null
          && version.files.digest().equals(digests.get(version.resultName))) {
        people.works().place(lab, version.files.name(), version.resultName);
      }
    }
    people.findResults(
        lab, Stream.concat(names.stream(), digests.keySet().stream()).toList(), Set.copyOf(names));
    activate(digests);
  }

  /**
   * Completes {@link #restore}: where a restored version doesn't count by itself, sets the
   * student's others aside.
   */
  public void enforceRestored(LabOutcome outcome) {
    for (VersionDecision counting : outcome.decisions(VersionVerdict.COUNTS)) {
      wantedDigests.remove(counting.student.person(), Set.of(counting.files().digest()));
    }
    setAsideOthers();
  }

  private void setAsideOthers() {
    for (SubmittedVersion version : facts.lab(lab).versions()) {
      Set<String> wanted = wantedDigests.get(people.personAt(version.author));
      if (wanted != null && version.isActive() && !wanted.contains(version.files.digest())) {
        version.state = State.SET_ASIDE;
      }
    }
  }

  /**
   * Gives each result an active version. Takes the digests of their files, by the results' names.
   */
  private void activate(Map<String, String> digests) {
    Map<Integer, List<SubmittedVersion>> versionsByPerson = facts.lab(lab).versionsByPerson(people);
    Map<String, String> submissionNames = people.works().counting(lab);
    new TreeMap<>(people.works().results(lab))
        .forEach(
            (person, indexedNames) -> {
              List<SubmittedVersion> versions = versionsByPerson.getOrDefault(person, List.of());
              Set<String> resultNames = new TreeSet<>(indexedNames);
              versions.stream()
                  .filter(SubmittedVersion::wasCounting)
                  .forEach(version -> resultNames.add(version.resultName));
              for (String resultName : resultNames) {
                String digest = digests.get(resultName);
                if (digest != null) {
                  activate(
                      person,
                      versions,
                      resultName,
                      new SubmissionId(
                          submissionNames.getOrDefault(resultName, resultName), digest));
                }
              }
            });
  }

  private void activate(
      int person, List<SubmittedVersion> versions, String resultName, SubmissionId files) {
    List<SubmittedVersion> matching =
        versions.stream().filter(version -> version.files.digest().equals(files.digest())).toList();
    if (matching.stream().anyMatch(SubmittedVersion::wasCounting)) {
      return;
    }
    wantedDigests.computeIfAbsent(person, key -> new HashSet<>()).add(files.digest());
    versions.stream()
        .filter(SubmittedVersion::wasCounting)
        .forEach(displaced -> displaced.acceptance = SubmittedVersion.Acceptance.NONE);
    for (SubmittedVersion version :
        matching.isEmpty() ? List.of(importVersion(person, resultName, files)) : matching) {
      version.state = State.ACTIVE;
      version.resultName = resultName;
    }
  }

  private SubmittedVersion importVersion(int person, String resultName, SubmissionId files) {
    int author =
        people.works().authors(lab, files.name()).stream()
            .filter(line -> people.personAt(line) == person)
            .findFirst()
            .orElse(person);
    SubmittedVersion version = new SubmittedVersion(files, author, Instant.now());
    version.labs.add(lab);
    version.isImported = true;
    version.lastVerdict = VersionVerdict.COUNTS;
    savedRow(person, resultName)
        .ifPresent(
            row -> {
              version.time = savedTime(row, files);
              version.freeDays = row.lateDays();
              version.replyTo = row.replyTo();
              PersonalDeadline.statedIn(row, author, null)
                  .ifPresent(facts.lab(lab).deadlines()::add);
            });
    facts.lab(lab).versions().add(version);
    return version;
  }

  private Optional<Student> savedRow(int person, String resultName) {
    List<Student> rows = savedRoster.students(resultName);
    // Namesakes without an id can only be distinguished by their results.
    return rowOf(person, rows)
        .or(() -> rowOf(Student.NOBODY, rows))
        .or(() -> rowOf(person, savedRoster.students()));
  }

  private Optional<Student> rowOf(int person, List<Student> rows) {
    return rows.stream()
        .filter(row -> people.person(row) == person)
        .reduce((earlier, later) -> later);
  }

  /**
   * A saved row has the time that counts, and beside it the download's, which the staff may have
   * corrected.
   */
  private SubmissionTime savedTime(Student row, SubmissionId files) {
    CourseZone zone = facts.schedule.rubric(lab).zone();
    SubmissionTime saved = SubmissionTime.statedIn(row, null, zone);
    Instant time = saved.value();
    if (time == null) {
      return saved;
    }
    Optional<OffsetDateTime> delivered = DateColumn.withOffset(row.dateNotes().delivered());
    if (delivered.isPresent()) {
      return SubmissionTime.fromPlatform(delivered.get().toInstant(), zone).correctedTo(saved);
    }
    return people.works().hasWorksheet(lab, files.name())
        ? SubmissionTime.fromPlatform(time, zone)
        : saved;
  }
}
