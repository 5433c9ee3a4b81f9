package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import paxoslab.config.Nearest;
import paxoslab.lab.DeclaredIds;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.StudentTests;
import paxoslab.runner.TopicNames;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/** Selects tests by the ids, methods and topics that a user typed. */
public final class LessonChoice {
  private static final Pattern ID_OR_PREFIX = Pattern.compile("[A-Za-z]{1,3}\\d*\\*?");

  private LessonChoice() {}

  /** The lessons with these ids or prefixes, in the suite's order; all if none is wanted. */
  public static List<LessonMethod> of(List<LessonMethod> all, List<String> wanted) {
    if (wanted.isEmpty()) {
      return all;
    }
    Set<LessonMethod> chosen = new LinkedHashSet<>();
    for (String word : wanted) {
      List<LessonMethod> named = LessonMethod.named(word, all);
      if (named.isEmpty()) {
        throw none(all, asShown(word));
      }
      chosen.addAll(named);
    }
    return all.stream().filter(chosen::contains).toList();
  }

  /**
   * Lessons of all parts, or the project's own, or those of its labs; these are compiled only if a
   * word names one.
   */
  public static List<LessonMethod> of(Path root, List<String> wanted) {

    List<LessonMethod> all = new ArrayList<>();
    for (Part part : Part.values()) {
      if (TaughtLabs.isVisible(part, root)) {
        all.addAll(part.lessons());
      }
    }
    if (needsOwn(all, wanted, root)) {
      all = OwnLessons.merge(all, ownTestsFor(wanted, root));
    }
    List<List<LessonMethod>> suites = new ArrayList<>(List.of(all));
    for (String lab : isMissing(all, wanted) ? labs(root) : labsBeforePaxos(root, wanted)) {
      List<LessonMethod> lessons = LessonMethod.of(Labs.find(lab, root));
      if (!isMissing(lessons, wanted)) {
        return of(lessons, wanted);
      }
      suites.add(lessons);
    }
    // No lab has them all, so each word selects from the first lab that has it.
    List<LessonMethod> known = suites.stream().flatMap(List::stream).toList();
    Set<LessonMethod> chosen = new HashSet<>();
    for (String word : wanted) {
      List<String> alone = List.of(word);
      List<LessonMethod> suite =
          suites.stream()
              .filter(tests -> !isMissing(tests, alone))
              .findFirst()
              .orElseThrow(() -> unknown(word, known, root));
      chosen.addAll(of(suite, alone));
    }
    return wanted.isEmpty() ? all : known.stream().filter(chosen::contains).toList();
  }

  /** An error in the student's tests must not block a selection that can't mean any of them. */
  private static List<LessonMethod> ownTestsFor(List<String> wanted, Path root) {
    return wanted.stream().anyMatch(StudentTests.in(root)::mayDeclare)
        ? OwnLessons.load(root)
        : OwnLessons.ofCourse(root, Labs.courseFile(root));
  }

  private static UserError unknown(String word, List<LessonMethod> known, Path root) {
    StudentTests studentTests = StudentTests.in(root);
    String className = word.strip().split("[.#]", 2)[0];
    if (studentTests.hasClass(className)) {
      return new UserError(
          "%s isn't simulated; use mvn test -Dtest=%s".formatted(word.strip(), className));
    }
    return none(OwnLessons.merge(known, studentTests.load()), asShown(word));
  }

  private static boolean needsOwn(List<LessonMethod> builtIn, List<String> wanted, Path root) {
    return isMissing(builtIn, wanted)
        // An own test's method comes before a topic of its name.
        || wanted.stream().anyMatch(word -> !TopicNames.select(word, builtIn).isEmpty())
        || wanted.stream().anyMatch(word -> OwnLessons.declares(word, root));
  }

  /**
   * The labs that the user sees, in the order in which they get an id that several have: those that
   * the course teaches first, and its own before built-in ones, which may be younger.
   */
  public static List<String> labs(Path root) {
    List<String> taught = TaughtLabs.names(root);
    return Labs.names(root).stream()
        .filter(lab -> TaughtLabs.isVisible(lab, root))
        .sorted(
            Comparator.comparing((String lab) -> !taught.contains(lab))
                .thenComparing(LabContents::isBuiltIn))
        .toList();
  }

  /** The course's own labs that have these ids of Paxos too, and precede it as in {@link #labs}. */
  private static List<String> labsBeforePaxos(Path root, List<String> wanted) {
    List<String> rivals =
        Labs.names(root).stream()
            .filter(
                lab -> !LabContents.isBuiltIn(lab) && hasAll(DeclaredIds.ofLab(lab, root), wanted))
            .toList();
    if (rivals.isEmpty()) {
      return rivals;
    }
    List<String> taught = TaughtLabs.names(root);
    boolean hasPaxos = taught.stream().anyMatch(LabPrerequisites::isPart);
    return labs(root).stream()
        .filter(lab -> rivals.contains(lab) && (taught.contains(lab) || !hasPaxos))
        .toList();
  }

  /** True if each word is one of the ids, perhaps without its last digits. */
  private static boolean hasAll(Set<String> ids, List<String> wanted) {
    return !wanted.isEmpty()
        && wanted.stream()
            .map(word -> Pattern.quote(word.strip().toUpperCase(Locale.ROOT)) + "\\d*")
            .allMatch(word -> ids.stream().anyMatch(id -> id.matches(word)));
  }

  /** All parts of Paxos are one solution. */
  public static String labOf(LessonMethod lesson) {
    return switch (Assignment.of(lesson)) {
      case Part _ -> Part.A.name();
      case LabAssignment lab -> lab.name();
    };
  }

  /** The lessons of one lab, with one's own; one of another lab is refused with that lab's name. */
  public static List<LessonMethod> of(
      Assignment asked, Path root, List<String> wanted, OptionSyntax syntax) {
    List<LessonMethod> all = asked.lessons();
    if (needsOwn(all, wanted, root)) {
      all =
          OwnLessons.merge(
              all,
              ownTestsFor(wanted, root).stream()
                  .filter(own -> Assignment.of(own).sharesSolutionWith(asked))
                  .toList());
    }
    for (String word : wanted) {
      for (String lab : isMissing(all, List.of(word)) ? labsAndParts(root) : List.<String>of()) {
        if (!isMissing(Assignment.of(lab, root).lessons(), List.of(word))) {
          throw new UserError(
              "%s belongs to %s; use %s, not %s"
                  .formatted(
                      asShown(word),
                      (LabPrerequisites.isPart(lab) ? "part " : "the lab ") + lab,
                      syntax.lab(lab),
                      syntax.lab(asked.name())));
        }
      }
    }
    return of(all, wanted);
  }

  private static List<String> labsAndParts(Path root) {
    List<String> names = new ArrayList<>(labs(root));
    for (Part part : Part.values()) {
      if (TaughtLabs.isVisible(part, root)) {
        names.add(part.name());
      }
    }
    return names;
  }

  private static boolean isMissing(List<LessonMethod> all, List<String> wanted) {
    return wanted.stream().anyMatch(word -> LessonMethod.named(word, all).isEmpty());
  }

  /** False for a word that looks like the name of a topic or a method. */
  public static boolean looksLikeId(String word) {
    return ID_OR_PREFIX.matcher(word.strip()).matches();
  }

  private static String asShown(String word) {
    return looksLikeId(word) ? word.strip().toUpperCase(Locale.ROOT) : word.strip();
  }

  private static UserError none(List<LessonMethod> all, String word) {
    List<String> ids = all.stream().map(LessonMethod::id).toList();
    if (looksLikeId(word)) {
      return new UserError(
          "no test %s; did you mean %s? There are %s"
              .formatted(word, Nearest.of(word, ids), ids(all)));
    }
    List<String> names = new ArrayList<>(ids);
    all.stream().map(TopicNames::argumentFor).distinct().forEach(names::add);
    return new UserError(
        "no test or topic %s; did you mean %s? ./lab test --list names all"
            .formatted(word, Nearest.of(word, names)));
  }

  /** Such as {@code A01–A12, B01–B20}: the first and the last of the ids with the same letter. */
  private static String ids(List<LessonMethod> all) {
    return all.stream()
        .filter(LessonMethod::hasDeclaredId)
        .map(LessonMethod::id)
        .collect(Collectors.groupingBy(id -> id.charAt(0), TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(ids -> ids.size() == 1 ? ids.get(0) : ids.get(0) + "–" + ids.get(ids.size() - 1))
        .collect(Collectors.joining(", "));
  }
}
