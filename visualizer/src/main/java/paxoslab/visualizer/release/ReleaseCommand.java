package paxoslab.visualizer.release;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import paxoslab.bundle.Problem;
import paxoslab.bundle.ProjectCopy;
import paxoslab.bundle.ProjectFiles;
import paxoslab.bundle.StaffMaterial;
import paxoslab.cli.Main;
import paxoslab.cli.bundle.BundledCourse;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.util.files.Folders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code lab release}, which builds a website with the students' zip. The site is built
 * in a temporary folder, and is copied to the output folder only if a check finds no staff
 * material, such as solutions, in it.
 */
@Command(
    name = "release",
    description = "Build a website with the students' zip.",
    footer = {
      "",
      "Examples:",
      "  ./lab release target/release",
      "  ./lab release --force target/release    after a correction",
      "",
      "FOLDER/site is for students: index.html offers their zip, the handouts, rules,",
      "tests and lectures, and a search. It needs no server or network, and is checked",
      "like ./lab bundle's zip.",
      "The release has the labs of course.json, or all labs if there is no such file.",
      "",
      "Exit status: 0 written, 1 the site would contain staff material, 2 the command",
      "could not run."
    })
public final class ReleaseCommand extends LabCommand {
  @Parameters(paramLabel = "FOLDER", description = "The folder to write.")
  private Path outputFolder;

  @Option(
      names = "--force",
      description = "Replace an earlier release in that folder. Your own files stay.")
  private boolean force;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (isPackaged()) {
      throw new UserError(
          "a release is built from the project's sources; run this in a checkout of its repository");
    }
    ReleaseFolder folder = ReleaseFolder.writable(file(outputFolder), force);
    Path tempFolder = Files.createTempDirectory("lab-release-");
    try {
      return release(folder, tempFolder);
    } finally {
      folder
          .userFiles()
          .warnings(surroundings()::named)
          .forEach(line -> printNotice("warning: " + line));
      Folders.delete(tempFolder);
    }
  }

  private int release(ReleaseFolder folder, Path tempFolder)
      throws IOException, InterruptedException {
    Path toolkit = fetchJavaFx();
    Path project = root();
    if (!Files.exists(root().resolve(CourseFile.NAME))) {
      project = tempFolder.resolve("project");
      ProjectCopy.write(root(), toolkit, project);
      Files.writeString(project.resolve(CourseFile.NAME), AllLabsCourse.json(project));
    }
    Path zip = tempFolder.resolve("students.zip");
    int status = bundle(project, zip);
    if (status != ExitStatus.PASSED) {
      return status;
    }
    StudentsZip students = StudentsZip.unpack(zip, tempFolder.resolve("students"));
    Path site = tempFolder.resolve(ReleaseFolder.SITE);
    BundledCourse course = BundledCourse.ofProject(project);
    List<String> warnings = new ArrayList<>();
    try (Progress progress = progress()) {
      List<Site.Chapter> chapters =
          new Site(students, course, site, warnings::add).write(progress::now);
      progress.now("comparing the site with the staff's files");
      List<Problem> problems = StaffMaterial.findLeaks(site, project);
      if (!problems.isEmpty()) {
        progress.clear();
        printNotice("not written, because the site would contain staff material:");
        problems.forEach(problem -> err().println("  " + problem));
        return ExitStatus.FAILED;
      }
      // The zip is added after that check, because "lab bundle" has already checked it.
      Files.copy(zip, site.resolve(students.name()));
      folder.replaceSite(site);
      progress.clear();
      warnings.forEach(warning -> printNotice("warning: " + warning));
      printSummary(course, chapters, students.name());
    }
    return ExitStatus.PASSED;
  }

  /** Runs {@code lab bundle} in a project. Only its warnings and errors are shown. */
  private int bundle(Path project, Path zip) throws IOException {
    Surroundings current = surroundings();
    Surroundings inProject =
        new Surroundings(
            project,
            current.directory(),
            new PrintWriter(Writer.nullWriter()),
            current.err(),
            false,
            current.errTerminal(),
            current.environment(),
            current.classPath());
    Instant made = ProjectFiles.commitTime(root()).orElseGet(Instant::now);
    return new Main(inProject).run("bundle", "--made", made.toString(), zip.toString());
  }

  private void printSummary(BundledCourse course, List<Site.Chapter> chapters, String studentsZip) {
    Path site = outputFolder.resolve(ReleaseFolder.SITE);
    int lectures = chapters.stream().mapToInt(chapter -> chapter.lectures().size()).sum();
    course.summary().forEach(out()::println);
    out().println("site      " + site.resolve(Site.INDEX));
    out()
        .printf(
            "          handouts: %d, lectures: %d%s%n",
            chapters.stream().filter(chapter -> chapter.handout() != null).count(),
            lectures,
            course.references().isEmpty() ? ", no solution" : "");
    out().println("students  " + site.resolve(studentsZip));
  }
}
