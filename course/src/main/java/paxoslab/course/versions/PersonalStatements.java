package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GivenTables;
import paxoslab.course.versions.Statement.Source;

/** What was stated about one setting of a lab's students, such as their deadline, oldest first. */
record PersonalStatements<T>(List<Entry<T>> entries) {
  /** The student is the index of a mention in {@link CoursePeople}. */
  record Entry<T>(int student, Statement<T> statement) {}

  PersonalStatements() {
    this(new ArrayList<>());
  }

  List<Statement<T>> of(int person, CoursePeople people) {
    return entries.stream()
        .filter(entry -> people.personOf(entry.student) == person)
        .map(Entry::statement)
        .toList();
  }

  Optional<Statement<T>> effective(int person, CoursePeople people) {
    return Statement.effective(of(person, people));
  }

  /** Adds what a download says, unless it has come before. A repetition must undo nothing. */
  void addIfNew(int person, Statement<T> statement, CoursePeople people) {
    if (!of(person, people).contains(statement)) {
      entries.add(new Entry<>(person, statement));
    }
  }

  /** Makes a statement the person's last one. */
  void addLast(int person, Statement<T> statement, CoursePeople people) {
    entries.removeIf(
        entry -> entry.statement.equals(statement) && people.personOf(entry.student) == person);
    entries.add(new Entry<>(person, statement));
  }

  /** Replaces a person's correction; null only withdraws it. */
  void correct(int person, @Nullable T value, CoursePeople people) {
    entries.removeIf(entry ->
        entry.statement.source() == Source.CORRECTION && people.personOf(entry.student) == person);
    if (value != null) {
      entries.add(new Entry<>(person, new Statement<>(Source.CORRECTION, value)));
    }
  }

  void copy(int fromPerson, int toPerson, CoursePeople people) {
    of(fromPerson, people).forEach(statement -> addIfNew(toPerson, statement, people));
  }

  /**
   * Adds those of another folder that are missing here, given the index of each of its mentions.
   * One that an earlier merge has brought stays out, because it has been replaced since.
   */
  void addMissing(
      PersonalStatements<T> other, List<Integer> newIndexes, GivenTables.Reading merges) {
    other.entries.stream()
        .map(entry -> new Entry<>(newIndexes.get(entry.student), entry.statement))
        .filter(entry -> merges.record(entry.toString(), "") != GivenTables.Novelty.REPEATED)
        .filter(entry -> !entries.contains(entry))
        .forEach(entries::add);
  }

  /** Takes back the step from one earlier state to another. Later statements stay. */
  void undo(PersonalStatements<T> before, PersonalStatements<T> after) {
    LabUndo.undo(entries, before.entries, after.entries);
  }
}
