package paxoslab.course.people;

import static paxoslab.course.RosterColumn.caseless;

import com.google.gson.annotations.SerializedName;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat;

/**
 * Records who made each submission and which result belongs to it, in all labs of a course.
 *
 * <p>Submissions arrive in <i>downloads</i>: the batches of files that the staff fetch from a
 * learning platform, often with a roster. A submission is identified by its lab and its name in the
 * download, such as {@code Jane Doe_12345}. {@link AuthorResolver} finds its authors. They are
 * stored as <i>mentions</i>, which are indexes into {@link KnownPeople#lines}, and resolved to
 * people on each lookup.
 *
 * <p>A person can have several submissions for a lab. Of those with a result, the one from the
 * newest download <i>counts</i>. If that download has several, all of them count until the staff
 * choose one.
 */
public final class SubmissionIndex {
  /** The result name that is saved for a submission without a result. */
  private static final String NO_RESULT = "";

  /**
   * One submission for one lab, as saved in JSON.
   *
   * @param folder its name in the download
   * @param place the name of its result's folder, or {@link #NO_RESULT}. A resubmission takes over
   *     the name of the result that it replaces
   * @param run the sequence number of the lab's download in which it last came
   * @param by the mentions of its authors
   * @param sheet the table name of the Moodle worksheet that came with it, or null
   * @param isChosen true if the staff prefer it to another submission in the same download
   */
  public record Work(
      String lab,
      @SerializedName("folder") String folder,
      @SerializedName("place") String place,
      @SerializedName("run") int run,
      @SerializedName("by") List<Integer> by,
      @SerializedName("sheet") @Nullable String sheet,
      boolean isChosen) {
    /** A submission without a result, a download or authors. */
    static Work blank(String lab, String name) {
      return new Work(lab, name, NO_RESULT, 0, List.of(), null, /* isChosen= */ false);
    }

    public boolean hasResult() {
      return !place.equals(NO_RESULT);
    }

    Work withResultName(String newName) {
      return new Work(lab, folder, newName, run, by, sheet, isChosen);
    }

    Work withAuthors(List<Integer> newAuthors, @Nullable String newWorksheet) {
      return new Work(lab, folder, place, run, newAuthors, newWorksheet, isChosen);
    }

    Work withDownloadNumber(int newNumber) {
      return new Work(lab, folder, place, newNumber, by, sheet, isChosen);
    }

    Work withChosen(boolean chosen) {
      return new Work(lab, folder, place, run, by, sheet, chosen);
    }
  }

  /** What to take from another results folder's index. */
  public enum MergeMode {
    /** Everything, because its results are copied here under their names. */
    WITH_RESULTS,
    /** Only the authors, because this folder has its own result names and download numbers. */
    AUTHORS_ONLY
  }

  private record LabAndName(String lab, String name) {}

  private final KnownPeople known;
  private final Map<LabAndName, Work> submissions = new LinkedHashMap<>();

  /**
   * For each submission given to the current command, the last lab, in course order, that it has
   * code for.
   */
  final Map<String, String> lastLabs = new HashMap<>();

  SubmissionIndex(KnownPeople known) {
    this.known = known;
  }

  /** Adds or replaces a submission, and moves it to the end of the order. */
  void put(Work submission) {
    LabAndName key = new LabAndName(submission.lab, submission.folder);
    submissions.remove(key);
    submissions.put(key, submission);
  }

  /** Changes a submission, if it is known, and keeps its position. */
  void update(String lab, String name, UnaryOperator<Work> change) {
    submissions.computeIfPresent(new LabAndName(lab, name), (key, old) -> change.apply(old));
  }

  /**
   * Merges another index, whose mentions have already been added. A submission that has a result
   * here stays as it is.
   */
  void add(SubmissionIndex other, KnownPeople.Added added, MergeMode mode) {
    for (Work incoming : other.all()) {
      if (find(incoming.lab, incoming.folder).filter(Work::hasResult).isPresent()) {
        continue;
      }
      List<Integer> authors = incoming.by.stream().map(added.lines()::get).toList();
      boolean areFromRoster = authors.stream().anyMatch(known::isRow);
      String worksheet = added.tables().get(incoming.sheet);
      if (mode == MergeMode.WITH_RESULTS) {
        put(incoming.withAuthors(authors, worksheet));
      } else if (areFromRoster || teamInAnyLab(incoming.folder).isEmpty()) {
        put(Work.blank(incoming.lab, incoming.folder).withAuthors(authors, worksheet));
      }
    }
  }

  /**
   * Records a download's submissions for a lab, with their authors.
   *
   * @param entries the students as the download names them, at least one per submission
   * @param roster the roster given with them, or null
   */
  void handedIn(String lab, List<Student> entries, @Nullable RosterFile roster) {
    boolean rosterApplies = roster != null && isOf(lab, entries, roster);
    new AuthorResolver(this, known, lab, entries, rosterApplies ? roster : null).recordAuthors();
  }

  /**
   * Corrects the authors of a lab's known submissions from a roster that came without files. A
   * table of dates may list only some members of a team, which doesn't remove the others.
   */
  public void correctAuthors(String lab, RosterFile roster) {
    List<Work> before = works(lab);
    before.forEach(submission -> lastLabs.put(submission.folder, lab));
    // Record the graded submissions as if they came again, but keep only the new authors.
    handedIn(lab, entries(lab), roster);
    for (Work old : before) {
      Work corrected = find(lab, old.folder).orElse(old);
      boolean listsSomeMembers =
          roster.mayBePartial() && known.people(old.by).containsAll(known.people(corrected.by));
      List<Integer> authors = listsSomeMembers ? old.by : corrected.by;
      put(old.withAuthors(authors, old.sheet == null ? corrected.sheet : old.sheet));
    }
  }

  /** The submissions that count in a lab, as a download would name their students. */
  public List<Student> entries(String lab) {
    return counting(lab).values().stream().map(SubmissionIndex::entry).toList();
  }

  /** Infers the student or group from a submission's name: Jane Doe from {@code Jane Doe_12345}. */
  public static Student entry(String submission) {
    String name =
        DownloadFormat.listsMembers(submission)
            ? submission
            : submission.replaceFirst("_\\d+$", "");
    return Student.of(submission, name, "");
  }

  /**
   * Gives graded submissions their earlier download numbers back, after a merge of results folders
   * has recorded them all as one download.
   */
  public void restoreDownloads(List<Work> before) {
    for (Work old : before) {
      if (old.hasResult()) {
        update(old.lab, old.folder, submission -> submission.withDownloadNumber(old.run));
      }
    }
  }

  /**
   * Updates the index from a lab's results folder, where the staff may have added or deleted
   * results. An unknown result becomes a submission of the same name.
   *
   * @param accountedFor the results for which the caller already knows the submission
   */
  void found(String lab, List<String> resultNames, Set<String> accountedFor) {
    Set<String> present = new HashSet<>(resultNames);
    Set<String> unknown = new LinkedHashSet<>(resultNames);
    unknown.removeAll(accountedFor);
    for (Work submission : works(lab)) {
      unknown.remove(submission.place);
      unknown.remove(submission.folder);
      if (!present.contains(submission.place)) {
        clearResult(lab, submission.folder);
      }
    }
    handedIn(lab, unknown.stream().map(Student::of).toList(), /* roster= */ null);
    unknown.forEach(name -> place(lab, name, name));
  }

  /** Prefers a submission to the others that its students have in the same download. */
  void choose(String lab, String name) {
    Work chosen = find(lab, name).orElse(null);
    if (chosen == null) {
      return;
    }
    Set<Integer> authors = known.people(chosen.by);
    List<Work> candidates =
        works(lab).stream()
            .filter(submission -> submission.run == chosen.run)
            .filter(submission -> !Collections.disjoint(authors, known.people(submission.by)))
            .toList();
    for (Work candidate : candidates) {
      put(candidate.withChosen(candidates.size() > 1 && candidate.equals(chosen)));
    }
  }

  /**
   * The authors of the last submission with this name and several authors; empty if there is none.
   */
  List<Integer> teamInAnyLab(String name) {
    List<Integer> team = List.of();
    for (Work submission : submissions.values()) {
      if (submission.by.size() > 1 && caseless(submission.folder).equals(caseless(name))) {
        team = submission.by;
      }
    }
    return team;
  }

  /**
   * True if a roster's groups and times apply to a download. They don't if it is Moodle's worksheet
   * for another assignment. The student ids reveal that, because Moodle assigns new ones in each
   * assignment.
   */
  public boolean isOf(String lab, List<Student> entries, RosterFile roster) {
    if (!roster.isMoodles()) {
      return true;
    }
    Set<String> rosterIds = known.perAssignmentIds(known.rows(known.table(roster)));
    List<Work> rosterSubmissions = in(rosterIds);
    Set<String> names = entries.stream().map(Student::submission).collect(Collectors.toSet());
    if (entries.stream().anyMatch(entry -> rosterIds.contains(entry.number()))
        || rosterSubmissions.stream().anyMatch(submission -> names.contains(submission.folder))) {
      return true;
    }
    boolean rosterHasOtherDownload = !rosterSubmissions.isEmpty();
    boolean downloadHasOtherRoster = names.stream().anyMatch(name -> hasWorksheet(lab, name));
    if (rosterHasOtherDownload || downloadHasOtherRoster) {
      return false;
    }
    if (entries.stream().noneMatch(Student::isFromMoodle)) {
      // There are no ids to compare, so accept any worksheet in which somebody has submitted.
      return roster.rows().stream().anyMatch(row -> row.student().submitted() != null);
    }
    // A group's folder has the group's id, which isn't in the worksheet, so match it by name.
    Set<String> groups =
        PersonLine.groupNames(
            roster.rows().stream().map(row -> PersonLine.row(row, roster.source())).toList());
    return entries.stream().anyMatch(entry -> groups.contains(entry.name()));
  }

  /** The submissions for the Moodle assignment in which students have these ids. */
  public List<Work> in(Set<String> ids) {
    Set<String> worksheets = new HashSet<>(known.tables.keySet());
    worksheets.removeIf(
        table -> Collections.disjoint(ids, known.perAssignmentIds(known.rows(table))));
    return submissions.values().stream()
        .filter(
            submission ->
                worksheets.contains(submission.sheet)
                    || !Collections.disjoint(ids, known.perAssignmentIds(submission.by)))
        .toList();
  }

  public List<Work> all() {
    return List.copyOf(submissions.values());
  }

  public List<Work> works(String lab) {
    return submissions.values().stream().filter(submission -> submission.lab.equals(lab)).toList();
  }

  /** For each person, the names of their results that count in a lab. */
  public Map<Integer, Set<String>> results(String lab) {
    Map<Integer, Set<String>> results = new HashMap<>();
    countingByPerson(lab).forEach((person, byResult) -> results.put(person, byResult.keySet()));
    return results;
  }

  /** The names of the submissions that count in a lab, by the names of their results. */
  public Map<String, String> counting(String lab) {
    Map<String, String> byResult = new TreeMap<>();
    countingByPerson(lab).values().forEach(byResult::putAll);
    return byResult;
  }

  /**
   * For each person, a map from result name to submission name for their submissions that count.
   */
  private Map<Integer, Map<String, String>> countingByPerson(String lab) {
    Map<Integer, Map<String, String>> counting = new HashMap<>();
    Map<Integer, Work> bestByPerson = new HashMap<>();
    Comparator<Work> priority = Comparator.comparingInt(Work::run).thenComparing(Work::isChosen);
    List<Work> bestFirst =
        works(lab).stream().filter(Work::hasResult).sorted(priority.reversed()).toList();
    for (Work submission : bestFirst) {
      for (int person : known.people(submission.by)) {
        Work best = bestByPerson.computeIfAbsent(person, key -> submission);
        if (priority.compare(submission, best) == 0) {
          counting
              .computeIfAbsent(person, key -> new TreeMap<>())
              .put(submission.place, submission.folder);
        }
      }
    }
    return counting;
  }

  Optional<Work> find(String lab, String name) {
    return Optional.ofNullable(submissions.get(new LabAndName(lab, name)));
  }

  /** The authors of a submission, as people. */
  public Set<Integer> by(String lab, String name) {
    return known.people(authors(lab, name));
  }

  /** The authors of a submission, as mentions. */
  public List<Integer> authors(String lab, String name) {
    return find(lab, name).map(Work::by).orElse(List.of());
  }

  /** True if two different submissions last came in the same download, and share an author. */
  public boolean areInOneDownload(String lab, String name, String otherName) {
    return !name.equals(otherName)
        && find(lab, name).map(Work::run).equals(find(lab, otherName).map(Work::run))
        && !Collections.disjoint(by(lab, name), by(lab, otherName));
  }

  public boolean isChosen(String lab, String name) {
    return find(lab, name).filter(Work::isChosen).isPresent();
  }

  public boolean hasWorksheet(String lab, String name) {
    return find(lab, name).map(Work::sheet).isPresent();
  }

  /** The names of the submissions whose authors a roster has named. */
  Set<String> namesWithListedAuthors() {
    return submissions.values().stream()
        .filter(submission -> submission.by.stream().anyMatch(known::isNamedInRoster))
        .map(Work::folder)
        .collect(Collectors.toSet());
  }

  public void place(String lab, String name, String resultName) {
    update(lab, name, submission -> submission.withResultName(resultName));
  }

  public void clearResult(String lab, String name) {
    place(lab, name, NO_RESULT);
  }

  /** The name of a submission's result; empty if it has none. */
  public String place(String lab, String name) {
    return find(lab, name).map(Work::place).orElse(NO_RESULT);
  }
}
