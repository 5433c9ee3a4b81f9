package paxoslab.course.results;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.report.ResultsFile;
import paxoslab.util.files.Folders;
import paxoslab.util.files.UserFiles;
import paxoslab.util.files.WholeFile;

/**
 * The folder into which {@code ./lab grade} writes. This class knows its layout, reads and writes
 * results, and rejects a grading that would overwrite more complete results.
 *
 * <pre>
 * submissions/NAME/result.json   the result that counts for each submission
 * other-versions/                results of drafts and resubmissions that don't count
 * earlier/                       results that were replaced
 * changes.csv                    the staff's manual point changes
 * labs/LAB/                      with several labs, one such folder for each
 * </pre>
 *
 * <p>A submission is graded once it has a {@code result.json}, which is written last and
 * atomically.
 *
 * @param root the directory, which need not exist yet
 * @param userFiles moves a user's file aside if the grader needs its name. A course's folder and
 *     those of its labs share one
 * @param overlay for a folder that is only read, a directory with files that replace its own
 */
public record ResultFolder(Path root, UserFiles userFiles, @Nullable Path overlay) {
  /** The file with the staff's manual point changes. */
  public static final String CHANGES = "changes.csv";

  /** The subfolder of a course's folder that holds each lab's results. */
  public static final String LABS = "labs";

  private static final String FORMAT = "paxoslab-grade";
  private static final int VERSION = 1;
  private static final int MAX_TESTS_IN_MESSAGE = 3;
  private static final String LOCK = ".lock";

  public ResultFolder(Path root) {
    this(root, new UserFiles(root));
  }

  public ResultFolder(Path root, UserFiles userFiles) {
    this(root, userFiles, /* overlay= */ null);
  }

  /** The file to read for one of the folder's hidden records. */
  public Path fileToRead(String name) {
    return overlay != null && Files.exists(overlay.resolve(name))
        ? overlay.resolve(name)
        : root.resolve(name);
  }

  /** The text of a saved choice; empty if there is none. */
  public Optional<String> readChoice(String name) throws IOException {
    Path file = fileToRead(name);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    if (text.isEmpty() || text.contains("\0") || text.contains("\uFFFD")) {
      throw new CourseException(
          file + " is damaged; delete it, and repeat the option that it had saved");
    }
    return Optional.of(text);
  }

  /** True for the folder of a course, in which each lab has its own results folder. */
  public boolean hasLabs() {
    return Files.isDirectory(root.resolve(LABS));
  }

  public ResultFolder lab(String name) {
    Path lab = Path.of(LABS, name);
    return new ResultFolder(
        root.resolve(lab), userFiles, overlay == null ? null : overlay.resolve(lab));
  }

  /** True if the directory has been used for results. */
  public boolean exists() {
    return Files.exists(root.resolve(LOCK)) || Files.isDirectory(root.resolve("submissions"));
  }

  /**
   * Stricter than {@link #exists}: true only if the folder has a file that the grader creates,
   * because anyone may name a subfolder "submissions".
   */
  public boolean hasGraderFiles() {
    return Files.isRegularFile(root.resolve(LOCK)) || Files.isRegularFile(root.resolve(CHANGES));
  }

  /** True if the folder was copied by a program that leaves hidden files out. */
  public boolean isWithoutHiddenFiles() {
    return !Files.exists(root.resolve(LOCK)) && Files.exists(root.resolve(ResultFolder.CHANGES));
  }

  /**
   * Closes the folder to other users and to git, and locks it against concurrent runs. The
   * operating system releases the lock when the process ends for any reason.
   */
  public Closeable lock() throws IOException {
    if (Files.exists(root) && !Files.isDirectory(root)) {
      throw new CourseException(root + " is a file; --out names a directory for results");
    }
    restrictToOwner();
    // A results folder can have any name, so no project's own file can list it.
    if (!Files.exists(root.resolve(".gitignore"))) {
      WholeFile.write(root.resolve(".gitignore"), "*\n");
    }
    FileChannel channel =
        FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (channel.tryLock() != null) {
        return channel;
      }
    } catch (OverlappingFileLockException _) {
      // This process already holds the lock.
    }
    channel.close();
    throw new CourseException(
        root + ": another run writes results there; wait for it, or give another --out");
  }

  private void restrictToOwner() throws IOException {
    Files.createDirectories(root);
    String remedy = "; grades must be private, so give an --out that you own, such as a new folder";
    if (Folders.isForAllUsers(root)) {
      throw new CourseException(root + " is for all users of this machine" + remedy);
    }
    try {
      Folders.restrictToOwner(root);
    } catch (FileSystemException _) {
      throw new CourseException(root + " can't be closed to other users" + remedy);
    }
  }

  /** The results of drafts, resubmissions and replaced versions. */
  public ResultFolder otherVersions() {
    return new ResultFolder(root.resolve("other-versions"));
  }

  /** The file with the students and their dates, as the last command saved them. */
  public Path rosterFile() {
    return root.resolve(".roster.csv");
  }

  public Path folderOf(String submission) {
    return root.resolve("submissions").resolve(submission);
  }

  public Path resultFile(String submission) {
    return resultFileIn(folderOf(submission));
  }

  public static Path resultFileIn(Path folder) {
    return folder.resolve("result.json");
  }

  public List<String> names() throws IOException {
    return Folders.entries(root.resolve("submissions")).stream()
        .map(folder -> folder.getFileName().toString())
        .sorted()
        .toList();
  }

  public List<GradeResult> readAll() throws IOException {
    List<GradeResult> results = new ArrayList<>();
    for (String name : names()) {
      read(name).ifPresent(results::add);
    }
    return results;
  }

  /**
   * Reads a submission's result, if there is a complete one.
   *
   * @throws CourseException if a newer version wrote it, because this version would otherwise treat
   *     it as missing and replace it
   */
  public Optional<GradeResult> read(String submission) throws IOException {
    return read(resultFile(submission), submission);
  }

  public static Optional<GradeResult> read(Path file, String submission) throws IOException {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      JsonElement parsed = JsonParser.parseString(Files.readString(file));
      if (!(parsed instanceof JsonObject json)
          || !new JsonPrimitive(FORMAT).equals(json.get("format"))
          || !json.has("version")) {
        return Optional.empty();
      }
      int version = json.get("version").getAsInt();
      if (version > VERSION) {
        throw new CourseException(
            "%s has version %d of its format, and this version of Paxos Lab reads version %d; update it"
                .formatted(file, version, VERSION));
      }
      // Take the name from the folder, so that a copied folder counts as a separate result.
      json.addProperty("submission", submission);
      ResultMigration.migrate(json);
      GradeResult result = ResultsFile.GSON.fromJson(json, GradeResult.class);
      // Gson leaves missing fields null.
      boolean isComplete =
          result.inputs() != null && result.status() != null && result.parts() != null;
      return version == VERSION && isComplete ? Optional.of(result) : Optional.empty();
    } catch (JsonParseException
        | IllegalStateException
        | NumberFormatException
        | UnsupportedOperationException
        | CharacterCodingException _) {
      return Optional.empty();
    }
  }

  public static void write(Path file, GradeResult result) throws IOException {
    JsonObject json = new JsonObject();
    json.addProperty("format", FORMAT);
    json.addProperty("version", VERSION);
    json.addProperty("points", result.points());
    json.addProperty("earned", result.earned());
    json.asMap().putAll(ResultsFile.GSON.toJsonTree(result).getAsJsonObject().asMap());
    write(file, json);
  }

  private static void write(Path file, JsonObject json) throws IOException {
    WholeFile.writeDurably(
        file, (ResultsFile.GSON.toJson(json) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Updates a result's field {@code earned}, which depends on the limit for unsafe solutions. */
  public static void writeEarned(Path file, int earned) throws IOException {
    JsonObject json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    if (!new JsonPrimitive(earned).equals(json.get("earned"))) {
      json.addProperty("earned", earned);
      write(file, json);
    }
  }

  /**
   * Checks that a new grading can replace the existing results without a loss. It must be for the
   * same lab, run all of their tests, and use secret seeds if they did.
   *
   * @param existing the results that are here, or will be before the new ones
   * @param graded the new grading's lab; null if it is unknown
   * @param inputs the new grading's inputs
   * @param knownTests the ids of all tests that still exist. Others are ignored, because they can't
   *     be run again
   * @throws CourseException if a check fails
   */
  public void requireReplaceable(
      Collection<GradeResult> existing,
      @Nullable GradedPart graded,
      ResultInputs inputs,
      Collection<String> knownTests) {
    List<GradeResult> results = new ArrayList<>(existing);
    if (graded != null) {
      requireSameLab(results, graded);
    }
    results.removeIf(result -> result.status() == Status.CRASHED);
    requireNoFewerTests(results, inputs.lessonIds(), knownTests);
    if (inputs.secret().isEmpty()) {
      requireNoSecret(results);
    }
  }

  /**
   * Checks that the folder has no result of another lab or part, which this run would replace or
   * treat as its own.
   */
  private void requireSameLab(List<GradeResult> results, GradedPart graded) {
    for (GradeResult result : results) {
      GradedPart other = result.graded();
      if (other != null && !other.part().equals(graded.part())) {
        String suffix = "part-" + graded.part().toLowerCase(Locale.ROOT);
        throw new CourseException(
            "%s holds results of %s, but this grading is for %s; give another --out, such as %s"
                .formatted(
                    root, other.displayName(), graded.displayName(), suggestNewFolder(suffix)));
      }
    }
  }

  /**
   * Checks that no result here has a test that this run leaves out, so that a partial grading can't
   * replace a full one.
   */
  private void requireNoFewerTests(
      List<GradeResult> results, Collection<String> plannedTests, Collection<String> knownTests) {
    List<String> missing =
        results.stream()
            .flatMap(result -> result.inputs().lessonIds().stream())
            .filter(lesson -> knownTests.contains(lesson) && !plannedTests.contains(lesson))
            .distinct()
            .sorted()
            .toList();
    if (!missing.isEmpty()) {
      String examples =
          missing.stream().limit(MAX_TESTS_IN_MESSAGE).collect(Collectors.joining(", "));
      int more = missing.size() - MAX_TESTS_IN_MESSAGE;
      throw new CourseException(
          "%s holds results with %s%s, which this grading leaves out; give another --out, such as %s"
              .formatted(
                  root,
                  examples,
                  more > 0 ? " and " + more + " more tests" : "",
                  suggestNewFolder(
                      plannedTests.size() == 1 ? plannedTests.iterator().next() : "some-lessons")));
    }
  }

  /**
   * Checks that no result here used secret seeds. Called for a run without a secret, because the
   * user may have forgotten to set it.
   */
  private void requireNoSecret(List<GradeResult> results) {
    for (GradeResult result : results) {
      if (!result.inputs().secret().isEmpty()) {
        throw new CourseException(
            ("%s holds results with secret seeds, which this grading leaves out; set"
                    + " LAB_SECRET_SEED to the same secret as before, or give another --out, such as"
                    + " %s")
                .formatted(root, suggestNewFolder("visible")));
      }
    }
  }

  /** The submissions that have a folder here but no readable result. */
  public List<String> damagedSubmissions() throws IOException {
    List<String> damaged = new ArrayList<>();
    for (String name : names()) {
      if (Files.isDirectory(folderOf(name)) && read(name).isEmpty()) {
        damaged.add(name);
      }
    }
    return damaged;
  }

  /** Suggests a sibling folder that doesn't exist yet. */
  private Path suggestNewFolder(String suffix) {
    String name = root.toAbsolutePath().normalize().getFileName() + "-" + suffix;
    Path free = root.resolveSibling(name);
    for (int i = 2; Files.exists(free); i++) {
      free = root.resolveSibling(name + "-" + i);
    }
    return free;
  }

  public EarlierResults earlier() {
    return new EarlierResults(this);
  }
}
