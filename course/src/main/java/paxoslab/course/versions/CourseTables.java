package paxoslab.course.versions;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.course.RosterColumn;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.SubmissionIndex.Work;
import paxoslab.course.people.Worksheet;
import paxoslab.course.rubric.CourseRubric;

/**
 * Decides which labs' points go to which assignment on a learning platform. Moodle has a worksheet
 * per assignment, with its own student numbers, and Canvas has a column per assignment.
 *
 * @param course the course's name in gradebooks
 * @param labs each lab's rubric, in course order
 * @param most the maximum course total
 */
public record CourseTables(
    CoursePeople people, String course, Map<String, CourseRubric> labs, BigDecimal most) {
  /** Words in an assignment's name that don't identify a lab. */
  private static final String FILLERS =
      "\\b(lab|part|assignment|project|homework|paxos)\\d*\\b|\\d";

  /**
   * A platform assignment to fill in.
   *
   * @param labs the labs whose points it gets; empty for the course total
   */
  public record Use(Worksheet sheet, List<String> labs) {
    public boolean isTotal() {
      return labs.isEmpty();
    }

    /** A label such as {@code counter}, {@code B+D} or {@code total}. */
    public String purpose() {
      return isTotal() ? "total" : String.join("+", labs);
    }

    /** The filled worksheet's path, relative to the course's folder and without an extension. */
    public String file() {
      String platform = sheet.platform().name().toLowerCase(Locale.ROOT);
      if (labs.size() == 1) {
        return "labs/" + purpose() + "/" + platform;
      }
      return isTotal() ? platform : platform + "-" + purpose();
    }
  }

  /**
   * Finds the assignments in these worksheets, keeping the newest for each purpose. The total comes
   * last.
   *
   * @param sheets the worksheets, newest first
   */
  public List<Use> uses(List<Worksheet> sheets) {
    List<Use> uses = new ArrayList<>();
    sheets.forEach(sheet -> uses.addAll(sheet.isMoodles() ? inMoodle(sheet) : inCanvas(sheet)));
    Set<String> files = new HashSet<>();
    List<String> order = List.copyOf(labs.keySet());
    return uses.stream()
        .filter(use -> files.add(use.file()))
        .sorted(
            Comparator.comparing(
                use -> use.isTotal() ? order.size() : order.indexOf(use.labs.get(0))))
        .toList();
  }

  /**
   * Assigns a worksheet to the labs that most of its submissions contain. Students often submit the
   * whole project, and a few will have changed an earlier lab or started the next one.
   */
  private List<Use> inMoodle(Worksheet sheet) {
    Map<String, Integer> all = counts(people.works().all());
    Map<String, Integer> here = counts(people.works().in(sheet.numbers()));
    if (here.isEmpty()) {
      return sheet.hasSubmissions() ? List.of() : List.of(new Use(sheet, List.of()));
    }
    int best = Collections.max(here.values());
    List<String> many =
        withoutEarlier(
            labs.keySet().stream().filter(lab -> 2 * here.getOrDefault(lab, 0) > best).toList(),
            sheet);
    List<String> own =
        many.stream()
            .filter(lab -> 2 * here.getOrDefault(lab, 0) > all.getOrDefault(lab, 0))
            .toList();
    if (own.size() == labs.size()) {
      return List.of(new Use(sheet, List.of()));
    }
    return List.of(new Use(sheet.withShares(), own.isEmpty() ? many : own));
  }

  /** Drops the labs that were merely included with a later one, long after their own due date. */
  private List<String> withoutEarlier(List<String> some, Worksheet sheet) {
    List<CourseRubric> rules = some.stream().map(labs::get).toList();
    List<Instant> times =
        rules.stream()
            .limit(1)
            .flatMap(rubric -> sheet.students(rubric.zone()).stream())
            .flatMap(row -> Stream.ofNullable(row.student().submitted()))
            .sorted()
            .toList();
    if (times.isEmpty()) {
      return some;
    }
    Instant median = times.get(times.size() / 2);
    return IntStream.range(0, some.size())
        .filter(
            i ->
                rules.stream()
                    .skip(i + 1L)
                    .noneMatch(
                        later -> LabSchedule.isNearer(later.due(), rules.get(i).due(), median)))
        .mapToObj(some::get)
        .toList();
  }

  /** Counts the submissions that have a result, by lab. */
  private Map<String, Integer> counts(List<Work> works) {
    Map<String, Integer> counts = new HashMap<>();
    works.stream()
        .filter(work -> !work.place().isEmpty() && labs.containsKey(work.lab()))
        .forEach(work -> counts.merge(work.lab(), 1, Integer::sum));
    return counts;
  }

  /** Matches Canvas columns by name, taking care not to overwrite others, such as a quiz's. */
  private List<Use> inCanvas(Worksheet sheet) {
    List<Use> uses = new ArrayList<>();
    for (Map.Entry<String, CourseRubric> entry : labs.entrySet()) {
      String lab = entry.getKey();
      String assignment = entry.getValue().assignment();
      Optional<String> column =
          assignment.equals(course) ? Optional.empty() : sheet.called(assignment);
      if (column.isEmpty()) {
        column = sheet.only(name -> isNamedAfter(name, lab));
      }
      if (column.isPresent()) {
        uses.add(new Use(sheet.at(column.get()).withShares(), List.of(lab)));
      }
    }
    sheet
        .called(course)
        .or(() -> sheet.only(column -> isNamedAfter(column, "total")))
        .or(() -> sheet.likely(course).filter(one -> sheet.at(one).maximum().compareTo(most) == 0))
        .filter(column -> uses.stream().noneMatch(use -> use.sheet.column().equals(column)))
        .ifPresent(column -> uses.add(new Use(sheet.at(column), List.of())));
    return uses;
  }

  /**
   * True if a column names a lab, as {@code Lab 1: Counter (12)} or {@code Paxos, part A (13)} do.
   */
  private static boolean isNamedAfter(String column, String lab) {
    String rest = Worksheet.title(column).toLowerCase(Locale.ROOT).replaceAll(FILLERS, "");
    return RosterColumn.plain(rest).equals(RosterColumn.plain(lab));
  }
}
