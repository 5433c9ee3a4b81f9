package paxoslab.migration;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Digests;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.StageLinks;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.LabPoints;
import paxoslab.course.scores.CorrectedResults;
import paxoslab.migration.Assumption.Kind;
import paxoslab.report.SafetyVerdict;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

/**
 * Converts the results folders that one command loads to the current version, so that the rest of
 * the grader reads only that version. It changes no grade.
 *
 * <p>A conversion may be killed, or run out of disk, at any point. It first saves the {@link
 * Assumption}s, then replaces each file atomically by a step that can be repeated, and raises the
 * folder's version last. So the next command finishes it.
 */
public final class FolderMigration implements Closeable {
  /**
   * A copy of a course file that states what the folder's earlier release had assumed.
   *
   * @param additions what the user has to add to the original, each with its field
   */
  public record AmendedRubric(Path file, List<String> additions) {}

  /** Receives each converted folder, and the labs in it that keep their earlier rules. */
  public interface Listener {
    void converted(Path folder, List<String> labs);
  }

  private final Path project;
  private final String build;
  private final Listener listener;

  /** The assumptions of the folder that the command writes to. */
  private final Set<Assumption> assumed = new LinkedHashSet<>();

  /** Those of them that were made for an unknown rubric, and that this command's doesn't use. */
  private final Set<Assumption> unused = new HashSet<>();

  /** Holds the files that last only for this command. */
  private @Nullable Path scratch;

  /**
   * Prepares the conversions.
   *
   * @param project has the labs that the folders were graded for
   * @param build the running grader's, as results record it
   */
  public FolderMigration(Path project, String build, Listener listener) {
    this.project = project;
    this.build = build;
    this.listener = listener;
  }

  /** Converts the folder that the command writes to, in place. It needn't exist. */
  public void migrate(ResultFolder results) throws IOException {
    Conversion planned = plan(results);
    adopt(planned);
    if (planned.files.isEmpty() && planned.outdated.isEmpty()) {
      return;
    }
    try (Closeable lock = results.lock()) {
      // Another command may have written to the folder before this one got the lock.
      Conversion conversion = plan(results);
      adopt(conversion);
      new FolderVersion(FolderVersion.of(results).version(), List.copyOf(assumed)).save(results);
      for (Map.Entry<Path, byte[]> file : conversion.files.entrySet()) {
        WholeFile.writeDurably(file.getKey(), file.getValue());
      }
      for (ResultFolder folder : conversion.outdated) {
        if (FolderVersion.of(folder).version() < 1) {
          ExportsMigration.migrate(folder);
        }
        if (folder.hasLabs()) {
          AssignmentsMigration.removeUploadsOfSums(folder);
        }
        linkLaterStages(folder);
        new FolderVersion(FolderVersion.CURRENT, List.copyOf(assumed)).save(folder);
      }
    }
    // A rejected command leaves a folder with only its lock.
    if (!planned.outdated.isEmpty() && !(planned.files.isEmpty() && assumed.isEmpty())) {
      listener.converted(
          results.root(),
          assumed.stream()
              .filter(each -> each.kind() == Kind.NO_UNSAFE_LIMIT)
              .map(Assumption::lab)
              .toList());
    }
  }

  /** Converts a further folder that the command writes to, whose assumptions don't apply to it. */
  public void migrateOther(ResultFolder folder) throws IOException {
    try (FolderMigration other = new FolderMigration(project, build, listener)) {
      other.migrate(folder);
    }
  }

  /** Before version 2, a stage knew only the later ones in the folders beside it. */
  private static void linkLaterStages(ResultFolder stage) throws IOException {
    Path root = stage.root().toAbsolutePath().normalize();
    Path parent = root.getParent();
    for (Path sibling :
        parent != null && Files.isReadable(parent) ? Folders.entries(parent) : List.<Path>of()) {
      if (new StageLinks(new ResultFolder(sibling)).includes(root)) {
        new StageLinks(stage).addLater(sibling);
      }
    }
  }

  private void adopt(Conversion conversion) {
    assumed.addAll(conversion.assumed);
    unused.removeAll(conversion.assumed);
    conversion.possible.stream().filter(assumed::add).forEach(unused::add);
  }

  /** Returns a folder that the command only reads, with its converted files kept elsewhere. */
  public ResultFolder view(ResultFolder folder) throws IOException {
    return view(folder, plan(folder));
  }

  /**
   * As {@link #view}, for a folder that is merged. So that it gets the same grades, the target
   * takes over the assumptions for the labs of which it has no results.
   */
  public ResultFolder viewPart(ResultFolder part, ResultFolder target) throws IOException {
    Conversion conversion = plan(part);
    // A backup in the target has no version of its own.
    if (!part.root()
        .toAbsolutePath()
        .normalize()
        .startsWith(target.root().toAbsolutePath().normalize())) {
      Set<String> gradedLabs = labsOf(resultsIn(withLabs(target)));
      if (!gradedLabs.isEmpty()) {
        conversion.assumed.removeIf(
            each -> each.kind().amendsRubric() || gradedLabs.contains(each.lab()));
        conversion.possible.clear();
      }
      adopt(conversion);
    }
    return view(part, conversion);
  }

  private ResultFolder view(ResultFolder folder, Conversion conversion) throws IOException {
    if (conversion.files.isEmpty()) {
      return folder;
    }
    Path overlay = Files.createTempDirectory(scratch(), "");
    for (Map.Entry<Path, byte[]> file : conversion.files.entrySet()) {
      Path copy = overlay.resolve(folder.root().relativize(file.getKey()));
      WholeFile.write(copy, out -> out.write(file.getValue()));
    }
    return new ResultFolder(folder.root(), folder.userFiles(), overlay);
  }

  /**
   * Applies the folder's assumptions to a course file of the user's, which is never edited. An
   * assumption holds while the file has the setting that it comes from, and doesn't list its test.
   *
   * @return empty if the file needs no change
   */
  public Optional<AmendedRubric> amend(Path rubric) throws IOException {
    if (assumed.stream().noneMatch(each -> each.kind().amendsRubric())) {
      return Optional.empty();
    }
    List<String> labs = assumed.stream().map(Assumption::lab).toList();
    RubricMigration migration = RubricMigration.of(rubric, labs, project, assumed::contains);
    if (migration.applied().isEmpty()) {
      return Optional.empty();
    }
    unused.removeAll(migration.applied());
    Path copy = scratch().resolve(rubric.getFileName());
    Files.write(copy, migration.text());
    return Optional.of(new AmendedRubric(copy, migration.additions()));
  }

  /** A lab's rubric with the assumptions that no course file can state. */
  public CourseRubric applyTo(String lab, CourseRubric rubric) {
    CourseRubric limited =
        assumed.contains(new Assumption(lab, "", Kind.NO_UNSAFE_LIMIT))
            ? rubric.withDefaultUnsafeShare(SafetyVerdict.NO_LIMIT)
            : rubric;
    return assumed.contains(new Assumption(lab, "", Kind.DAYS_OF_24_HOURS))
        ? limited.withLate(rubric.late().inZone(ZoneOffset.UTC))
        : limited;
  }

  /** Records the points that a lab had when its folder was converted, unless they are known. */
  public void recordPoints(String lab, LabPoints points) {
    if (assumed.remove(new Assumption(lab, "", Kind.ANY_TESTS))) {
      assumed.add(anyTests(lab, points));
    }
  }

  /** True if a lab's results of earlier releases still count, whatever their tests. */
  public boolean acceptsAnyTests(String lab, LabPoints points) {
    return assumed.contains(anyTests(lab, points));
  }

  private static Assumption anyTests(String lab, LabPoints points) {
    String text =
        points.counted().only(test -> test.points() > 0).tests().stream()
            .map(test ->
                "%s %s %s %s"
                    .formatted(test.id(), test.points(), test.secretPoints(), test.stages()))
            .sorted()
            .collect(Collectors.joining("\n"));
    return new Assumption(lab, "", Kind.ANY_TESTS, Digests.ofText(text));
  }

  /** Marks a locked folder as current. Call it before saving anything else there. */
  public void saveVersion(ResultFolder folder) throws IOException {
    assumed.removeAll(unused);
    new FolderVersion(FolderVersion.CURRENT, List.copyOf(assumed)).save(folder);
  }

  /**
   * The changes that a folder needs.
   *
   * @param outdated those of its labs' folders and itself whose version is old, in this order
   * @param possible what may have been assumed, if the folder's rubric is unknown
   * @param files the new contents of files
   */
  private record Conversion(
      List<ResultFolder> outdated,
      Set<Assumption> assumed,
      List<Assumption> possible,
      Map<Path, byte[]> files) {}

  private Conversion plan(ResultFolder stored) throws IOException {
    Conversion conversion =
        new Conversion(
            new ArrayList<>(), new LinkedHashSet<>(), new ArrayList<>(), new LinkedHashMap<>());
    if (FolderVersion.of(stored).version() < 3 && (stored.hasGraderFiles() || stored.hasLabs())) {
      conversion.files.putAll(EncodingMigration.convert(withLabs(stored)));
    }
    // The other steps read these tables.
    ResultFolder top = view(stored, conversion);
    List<ResultFolder> folders = withLabs(top);
    for (ResultFolder folder : folders) {
      FolderVersion saved = FolderVersion.of(folder);
      conversion.assumed.addAll(saved.assumed());
      // Never write into a folder that a user named by mistake.
      boolean isUsed =
          folder.hasGraderFiles()
              || !folder.readAll().isEmpty()
              || (folder.equals(top) && !conversion.outdated.isEmpty());
      // The staff may begin a lab's folder with its changes.csv.
      boolean isBegunByStaff =
          !folder.exists() && FolderVersion.of(top).version() == FolderVersion.CURRENT;
      if (saved.version() < FolderVersion.CURRENT && isUsed && !isBegunByStaff) {
        conversion.outdated.add(folder);
        planSteps(folder, saved.version(), conversion);
      }
    }
    if (conversion.outdated.contains(top) && FolderVersion.of(top).version() < 2) {
      conversion.files.putAll(UploadsMigration.convert(top, folders));
    }
    // The staff may have deleted this file, or taken it from a backup of any age.
    conversion.files.putAll(
        RecordsMigration.convertPeople(top, PeopleMigration.labsByKey(top, folders)));
    if (top.hasGraderFiles() || conversion.outdated.contains(top)) {
      conversion.files.putAll(PeopleMigration.convert(top, folders));
    }
    conversion.files.putAll(RecordsMigration.convertPartRecord(top));
    if (conversion.outdated.contains(top)
        && FolderVersion.of(top).version() < 1
        && !Files.exists(top.root().resolve(".lock"))
        && savedRubrics(top).isEmpty()) {
      // The first release saved no rubric, and a copy may have lost it with all hidden files.
      List<GradeResult> results = resultsIn(folders);
      conversion.possible.addAll(SplitTests.possibleAssumptions(results, labsOf(results)));
    }
    return conversion;
  }

  /** Plans each step that a folder of this version lacks. */
  private void planSteps(ResultFolder folder, int version, Conversion conversion)
      throws IOException {
    planRubrics(folder, conversion, each -> version < 1 || each.kind() == Kind.OFFSET);
    if (version < 1) {
      conversion.files.putAll(RecordsMigration.convertBase(folder));
      conversion.files.putAll(RecordsMigration.convertScores(folder));
    }
    if (version < 3) {
      conversion.files.putAll(CorrectedResults.acceptAmbiguousRows(folder));
    }
    if (version < 2) {
      List<GradeResult> results = new ArrayList<>(folder.readAll());
      // A copy without hidden files has no version, but its results name the build that graded
      // them.
      results.removeIf(result -> version == 0 && result.inputs().lab().startsWith(build));
      labsOf(results).forEach(lab -> conversion.assumed.addAll(Assumption.beforeVersion2(lab)));
    }
  }

  private void planRubrics(
      ResultFolder folder, Conversion conversion, Predicate<Assumption> wasAssumed)
      throws IOException {
    for (Path file : savedRubrics(folder)) {
      String lab = file.getFileName().toString().replaceAll("^\\.rubric-|\\.json$", "");
      RubricMigration migration = RubricMigration.of(file, List.of(lab), project, wasAssumed);
      if (!migration.applied().isEmpty()) {
        conversion.assumed.addAll(migration.applied());
        conversion.files.put(file, migration.text());
      }
    }
  }

  private static List<Path> savedRubrics(ResultFolder folder) throws IOException {
    return Folders.entries(folder.root(), ".rubric-*.json");
  }

  private static List<ResultFolder> withLabs(ResultFolder top) throws IOException {
    List<ResultFolder> folders = new ArrayList<>();
    for (Path lab : Folders.entries(top.root().resolve(ResultFolder.LABS))) {
      folders.add(top.lab(lab.getFileName().toString()));
    }
    folders.add(top);
    return folders;
  }

  private static List<GradeResult> resultsIn(List<ResultFolder> folders) throws IOException {
    List<GradeResult> results = new ArrayList<>();
    for (ResultFolder folder : folders) {
      results.addAll(folder.readAll());
    }
    return results;
  }

  /** The first release graded only parts A and B, and didn't record which. */
  private static Set<String> labsOf(List<GradeResult> results) {
    Set<String> labs = new TreeSet<>();
    for (GradeResult result : results) {
      GradedPart graded = result.graded();
      labs.addAll(graded == null ? List.of("A", "B") : List.of(graded.part()));
    }
    return labs;
  }

  private Path scratch() throws IOException {
    if (scratch == null) {
      scratch = Files.createTempDirectory("lab-migration-");
    }
    return scratch;
  }

  @Override
  public void close() throws IOException {
    if (scratch != null) {
      Folders.delete(scratch);
    }
  }
}
