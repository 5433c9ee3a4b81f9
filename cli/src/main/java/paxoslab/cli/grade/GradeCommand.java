package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.LabVersion;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.UserError;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.ResultFolder;
import paxoslab.gradebook.ExportFormat;
import paxoslab.migration.FolderMigration;
import paxoslab.pipeline.Course;
import paxoslab.pipeline.GradeExport;
import paxoslab.pipeline.GradingPipeline;
import paxoslab.pipeline.MergedFolders;
import paxoslab.pipeline.PartMerge;
import paxoslab.pipeline.PartRecord;
import paxoslab.pipeline.SubmittedFiles;
import paxoslab.util.files.Folders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./lab grade}, which grades a class's submissions into a results folder.
 *
 * <p>It completes the options with {@link CourseResolver}, and then runs the {@link
 * GradingPipeline} in one of two ways. With submissions, {@link SubmittedFiles} runs their tests.
 * Without any, {@link PartMerge} merges the named folders, if any, and exports the grades again.
 * {@link GradeConsole} prints the progress and determines the exit status.
 */
@Command(
    name = "grade",
    description = "Grade many submissions. You can stop at any time; the same command resumes.",
    footer = {
      "",
      "Each DIR is one submission: a directory, a zip, a tar or a single source. Its",
      "name, without .zip, .tar or .java, identifies the submission.",
      "",
      "If course.json names several labs, start the folder with only --roster, and",
      "then give each download with its --lab. In a new folder, a command without",
      "--lab grades every lab in the files. Without course.json, it grades part A.",
      "",
      "A grade is open if something that it depends on was not stated. It has no",
      "score, upload row or total, and each command lists it with its remedy.",
      "",
      "Without submissions, it runs no test, and writes the tables and pages again.",
      "Later runs into the same folder keep --rubric and --base.",
      "",
      "Examples:",
      "  ./lab grade --in download.zip --roster worksheet.csv --out results",
      "  ./lab grade --in submissions --out results --jobs 2",
      "  ./lab grade --lab A --roster extensions.csv --out results",
      "  ./lab grade --in submissions --out results-b --lab B",
      "  ./lab grade --in submissions --out results --regrade ada,bob",
      "  ./lab grade --out results            after you have edited changes.csv",
      "  ./lab grade --in submissions --out new --compare old",
      "  ./lab grade --in submissions --out part2 --shard 2/3",
      "  ./lab grade --merge part1 part2 part3 --out results",
      "",
      "If LAB_SECRET_SEED is set, the tests also run with seeds derived from it. Only",
      "you can read the results. Formats: gradescope, classroom, autolab, junit,",
      "csv, excel, canvas, moodle, html. See docs/instructor/grading.md.",
      "Exit status: 0 all grades are final, 1 some are open or missing, or a lab has",
      "no upload, 2 the command could not run, 130 it was interrupted."
    })
public final class GradeCommand extends LabCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "DIR",
      description = "Submissions, or with --merge the result folders of shards.")
  private List<Path> paths = List.of();

  @Option(
      names = "--in",
      paramLabel = "DIR",
      description =
          "Grade every submission in this directory, or in a download from Moodle, Canvas,"
              + " Blackboard, Brightspace, Gradescope or Sakai, unpacked or not.")
  private List<Path> downloads = List.of();

  @Option(
      names = "--out",
      required = true,
      paramLabel = "RESULTS",
      description = "The folder for results; it may hold earlier results of this course.")
  @SuppressWarnings("NullAway.Init") // required, so picocli sets it
  private Path out;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description = "How many submissions to grade at a time; default: ${DEFAULT-VALUE}.")
  private int jobs = 1;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      split = ",",
      description = "Formats to write besides result.json; default: csv,html.")
  private List<String> formats = List.of("csv", "html");

  @Option(
      names = "--roster",
      paramLabel = "FILE",
      description =
          "A .csv file with names, groups or dates; may be repeated. Moodle's grading worksheet and Canvas's gradebook export are filled in with the grades. Without submissions, your own table is a correction.")
  private List<Path> rosters = List.of();

  @Option(
      names = "--regrade",
      paramLabel = "NAME",
      split = ",",
      description =
          "Grade these again even if they already have results. If a student has several submissions, the one named here counts.")
  private List<String> regrade = List.of();

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "Grade only every N-th submission, starting with the I-th.")
  private @Nullable String shard;

  @Option(
      names = "--merge",
      description = "Combine the results of shards, or restore earlier results.")
  private boolean merge;

  @Option(
      names = "--compare",
      paramLabel = "OLD",
      description = "Also list the scores that differ from those in this result folder.")
  private @Nullable Path compareFolder;

  @Option(
      names = "--after",
      paramLabel = "RESULTS",
      split = ",",
      description =
          "Result folders of earlier stages, which sum.csv then includes in the total. Later runs keep them.")
  private List<Path> earlierStages = List.of();

  @Option(
      names = "--publish",
      description =
          "Show students the results that the rubric hides until the due date or publication. Later runs keep showing them.")
  private boolean publish;

  @Mixin private CourseOptions options = new CourseOptions();

  @Mixin private GraderSandbox sandbox = new GraderSandbox();

  @Override
  public Integer call() throws IOException, InterruptedException {
    CourseFile.rejectSuiteRubrics(surroundings().root());
    try (FolderMigration migration =
        new FolderMigration(surroundings().root(), LabVersion.build(), this::printConversion)) {
      return grade(migration);
    }
  }

  private void printConversion(Path folder, List<String> labs) {
    String rules =
        labs.isEmpty()
            ? ""
            : "; in %s, unsafe solutions still have no limit unless the course sets \"unsafe\""
                .formatted(String.join(", ", labs));
    surroundings()
        .tell(
            "lab grade: converted %s to this release's format%s"
                .formatted(surroundings().named(folder), rules));
  }

  private int grade(FolderMigration migration) throws IOException, InterruptedException {
    boolean hasSubmissions = !merge && !(paths.isEmpty() && downloads.isEmpty());
    boolean picksSubmissions = shard != null || !regrade.isEmpty();
    if (merge && (paths.isEmpty() || !downloads.isEmpty() || picksSubmissions)) {
      throw new UserError("--merge only combines result folders; it grades nothing");
    } else if (picksSubmissions && !hasSubmissions) {
      throw new UserError("no submissions; name some, or their directory with --in");
    }
    GradeExport export = new GradeExport(exportFormats(), publish, resolveAll(earlierStages));
    Shard parsedShard = shard == null ? null : Shard.parse(shard);
    List<Path> rosterFiles = resolveAll(rosters);
    ResultFolder results = new ResultFolder(file(out));
    migration.migrate(results);
    List<ResultFolder> mergeSources = foldersToMerge(results, migration);
    // Check this first, because resolving the course sets a default rubric.
    boolean isRubricNamed = options.rubricSource().path() != null;
    // The secret is no option, because other users of the machine can see a command line.
    String secret = surroundings().environment().get("LAB_SECRET_SEED");
    Course course =
        new CourseResolver(
                rootCommand(), options, sandbox, secret, results, mergeSources, migration)
            .resolve(submissionFolders(), hasSubmissions, !earlierStages.isEmpty());
    ScoreChangeReport changes = new ScoreChangeReport(surroundings(), course);
    // A shard's folder stays provisional until other files are graded into it.
    boolean isShard =
        parsedShard != null
            || (!hasSubmissions && mergeSources.isEmpty() && PartRecord.read(results).isPresent());
    GradeConsole console = new GradeConsole(surroundings(), course, jobs, isShard, changes);
    if (compareFolder != null) {
      console.compareWith(migration.view(new ResultFolder(file(compareFolder))));
    }

    try {
      boolean isFinished = true;
      if (hasSubmissions) {
        SubmittedFiles submitted =
            new SubmittedFiles(
                resolveAll(paths), resolveAll(downloads), rosterFiles, regrade, parsedShard);
        submitted.requireApartFrom(results);
        try (GradingPipeline pipeline =
            new GradingPipeline(course, export, rosterFiles, isShard, console)) {
          isFinished = submitted.grade(pipeline, jobs);
        }
      } else {
        MergedFolders folders = new MergedFolders(course, mergeSources, rosterFiles, console);
        try (GradingPipeline pipeline =
            new GradingPipeline(course, export, rosterFiles, isShard, console)) {
          new PartMerge(pipeline, folders).run(rosterFiles);
        }
      }
      if (isRubricNamed) {
        // Later commands then prefer this rubric to course.json.
        course.savedInputs().markRubricAsNamed();
      }
      return isFinished ? console.status() : ExitStatus.INTERRUPTED;
    } finally {
      // Report changed grades even after an error or interruption. They are already saved, so the
      // next command wouldn't notice the change.
      changes.print();
      results.userFiles().warnings(surroundings()::named).forEach(console::warn);
    }
  }

  private List<Path> resolveAll(List<Path> arguments) {
    return arguments.stream().map(this::file).toList();
  }

  /** The folders to merge. Without {@code --merge}, the paths are always submissions. */
  private List<ResultFolder> foldersToMerge(ResultFolder results, FolderMigration migration)
      throws IOException {
    List<ResultFolder> folders = new ArrayList<>();
    for (Path path : merge ? resolveAll(paths) : List.<Path>of()) {
      folders.add(migration.viewPart(new ResultFolder(path, results.userFiles()), results));
    }
    return folders;
  }

  /** The paths that hold students' files, in which a {@code course.json} must not be trusted. */
  private List<Path> submissionFolders() throws IOException {
    List<Path> folders = new ArrayList<>(merge ? List.of() : resolveAll(paths));
    for (Path directory : downloads) {
      folders.addAll(Folders.entries(file(directory)));
    }
    return folders;
  }

  private Set<ExportFormat> exportFormats() {
    Set<ExportFormat> chosen = EnumSet.noneOf(ExportFormat.class);
    for (String name : formats) {
      ExportFormat format = ExportFormat.named(name.strip()).orElse(null);
      if (format == null) {
        throw new UserError("no format '" + name + "'; choose from " + ExportFormat.names());
      }
      chosen.add(format);
    }
    return chosen;
  }
}
