package paxoslab.course.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateNotes;
import paxoslab.course.Student;

/**
 * Holds the dates from roster rows whose submissions haven't been graded yet. They belong to no lab
 * until the submission arrives, because only its content shows which labs it is for.
 */
public final class PendingDates {
  /**
   * The saved dates of one row.
   *
   * @param line the row's index in {@link KnownPeople#lines}
   * @param moodleNumber the student's number in the Moodle assignment; empty for other tables
   */
  record Entry(
      int line,
      String submission,
      String moodleNumber,
      @Nullable String submitted,
      @Nullable String due,
      @Nullable Integer lateDays,
      DateNotes notes) {
    static Entry from(int line, String moodleNumber, Student row) {
      return new Entry(
          line,
          row.submission(),
          moodleNumber,
          Objects.toString(row.submitted(), null),
          Objects.toString(row.due(), null),
          row.lateDays(),
          row.dateNotes());
    }

    Entry withoutDeadline() {
      return new Entry(
          line,
          submission,
          moodleNumber,
          submitted,
          null,
          lateDays,
          new DateNotes(false, notes.unreadTime(), "", notes.delivered()));
    }

    Student dates() {
      return new Student(submission, submission, "", "", "", "", "", null, null, lateDays, "")
          .withDates(instant(submitted), instant(due), notes);
    }

    private static @Nullable Instant instant(@Nullable String text) {
      return text == null ? null : Instant.parse(text);
    }

    boolean isEmpty() {
      return submitted == null && due == null && lateDays == null && notes.equals(DateNotes.NONE);
    }

    /** False if the dates and the download come from different Moodle assignments. */
    boolean fits(Student delivered) {
      return moodleNumber.isEmpty()
          || !delivered.isFromMoodle()
          || moodleNumber.equals(delivered.number());
    }

    Entry at(int otherLine) {
      return new Entry(otherLine, submission, moodleNumber, submitted, due, lateDays, notes);
    }
  }

  final Set<Entry> entries = new LinkedHashSet<>();
  private final KnownPeople known;

  PendingDates(KnownPeople known) {
    this.known = known;
  }

  private List<Entry> of(int person) {
    return entries.stream().filter(entry -> known.same().of(entry.line) == person).toList();
  }

  /** The pending dates that match one of a person's submissions. */
  public List<Student> of(int person, List<Student> delivered) {
    return of(person).stream()
        .filter(entry -> delivered.stream().anyMatch(entry::fits))
        .map(Entry::dates)
        .toList();
  }

  /** Adds a table's rows. An earlier date is kept if the table has no column for it. */
  public void add(RosterFile table) {
    List<Integer> lines = known.rows(known.table(table));
    boolean isMoodles = table.source() == RosterFile.Source.MOODLE;
    List<Entry> added = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      Student row = table.rows().get(i).student();
      String number = isMoodles ? row.number() : "";
      List<Entry> earlier = of(known.same().of(lines.get(i)));
      for (Entry old : earlier) {
        boolean isSameWork = earlier.size() == 1 || old.submission.equals(row.submission());
        if (isSameWork && (old.moodleNumber.isEmpty() || old.moodleNumber.equals(number))) {
          row = row.dated(old.dates(), table.givenColumns());
          entries.remove(old);
        }
      }
      added.add(Entry.from(lines.get(i), number, row));
    }
    added.stream().filter(entry -> !entry.isEmpty()).forEach(entries::add);
  }

  /** Forgets the dates for the submissions that a person has just made. */
  public void arrived(int person, List<Student> delivered) {
    Collection<String> names = delivered.stream().map(Student::submission).toList();
    List<Entry> its =
        of(person).stream().filter(e -> delivered.stream().anyMatch(e::fits)).toList();
    List<Entry> named = its.stream().filter(entry -> names.contains(entry.submission)).toList();
    (named.isEmpty() ? its : named).forEach(entries::remove);
  }

  /** Adds a row that an earlier release saved beside the results. */
  public void addIfAbsent(int person, Student row) {
    Entry entry = Entry.from(person, "", row).withoutDeadline();
    if (!entry.isEmpty() && of(person).isEmpty()) {
      entries.add(entry);
    }
  }

  /** Forgets the rows whose times belong to a known version of their person. */
  public void forgetTimes(BiPredicate<Integer, Instant> isUsed) {
    entries.removeIf(
        entry ->
            entry.submitted != null
                && isUsed.test(known.same().of(entry.line), Instant.parse(entry.submitted)));
  }

  /** Forgets these people's deadlines, because it is known which lab they are for. */
  public void forgetDeadlines(Set<Integer> people) {
    List<Entry> affected =
        entries.stream().filter(entry -> people.contains(known.same().of(entry.line))).toList();
    affected.forEach(entries::remove);
    affected.stream()
        .map(Entry::withoutDeadline)
        .filter(entry -> !entry.isEmpty())
        .forEach(entries::add);
  }

  /** The free late days that wait for each person's next submission. */
  public Map<Integer, Integer> freeDays() {
    Map<Integer, Integer> days = new HashMap<>();
    for (Entry entry : entries) {
      if (entry.lateDays != null) {
        days.put(known.same().of(entry.line), entry.lateDays);
      }
    }
    return days;
  }
}
