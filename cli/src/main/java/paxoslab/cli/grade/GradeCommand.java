package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.UserError;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.Student;
import paxoslab.course.Submission;
import paxoslab.course.download.Submissions;
import paxoslab.course.grading.Shard;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.LabStudents;
import paxoslab.course.people.Roster;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ScoreComparison;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.StageSum;
import paxoslab.store.Assignment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "grade",
    description = "Grade many submissions. You can stop at any time; the same command resumes.",
    footer = {
      "",
      "Each DIR is one submission: a directory, a zip, a tar or a single source. Its",
      "name, without .zip, .tar or .java, identifies the submission.",
      "",
      "Without --lab, this grades the labs that course.json names, or else part A.",
      "If course.json names several labs, each one that a submission holds is graded,",
      "and results/grades.csv has one row with all labs for each student.",
      "",
      "Examples:",
      "  ./lab grade --in download.zip --roster worksheet.csv --out results",
      "  ./lab grade --in submissions --out results --jobs 2",
      "  ./lab grade --in submissions --out results-b --lab B",
      "  ./lab grade --in submissions --out results --regrade ada,bob",
      "  ./lab grade --in submissions --out new --compare old",
      "  ./lab grade --in submissions --out part2 --shard 2/3",
      "  ./lab grade --merge part1 part2 part3 --out results",
      "",
      "Other users of the machine can see a command line, so you can put the secret",
      "into LAB_SECRET_SEED instead. Formats: gradescope, classroom, autolab, junit,",
      "csv, excel, canvas, moodle, html. See docs/instructor/grading.md.",
      "Exit status: 0 all submissions are graded, 1 some need review, 2 the command",
      "could not run, 130 it was interrupted."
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
  private List<Path> in = List.of();

  @Option(
      names = "--out",
      required = true,
      paramLabel = "RESULTS",
      description = "The folder for results; it may hold earlier results of the same lab.")
  @SuppressWarnings("NullAway.Init") // required, so picocli sets it
  private Path out;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description = "How many submissions to grade at a time; default: ${DEFAULT-VALUE}.")
  private int jobs = 1;

  @Option(
      names = "--secret-seed",
      paramLabel = "S",
      description = "Also run with secret seeds, derived from this string.")
  private @Nullable String secret;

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
          "Students' names and submission times: a .csv file, which may be Moodle's grading"
              + " worksheet or Canvas's gradebook export. You get a copy of those with the grades filled in.")
  private @Nullable Path roster;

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

  @Option(names = "--merge", description = "Combine the results of shards.")
  private boolean merge;

  @Option(
      names = "--compare",
      paramLabel = "OLD",
      description = "Also list the scores that differ from those in this result folder.")
  private @Nullable Path compare;

  @Option(
      names = "--after",
      paramLabel = "RESULTS",
      split = ",",
      description = "Result folders of earlier stages, which sum.csv then includes in the total.")
  private List<Path> after = List.of();

  @Option(
      names = "--publish",
      description =
          "Show students the results that the rubric hides until the due date or publication.")
  private boolean publish;

  @Mixin private CourseOptions options = new CourseOptions();

  /** A table with at least this many unrecognized columns may be an edited Moodle worksheet. */
  private static final int UNUSED_IN_A_WORKSHEET = 4;

  /** The students who made this run's submissions, as far as they are known. */
  private final List<Student> handedIn = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    LoweredGrades lowered = new LoweredGrades(surroundings());
    ResultFolder results = new ResultFolder(file(out));
    try {
      return grade(
          results,
          new LabGrading.Settings(
              surroundings(), lab().workers(), jobs, secret(), exportFormats(), publish, lowered));
    } finally {
      // Print even if a later lab fails or is interrupted, because the next command would see no
      // change.
      lowered.print();
      results.userFiles().warnings(surroundings()::named).forEach(this::tell);
    }
  }

  private int grade(ResultFolder results, LabGrading.Settings settings)
      throws IOException, InterruptedException {
    if (merge && (paths.isEmpty() || !in.isEmpty() || shard != null || !regrade.isEmpty())) {
      throw new CourseException("--merge only combines result folders; it grades nothing");
    }
    boolean isNamed = options.hasRubric();
    if (!SavedGradingInputs.takeNamedRubric(results, options, out())) {
      options.takeCourseFile(submissionFolders());
    }
    boolean isCourse = isCourse(results);
    int status = isCourse ? gradeCourse(settings, results) : gradeLab(settings, results);
    if (isNamed) {
      String graded = isCourse ? CourseGrading.COURSE : options.assignment().name();
      new SavedGradingInputs(results, graded).nameRubric();
    }
    return status;
  }

  /** The paths whose content students control. */
  private List<Path> submissionFolders() throws IOException {
    List<Path> all = new ArrayList<>(merge ? List.of() : paths.stream().map(this::file).toList());
    for (Path directory : in) {
      if (Files.isDirectory(file(directory))) {
        try (Stream<Path> entries = Files.list(file(directory))) {
          entries.forEach(all::add);
        }
      }
    }
    return all;
  }

  /** True if a whole course is being graded, false for a single lab with its own results folder. */
  private boolean isCourse(ResultFolder results) throws IOException {
    if (CourseGrading.isCourse(results) || parts().stream().anyMatch(CourseGrading::isCourse)) {
      return true;
    } else if (merge) {
      for (ResultFolder part : parts()) {
        part.all().stream()
            .flatMap(result -> Stream.ofNullable(result.graded()))
            .findFirst()
            .ifPresent(graded -> options.takeLab(graded.part()));
      }
      return false;
    } else if (options.isNamed() || options.selectsSomeTests() || !after.isEmpty()) {
      return false;
    }
    List<Assignment> named = options.course().named();
    if (named.size() == 1) {
      options.takeLab(named.get(0).name());
    }
    if (named.size() > 1 && !results.names().isEmpty()) {
      tell(
          "%s has the results of one lab; give another --out to grade the whole course"
              .formatted(out));
    }
    return named.size() > 1 && results.names().isEmpty();
  }

  private int gradeCourse(LabGrading.Settings settings, ResultFolder results)
      throws IOException, InterruptedException {
    if (!after.isEmpty()) {
      throw new UserError(
          "--after is for the results of a single lab; this folder has a whole course");
    }
    Path old = compare == null ? null : file(compare);
    try (CourseGrading course = new CourseGrading(settings, options, results, old, parts())) {
      CourseZone zone = course.rubric().zone();
      List<Submission> submissions =
          merge ? List.of() : submissions(results, zone, course.allLabs());
      RosterFile given = roster(zone);
      Optional<Worksheet> worksheet = worksheet();
      if (worksheet.isPresent()) {
        course.saved.worksheets.keep(worksheet.get());
      }
      return merge
          ? course.merge(parts(), given)
          : course.grade(submissions, handedIn, given, new HashSet<>(regrade));
    }
  }

  private int gradeLab(LabGrading.Settings settings, ResultFolder results)
      throws IOException, InterruptedException {
    // Read the old scores before grading, because --compare may name the output folder.
    ScoreComparison.Before old = compare == null ? null : ScoreComparison.Before.in(file(compare));
    List<ResultFolder> parts = parts();
    try (LabGrading grading = new LabGrading(settings, options, results, old, parts, false)) {
      // Reject a worksheet that can't be filled in before changing anything.
      Optional<Worksheet> worksheet = worksheet().map(one -> one.of(grading.rubric.assignment()));
      parts.stream().filter(ResultFolder::isWithoutHiddenFiles).forEach(this::warnAboutHiddenFiles);
      List<Submission> found = List.of();
      if (!merge) {
        var unused = grading.job();
        found = submissions(results, grading.rubric.zone(), List.of(options.assignment()));
      }
      CoursePeople people = people(grading, parts);
      List<String> merged = merge ? grading.merge(parts) : List.of();
      if (!ResultMerge.isUndo(grading.results, parts)) {
        merged.forEach(name -> handedIn.add(Student.of(name)));
      }
      RosterFile given = roster(grading.rubric.zone());
      if (given != null) {
        people.list(given);
      }
      LabStudents lookedUp = grading.students(people, given, handedIn, regrade);
      List<Submission> submissions = people.placed(grading.name(), found);
      Roster students = lookedUp.now();
      if (!merge) {
        grading.check(students, people);
      }
      if (worksheet.isPresent()) {
        grading.saved.worksheets.keep(worksheet.get());
      }
      people.keep(results);
      Set<String> again = new HashSet<>();
      regrade.forEach(name -> again.add(people.place(grading.name(), name)));
      if (!merge && !grading.grade(submissions, again)) {
        return ExitStatus.INTERRUPTED;
      }
      Set<Worksheet.Platform> platforms = new HashSet<>();
      List<Worksheet> newest =
          grading.saved.worksheets.all().stream()
              .filter(sheet -> platforms.add(sheet.platform()))
              .map(sheet -> sheet.of(grading.rubric.assignment()))
              .toList();
      List<String> names = merge ? merged : LabGrading.names(submissions);
      int status = grading.write(names, students, people, newest).status();
      people.savePendingDates(results, Map.of(lookedUp, students));
      if (!after.isEmpty()) {
        List<Path> all = new ArrayList<>(after.stream().map(this::file).toList());
        all.add(results.root());
        out().println("  " + surroundings().named(StageSum.write(results, all, people)));
        people.keep(results);
      }
      return PeopleReport.print(surroundings(), results, people, status);
    }
  }

  /** Loads the list of people for a single-lab results folder, including the merged folders'. */
  private static CoursePeople people(LabGrading grading, List<ResultFolder> parts)
      throws IOException {
    CoursePeople people = grading.saved.people(Map.of(grading.name(), grading.results));
    for (ResultFolder part : parts) {
      if (!grading.results.hasReplaced(part)) {
        people.add(new SavedGradingInputs(part, "").people(Map.of(grading.name(), part)));
      }
    }
    return people;
  }

  /** The roster as a learning platform's worksheet, if it is one. */
  private Optional<Worksheet> worksheet() throws IOException {
    return roster == null || !Files.isRegularFile(file(roster))
        ? Optional.empty()
        : Worksheet.read(file(roster));
  }

  private Set<ExportFormat> exportFormats() {
    Set<ExportFormat> chosen = EnumSet.noneOf(ExportFormat.class);
    for (String name : formats) {
      chosen.add(
          ExportFormat.named(name.strip())
              .orElseThrow(
                  () ->
                      new UserError(
                          "no format '" + name + "'; choose from " + ExportFormat.names())));
    }
    return chosen;
  }

  private @Nullable String secret() {
    return secret == null ? surroundings().environment().get("LAB_SECRET_SEED") : secret;
  }

  private List<Submission> submissions(ResultFolder results, CourseZone zone, List<Assignment> labs)
      throws IOException {
    List<Path> all = new ArrayList<>(paths.stream().map(this::file).toList());
    for (Path path : all) {
      Submissions.requireApart(path, file(out));
      if (new ResultFolder(path).hasOwnFiles()) {
        tell(surroundings().named(path) + " is graded as a submission; --merge combines results");
      }
    }
    List<String> mainClasses =
        labs.stream()
            .flatMap(one -> Stream.ofNullable(one.lab()))
            .map(lab -> lab.kit().roles().get(0).simpleName())
            .toList();
    for (Path directory : in) {
      Submissions.requireApart(file(directory), file(out));
      Submissions.Found found = Submissions.in(file(directory), results, zone, mainClasses);
      all.addAll(found.paths());
      handedIn.addAll(found.students());
      found.notes().forEach(note -> out().println(GradeProgress.line(note)));
    }
    if (all.isEmpty()) {
      throw new UserError("no submissions; name some, or their directory with --in");
    }
    List<Submission> found = Submissions.of(all);
    List<String> names = LabGrading.names(found);
    Set<String> known = new HashSet<>(handedIn.stream().map(Student::submission).toList());
    names.stream().filter(known::add).forEach(name -> handedIn.add(Student.of(name)));
    regrade = RegradeNames.resolve(regrade, names);
    return (shard == null ? Shard.WHOLE : Shard.parse(shard)).of(found);
  }

  private @Nullable RosterFile roster(CourseZone zone) throws IOException {
    if (roster == null) {
      return null;
    }
    RosterFile read =
        RosterFile.read(file(roster), handedIn.stream().map(Student::submission).toList(), zone);
    if (!read.unused().isEmpty()) {
      out().println(roster + ": not used: " + String.join(", ", read.unused()));
    }
    boolean isMoodles = worksheet().filter(Worksheet::isMoodles).isPresent();
    if (isMoodles && !zone.notice().isEmpty()) {
      out().println(zone.notice());
    } else if (read.unused().size() >= UNUSED_IN_A_WORKSHEET
        && handedIn.stream().anyMatch(Student::isFromMoodle)) {
      tell(roster + " isn't filled in; if it is Moodle's worksheet, give it as it was exported");
    }
    String encoding = RosterFile.encodingNote(file(roster));
    if (!encoding.isEmpty()) {
      tell(roster + ": " + encoding + " if names are wrong");
    }
    return read;
  }

  /** The folders to merge. Without {@code --merge}, the paths are always submissions. */
  private List<ResultFolder> parts() {
    return merge ? paths.stream().map(this::file).map(ResultFolder::new).toList() : List.of();
  }

  /** Warns that the saved roster and rubric are missing, which loses names and late penalties. */
  private void warnAboutHiddenFiles(ResultFolder part) {
    tell(
        "%s has lost its hidden files, which hold the roster and rubric; copy them too, or"
                .formatted(surroundings().named(part.root()))
            + " name both with --roster and --rubric");
  }
}
