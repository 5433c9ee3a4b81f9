package paxoslab.cli.grade;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.trace.files.WholeFile;

/**
 * Saves the rubric, roster and worksheets last used with a results folder. Every command exports
 * all grades again, so even one that grades a single submission needs them, or all other students
 * would lose their names and due dates.
 */
final class SavedGradingInputs {
  private static final String STAGE = ".stage";

  /** A file with two lines: the base that was graded on, and the base that the course asked for. */
  private static final String BASE = ".base";

  /** A file with the saved rubric's name, present only if the user named a rubric explicitly. */
  private static final String NAMED = ".rubric-named";

  private static final String LAST_RUBRIC =
      "using the rubric of the last run; --rubric chooses another one";

  /** A copy of the manual point changes that the last merge collected. */
  private static final String MERGED = ".changes-merged.csv";

  private final ResultFolder results;
  private final Path rubric;
  private final Path roster;
  final SavedWorksheets worksheets;

  /**
   * Opens the inputs saved in a results folder.
   *
   * @param graded the name of the lab graded there, or the name that stands for a whole course
   */
  SavedGradingInputs(ResultFolder results, String graded) {
    this.results = results;
    rubric = results.root().resolve(".rubric-" + graded + ".json");
    roster = results.root().resolve(".roster.csv");
    worksheets = new SavedWorksheets(results);
  }

  /** Uses the rubric of the last run, or of the merged folders, if the user named none. */
  void chooseRubric(CourseOptions options, List<ResultFolder> parts, PrintWriter out) {
    if (rubric().filter(options::defaultRubricTo).isPresent()) {
      out.println(LAST_RUBRIC);
    }
    rubric(parts).ifPresent(options::defaultRubricTo);
  }

  /**
   * Uses the rubric that the user named for this folder earlier, instead of the project's default.
   */
  static boolean takeNamedRubric(ResultFolder results, CourseOptions options, PrintWriter out)
      throws IOException {
    boolean isTaken =
        read(results, NAMED)
            .map(name -> results.root().resolve(name.strip()))
            .filter(Files::isRegularFile)
            .filter(options::defaultRubricTo)
            .isPresent();
    if (isTaken) {
      out.println(LAST_RUBRIC);
    }
    return isTaken;
  }

  /** Remembers that the user named the rubric. */
  void nameRubric() throws IOException {
    String name = String.valueOf(rubric.getFileName());
    WholeFile.writeSafely(results.root().resolve(NAMED), name.getBytes(StandardCharsets.UTF_8));
  }

  Optional<Path> rubric() {
    return Optional.of(rubric).filter(Files::isRegularFile);
  }

  Optional<String> stage() throws IOException {
    return read(results, STAGE);
  }

  /** The text of a saved choice; empty if there is none, or it is damaged. */
  private static Optional<String> read(ResultFolder results, String name) throws IOException {
    Path file = results.root().resolve(name);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    if (text.isEmpty() || text.contains("\0") || text.contains("\uFFFD")) {
      results.userFiles().addDamaged(file);
      return Optional.empty();
    }
    return Optional.of(text);
  }

  /** Saves the stage's name; null keeps the old one. */
  void saveStage(@Nullable String name) throws IOException {
    if (name != null) {
      WholeFile.writeSafely(results.root().resolve(STAGE), name.getBytes(StandardCharsets.UTF_8));
    }
  }

  /**
   * The base that the user chose for this folder. The choice lasts until the course file asks for a
   * different base.
   *
   * @param courses the base that the course file asks for now
   * @param isStated false if that is only the default
   */
  Optional<String> base(String courses, boolean isStated) throws IOException {
    List<String> lines = read(results, BASE).orElse("").lines().toList();
    if (!lines.isEmpty()) {
      return lines.stream().findFirst().filter(chosen -> lines.equals(List.of(chosen, courses)));
    }
    // Earlier versions recorded the choice only in the results.
    return results.all().stream()
        .flatMap(result -> Stream.ofNullable(result.graded()))
        .filter(graded -> !isStated && graded.isOnOtherPeers())
        .map(GradedPart::paxos)
        .findFirst();
  }

  void saveBase(@Nullable String chosen, String courses) throws IOException {
    String lines = (chosen == null ? courses : chosen) + "\n" + courses + "\n";
    WholeFile.writeSafely(results.root().resolve(BASE), lines.getBytes(StandardCharsets.UTF_8));
  }

  /** Saves the rubric's text; null keeps the old one. */
  void saveRubric(byte @Nullable [] text) throws IOException {
    if (text != null) {
      WholeFile.writeSafely(rubric, text);
    }
  }

  /**
   * Loads this folder's list of people.
   *
   * @param labs each lab's results folder by its name in the list, in course order
   */
  CoursePeople people(Map<String, ResultFolder> labs) throws IOException {
    return CoursePeople.in(results, labs, worksheets.all());
  }

  /** The roster that the last run wrote. */
  Roster roster() throws IOException {
    return Files.isRegularFile(roster) ? Roster.written(roster) : Roster.EMPTY;
  }

  void keep(Roster students) throws IOException {
    if (!students.students().isEmpty()) {
      WholeFile.writeSafely(roster, students.csv());
    }
  }

  /**
   * Collects the manual point changes from the merged folders, unless the staff have made their own
   * here. Corrections made in those folders since the last merge are picked up.
   */
  private void adoptChanges(List<ResultFolder> parts) throws IOException {
    Path changes = results.root().resolve(ResultFolder.CHANGES);
    Path merged = results.root().resolve(MERGED);
    List<Path> theirs =
        parts.stream()
            .map(part -> part.root().resolve(ResultFolder.CHANGES))
            .filter(Files::isRegularFile)
            .toList();
    byte[] none = PointChange.together(List.of());
    byte[] all = PointChange.together(theirs);
    boolean isOurs =
        Files.exists(changes)
            && !Arrays.equals(PointChange.together(List.of(changes)), none)
            && !(Files.exists(merged) && Files.mismatch(changes, merged) < 0);
    if (!isOurs && !theirs.isEmpty()) {
      WholeFile.writeSafely(changes, all);
      if (!Arrays.equals(all, none)) {
        WholeFile.writeSafely(merged, all);
      }
    }
  }

  /** The rubric that the merged folders were graded with, if they saved it. */
  Optional<Path> rubric(List<ResultFolder> parts) {
    return parts.stream()
        .map(part -> part.root().resolve(rubric.getFileName()))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /**
   * Copies the roster, worksheets, manual point changes and score history from the merged folders,
   * where this folder has none.
   */
  void adopt(List<ResultFolder> parts) throws IOException {
    adoptChanges(parts);
    ScoreHistory.merge(results, parts);
    Roster all = Roster.EMPTY;
    for (ResultFolder part : parts) {
      Path theirs = part.root().resolve(roster.getFileName());
      if (Files.isRegularFile(theirs)) {
        all = all.and(Roster.written(theirs));
      }
      if (worksheets.all().isEmpty()) {
        List<Worksheet> sheets = new SavedWorksheets(part).all();
        for (int i = sheets.size() - 1; i >= 0; i--) {
          worksheets.keep(sheets.get(i));
        }
      }
    }
    if (!Files.exists(roster)) {
      keep(all);
    }
  }
}
