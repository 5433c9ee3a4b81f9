package paxoslab.course.rubric;

import static paxoslab.course.rubric.CourseRubric.or;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.rubric.CourseRubric.LessonTerms;
import paxoslab.course.rubric.CourseRubric.SecretTerms;
import paxoslab.course.rubric.CourseRubric.Stage;
import paxoslab.diagnose.Hints;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.scenario.Bounds;

/** Parses one rubric file and collects all of its errors. An instance is used only once. */
public final class RubricReader {
  private static final Set<String> TOP =
      fields(
          "assignment zone due labs on base late hints visibility secret attested solo bounds laws"
              + " leaveOut lessons stages topics");

  /** The fields of one lab's entry. All but lab and weight may also appear at the top level. */
  private static final Set<String> LAB =
      fields(
          "lab weight on base assignment due late hints visibility secret attested solo bounds laws"
              + " leaveOut lessons stages");

  private static final Set<String> ZONES = ZoneId.getAvailableZoneIds();

  private static final Set<String> LATE = fields("freeDays percentPerDay mostDays graceMinutes");
  private static final Set<String> LESSON =
      fields(
          "id title points secretPoints seeds secretSeeds partial decideSeconds minSeconds calls"
              + " visibility secretVisibility");

  private final String file;
  private final Map<String, LessonMethod> suite = new LinkedHashMap<>();
  private final Set<String> known;
  private final List<LessonMethod> knownTests;

  /** All due dates in the file, kept for their UTC offsets. */
  private final List<OffsetDateTime> dueDates = new ArrayList<>();

  /** Each protocol has a top-level field that hands out its reference implementation. */
  private final List<ConsensusProtocol> protocols;

  public RubricReader(
      String file,
      List<LessonMethod> suite,
      List<LessonMethod> known,
      List<ConsensusProtocol> protocols) {
    this.file = file;
    this.protocols = protocols;
    this.known = known.stream().map(LessonMethod::id).collect(Collectors.toSet());
    suite.forEach(lesson -> this.suite.put(lesson.id(), lesson));
    this.knownTests = known;
  }

  /** The rules that the file may name. Few files name any, so they are collected on demand. */
  private List<RuleEntry> rules() {
    List<RuleEntry> rules = new ArrayList<>(Rules.ALL);
    knownTests.stream()
        .map(LessonMethod::lab)
        .filter(Objects::nonNull)
        .distinct()
        .forEach(lab -> rules.addAll(lab.laws()));
    return rules;
  }

  private static Set<String> fields(String names) {
    return Set.of(names.split(" "));
  }

  /**
   * Parses a rubric's text. The exception has one line per error.
   *
   * @param lab one of the course's labs, which may override the course's settings; or ""
   */
  public CourseRubric read(String text, String lab) {
    return read(
        file,
        text,
        top -> {
          Set<String> fields = new HashSet<>(TOP);
          protocols.forEach(protocol -> fields.add(protocol.name()));
          List<Fields> labs = labs(top.only(fields));
          labs.forEach(this::noteDue);
          Fields own =
              labs.stream()
                  .filter(one -> lab.equalsIgnoreCase(one.text("lab")))
                  .findFirst()
                  .map(one -> one.or(top))
                  .orElse(top);
          return rubric(own);
        });
  }

  private static <T> T read(String file, String text, Function<Fields, T> meaning) {
    try {
      return JsonFile.read(file, text, meaning);
    } catch (IllegalArgumentException e) {
      throw new CourseException(String.valueOf(e.getMessage()));
    }
  }

  private static List<Fields> labs(Fields top) {
    return top.named("labs", "lab", "a lab");
  }

  /** Reads which labs and tests a rubric names, without checking that they exist. */
  static CourseLabs labs(String file, String text) {
    return read(
        file,
        text,
        top -> {
          List<Fields> labs = labs(top);
          Map<String, Optional<Integer>> weights = new LinkedHashMap<>();
          for (Fields lab : labs) {
            String name = lab.only(LAB).with("lab").text("lab");
            Optional<Integer> weight = Optional.ofNullable(lab.whole("weight", 0));
            if (name != null && weights.put(name, weight) != null) {
              lab.wrong("lab", "lab " + name + " appears twice; remove one");
            }
            if (weight.isEmpty() && labs.stream().anyMatch(other -> other.has("weight"))) {
              lab.wrong("lab", "lab " + name + " has no weight, and others have; add it");
            }
          }
          Set<String> lessons = new HashSet<>();
          Stream.concat(Stream.of(top), labs.stream())
              .flatMap(fields -> lessonFields(fields).stream())
              .forEach(lesson -> lessons.add(or(lesson.text("id"), "")));
          return new CourseLabs(weights, lessons);
        });
  }

  private CourseRubric rubric(Fields top) {
    for (ConsensusProtocol one : protocols) {
      if (top.has(one.name()) && !InstalledLab.REFERENCE.equals(top.text(one.name()))) {
        top.wrong(
            one.name(),
            "write \"reference\" to hand out the reference %s, or leave it out"
                .formatted(one.title()));
      }
    }
    Fields late = top.object("late").only(LATE);
    Fields secret = top.object("secret").only(Set.of("share", "visibility"));
    Fields attested = top.object("attested").only(Set.of("share"));
    Fields solo = top.object("solo").only(Set.of("peers"));
    Fields bounds = top.object("bounds").only(Set.of("decideSeconds", "minSeconds"));
    Map<String, LessonTerms> lessons = lessons(top);
    int share = or(attested.whole("share", 0, 100), 10);
    checkShare(share, lessons, attested.has("share") ? attested : top);
    Instant due = due(top);
    List<Fields> stageFields = top.items("stages", "a stage");
    List<Stage> stages = stages(stageFields);
    return new CourseRubric(
        assignment(top),
        zone(top),
        due,
        new LatePolicy(
            or(late.whole("freeDays", 0), 0),
            or(late.whole("percentPerDay", 0, 100), 0),
            or(late.whole("mostDays", 0), LatePolicy.NONE.mostDays()),
            or(late.whole("graceMinutes", 0), 0),
            unclearDates(top, late, stageFields)),
        or(top.hints(), Hints.FULL),
        or(visibility(top, "visibility"), Visibility.VISIBLE),
        new SecretTerms(
            or(secret.whole("share", 0, 100), 50),
            or(visibility(secret, "visibility"), Visibility.AFTER_DUE_DATE)),
        share,
        or(solo.whole("peers", 0), 6),
        Bounds.USUAL.with(Bounds.Changes.in(bounds)),
        top.has("laws") ? top.laws(rules()) : null,
        prefixes(top, "leaveOut"),
        stages,
        lessons,
        origins(lessons.keySet()),
        top.value("base", "use own, reference or better", Base::named));
  }

  /** The tests that were split off and that the file doesn't list, each with the older test. */
  private Map<String, String> origins(Set<String> listed) {
    Map<String, LessonMethod> tests = new HashMap<>();
    knownTests.forEach(test -> tests.put(test.id(), test));
    tests.putAll(suite);
    return tests.values().stream()
        .filter(test -> !test.splitFrom().isEmpty() && !listed.contains(test.id()))
        .collect(Collectors.toMap(LessonMethod::id, LessonMethod::splitFrom));
  }

  /**
   * Lists date fields in which a value may have been forgotten. They are not errors, because the
   * file is valid for everything that doesn't depend on lateness.
   */
  private List<String> unclearDates(Fields top, Fields late, List<Fields> stages) {
    List<String> unclear = new ArrayList<>();
    BiConsumer<Fields, String> check =
        (fields, name) -> {
          if (fields.isNull(name)) {
            unclear.add(
                "%s:%d: %s is null; write its value, or remove the field"
                    .formatted(file, fields.line(name), name));
          }
        };
    check.accept(top, "late");
    LATE.stream().sorted().forEach(name -> check.accept(late, name));
    check.accept(top, "due");
    stages.forEach(stage -> check.accept(stage, "due"));
    if (unclear.isEmpty()
        && !setsPenalty(late)
        && LATE.stream().anyMatch(late::has)
        && top.general().filter(course -> setsPenalty(course.object("late"))).isPresent()) {
      unclear.add(
          "%s:%d: a lab's late replaces the course's, and this one has no penalty; add percentPerDay, which may be 0"
              .formatted(file, top.line("late")));
    }
    return unclear;
  }

  private static boolean setsPenalty(Fields late) {
    return late.has("percentPerDay") || late.has("mostDays");
  }

  /**
   * The assignment's name from the file, or else the lab's title, or else a default for the course.
   */
  private String assignment(Fields top) {
    String named = top.text("assignment");
    if (named != null) {
      return named;
    }
    Set<Optional<String>> titles =
        suite.values().stream()
            .map(lesson -> Optional.ofNullable(lesson.lab()).map(InstalledLab::title))
            .collect(Collectors.toSet());
    List<String> labs = labs(top).stream().map(lab -> or(lab.text("lab"), "")).toList();
    boolean hasPaxos = labs.isEmpty() || labs.stream().anyMatch(lab -> lab.matches("(?i)[ABD]"));
    return (titles.size() == 1 ? titles.iterator().next() : Optional.<String>empty())
        .orElse(hasPaxos ? "Paxos" : "Paxos Lab");
  }

  /** Reads a list of test ids or id prefixes. */
  private Set<String> prefixes(Fields fields, String name) {
    Set<String> prefixes = new HashSet<>(JsonFile.words(or(fields.text(name), "")));
    for (String prefix : prefixes) {
      if (known.stream().noneMatch(id -> id.startsWith(prefix))) {
        fields.wrong(name, "no test begins with %s; write ids, as in \"F24 G\"".formatted(prefix));
      }
    }
    return prefixes;
  }

  private List<Stage> stages(List<Fields> all) {
    List<Stage> stages = new ArrayList<>();
    for (Fields stage : all) {
      stage.only(Set.of("stage", "lessons", "due")).with("stage", "lessons");
      stages.add(new Stage(or(stage.text("stage"), ""), prefixes(stage, "lessons"), due(stage)));
    }
    return stages;
  }

  private @Nullable Instant due(Fields fields) {
    OffsetDateTime due =
        fields.value(
            "due",
            "write it with its offset, as in 2026-10-01T23:59:00+02:00",
            DateColumn::withOffset);
    if (due == null) {
      return null;
    }
    dueDates.add(due);
    return due.toInstant();
  }

  /** Records a lab's due date. Errors in it are reported only when that lab is read. */
  private void noteDue(Fields lab) {
    Optional<OffsetDateTime> due =
        lab.value("due", "", text -> Optional.of(DateColumn.withOffset(text)));
    Optional.ofNullable(due).flatMap(date -> date).ifPresent(dueDates::add);
  }

  private CourseZone zone(Fields top) {
    ZoneId named =
        top.value(
            "zone",
            "write its name, as in Europe/Berlin or America/New_York",
            name -> Stream.of(name).filter(ZONES::contains).map(ZoneId::of).findFirst());
    return new CourseZone(named, List.copyOf(dueDates));
  }

  private static @Nullable Visibility visibility(Fields fields, String name) {
    return fields.value(
        name, "use visible, after_due_date, after_published or hidden", Visibility::named);
  }

  private void checkShare(int share, Map<String, LessonTerms> lessons, Fields source) {
    long all = 0;
    long rest = 0;
    List<String> ids = new ArrayList<>();
    for (LessonMethod lesson : suite.values()) {
      LessonTerms terms = lessons.getOrDefault(lesson.id(), LessonTerms.USUAL);
      int points = or(terms.points(), lesson.points());
      all += points;
      if (lesson.attested() && points > 0) {
        rest += points;
        ids.add(lesson.id());
      }
    }
    if (rest * 100 > share * all) {
      String remedy =
          "make it no more than %d %%, or say \"attested\": {\"share\": %d}"
              .formatted(share, (rest * 100 + all - 1) / all);
      source.wrong(
          source.has("share") ? "share" : "lessons",
          "%s have %d of %d points, and only the submission's own process can check them; %s"
              .formatted(String.join(", ", ids), rest, all, remedy));
    }
  }

  /** The test entries, both at the top level and under topics as in the suite's rubric. */
  private static List<Fields> lessonFields(Fields top) {
    List<Fields> all = top.items("lessons", "a test");
    for (Fields topic : top.items("topics", "a topic")) {
      all.addAll(topic.only(Set.of("topic", "stage", "lessons")).items("lessons", "a test"));
    }
    return all;
  }

  private Map<String, LessonTerms> lessons(Fields top) {
    Map<String, LessonTerms> lessons = new LinkedHashMap<>();
    for (Fields lesson : lessonFields(top)) {
      String id = lesson.only(LESSON).with("id").text("id");
      if (id != null && !known.contains(id)) {
        lesson.wrong(
            "id", "there is no test " + id + " in section 7 of handout.md or in lessons/src");
      } else if (id != null && lessons.put(id, terms(lesson, id)) != null) {
        lesson.wrong("id", "test " + id + " appears twice; remove one");
      }
    }
    return lessons;
  }

  private LessonTerms terms(Fields lesson, String id) {
    Integer points = lesson.whole("points", 0);
    Integer secretPoints = lesson.whole("secretPoints", 0);
    LessonMethod method = suite.get(id);
    if (points == null
        && secretPoints != null
        && method != null
        && secretPoints > method.points()) {
      // The file may predate the tests that were split from this one.
      points =
          method.points()
              + suite.values().stream()
                  .filter(other -> other.splitFrom().equals(id))
                  .mapToInt(LessonMethod::points)
                  .sum();
    }
    int all = points != null || method == null ? or(points, 0) : method.points();
    if (secretPoints != null && secretPoints > all) {
      lesson.wrong(
          "secretPoints",
          "test %s has %d secretPoints of %d points; make it no more than points"
              .formatted(id, secretPoints, all));
    }
    return new LessonTerms(
        points,
        secretPoints,
        lesson.whole("seeds", 1),
        lesson.whole("secretSeeds", 1),
        lesson.flag("partial"),
        Bounds.Changes.in(lesson),
        visibility(lesson, "visibility"),
        visibility(lesson, "secretVisibility"));
  }
}
