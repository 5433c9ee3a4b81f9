package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterEntry;

/**
 * Records a lab's {@link TeamDeadline}s, and passes each on when its team's files arrive or their
 * authors are corrected.
 */
final class TeamDeadlineRecorder {
  private final LabDelivery context;
  private final CoursePeople people;
  private final LabFacts facts;
  private final TeamNames teams;

  /** Create it after the command's versions and personal deadlines are recorded. */
  TeamDeadlineRecorder(LabDelivery context) {
    this.context = context;
    people = context.facts.people;
    facts = context.facts.lab(context.lab);
    teams = new TeamNames(context.facts, context.lab);
  }

  void record() {
    if (context.roster != null
        && context.isLabNamed
        && !context.isRepeated
        && context.hasColumn(RosterColumn.DUE)) {
      Map<RosterRow, List<Integer>> studentsByRow = new HashMap<>();
      context.rows.forEach(
          (person, rows) ->
              rows.forEach(
                  row -> studentsByRow.computeIfAbsent(row, key -> new ArrayList<>()).add(person)));
      List<TeamDeadline> stated = new ArrayList<>();
      for (RosterEntry entry : context.roster.rows()) {
        RosterRow row = entry.student();
        if (row.namesOnlySubmission() && !context.isOtherLabsDeadline(row.due())) {
          List<Integer> students = studentsByRow.getOrDefault(row, List.of());
          withdraw(row.submission(), students);
          if (row.due() != null) {
            stated.add(
                new TeamDeadline(
                    row.submission(), !context.isRosterOnly(), context.table, row.due(), students));
          }
        }
      }
      facts.teamDeadlines().addAll(stated);
    }
    facts.teamDeadlines().replaceAll(this::passToAuthors);
  }

  /**
   * Withdraws a team's earlier deadlines. {@link DeadlineRecorder} has done so for the row's
   * students.
   */
  private void withdraw(String name, List<Integer> students) {
    for (TeamDeadline earlier : List.copyOf(facts.teamDeadlines())) {
      if ((context.isRosterOnly() || earlier.table().equals(context.table))
          && isFor(earlier, name)) {
        facts.teamDeadlines().remove(earlier);
        for (int holder : earlier.holders()) {
          if (!students.contains(people.personOf(holder))) {
            takeFrom(holder, earlier);
          }
        }
      }
    }
  }

  private boolean isFor(TeamDeadline deadline, String name) {
    List<SubmittedVersion> versions = deadline.versionsIn(teams);
    if (versions.isEmpty()) {
      return RosterColumn.normalize(deadline.name()).equals(RosterColumn.normalize(name));
    }
    return deadline.name().equals(name) || versions.get(0).files.name().equals(name);
  }

  private TeamDeadline passToAuthors(TeamDeadline deadline) {
    Map<Integer, Integer> authorsByPerson = new LinkedHashMap<>();
    deadline
        .versionsIn(teams)
        .forEach(version -> authorsByPerson.put(people.personOf(version.author), version.author));
    if (authorsByPerson.isEmpty()) {
      return deadline;
    }
    List<Integer> holders = new ArrayList<>();
    for (int holder : deadline.holders()) {
      boolean isAuthor = authorsByPerson.remove(people.personOf(holder)) != null;
      // A student whose deadline the staff have replaced stays listed, so that it never returns.
      if (isAuthor || !takeFrom(holder, deadline)) {
        holders.add(holder);
      }
    }
    for (int newAuthor : authorsByPerson.values()) {
      facts.deadlines().add(deadline.forStudent(newAuthor));
      holders.add(newAuthor);
    }
    return deadline.withHolders(holders);
  }

  /** Returns false if the student no longer had the deadline. */
  private boolean takeFrom(int holder, TeamDeadline deadline) {
    PersonalDeadline held =
        facts.deadlines().stream()
            .filter(
                personal ->
                    people.personOf(personal.student()) == people.personOf(holder)
                        && personal.equals(deadline.forStudent(personal.student())))
            .findFirst()
            .orElse(null);
    return held != null && facts.deadlines().remove(held);
  }
}
