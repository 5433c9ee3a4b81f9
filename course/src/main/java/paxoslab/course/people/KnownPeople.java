package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.StudentDetails;
import paxoslab.course.download.DownloadFormat;
import paxoslab.course.people.PersonGrouping.Question;
import paxoslab.course.people.PersonMention.Identifier;
import paxoslab.course.people.PersonMention.Kind;

/**
 * Stores every mention of a student that was ever seen in a table or a download, and looks people
 * up by name or by identifier (an id, login or email).
 *
 * <p>A mention is referred to by its index in {@link #mentions}, and a person by the index of their
 * first mention. Mentions are never removed, so giving an old roster again loses nothing. {@link
 * PersonGrouping} groups them into people. That grouping is recomputed after each change, so that
 * later information applies to all labs.
 */
public sealed class KnownPeople permits CoursePeople {
  /** The name of the table without rows, which is not stored. */
  static final String EMPTY_TABLE = "";

  /** All distinct mentions, oldest first. */
  final List<PersonMention> mentions = new ArrayList<>();

  /**
   * The mentions in each table or download, under the generated names t1, t2 and so on. Two
   * mentions in one table are different people unless they share an identifier.
   */
  final Map<String, List<Integer>> tables = new LinkedHashMap<>();

  /**
   * Every question that the staff were asked on whether two people are the same, with any answer.
   */
  final List<Question> questions = new ArrayList<>();

  private final Map<PersonMention, Integer> mentionIndexes = new HashMap<>();

  /** Null if it is stale, in which case the three maps below are stale too. */
  private @Nullable PersonGrouping grouping;

  private final Map<Integer, List<Integer>> mentionsByPerson = new HashMap<>();
  private final Map<Identifier, Set<Integer>> peopleByIdentifier = new HashMap<>();

  /** Keyed by each of a name's {@link PersonName#normalizedForms normalized forms}. */
  private final Map<String, Set<Integer>> peopleByName = new HashMap<>();

  KnownPeople() {}

  /** Adds a mention unless it is known; returns its index. */
  int add(PersonMention mention) {
    Integer existing = mentionIndexes.putIfAbsent(mention, mentions.size());
    if (existing != null) {
      return existing;
    }
    mentions.add(mention);

    grouping = null;
    return mentions.size() - 1;
  }

  /** Adds a table unless it is known; returns the mention in each row that is about a student. */
  public List<Integer> addTable(RosterFile file) {
    List<Integer> rows =
        file.rows().stream()
            .filter(row -> !file.isAboutTeam(row))
            .map(row -> add(PersonMention.fromRow(row, file)))
            .toList();
    addTable(rows);
    return rows;
  }

  /** Records that these mentions form one table or download; returns its name. */
  String addTable(List<Integer> rows) {
    if (rows.isEmpty()) {
      return EMPTY_TABLE;
    }
    for (Map.Entry<String, List<Integer>> table : tables.entrySet()) {
      if (table.getValue().equals(rows)) {
        return table.getKey();
      }
    }
    String name = "t" + (tables.size() + 1);
    tables.put(name, rows);
    grouping = null;
    return name;
  }

  /** Merges another results folder's mentions, tables and answered questions into these. */
  Renumbering merge(KnownPeople other) {
    List<Integer> newIndexes = other.mentions.stream().map(this::add).toList();
    Map<String, String> newNames = new HashMap<>(Map.of(EMPTY_TABLE, EMPTY_TABLE));
    other.tables.forEach(
        (name, rows) -> newNames.put(name, addTable(rows.stream().map(newIndexes::get).toList())));
    for (Question question : other.questions) {
      Question renumbered =
          new Question(
              newIndexes.get(question.first()),
              newIndexes.get(question.second()),
              question.isSame());
      if (renumbered.isSame() != null && !questions.contains(renumbered)) {
        questions.add(renumbered);
      }
    }
    grouping = null;
    return new Renumbering(newIndexes, newNames);
  }

  /** Maps the mention indexes and table names of a merged folder to those that they have here. */
  record Renumbering(List<Integer> mentions, Map<String, String> tables) {}

  public int mentionCount() {
    return mentions.size();
  }

  /** The person to whom a mention refers. */
  public int personOf(int mention) {
    return grouping().personOf(mention);
  }

  /** All mentions of a person, oldest first. */
  List<PersonMention> mentionsOf(int person) {
    regroupIfStale();
    return mentionsByPerson.getOrDefault(person, List.of()).stream().map(mentions::get).toList();
  }

  /** False for a mention that has only the name of a submission. */
  public boolean identifiesPerson(int mention) {
    return mentions.get(mention).identifiesPerson();
  }

  /** True if the mention is a table row rather than a name in a download. */
  boolean isRow(int mention) {
    return mentions.get(mention).isRow();
  }

  /** True if the mention is a table row with a name or an identifier. */
  boolean isNamedInRoster(int mention) {
    return isRow(mention) && identifiesPerson(mention);
  }

  /** True for a submission's name that is somebody's only because a table lists it beside them. */
  boolean isLinkedOnlyByTable(int mention) {
    int person = personOf(mention);
    SubmissionNameMatcher matcher = new SubmissionNameMatcher();
    mentionsOf(person).forEach(own -> matcher.addWithoutSubmission(person, own));
    PersonMention name = mentions.get(mention);
    return !name.identifiesPerson() && matcher.find(List.of(name.submission())).people().isEmpty();
  }

  /** The mentions of people whom neither a roster nor a download's list of members has named. */
  public Set<Integer> unidentifiedMentions() {
    regroupIfStale();
    Set<Integer> unidentified = new HashSet<>();
    for (List<Integer> ofPerson : mentionsByPerson.values()) {
      if (ofPerson.stream()
          .map(mentions::get)
          .noneMatch(mention ->
              mention.identifiesPerson()
                  && (mention.isRow() || DownloadFormat.listsMembers(mention.submission())))) {
        unidentified.addAll(ofPerson);
      }
    }
    return unidentified;
  }

  /** The ids in these mentions that may be valid for only one assignment, as Moodle's are. */
  Set<String> perAssignmentIds(Collection<Integer> indexes) {
    return indexes.stream()
        .map(mentions::get)
        .flatMap(mention -> mention.identifiers().stream().filter(id -> !mention.isStable(id)))
        .map(Identifier::text)
        .collect(Collectors.toSet());
  }

  /** The current grouping of mentions into people. */
  PersonGrouping grouping() {
    regroupIfStale();
    return Objects.requireNonNull(grouping);
  }

  private void regroupIfStale() {
    if (grouping != null) {
      return;
    }
    List<PersonMention> personal = withoutGroups();
    grouping = new PersonGrouping(personal, tables.values(), questions);
    mentionsByPerson.clear();
    peopleByIdentifier.clear();
    peopleByName.clear();
    for (int i = 0; i < mentions.size(); i++) {
      int person = grouping.personOf(i);
      PersonMention mention = personal.get(i);
      mentionsByPerson.computeIfAbsent(person, _ -> new ArrayList<>()).add(i);
      for (Identifier identifier : mention.identifiers()) {
        peopleByIdentifier.computeIfAbsent(identifier, _ -> new TreeSet<>()).add(person);
      }
      for (String name : PersonName.normalizedForms(mention.name())) {
        peopleByName.computeIfAbsent(name, _ -> new TreeSet<>()).add(person);
      }
    }
  }

  /**
   * The mentions without what may be a group's, because a group is never a person. That is the name
   * in a Canvas download once a roster has the uploader's id, and the number of a Moodle group's
   * folder. A roster can come after its download, so this isn't decided when the mention is added.
   */
  private List<PersonMention> withoutGroups() {
    Set<String> listedIds = new HashSet<>();
    mentions.stream().filter(PersonMention::isRow).forEach(row -> listedIds.add(row.id()));
    GroupIndex<String> groups = groups();
    List<PersonMention> personal = new ArrayList<>();
    for (PersonMention mention : mentions) {
      if (mention.isCanvasUploader() && listedIds.contains(mention.id())) {
        personal.add(mention.withNameAndNumber(/* newName= */ "", mention.submissionNumber()));
      } else if (!mention.isRow()
          && !mention.hasStableIds()
          && !groups.find(mention.name()).isEmpty()) {
        personal.add(mention.withNameAndNumber(mention.name(), /* newNumber= */ ""));
      } else {
        personal.add(mention);
      }
    }
    return personal;
  }

  /** The groups in all rosters. */
  public GroupIndex<String> groups() {
    return new GroupIndex<>(
        mentions.stream().flatMap(mention -> mention.groups().stream()).distinct().toList(),
        List::of);
  }

  /** True if a Canvas download had a submission of this name, and no roster named its authors. */
  boolean isCanvasSubmission(String submission) {
    return mentions.stream()
        .anyMatch(mention -> mention.submission().equals(submission) && mention.isCanvasUploader());
  }

  /** The people to whom these mentions refer, in order. */
  public Set<Integer> peopleOf(Collection<Integer> indexes) {
    return indexes.stream()
        .map(this::personOf)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The people who share an identifier with one of these mentions. */
  public Set<Integer> peopleSharingIdentifier(Collection<Integer> indexes) {
    Set<Integer> people = new TreeSet<>();
    for (int mention : indexes) {
      mentions
          .get(mention)
          .identifiers()
          .forEach(identifier -> people.addAll(peopleWithIdentifier(identifier)));
    }
    return people;
  }

  /**
   * Finds the person in a row of any table, or returns {@link Student#NOBODY}. An identifier that
   * only one person has decides. Otherwise the name must single out one person.
   */
  public int findPerson(StudentDetails row) {
    PersonMention mention = PersonMention.forLookup(row);
    Set<Integer> sharingIdentifier = new TreeSet<>();
    for (Identifier identifier : mention.identifiers()) {
      Set<Integer> owners = peopleWithIdentifier(identifier);
      if (owners.size() == 1) {
        return owners.iterator().next();
      }
      sharingIdentifier.addAll(owners);
    }
    Set<Integer> candidates = peopleWithName(mention.name());
    if (!sharingIdentifier.isEmpty()) {
      candidates.retainAll(sharingIdentifier);
    }
    return candidates.size() == 1 ? personOf(candidates.iterator().next()) : Student.NOBODY;
  }

  /** The people who have ever had this name, email, login or id. */
  public Set<Integer> findByNameOrId(String text) {
    Set<Integer> people = peopleWithName(text);
    for (Kind kind : Kind.values()) {
      people.addAll(peopleWithIdentifier(new Identifier(kind, RosterColumn.foldCase(text))));
      people.addAll(peopleWithIdentifier(new Identifier(kind, PersonMention.normalizeId(text))));
    }
    return people;
  }

  /** Files a row's only name under its kind, if it is in fact one person's id, login or email. */
  public Student withNameAsIdentifier(Student row) {
    if (!row.hasOnlyName() || findByNameOrId(row.name()).size() != 1) {
      return row;
    }
    for (Kind kind : Kind.values()) {
      if (!peopleWithIdentifier(kind, row.name()).isEmpty()) {
        Function<Kind, String> cell = column -> column == kind ? row.name() : "";
        return Student.undated(
                "",
                row.name(),
                cell.apply(Kind.EMAIL),
                cell.apply(Kind.ID),
                cell.apply(Kind.SIS_ID),
                cell.apply(Kind.LOGIN),
                row.section())
            .withDatesOf(row);
      }
    }
    return row;
  }

  private Set<Integer> peopleWithIdentifier(Kind kind, String text) {
    boolean isId = kind == Kind.ID || kind == Kind.SIS_ID;
    return peopleWithIdentifier(
        new Identifier(kind, isId ? PersonMention.normalizeId(text) : RosterColumn.foldCase(text)));
  }

  private Set<Integer> peopleWithIdentifier(Identifier identifier) {
    regroupIfStale();
    return peopleByIdentifier.getOrDefault(identifier, Set.of());
  }

  private Set<Integer> peopleWithName(String name) {
    regroupIfStale();
    Set<Integer> people = new TreeSet<>();
    PersonName.normalizedForms(name)
        .forEach(form -> people.addAll(peopleByName.getOrDefault(form, Set.of())));
    return people;
  }

  /**
   * Combines a person's mentions into one record. Newer mentions win, except that a download never
   * replaces the name from a table, and an identifier that stands in for a name never replaces a
   * real name.
   */
  public Student student(int person) {
    Student student = Student.of("");
    Set<List<String>> seenNamesAndEmails = new HashSet<>();
    boolean hasTableRow = false;
    boolean hasRealName = false;
    for (PersonMention mention : mentionsOf(person)) {
      // An old roster that is given again must not bring back an old name.
      boolean isNew =
          seenNamesAndEmails.add(List.of(mention.name(), mention.email()))
              && !mention.name().isEmpty();
      boolean isRealName =
          mention.hasName()
              && !List.of(student.email(), student.login(), student.id(), student.sisId())
                  .contains(mention.name());
      boolean mayRename = (mention.isRow() || !hasTableRow) && (isRealName || !hasRealName);
      boolean replacesName = student.name().isEmpty() || (isNew && mayRename);
      hasTableRow |= mention.isRow();
      hasRealName |= isRealName;
      student = mention.mergeInto(student, replacesName);
    }
    String name = student.name().isEmpty() ? student.submission() : student.name();
    return student.withSubmissionAndName(student.submission(), name).withPerson(person);
  }
}
