package paxoslab.course.people;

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
import paxoslab.course.CourseException;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat;

/**
 * Records who made each submission and which result belongs to it, in all labs of a course.
 *
 * <p>Submissions arrive in <i>downloads</i>: the batches of files that the staff fetch from a
 * learning platform, often with a roster. A submission is identified by its lab and its name in the
 * download, such as {@code Jane Doe_12345}. {@link AuthorResolver} finds its authors. They are
 * stored as <i>mentions</i>, which are indexes into {@link KnownPeople#mentions}, and resolved to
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
   * @param name its name in the download
   * @param resultName the name of its result's folder, or {@link #NO_RESULT}. A resubmission takes
   *     over the name of the result that it replaces
   * @param downloadNumber the sequence number of the lab's download in which it last came
   * @param authors the mentions of its authors
   * @param worksheet the table name of the Moodle worksheet that came with it, or null
   * @param isChosen true if, in a folder without facts, the staff preferred it to its rival
   */
  public record LabSubmission(
      String lab,
      @SerializedName("folder") String name,
      @SerializedName("place") String resultName,
      @SerializedName("run") int downloadNumber,
      @SerializedName("by") List<Integer> authors,
      @SerializedName("sheet") @Nullable String worksheet,
      boolean isChosen) {
    /** A submission without a result, a download or authors. */
    static LabSubmission blank(String lab, String name) {
      return new LabSubmission(
          lab,
          name,
          NO_RESULT,
          /* downloadNumber= */ 0,
          /* authors= */ List.of(),
          /* worksheet= */ null,
          /* isChosen= */ false);
    }

    public boolean hasResult() {
      return !resultName.equals(NO_RESULT);
    }

    LabSubmission withResultName(String newName) {
      return new LabSubmission(lab, name, newName, downloadNumber, authors, worksheet, isChosen);
    }

    LabSubmission withAuthors(List<Integer> newAuthors, @Nullable String newWorksheet) {
      return new LabSubmission(
          lab, name, resultName, downloadNumber, newAuthors, newWorksheet, isChosen);
    }

    LabSubmission withDownloadNumber(int newNumber) {
      return new LabSubmission(lab, name, resultName, newNumber, authors, worksheet, isChosen);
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
  private final Map<LabAndName, LabSubmission> submissions = new LinkedHashMap<>();

  SubmissionIndex(KnownPeople known) {
    this.known = known;
  }

  /** Adds or replaces a submission, and moves it to the end of the order. */
  void put(LabSubmission submission) {
    LabAndName key = new LabAndName(submission.lab, submission.name);
    submissions.remove(key);
    submissions.put(key, submission);
  }

  /** Changes a submission, if it is known, and keeps its position. */
  void update(String lab, String name, UnaryOperator<LabSubmission> change) {
    submissions.computeIfPresent(new LabAndName(lab, name), (_, old) -> change.apply(old));
  }

  /**
   * Merges another index, whose mentions have already been added. A submission that has a result
   * here stays as it is.
   */
  void merge(SubmissionIndex other, KnownPeople.Renumbering added, MergeMode mode) {
    for (LabSubmission incoming : other.all()) {
      if (find(incoming.lab, incoming.name).filter(LabSubmission::hasResult).isPresent()) {
        continue;
      }
      List<Integer> authors = incoming.authors.stream().map(added.mentions()::get).toList();
      boolean areFromRoster = authors.stream().anyMatch(known::isRow);
      String worksheet = added.tables().get(incoming.worksheet);
      if (mode == MergeMode.WITH_RESULTS) {
        put(incoming.withAuthors(authors, worksheet));
      } else if (areFromRoster || authorMentions(incoming.lab, incoming.name).size() < 2) {
        // Only a roster's authors may replace a team that this folder already knows.
        put(LabSubmission.blank(incoming.lab, incoming.name).withAuthors(authors, worksheet));
      }
    }
  }

  /**
   * Records a download's submissions for a lab, with their authors.
   *
   * @param entries the students as the download names them, at least one per submission
   * @param rosters those that came with them
   * @param teamTables the rows of the tables that have listed this lab's teams, oldest first
   */
  public void recordDownload(
      String lab,
      List<DownloadEntry> entries,
      List<RosterFile> rosters,
      List<List<Integer>> teamTables) {
    new AuthorResolver(this, known, lab, entries, rosters, teamTables).recordAuthors();
  }

  /** Takes back the step from one earlier state of a lab's entries to another. */
  public void undo(List<LabSubmission> before, List<LabSubmission> after) {
    after.stream()
        .filter(entry -> !before.contains(entry))
        .forEach(entry -> submissions.remove(new LabAndName(entry.lab, entry.name)));
    before.stream().filter(entry -> !after.contains(entry)).forEach(this::put);
  }

  /**
   * Takes a roster that came without files as the lab's own. Returns the authors that it names, by
   * submission.
   */
  public Map<String, List<Integer>> adoptRoster(String lab, RosterFile roster) {
    List<Integer> mentions = known.addTable(roster);
    String table = known.addTable(mentions);
    RosterAuthors rows = new RosterAuthors(known, mentions, Set.of());
    Map<String, List<Integer>> authors = authorsBySubmissionColumn(lab, roster);
    for (DownloadEntry entry : countingEntries(lab)) {
      authors.putIfAbsent(entry.submission(), rows.byGroupName(entry, roster.isFromMoodle()));
      if (roster.isFromMoodle() && !hasWorksheet(lab, entry.submission())) {
        update(lab, entry.submission(), old -> old.withAuthors(old.authors, table));
      }
    }
    authors.values().removeIf(List::isEmpty);
    return authors;
  }

  /** The rows of a roster that name each of a lab's submissions, if there are any. */
  public Map<String, List<Integer>> authorsBySubmissionColumn(String lab, RosterFile roster) {
    RosterAuthors rows =
        new RosterAuthors(
            known,
            known.addTable(roster),
            inLab(lab).stream().map(LabSubmission::name).collect(Collectors.toSet()));
    Map<String, List<Integer>> authors = new LinkedHashMap<>();
    for (LabSubmission submission : inLab(lab)) {
      authors.put(submission.name, rows.bySubmissionName(submission.name, submission.authors));
    }
    authors.values().removeIf(List::isEmpty);
    return authors;
  }

  public void setAuthors(String lab, String name, List<Integer> authors) {
    update(lab, name, submission -> submission.withAuthors(authors, submission.worksheet));
  }

  /** True if an entry comes from its download's list of a team's members. */
  public static boolean listsMembers(DownloadEntry entry) {
    return DownloadFormat.listsMembers(entry.submission()) && !entry.isNameless();
  }

  /** The submissions that count in a lab, as a download would name their students. */
  private List<DownloadEntry> countingEntries(String lab) {
    return countingSubmissions(lab).values().stream().map(SubmissionIndex::inferEntry).toList();
  }

  /** Infers the student or group from a submission's name: Jane Doe from {@code Jane Doe_12345}. */
  public static DownloadEntry inferEntry(String submission) {
    String name = DownloadFormat.listsMembers(submission) ? submission : withoutNumber(submission);
    return DownloadEntry.named(submission, name, /* id= */ "");
  }

  /** A submission's name without the number that a platform adds, normalized for comparison. */
  public static String normalizedGroup(String submission) {
    return RosterColumn.normalize(withoutNumber(submission));
  }

  static String withoutNumber(String submission) {
    return submission.replaceFirst("_\\d+$", "");
  }

  /** The number that a platform has added to a submission's name; empty if there is none. */
  static String numberOf(String submission) {
    return submission.substring(withoutNumber(submission).length()).replace("_", "");
  }

  /**
   * Gives graded submissions their earlier download numbers back, after a merge of results folders
   * has recorded them all as one download.
   */
  public void restoreDownloads(List<LabSubmission> before) {
    for (LabSubmission old : before) {
      if (old.hasResult()) {
        update(old.lab, old.name, submission -> submission.withDownloadNumber(old.downloadNumber));
      }
    }
  }

  /**
   * Updates the index from a lab's results folder, where the staff may have added or deleted
   * results. An unknown result becomes a submission of the same name.
   *
   * @param accountedFor the results for which the caller already knows the submission
   */
  void syncWithResults(String lab, List<String> resultNames, Set<String> accountedFor) {
    Set<String> present = new HashSet<>(resultNames);
    Set<String> unknown = new LinkedHashSet<>(resultNames);
    unknown.removeAll(accountedFor);
    for (LabSubmission submission : inLab(lab)) {
      unknown.remove(submission.resultName);
      unknown.remove(submission.name);
      if (!present.contains(submission.resultName)) {
        clearResult(lab, submission.name);
      }
    }
    recordDownload(lab, unknown.stream().map(DownloadEntry::of).toList(), List.of(), List.of());
    unknown.forEach(name -> setResultName(lab, name, name));
  }

  /**
   * Throws if a worksheet gives the students of Moodle's submissions other numbers. It is then
   * another assignment's, because Moodle numbers them anew in each.
   */
  public static void requireSameAssignment(RosterFile roster, List<String> moodleSubmissions) {
    List<Student> rows = roster.rows().stream().map(RosterEntry::student).toList();
    Set<String> ids = rows.stream().map(Student::id).collect(Collectors.toSet());
    if (!roster.isFromMoodle()
        || moodleSubmissions.stream().map(SubmissionIndex::numberOf).anyMatch(ids::contains)) {
      return;
    }
    for (String submission : moodleSubmissions) {
      if (!numberOf(submission).isEmpty()
          && rows.stream()
              .anyMatch(row -> PersonName.areAlike(row.name(), withoutNumber(submission)))) {
        throw new CourseException(
            "%s has other numbers than the submissions, such as %s, so it is another assignment's; check the worksheet and --lab"
                .formatted(roster.file(), submission));
      }
    }
  }

  /** The names of a lab's graded submissions that came from Moodle. */
  public List<String> moodleSubmissions(String lab) {
    Set<String> fromMoodle =
        known.mentions.stream()
            .filter(mention -> !mention.isRow() && !mention.hasStableIds())
            .map(PersonMention::submission)
            .collect(Collectors.toSet());
    return inLab(lab).stream()
        .filter(LabSubmission::hasResult)
        .map(LabSubmission::name)
        .filter(fromMoodle::contains)
        .toList();
  }

  /** The submissions for the Moodle assignment in which students have these ids. */
  public List<LabSubmission> inMoodleAssignment(Set<String> ids) {
    Set<String> worksheets = tablesWithIds(ids);
    return submissions.values().stream()
        .filter(submission ->
            worksheets.contains(submission.worksheet)
                || !Collections.disjoint(ids, known.perAssignmentIds(submission.authors)))
        .toList();
  }

  private Set<String> tablesWithIds(Set<String> ids) {
    Map<String, List<Integer>> tables = new HashMap<>(known.tables);
    tables.values().removeIf(rows -> Collections.disjoint(ids, known.perAssignmentIds(rows)));
    return tables.keySet();
  }

  public List<LabSubmission> all() {
    return List.copyOf(submissions.values());
  }

  public List<LabSubmission> inLab(String lab) {
    return submissions.values().stream().filter(submission -> submission.lab.equals(lab)).toList();
  }

  /** For each person, the names of their results that count in a lab. */
  public Map<Integer, Set<String>> resultsByPerson(String lab) {
    Map<Integer, Set<String>> results = new HashMap<>();
    countingByPerson(lab).forEach((person, byResult) -> results.put(person, byResult.keySet()));
    return results;
  }

  /** The names of the submissions that count in a lab, by the names of their results. */
  public Map<String, String> countingSubmissions(String lab) {
    Map<String, String> byResult = new TreeMap<>();
    countingByPerson(lab).values().forEach(byResult::putAll);
    return byResult;
  }

  /**
   * For each person, a map from result name to submission name for their submissions that count.
   */
  private Map<Integer, Map<String, String>> countingByPerson(String lab) {
    Map<Integer, Map<String, String>> counting = new HashMap<>();
    Map<Integer, LabSubmission> bestByPerson = new HashMap<>();
    Comparator<LabSubmission> priority =
        Comparator.comparingInt(LabSubmission::downloadNumber)
            .thenComparing(LabSubmission::isChosen);
    List<LabSubmission> bestFirst =
        inLab(lab).stream().filter(LabSubmission::hasResult).sorted(priority.reversed()).toList();
    for (LabSubmission submission : bestFirst) {
      for (int person : known.peopleOf(submission.authors)) {
        LabSubmission best = bestByPerson.computeIfAbsent(person, _ -> submission);
        if (priority.compare(submission, best) == 0) {
          counting
              .computeIfAbsent(person, _ -> new TreeMap<>())
              .put(submission.resultName, submission.name);
        }
      }
    }
    return counting;
  }

  Optional<LabSubmission> find(String lab, String name) {
    return Optional.ofNullable(submissions.get(new LabAndName(lab, name)));
  }

  /** The authors of a submission, as people. */
  public Set<Integer> authorPeople(String lab, String name) {
    return known.peopleOf(authorMentions(lab, name));
  }

  /** The authors of a submission, as mentions. */
  public List<Integer> authorMentions(String lab, String name) {
    return find(lab, name).map(LabSubmission::authors).orElse(List.of());
  }

  /** True if two different submissions last came in the same download, and share an author. */
  public boolean areInOneDownload(String lab, String name, String otherName) {
    return !name.equals(otherName)
        && find(lab, name)
            .map(LabSubmission::downloadNumber)
            .equals(find(lab, otherName).map(LabSubmission::downloadNumber))
        && !Collections.disjoint(authorPeople(lab, name), authorPeople(lab, otherName));
  }

  public boolean hasWorksheet(String lab, String name) {
    return find(lab, name).map(LabSubmission::worksheet).isPresent();
  }

  public void setResultName(String lab, String name, String resultName) {
    update(lab, name, submission -> submission.withResultName(resultName));
  }

  public void clearResult(String lab, String name) {
    setResultName(lab, name, NO_RESULT);
  }

  /** The name of a submission's result; empty if it has none. */
  public String resultName(String lab, String name) {
    return find(lab, name).map(LabSubmission::resultName).orElse(NO_RESULT);
  }
}
