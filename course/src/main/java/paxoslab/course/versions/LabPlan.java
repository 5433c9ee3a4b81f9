package paxoslab.course.versions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.people.LabStudents;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.SubmittedVersion.Decision;

/**
 * Plans one lab's part of a course grading: which submitted versions count, and under which names
 * their results are stored. A student who was graded before keeps that result's name, whatever the
 * new submission is called.
 */
public final class LabPlan {
  /** The submissions that count and were no trials, by the names of their results. */
  public final Map<String, InspectedSubmission> submissions = new LinkedHashMap<>();

  /** The names of the {@linkplain #trials trials} that count, by the names of their results. */
  public final Map<String, String> adopted = new LinkedHashMap<>();

  /** The names of results that a trial raises. */
  public final List<String> raising = new ArrayList<>();

  /** The names of trials that raise no grade. */
  public final List<String> notBetter = new ArrayList<>();

  /** The names of submissions for this lab that came too late to replace a result. */
  public final List<String> late = new ArrayList<>();

  /** The names of late submissions that were meant for a later lab. */
  public final List<String> forLaterLab = new ArrayList<>();

  /** The names of results that a new version replaces because there is no due date. */
  public final List<String> renewed = new ArrayList<>();

  private final IntendedLabs.Lab lab;
  private final IntendedLabs intendedLabs;
  public final LabStudents students;
  private final List<SubmittedVersion> versions = new ArrayList<>();

  /**
   * By person id: the students whose new version counts, with that version's submission and due
   * dates.
   */
  private final Map<Integer, Student> dated = new HashMap<>();

  /** By person id: the students whose new version doesn't count, with the dates that they keep. */
  private final Map<Integer, Student> kept = new HashMap<>();

  /**
   * Compares each submission with its students' existing results.
   *
   * @param forcedNames the names of submissions to grade regardless of dates; null for all
   */
  public LabPlan(
      IntendedLabs.Lab lab,
      IntendedLabs intendedLabs,
      LabStudents students,
      @Nullable Set<String> forcedNames)
      throws IOException {
    this.lab = lab;
    this.intendedLabs = intendedLabs;
    this.students = students;
    Map<Integer, Set<String>> earlier = students.people.works().before(lab.name());
    for (InspectedSubmission submission : lab.held()) {
      versions.add(
          new SubmittedVersion(lab, submission, intendedLabs, students, earlier, forcedNames));
    }
  }

  /**
   * The submissions to grade into {@link ResultFolder#trials} before the plan is settled, by name.
   *
   * @param withUnneeded true to add those that can't count in this folder
   */
  public Map<String, InspectedSubmission> trials(boolean withUnneeded) {
    Map<String, InspectedSubmission> trials = new LinkedHashMap<>();
    for (SubmittedVersion version : versions) {
      if (version.isTrial() || (withUnneeded && !version.mayCount())) {
        trials.put(version.submission.name(), version.submission);
      }
    }
    return trials;
  }

  /** Leaves out submissions whose results haven't arrived. Their students keep grades and dates. */
  public void postpone(Set<String> names) {
    versions.removeIf(version -> names.contains(version.submission.name()));
    students.postpone(names);
  }

  /**
   * Decides which versions count, once the trials are graded, and records their result names in the
   * {@link SubmissionIndex}.
   */
  public void settle() throws IOException {
    ResultFolder tried = lab.results().trials();
    SubmissionIndex works = students.people.works();
    Set<String> taken = new HashSet<>();
    versions.forEach(version -> taken.add(version.own));
    for (SubmittedVersion version : versions) {
      String name = version.submission.name();
      Optional<GradeResult> trial =
          version.decision == Decision.IF_BETTER ? tried.read(name) : Optional.empty();
      boolean raises = trial.isPresent() && version.isBetter(trial.get());
      if (version.decision == Decision.COUNTS || raises) {
        String place = place(version, taken);
        works.place(lab.name(), name, place);
        dated.putAll(version.newDates());
        if (version.isTrial()) {
          adopted.put(place, name);
        } else {
          submissions.put(place, version.submission);
        }
        if (raises) {
          raising.add(place);
        } else if (version.old != null && !version.isSameFile && version.isUndated()) {
          renewed.add(place);
        }
        continue;
      } else if (version.decision == Decision.IF_BETTER) {
        notBetter.add(name);
      } else if (version.decision == Decision.TOO_LATE) {
        (version.mayBeForThisLab() ? late : forLaterLab).add(name);
      }
      version.keptDates().forEach(kept::putIfAbsent);
      if (!version.places.contains(version.own)) {
        if (version.reusesAName()) {
          works.revert(lab.name(), name);
        } else {
          works.place(lab.name(), name, "");
        }
      }
    }
  }

  /** Reuses the name of the students' earlier result, unless someone else's grade depends on it. */
  private String place(SubmittedVersion version, Set<String> taken) {
    String place = version.place;
    boolean isFree =
        place.equals(version.own)
            || (version.places.size() == 1
                && (version.isSameFile || !intendedLabs.isShared(lab, place, version.who))
                && taken.add(place));
    return isFree ? place : version.submission.name();
  }

  /** The names of the results that this run produces or confirms. */
  public List<String> names() {
    List<String> names = new ArrayList<>(adopted.keySet());
    names.addAll(submissions.keySet());
    return names;
  }

  /** The submissions that need a result: all except those that are too late or unchanged. */
  public List<InspectedSubmission> candidates() {
    return versions.stream().filter(SubmittedVersion::mayCount).map(one -> one.submission).toList();
  }

  /** All students, each with the name of their result in this lab, if they have one. */
  public Roster students() {
    List<Student> all = new ArrayList<>();
    for (Student one : students.now(dated::containsKey).students()) {
      Student its = dated.getOrDefault(one.person(), kept.getOrDefault(one.person(), one));
      all.add(one.withDates(its.submitted(), its.due(), its.dateNotes()));
    }
    return new Roster(all, true);
  }
}
