package paxoslab.runner;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;
import paxoslab.diagnose.Hints;
import paxoslab.rules.Rules;
import paxoslab.scenario.Bounds;

/**
 * The file {@code rubric.json} beside a package's tests, whose entries override their annotations.
 *
 * <pre>{@code
 * {"hints": "full",
 *  "bounds": {"decideSeconds": 30, "minSeconds": 10},
 *  "laws": {"max-law": "A04 A06"},
 *  "topics": [{"topic": "One proposer", "stage": 1, "lessons": [
 *    {"id": "A01", "points": 5, "seeds": 1, "title": "One proposer: everybody learns"}]}]}
 * }</pre>
 *
 * <p>{@code laws} names rules whose breach leaves a run meaningful, each with the lessons that are
 * about it. In all other lessons such a breach is noted, costs nothing, and the run goes on: one
 * mistake has one price.
 *
 * <p>The entries of the built-in suites are generated from the annotations, for instructors to edit
 * or copy. An entry that nobody has edited must not hide a later change of its annotation, so the
 * file {@code rubric.generated} has a checksum of each.
 *
 * @param hints how much a report tells, unless its reader says otherwise
 * @param laws they apply to every test of the package, with or without an entry
 * @param entries by the lesson's id
 * @param generated the checksums of the entries as they were generated
 */
record Rubric(
    String file,
    Hints hints,
    Map<String, Set<String>> laws,
    Map<String, Entry> entries,
    Set<String> generated) {
  static final String FILE = "rubric.json";
  static final String CHECKSUM_FILE = "rubric.generated";
  private static final Set<String> LESSON_FIELDS =
      Set.of("id", "title", "points", "seeds", "partial", "decideSeconds", "minSeconds", "calls");

  /** By address: all classes of a package ask for the same file, and each command asks again. */
  private static final Map<String, Rubric> READ = new ConcurrentHashMap<>();

  /** Finding a resource searches the whole class path. */
  private static final ClassValue<Optional<Rubric>> BESIDE =
      new ClassValue<>() {
        @Override
        protected Optional<Rubric> computeValue(Class<?> type) {
          return find(type);
        }
      };

  /** The entry of one lesson. */
  record Entry(
      String id,
      String title,
      String topic,
      int stage,
      int points,
      int seeds,
      boolean partial,
      Bounds bounds) {
    /** The id, and a hash of everything that an annotation states too. */
    String checksum() {
      String facts = List.of(title, topic, stage, points, seeds, partial, bounds.key()).toString();
      return id + " " + Integer.toHexString(facts.hashCode());
    }
  }

  /**
   * The rubric of a class's package, or empty if it has none.
   *
   * @throws IllegalArgumentException if it is wrong, as {@link JsonFile#read}
   */
  static Optional<Rubric> beside(Class<?> type) {
    return BESIDE.get(type);
  }

  private static Optional<Rubric> find(Class<?> type) {
    URL file = type.getResource(FILE);
    // A student's copy of a graded test may have kept its package.
    return file == null || type.getClassLoader() instanceof OwnTestLoader
        ? Optional.empty()
        : Optional.of(READ.computeIfAbsent(file.toString(), unread -> read(type, file)));
  }

  private static Rubric read(Class<?> type, URL file) {
    Rubric rubric = read(type.getPackageName() + "/" + FILE, text(file));
    URL checksums = type.getResource(CHECKSUM_FILE);
    return checksums == null ? rubric : rubric.withChecksums(text(checksums));
  }

  /** This rubric, with the text of its {@link #CHECKSUM_FILE}. */
  Rubric withChecksums(String text) {
    return new Rubric(file, hints, laws, entries, text.lines().collect(Collectors.toSet()));
  }

  private static String text(URL file) {
    try (InputStream in = file.openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads a rubric, as {@link JsonFile#read}. */
  static Rubric read(String file, String text) {
    return JsonFile.read(
        file,
        text,
        top ->
            new Rubric(
                file,
                requireNonNullElse(top.hints(), Hints.FULL),
                top.laws(Rules.ALL),
                entries(top.require("topics")),
                Set.of()));
  }

  private static Map<String, Entry> entries(Fields top) {
    Bounds usual = Bounds.USUAL.with(Bounds.Changes.in(top.object("bounds")));

    Map<String, Entry> entries = new LinkedHashMap<>();
    for (Fields topic : top.items("topics", "a topic")) {
      String name =
          requireNonNullElse(topic.require("topic", "stage", "lessons").text("topic"), "");
      int stage = requireNonNullElse(topic.integer("stage", 1), 1);
      for (Fields lesson : topic.items("lessons", "a test")) {
        Entry entry = entry(lesson, name, stage, usual);
        if (entries.put(entry.id(), entry) != null && lesson.has("id")) {
          lesson.reportError("id", "test " + entry.id() + " appears twice; remove one");
        }
      }
    }
    return entries;
  }

  private static Entry entry(Fields lesson, String topic, int stage, Bounds usual) {
    lesson.require("id", "title", "points", "seeds").allowOnly(LESSON_FIELDS);
    String id = requireNonNullElse(lesson.text("id"), "");
    return new Entry(
        id,
        requireNonNullElse(lesson.text("title"), ""),
        topic,
        stage,
        requireNonNullElse(lesson.integer("points", 0), 0),
        requireNonNullElse(lesson.integer("seeds", 1), 1),
        requireNonNullElse(lesson.flag("partial"), false),
        usual.with(Bounds.Changes.in(lesson)));
  }

  boolean knows(String id) {
    return entries.containsKey(id);
  }

  /** True if a test has an entry that a user has written or edited. */
  boolean overrides(String id) {
    return knows(id) && !generated.contains(entry(id).checksum());
  }

  /**
   * The entry of a lesson.
   *
   * @throws IllegalArgumentException if there is none
   */
  Entry entry(String id) {
    Entry entry = entries.get(id);
    if (entry == null) {
      throw wrong("knows no test " + id + "; add it, or change the id in its @Lesson");
    }
    return entry;
  }

  /**
   * Checks that there is a test for each entry that a user has written or edited.
   *
   * @throws IllegalArgumentException if one is missing; the message names them
   */
  void requireAll(List<String> ids) {
    Set<String> missing = new LinkedHashSet<>(entries.keySet());
    missing.removeIf(id -> ids.contains(id) || !overrides(id));
    if (!missing.isEmpty()) {
      throw wrong("names tests that no class has: " + String.join(", ", missing));
    }
  }

  private IllegalArgumentException wrong(String what) {
    return new IllegalArgumentException(file + ": " + what);
  }
}
