package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SubmissionIndex.Work;

/**
 * Adds a delivery to the facts. It finds the authors and their rows in the roster, and has a {@link
 * StudentRecorder} record each student's version and dates.
 */
public final class DeliveryRecorder {
  final CourseFacts facts;
  final Delivery delivery;
  final @Nullable RosterFile roster;

  /** The lab that {@code --lab} names, or the folder's only lab; null if the contents decide. */
  final @Nullable String namedLab;

  /** The download's entries, by the submission's name. */
  final Map<String, List<Student>> downloadEntries;

  private final CoursePeople people;

  /** By person: the download's entries that have used up the dates which waited for them. */
  private final Map<Integer, List<Student>> arrived = new HashMap<>();

  public DeliveryRecorder(
      CourseFacts facts,
      Delivery delivery,
      @Nullable RosterFile roster,
      @Nullable String namedLab) {
    this.facts = facts;
    this.people = facts.people;
    this.delivery = delivery;
    this.roster = roster;
    this.namedLab = namedLab;
    downloadEntries =
        delivery.students().stream().collect(Collectors.groupingBy(Student::submission));
  }

  public void record() {
    List<String> labs = namedLab == null ? facts.schedule.labs() : List.of(namedLab);
    if (roster != null) {
      people.list(roster);
    }
    for (String lab : labs) {
      people.hold(lab, submissions(lab).stream().map(InspectedSubmission::name).toList());
    }
    // New lines can renumber the people, so find all authors before looking up any rows.
    labs.forEach(this::recordAuthors);
    List<String> datedLabs = labs.stream().filter(this::isRosterFor).toList();
    if (roster != null && !datedLabs.isEmpty()) {
      people.pending.add(roster);
    }
    for (String lab : labs) {
      recordStudents(
          lab,
          roster != null && datedLabs.contains(lab) ? people.rowsByPerson(lab, roster) : Map.of());
    }
    forgetUsedDates();
  }

  private List<InspectedSubmission> submissions(String lab) {
    return delivery.submissions().stream()
        .filter(submission -> submission.labs().containsKey(lab))
        .toList();
  }

  private List<Student> entries(InspectedSubmission submission) {
    return downloadEntries.getOrDefault(submission.name(), List.of());
  }

  private List<Student> entries(String lab) {
    return submissions(lab).stream().flatMap(submission -> entries(submission).stream()).toList();
  }

  /** True if a roster comes without files, and so is about the named lab's earlier submissions. */
  boolean isCorrection() {
    return namedLab != null && delivery.students().isEmpty();
  }

  /**
   * False for the worksheet of another Moodle assignment, unless {@code --lab} says that it is for
   * this lab.
   */
  private boolean isRosterFor(String lab) {
    if (roster == null) {
      return false;
    }
    if (isCorrection()) {
      return !facts.schedule.isSingleLab()
          || people.works().isOf(lab, people.works().entries(lab), roster);
    }
    return people.works().isOf(lab, entries(lab), roster);
  }

  private void recordAuthors(String lab) {
    Map<String, List<Integer>> authorsBefore = new HashMap<>();
    people.works().works(lab).forEach(work -> authorsBefore.put(work.folder(), work.by()));
    if (roster != null && isCorrection()) {
      people.works().correctAuthors(lab, roster);
    } else {
      people.handedIn(lab, entries(lab), roster, delivery.regraded());
    }
    Set<Integer> rosterLines = roster == null ? Set.of() : Set.copyOf(people.lines(roster));
    Map<String, SubmissionId> delivered = new HashMap<>();
    submissions(lab).forEach(submission -> delivered.put(submission.name(), submission.id()));
    Map<String, List<SubmittedVersion>> versionsByName =
        facts.lab(lab).versionsBy(version -> version.files.name());
    for (Work work : people.works().works(lab)) {
      List<SubmittedVersion> versions = versionsByName.get(work.folder());
      boolean isRestated =
          !work.by().equals(authorsBefore.get(work.folder()))
              || (delivered.containsKey(work.folder()) && rosterLines.containsAll(work.by()));
      if (versions != null && isRestated) {
        correctTeam(
            work,
            versions,
            delivered.getOrDefault(work.folder(), versions.get(versions.size() - 1).files));
      }
    }
  }

  /**
   * New authors for known files correct every version that the same team handed in under that name.
   * New authors with new files are a new team, so earlier versions keep theirs, unless no roster
   * had named them.
   */
  private void correctTeam(
      Work work, List<SubmittedVersion> versions, SubmissionId describedFiles) {
    Map<SubmissionId, List<SubmittedVersion>> byFiles =
        versions.stream().collect(Collectors.groupingBy(version -> version.files));
    Set<Integer> wrongTeam = team(byFiles.getOrDefault(describedFiles, List.of()));
    for (List<SubmittedVersion> sameFiles : byFiles.values()) {
      if (team(sameFiles).equals(wrongTeam)
          || sameFiles.stream().noneMatch(version -> people.isNamedInRoster(version.author))) {
        facts.lab(work.lab()).replaceAuthors(sameFiles, work.by(), people);
      }
    }
  }

  private Set<Integer> team(List<SubmittedVersion> versions) {
    return versions.stream()
        .map(version -> people.personAt(version.author))
        .collect(Collectors.toSet());
  }

  private void recordStudents(String lab, Map<Integer, List<Student>> rows) {
    Map<Integer, List<SubmittedVersion>> byPerson = facts.lab(lab).versionsByPerson(people);
    Map<SubmissionId, List<SubmittedVersion>> byFiles =
        facts.lab(lab).versionsBy(version -> version.files);
    Function<Integer, StudentRecorder> recorderOf =
        line -> {
          int person = people.personAt(line);
          return new StudentRecorder(
              this,
              lab,
              line,
              byPerson.computeIfAbsent(person, key -> new ArrayList<>()),
              rows.getOrDefault(person, List.of()));
        };
    Set<Integer> withoutFiles = new LinkedHashSet<>(rows.keySet());
    for (InspectedSubmission submission : submissions(lab)) {
      List<SubmittedVersion> known = byFiles.getOrDefault(submission.id(), List.of());
      List<Integer> authors =
          known.isEmpty()
              ? people.works().authors(lab, submission.name())
              : known.stream().map(version -> version.author).distinct().toList();
      List<SubmittedVersion> ofTeam = new ArrayList<>();
      for (int author : authors) {
        int person = people.personAt(author);
        ofTeam.add(recorderOf.apply(author).recordSubmission(submission, entries(submission)));
        withoutFiles.remove(person);
        if (known.isEmpty() || rows.containsKey(person)) {
          arrived.computeIfAbsent(person, key -> new ArrayList<>()).addAll(entries(submission));
        }
      }
      shareTime(ofTeam);
    }
    if (namedLab != null) {
      withoutFiles.forEach(person -> recorderOf.apply(person).recordDatesWithoutFiles());
      people.pending.forgetDeadlines(rows.keySet());
    }
  }

  /** A member without a time gets the team's. */
  private static void shareTime(List<SubmittedVersion> ofTeam) {
    SubmissionTime earliest =
        ofTeam.stream()
            .filter(version -> version.time.isKnown())
            .min(Comparator.comparing(SubmittedVersion::timeOrFirstSeen))
            .map(version -> version.time)
            .orElse(SubmissionTime.UNKNOWN);
    ofTeam.forEach(version -> version.time = version.time.orElse(earliest));
  }

  /** A time belongs to one version, so it must not wait for the student's next one. */
  private void forgetUsedDates() {
    arrived.forEach(people.pending::arrived);
    for (String lab : facts.schedule.labs()) {
      Map<Integer, List<SubmittedVersion>> byPerson = facts.lab(lab).versionsByPerson(people);
      people.pending.forgetTimes(
          (person, time) ->
              byPerson.getOrDefault(person, List.of()).stream()
                  .anyMatch(
                      version ->
                          time.equals(version.time.value())
                              || time.equals(version.time.original())));
    }
  }
}
