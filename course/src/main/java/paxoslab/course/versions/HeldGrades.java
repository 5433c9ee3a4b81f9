package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Hold;
import paxoslab.course.Hold.Reason;
import paxoslab.course.Student;
import paxoslab.course.people.CanvasGroups;
import paxoslab.course.people.CoursePeople;

/** Finds the students of one lab for whose grade an author, a version or a date was not stated. */
final class HeldGrades {
  private final CourseFacts facts;
  private final CoursePeople people;
  private final Map<Integer, VersionChoice> choices;
  private final LabDates dates;
  private final boolean lacksZone;
  private final CanvasGroups canvasGroups;
  private final Map<Integer, List<Hold>> doubts;
  private final Map<Integer, Hold> mixedUp;
  private final Set<Integer> unidentified;

  /** False if a submission's name is all that the grader is meant to know of its author. */
  private final boolean expectsListedAuthors;

  /** True if a submission's authors are unknown, so that anybody without one may be among them. */
  private final boolean hasUnknownAuthors;

  /** Takes the choice of each person who is on the class list, or has a version. */
  HeldGrades(CourseFacts facts, String lab, Map<Integer, VersionChoice> choices) {
    this.facts = facts;
    this.choices = choices;
    people = facts.people;
    dates = new LabDates(facts, lab);
    lacksZone = facts.rubric(lab).zone().zoneId() == null;
    canvasGroups = new CanvasGroups(people, lab);
    doubts = people.doubts();
    mixedUp = people.mixedUp().holds(lab);
    unidentified = people.unidentifiedMentions();
    expectsListedAuthors =
        people.hasClassList()
            || choices.entrySet().stream()
                .anyMatch(choice ->
                    choice.getValue().verdicts.isEmpty()
                        && !unidentified.contains(choice.getKey()));
    hasUnknownAuthors =
        choices.values().stream()
            .flatMap(choice -> choice.counting.stream())
            .anyMatch(version ->
                unknownAuthors(dates.withDates(people.personOf(version.author), version), version)
                    .isPresent());
  }

  /** A person with the dates of their version that counts, if they have one, and their holds. */
  Student student(int person, @Nullable SubmittedVersion version) {
    Student student = dates.withDates(person, version);
    List<Hold> holds = new ArrayList<>(Objects.requireNonNull(choices.get(person)).holds);
    holds.addAll(doubts.getOrDefault(person, List.of()));
    if (version == null && mixedUp.containsKey(person)) {
      holds.add(mixedUp.get(person));
    }
    if (version != null) {
      unknownAuthors(student, version).ifPresent(holds::add);
      holds.addAll(dates.holds(student, version));
      if (version.hasLocalTime() && !version.isExempt && lacksZone) {
        student = student.withDates(/* newSubmitted= */ null, student.due(), student.dateNotes());
      }
    } else if (hasUnknownAuthors && !facts.isSingleLab()) {
      holds.add(new Hold(Reason.MAY_BE_AUTHOR));
    }

    if (facts.holdsOnlyForResults) {
      // An autograder must give a score, so unclear dates cost nothing there.
      if (holds.stream().anyMatch(Hold::isAboutDates)) {
        student = student.withDates(/* newSubmitted= */ null, student.due(), student.dateNotes());
      }
      holds.removeIf(hold -> hold.reason() != Reason.NO_RESULT);
    }
    return student.withHolds(holds);
  }

  /** A person who gets a grade without files, which is wrong if some here turn out to be theirs. */
  Student withoutFiles(int person) {
    List<Hold> holds = new ArrayList<>(doubts.getOrDefault(person, List.of()));
    if (hasUnknownAuthors) {
      holds.add(new Hold(Reason.MAY_BE_AUTHOR));
    }
    return dates.withDates(person, /* version= */ null).withHolds(holds);
  }

  private Optional<Hold> unknownAuthors(Student student, SubmittedVersion version) {
    if (version.isExempt || student.isAnonymous() || doubts.containsKey(student.person())) {
      return Optional.empty();
    } else if (canvasGroups.lacksMembers(student)) {
      return Optional.of(new Hold(Reason.UNKNOWN_GROUP));
    } else if (!unidentified.contains(student.person())
        && facts.labs().stream().anyMatch(lab -> people.isTakenFromLab(version.author, lab))) {
      return Optional.of(new Hold(Reason.UNKNOWN_AUTHORS, "only another lab's roster does"));
    }
    // Without a class list, a login in the download is as good as a row.
    boolean isNamedByPlatform = !people.hasClassList() && !student.login().isEmpty();
    return expectsListedAuthors && !isNamedByPlatform && unidentified.contains(student.person())
        ? Optional.of(new Hold(Reason.UNKNOWN_AUTHORS))
        : Optional.empty();
  }
}
