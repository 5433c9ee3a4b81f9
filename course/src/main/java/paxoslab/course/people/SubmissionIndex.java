package paxoslab.course.people;

import static paxoslab.course.RosterColumn.caseless;

import java.util.ArrayList;
import java.util.Collection;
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
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat;
import paxoslab.course.people.RosterFile.Source;

/** Records who made each submission and which result belongs to it, in all labs of a course. */
public final class SubmissionIndex {
  /**
   * One submission for one lab.
   *
   * @param folder its name in the download
   * @param place the name of its result, which is named after the person's first submission; empty
   *     if it has none
   * @param run the sequence number of the lab's download. If a person has several submissions in
   *     one download, it is unclear which counts
   * @param by the indexes of its authors' lines
   * @param sheet the name of the Moodle worksheet that came with it, or null
   * @param isChosen true if the staff prefer it to another submission in the same download
   */
  public record Work(
      String lab,
      String folder,
      String place,
      int run,
      List<Integer> by,
      @Nullable String sheet,
      boolean isChosen) {
    Work at(String result) {
      return new Work(lab, folder, result, run, by, sheet, isChosen);
    }

    Work by(List<Integer> others, @Nullable String itsSheet) {
      return new Work(lab, folder, place, run, others, itsSheet, isChosen);
    }

    Work in(int itsRun, boolean counts) {
      return new Work(lab, folder, place, itsRun, by, sheet, counts);
    }
  }

  private final KnownPeople known;

  /** The submissions, by lab and folder. */
  private final Map<List<String>, Work> works = new LinkedHashMap<>();

  /** The last lab, in course order, that each of this run's submissions contains. */
  final Map<String, String> lastLabs = new HashMap<>();

  SubmissionIndex(KnownPeople known) {
    this.known = known;
  }

  public List<Work> all() {
    return List.copyOf(works.values());
  }

  void put(Work work) {
    List<String> key = List.of(work.lab, work.folder);
    works.remove(key);
    works.put(key, work);
  }

  /** Merges another index whose lines have already been added to this one's list of people. */
  void add(SubmissionIndex other, KnownPeople.Added added, boolean withResults) {
    for (Work work : other.all()) {
      if (!place(work.lab, work.folder).isEmpty()) {
        continue;
      }
      List<Integer> by = work.by.stream().map(added.lines()::get).toList();
      boolean isListed = by.stream().anyMatch(line -> known.lines.get(line).isRow());
      Work here = work.by(by, added.tables().get(work.sheet));
      if (withResults) {
        put(here);
      } else if (isListed || team(work.folder).isEmpty()) {
        // Only the authors apply here, because the other folder numbers its own downloads.
        put(here.at("").in(0, false));
      }
    }
  }

  /**
   * Records who made a lab's submissions.
   *
   * @param handedIn the students as the download names them, at least one per submission
   * @param given the roster given with them, or null
   */
  void handedIn(String lab, List<Student> handedIn, @Nullable RosterFile given) {
    String table = given != null && isOf(lab, handedIn, given) ? known.table(given) : "";
    boolean isSheet = given != null && given.source() == Source.MOODLE && !table.isEmpty();
    Set<String> groups = groups(known.lines);
    Map<String, List<Student>> folders = new LinkedHashMap<>();
    handedIn.forEach(
        one -> folders.computeIfAbsent(one.submission(), f -> new ArrayList<>()).add(one));
    TableRows stated = new TableRows(known.rows(table), folders.keySet());
    int run = run(lab, folders.keySet());
    for (Work old : works(lab)) {
      List<Integer> by = stated.by(old.folder, "", old.by);
      if (!folders.isEmpty() && !folders.containsKey(old.folder) && !by.isEmpty()) {
        works.put(List.of(lab, old.folder), old.by(by, old.sheet));
      }
    }
    Set<Integer> download = new LinkedHashSet<>();
    folders.forEach(
        (folder, students) -> {
          Work none = new Work(lab, folder, "", run, List.of(), null, false);
          Work old = works.getOrDefault(List.of(lab, folder), none);
          // A member who left keeps a grade, but gets no share in a lab that was only a draft.
          List<Integer> graded = old.place.isEmpty() ? List.of() : old.by;
          List<Integer> by = stated.by(folder, students.get(0).name(), graded);
          if (by.isEmpty() && listsMembers(old, students)) {
            by = members(graded, students, handedIn);
          } else if (by.isEmpty() || keepsItsTeam(old)) {
            by = old.by.isEmpty() ? team(folder) : old.by;
          }
          if (by.isEmpty()) {
            by = students.stream().map(one -> known.add(alone(one, groups))).toList();
          }
          by.stream().filter(line -> !known.lines.get(line).isRow()).forEach(download::add);

          put(old.in(run, old.isChosen).by(by, isSheet ? table : old.sheet));
        });
    known.table(List.copyOf(download));
    // Treat the download and its own worksheet as one table: a different number there means a
    // different person.
    Set<String> numbers = numbers(known.rows(table));
    download.removeIf(line -> known.lines.get(line).number().isEmpty());
    if (!Collections.disjoint(numbers, numbers(download))) {
      download.addAll(known.rows(table));
      known.table(List.copyOf(download));
    }
  }

  /**
   * Takes the authors of a lab's known submissions from a roster. A table of dates may list just
   * some members of a team.
   */
  public void correctAuthors(String lab, RosterFile given) {
    List<Work> before = works(lab);
    before.forEach(work -> lastLabs.put(work.folder, lab));
    handedIn(lab, entries(lab), given);
    for (Work old : before) {
      Work stated = works.getOrDefault(List.of(lab, old.folder), old);
      boolean listsSomeMembers =
          given.mayBePartial() && known.people(old.by).containsAll(known.people(stated.by));
      put(
          old.by(
              listsSomeMembers ? old.by : stated.by, old.sheet == null ? stated.sheet : old.sheet));
    }
  }

  /** A lab's graded submissions, as a download would name them. */
  public List<Student> entries(String lab) {
    return counting(lab).values().stream().map(SubmissionIndex::entry).toList();
  }

  /** Infers a download's entry from the name of its submission. */
  public static Student entry(String folder) {
    return Student.of(
        folder,
        DownloadFormat.listsMembers(folder) ? folder : folder.replaceFirst("_\\d+$", ""),
        "");
  }

  /**
   * Puts graded submissions back into the downloads in which they came, after a merge has listed
   * them together.
   */
  public void restoreDownloads(List<Work> before) {
    for (Work old : before) {
      if (!old.place.isEmpty()) {
        works.computeIfPresent(
            List.of(old.lab, old.folder), (key, work) -> work.in(old.run, work.isChosen));
      }
    }
  }

  /** True if the download lists the team's current members and no roster has listed them. */
  private boolean listsMembers(Work old, List<Student> students) {
    return DownloadFormat.listsMembers(old.folder)
        && !students.get(0).isNameless()
        && old.by.stream().noneMatch(line -> known.lines.get(line).isRow())
        && (old.by.isEmpty() || lastLabs.getOrDefault(old.folder, old.lab).equals(old.lab));
  }

  /** The lines of a team's members, plus former members who have left the course. */
  private List<Integer> members(
      List<Integer> before, List<Student> students, List<Student> handedIn) {
    List<Integer> by = new ArrayList<>();
    students.forEach(one -> by.add(known.add(PersonLine.handedIn(one))));
    List<Integer> others =
        before.stream()
            .filter(line -> !by.contains(line) && !known.lines.get(line).name().isEmpty())
            .toList();
    if (!others.isEmpty()) {
      Set<Integer> here = handedIn.stream().map(known::person).collect(Collectors.toSet());
      others.stream().filter(line -> !here.contains(known.same().of(line))).forEach(by::add);
    }
    return by;
  }

  /** True if this lab keeps its members because the team has changed for a later lab. */
  private boolean keepsItsTeam(Work old) {
    return old.by.stream().anyMatch(line -> known.lines.get(line).isRow())
        && !known.people(old.by).equals(by(lastLabs.getOrDefault(old.folder, old.lab), old.folder));
  }

  /** The sequence number for a download. Giving the last download again reuses its number. */
  private int run(String lab, Set<String> folders) {
    int last = works(lab).stream().mapToInt(Work::run).max().orElse(0);
    Set<String> its = new HashSet<>();
    works(lab).stream().filter(work -> work.run == last).forEach(work -> its.add(work.folder));
    return its.containsAll(folders) ? last : last + 1;
  }

  /**
   * Updates the index from a lab's results folder, where the staff may have added or deleted
   * results.
   */
  void found(String lab, List<String> results, Set<String> explained) {
    Set<String> there = new HashSet<>(results);
    Set<String> others = new LinkedHashSet<>(results);
    others.removeAll(explained);
    for (Work work : works(lab)) {
      others.remove(work.place);
      others.remove(work.folder);
      place(lab, work.folder, there.contains(work.place) ? work.place : "");
    }
    handedIn(lab, others.stream().map(Student::of).toList(), null);
    others.forEach(name -> place(lab, name, name));
  }

  /** Prefers a submission to the others that its students have in the same download. */
  void choose(String lab, String folder) {
    Work its = works.get(List.of(lab, folder));
    Set<Integer> who = by(lab, folder);
    List<Work> all =
        works(lab).stream()
            .filter(work -> its != null && work.run == its.run)
            .filter(work -> !Collections.disjoint(who, known.people(work.by)))
            .toList();
    all.forEach(work -> put(work.in(work.run, all.size() > 1 && work.equals(its))));
  }

  /** Looks up the authors of submissions in a roster's rows. */
  private final class TableRows {
    /** The grouping into people before this download adds its lines. */
    final SamePerson same = known.same();

    final Set<Integer> here = new HashSet<>();
    final Map<String, List<Integer>> submissions = new HashMap<>();
    final Map<String, List<Integer>> groups = new HashMap<>();

    /** Keyed by the exact name, because "Team 1.1" and "Team 11" normalize to the same string. */
    final Map<String, List<Integer>> exactGroups = new HashMap<>();

    final Set<String> folders;

    TableRows(List<Integer> rows, Set<String> folders) {
      this.folders = folders;
      for (int row : rows) {
        here.add(same.of(row));
        PersonLine line = known.lines.get(row);
        add(submissions, PersonLine.number(line.folder()), row);
        line.groups().forEach(group -> add(groups, RosterColumn.plain(group), row));
        line.groups().forEach(group -> add(exactGroups, group, row));
      }
    }

    private static void add(Map<String, List<Integer>> all, String text, int row) {
      if (!text.isEmpty()) {
        all.computeIfAbsent(text, t -> new ArrayList<>()).add(row);
      }
    }

    /** True if the row names another submission that differs only in punctuation or case. */
    private boolean isOfAnother(PersonLine row, String folder) {
      return !row.folder().equals(folder) && folders.contains(row.folder());
    }

    /**
     * The lines of a submission's authors; empty if the roster doesn't name them.
     *
     * @param name the student's or group's name in the download
     * @param before the previously known authors
     */
    List<Integer> by(String folder, String name, List<Integer> before) {
      // Gradescope's table of grades has only the number.
      String number = PersonLine.number(folder.replaceFirst("^submission_", ""));
      List<Integer> its = submissions.getOrDefault(number, List.of());
      its = submissions.getOrDefault(PersonLine.number(folder), its);
      its = its.stream().filter(row -> !isOfAnother(known.lines.get(row), folder)).toList();
      if (its.stream().noneMatch(known::isNamedInRoster)
          && before.stream().anyMatch(known::isNamedInRoster)) {
        // A row with only the submission's name and its dates says nothing about the authors.
        its = List.of();
      }
      List<Integer> team =
          exactGroups.getOrDefault(name, groups.getOrDefault(RosterColumn.plain(name), List.of()));
      if (!its.isEmpty() || team.isEmpty()) {
        return its;
      }
      // A student who has left the course stays a member.
      List<Integer> all = new ArrayList<>(team);
      before.stream()
          .filter(line -> known.lines.get(line).isRow() && !here.contains(same.of(line)))
          .forEach(all::add);
      return all;
    }
  }

  /** The team that made a submission with the same name in another lab. */
  private List<Integer> team(String folder) {
    List<Integer> team = List.of();
    for (Work work : works.values()) {
      team = work.by.size() > 1 && caseless(work.folder).equals(caseless(folder)) ? work.by : team;
    }
    return team;
  }

  private static Set<String> groups(List<PersonLine> lines) {
    Set<String> groups = new TreeSet<>(Comparator.comparing(RosterColumn::caseless));
    lines.forEach(line -> groups.addAll(line.groups()));
    return groups;
  }

  /**
   * A student's line without the group's number or name, which Moodle puts before the student's.
   */
  private static PersonLine alone(Student student, Set<String> groups) {
    PersonLine line = PersonLine.handedIn(student);
    if (groups.contains(line.name())) {
      return line.as(line.name(), "");
    }
    int dash = line.name().indexOf('-');
    while (dash > 0 && !groups.contains(line.name().substring(0, dash))) {
      dash = line.name().indexOf('-', dash + 1);
    }
    return dash > 0 ? line.as(line.name().substring(dash + 1), line.number()) : line;
  }

  /**
   * False if the table is Moodle's worksheet for a different assignment than the download. Its
   * names and emails still apply, but its groups and times don't.
   */
  public boolean isOf(String lab, List<Student> handedIn, RosterFile table) {
    if (table.source() != Source.MOODLE) {
      return true;
    }
    Set<String> numbers = numbers(known.rows(known.table(table)));
    List<Work> its = in(numbers);
    Set<String> folders = handedIn.stream().map(Student::submission).collect(Collectors.toSet());
    if (handedIn.stream().anyMatch(one -> numbers.contains(one.number()))
        || its.stream().anyMatch(work -> folders.contains(work.folder))) {
      return true;
    } else if (!its.isEmpty()
        || works(lab).stream().anyMatch(one -> one.sheet != null && folders.contains(one.folder))) {
      return false;
    }
    // Both are new. A group's folder matches the table by name, because its number isn't there.
    Set<String> groups = groups(table.rows().stream().map(r -> PersonLine.row(r, false)).toList());
    return handedIn.stream().anyMatch(Student::isFromMoodle)
        ? handedIn.stream().anyMatch(one -> groups.contains(one.name()))
        : table.rows().stream().anyMatch(row -> row.student().submitted() != null);
  }

  /** The submissions for the Moodle assignment in which students have these numbers. */
  public List<Work> in(Set<String> numbers) {
    Set<String> sheets = new HashSet<>(known.tables.keySet());
    sheets.removeIf(table -> Collections.disjoint(numbers, numbers(known.rows(table))));
    return works.values().stream()
        .filter(
            work -> sheets.contains(work.sheet) || !Collections.disjoint(numbers, numbers(work.by)))
        .toList();
  }

  /** The ids in these lines that are valid for only one assignment. */
  private Set<String> numbers(Collection<Integer> lines) {
    return lines.stream()
        .map(known.lines::get)
        .flatMap(line -> line.keys().stream().filter(key -> !line.isLasting(key)))
        .map(PersonLine.Key::text)
        .collect(Collectors.toSet());
  }

  public List<Work> works(String lab) {
    return works.values().stream().filter(work -> work.lab.equals(lab)).toList();
  }

  /**
   * The names of each person's results in a lab: one, unless the person has several submissions in
   * one download.
   */
  public Map<Integer, Set<String>> results(String lab) {

    Map<Integer, Set<String>> results = new HashMap<>();
    counted(lab).forEach((who, its) -> results.put(who, its.keySet()));
    return results;
  }

  /** The names of the submissions that count in a lab, by the names of their results. */
  public Map<String, String> counting(String lab) {
    Map<String, String> all = new TreeMap<>();
    counted(lab).values().forEach(all::putAll);
    return all;
  }

  /**
   * Maps each person's counting results to their submissions: the last download's, or the chosen
   * one.
   */
  private Map<Integer, Map<String, String>> counted(String lab) {
    Map<Integer, Map<String, String>> counted = new HashMap<>();
    Map<Integer, Work> first = new HashMap<>();
    Comparator<Work> rank = Comparator.comparingInt(Work::run).thenComparing(Work::isChosen);
    for (Work work : works(lab).stream().sorted(rank.reversed()).toList()) {
      boolean isThere = !work.place.isEmpty();
      for (int person : isThere ? known.people(work.by) : Set.<Integer>of()) {
        if (rank.compare(work, first.computeIfAbsent(person, p -> work)) == 0) {
          counted.computeIfAbsent(person, p -> new TreeMap<>()).put(work.place, work.folder);
        }
      }
    }
    return counted;
  }

  private Optional<Work> find(String lab, String folder) {
    return Optional.ofNullable(works.get(List.of(lab, folder)));
  }

  /** The authors of a submission, given its name in the download. */
  public Set<Integer> by(String lab, String folder) {
    return known.people(authors(lab, folder));
  }

  /** The same as lines in the list of people. */
  public List<Integer> authors(String lab, String folder) {
    return find(lab, folder).map(Work::by).orElse(List.of());
  }

  /**
   * True if two different submissions last came in the same download, and share an author there.
   */
  public boolean areInOneDownload(String lab, String folder, String other) {
    return !folder.equals(other)
        && find(lab, folder).map(Work::run).equals(find(lab, other).map(Work::run))
        && !Collections.disjoint(by(lab, folder), by(lab, other));
  }

  public boolean isChosen(String lab, String folder) {
    return find(lab, folder).filter(Work::isChosen).isPresent();
  }

  public boolean hasWorksheet(String lab, String folder) {
    return find(lab, folder).map(Work::sheet).isPresent();
  }

  /** The names of the submissions whose authors a roster has named. */
  Set<String> namesWithListedAuthors() {
    return works.values().stream()
        .filter(work -> work.by.stream().anyMatch(known::isNamedInRoster))
        .map(Work::folder)
        .collect(Collectors.toSet());
  }

  /** Records the name of a submission's result; an empty name means that it isn't graded. */
  public void place(String lab, String folder, String result) {
    works.computeIfPresent(List.of(lab, folder), (key, work) -> work.at(result));
  }

  /** The name of a submission's result; empty if it has none. */
  public String place(String lab, String folder) {
    Work work = works.get(List.of(lab, folder));
    return work == null ? "" : work.place;
  }
}
