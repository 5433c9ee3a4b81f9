package paxoslab.course.people;

import com.google.gson.annotations.SerializedName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DateNotes;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;

/**
 * Holds the dates from roster rows whose submissions haven't been graded yet. They belong to no lab
 * until the submission arrives, because only its content shows which labs it is for.
 */
public final class PendingDates {
  /**
   * The saved dates of one row.
   *
   * @param mention the row's index in {@link KnownPeople#mentions}
   * @param moodleNumber the student's number in the Moodle assignment; empty for other tables
   * @param awaitsTeam true if the row names only a submission, and is for whoever makes that
   */
  record Entry(
      @SerializedName("line") int mention,
      String submission,
      String moodleNumber,
      @Nullable String submitted,
      @Nullable String due,
      @Nullable Integer lateDays,
      DateNotes notes,
      boolean awaitsTeam) {
    static Entry from(int line, String moodleNumber, RosterRow row, boolean awaitsTeam) {
      return new Entry(
          line,
          row.submission(),
          moodleNumber,
          Objects.toString(row.submitted(), null),
          Objects.toString(row.due(), null),
          row.lateDays(),
          row.dateNotes(),
          awaitsTeam);
    }

    Entry withoutDeadline() {
      return new Entry(
          mention,
          submission,
          moodleNumber,
          submitted,
          null,
          lateDays,
          new DateNotes(false, notes.unreadableTime(), "", notes.platformTime()),
          awaitsTeam);
    }

    RosterRow dates() {
      return new RosterRow(
              submission, submission, "", "", "", "", "", null, null, lateDays, "", DateNotes.NONE)
          .withDates(instant(submitted), instant(due), notes);
    }

    private static @Nullable Instant instant(@Nullable String text) {
      return text == null ? null : Instant.parse(text);
    }

    boolean isEmpty() {
      return submitted == null && due == null && lateDays == null && notes.equals(DateNotes.NONE);
    }

    /** False if the dates and the download come from different Moodle assignments. */
    boolean appliesTo(DownloadEntry downloadEntry) {
      return moodleNumber.isEmpty()
          || !downloadEntry.isFromMoodle()
          || moodleNumber.equals(downloadEntry.idNumber());
    }

    boolean awaits(String name) {
      return awaitsTeam
          && (RosterColumn.normalize(name).equals(RosterColumn.normalize(submission))
              || GroupSpellings.normalized(submission)
                  .contains(SubmissionIndex.normalizedGroup(name)));
    }

    Entry withMention(int newIndex) {
      return new Entry(
          newIndex, submission, moodleNumber, submitted, due, lateDays, notes, awaitsTeam);
    }
  }

  final Set<Entry> entries = new LinkedHashSet<>();
  private final KnownPeople known;

  PendingDates(KnownPeople known) {
    this.known = known;
  }

  private List<Entry> entriesOf(int person) {
    return entries.stream()
        .filter(entry -> known.grouping().personOf(entry.mention) == person)
        .toList();
  }

  /** The pending dates that match one of a person's submissions. */
  public List<RosterRow> datesFor(int person, List<DownloadEntry> downloadEntries) {
    return entriesOf(person).stream()
        .filter(entry -> downloadEntries.stream().anyMatch(entry::appliesTo))
        .map(Entry::dates)
        .toList();
  }

  /** A person's pending dates that aren't from one Moodle assignment. */
  public List<RosterRow> staffDatesFor(int person) {
    return entriesOf(person).stream()
        .filter(entry -> entry.moodleNumber.isEmpty())
        .map(Entry::dates)
        .toList();
  }

  /** The dates that wait for a submission of this name, whoever its authors are. */
  public Optional<RosterRow> teamDatesFor(String submission) {
    return entries.stream().filter(entry -> entry.awaits(submission)).map(Entry::dates).findFirst();
  }

  /**
   * Adds a table's rows. An earlier date is kept if the table has no column for it.
   *
   * @param isAwaited true for the name of a submission that has yet to come
   */
  public void add(RosterFile table, Predicate<String> isAwaited) {
    List<Integer> mentions = known.rows(known.addTable(table));
    boolean isFromMoodle = table.source() == RosterFile.Source.MOODLE;
    List<Entry> added = new ArrayList<>();
    for (int i = 0; i < mentions.size(); i++) {
      RosterRow row = table.rows().get(i).student();
      String number = isFromMoodle ? row.idNumber() : "";
      List<Entry> earlier = entriesOf(known.grouping().personOf(mentions.get(i)));
      for (Entry old : earlier) {
        boolean isSameSubmission = earlier.size() == 1 || old.submission.equals(row.submission());
        if (isSameSubmission && (old.moodleNumber.isEmpty() || old.moodleNumber.equals(number))) {
          row = row.withMissingDatesFrom(old.dates(), table.givenColumns());
          entries.remove(old);
        }
      }
      added.add(
          Entry.from(
              mentions.get(i),
              number,
              row,
              row.namesOnlySubmission() && isAwaited.test(row.submission())));
    }
    added.stream().filter(entry -> !entry.isEmpty()).forEach(entries::add);
  }

  /** Forgets the dates for the submissions that a person has just made. */
  public void forgetArrived(int person, List<DownloadEntry> downloadEntries) {
    Collection<String> names = downloadEntries.stream().map(DownloadEntry::submission).toList();
    List<Entry> matching =
        entriesOf(person).stream()
            .filter(entry -> downloadEntries.stream().anyMatch(entry::appliesTo))
            .toList();
    List<Entry> sameName =
        matching.stream().filter(entry -> names.contains(entry.submission)).toList();
    (sameName.isEmpty() ? matching : sameName).forEach(entries::remove);
  }

  public void forgetTeamDates(String submission) {
    entries.removeIf(entry -> entry.awaits(submission));
  }

  /** Adds a row of a folder's saved roster, unless the person has dates already. */
  public void addIfAbsent(int person, RosterRow row) {
    Entry entry = Entry.from(person, "", row, /* awaitsTeam= */ false).withoutDeadline();
    if (!entry.isEmpty() && entriesOf(person).isEmpty()) {
      entries.add(entry);
    }
  }

  /**
   * Forgets each row whose submission time is already recorded for one of the person's submissions.
   */
  public void forgetTimes(BiPredicate<Integer, Instant> isUsed) {
    entries.removeIf(
        entry ->
            entry.submitted != null
                && isUsed.test(
                    known.grouping().personOf(entry.mention), Instant.parse(entry.submitted)));
  }

  /** Forgets these people's deadlines, because it is known which lab they are for. */
  public void forgetDeadlines(Set<Integer> people) {
    List<Entry> affected =
        entries.stream()
            .filter(entry -> people.contains(known.grouping().personOf(entry.mention)))
            .toList();
    affected.forEach(entries::remove);
    affected.stream()
        .map(Entry::withoutDeadline)
        .filter(entry -> !entry.isEmpty())
        .forEach(entries::add);
  }

  /** The waiting rows that have a deadline or a time from the staff, or are for a team. */
  public List<String> describeWaiting(SubmissionIndex index) {
    Set<String> arrived =
        index.all().stream().map(SubmissionIndex.LabSubmission::name).collect(Collectors.toSet());
    List<String> names = new ArrayList<>();
    for (Entry entry : entries) {
      boolean hasStaffDate =
          entry.moodleNumber.isEmpty() && (entry.due != null || entry.submitted != null);
      if (entry.awaitsTeam) {
        names.add(entry.submission);
      } else if (hasStaffDate
          && (known.isNamedInRoster(entry.mention) || !arrived.contains(entry.submission))) {
        names.add(known.student(known.grouping().personOf(entry.mention)).nameWithIdentifier());
      }
    }
    return names;
  }

  /** By person, the free late days to apply to their next submission. */
  public Map<Integer, Integer> freeDays() {
    Map<Integer, Integer> days = new HashMap<>();
    for (Entry entry : entries) {
      if (entry.lateDays != null) {
        days.put(known.grouping().personOf(entry.mention), entry.lateDays);
      }
    }
    return days;
  }
}
