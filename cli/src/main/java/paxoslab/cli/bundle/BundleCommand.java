package paxoslab.cli.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.Bundle;
import paxoslab.bundle.ExcludedLabFiles;
import paxoslab.bundle.Problem;
import paxoslab.bundle.ProjectFiles;
import paxoslab.bundle.StaffPackage;
import paxoslab.bundle.ZipFile;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.GalleryRecorder;
import paxoslab.cli.common.LabPrerequisites;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.UserError;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.course.rubric.TestPoints;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.os.HeldFiles;
import paxoslab.solution.SolutionException;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;
import paxoslab.util.LineWrap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "bundle",
    description = "Pack the project for students, without the solution.",
    footer = {
      "",
      "Examples:",
      "  ./lab bundle paxos-lab.zip",
      "  ./lab bundle --force paxos-lab.zip     replace an older bundle",
      "  ./lab bundle --staff staff.zip         for graders, with the solution",
      "",
      "Students unpack the zip and run ./lab. They need a JDK, but neither Maven nor a",
      "network. The zip has the students' files that git tracks, as they are on disk.",
      "The handout gets the course's name, dates and points from course.json, and",
      "students get a copy of that file without secrets and hidden tests.",
      "",
      "The command fails if a stub was edited, or if any text in the bundle comes from",
      "a solution, a seeded bug or a peer that the tests use. It can't search images",
      "and other binary files, and lists those. It also runs one test in the bundle.",
      "",
      "The folder in the zip gets a new name whenever a file changes, so students can",
      "unpack a corrected lab beside the one that they work in.",
      "Exit status: 0 written, 1 the bundle would contain staff material, 2 the command",
      "could not run."
    })
public final class BundleCommand extends ZipCommand {
  private static final int MOST_TOLD = 20;
  private static final Pattern MEDIA = Pattern.compile("(?i)\\.(?:png|jpe?g|gif|webp|ttf)$");

  @Parameters(paramLabel = "OUT.zip", description = "The file to write.")
  private Path out;

  @Option(names = "--staff", description = "Pack for staff and graders instead, with the solution.")
  private boolean staff;

  /** {@code lab release} may pack a copy of the project, which lacks the commit and its time. */
  @Option(names = "--made", hidden = true)
  private @Nullable Instant made;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path file = zip(out);
    if (isPackaged()) {
      throw new UserError(
          "a bundle is built from the project's sources; run this in a checkout of its repository");
    }
    FaultsCommand.sources(root());
    if (staff) {
      byte[] zip = StaffPackage.of(root(), surroundings().classPath(), fetchJavaFx()).zip();
      ZipFile.writePrivately(file, zip, force);
      out().printf("%s: %s, WITH THE SOLUTION: not for students%n", out, size(zip.length));
      return ExitStatus.PASSED;
    }
    Bundle bundle;
    String lesson = "";
    List<String> warnings = new ArrayList<>();
    try (Progress progress = progress()) {
      progress.now("fetching JavaFX for all systems");
      Path toolkit = fetchJavaFx();
      progress.now("comparing every file with the staff's files");
      Map<String, byte[]> pages = new TreeMap<>(StudentsCourse.files(root()));
      // A run that git doesn't track is not among the pages, and must not be added.
      galleries(warnings).forEach(pages::replace);
      ExcludedLabFiles untaught =
          StudentsCourse.untaughtLabFiles(root()).withTests(leftOutTests(pages));
      bundle = Bundle.of(root(), pages, untaught, surroundings().classPath(), toolkit, time());
      if (bundle.problems().isEmpty()) {
        progress.now("running a test in the bundle");
        lesson = BundleSmokeCheck.run(bundle, root());
        CourseFile course = CourseFile.ofProject(root());
        warnings.addAll(LabPrerequisites.of(course.labs(), root()).warnings());
        Stream.concat(course.rubric().stream(), course.labRubrics().values().stream())
            .flatMap(rubric -> rubric.late().ambiguities().stream())
            .distinct()
            .sorted()
            .forEach(warnings::add);
        warnings.addAll(RestartRequirement.warnings(course, root()));
        warnings.addAll(
            course.idleSettings(root().resolve(CourseFile.NAME), CourseFile.NAME, List.of()));
      }
    } catch (SolutionException | UserError e) {
      printNotice("not written: " + e.getMessage());
      return ExitStatus.FAILED;
    }
    if (!bundle.problems().isEmpty()) {
      tell(bundle.problems());
      return ExitStatus.FAILED;
    }
    warnings.forEach(warning -> printNotice("warning: " + warning));
    warn(
        "left out, because git doesn't track it; \"git add\" what students need",
        bundle.untracked());
    List<String> opaque =
        bundle.unreadable().stream().filter(path -> !MEDIA.matcher(path).find()).toList();
    int media = bundle.unreadable().size() - opaque.size();
    warn("not text, so not checked for staff material; check it yourself", opaque);
    byte[] zip = bundle.zip();
    ZipFile.write(file, zip, force);
    out().printf("%s: %d files, %s%n", out, bundle.files().size(), size(zip.length));
    BundledCourse.ofProject(root()).summary().forEach(out()::println);
    out().println("folder    " + bundle.folder());
    out().println("sha256    " + DigestUtils.sha256Hex(zip));
    out().println("left out  " + LineWrap.hangingIndent(10, describeLeftOut(bundle)));

    out()
        .printf(
            "checked   no text file contains a passage from the %d staff files%n",
            bundle.comparedWith());
    out().printf("          the stubs are untouched, and test %s runs%n", lesson);
    if (media > 0) {
      out().printf("unchecked %d images and fonts%n", media);
    }
    return ExitStatus.PASSED;
  }

  /** The runs of the labs' galleries that differ on the course's base, by path. */
  private Map<String, byte[]> galleries(List<String> warnings) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (GalleryRecorder recorder : ServiceLoader.load(GalleryRecorder.class)) {
      for (InstalledLab lab : LabAssignment.labsAmong(CourseFile.ofProject(root()).labs())) {
        String folder = Labs.FOLDER + "/" + lab.name() + "/gallery/";
        recorder
            .recordOnBase(lab, root(), warnings::add)
            .forEach((name, content) -> files.put(folder + name, content));
      }
    }
    return files;
  }

  /** The ids of the Paxos tests that the students' {@code course.json} leaves out. */
  private List<String> leftOutTests(Map<String, byte[]> files) throws IOException {
    byte[] json = files.get(CourseFile.NAME);
    if (json == null) {
      return List.of();
    }
    Path file = Files.createTempFile("course-", ".json");
    try {
      CourseFile students = CourseFile.read(Files.write(file, json), root(), null);
      return students.pointsOf(Part.all()).tests().stream()
          .filter(test -> !test.counts())
          .map(TestPoints::id)
          .toList();
    } finally {
      HeldFiles.delete(file);
    }
  }

  private void warn(String what, List<String> files) {
    if (!files.isEmpty()) {
      printNotice("warning: " + what + ":");
      files.forEach(path -> err().println("  " + path));
    }
  }

  private void tell(List<Problem> problems) {
    printNotice("not written, because it would contain staff material:");
    problems.stream().limit(MOST_TOLD).forEach(problem -> err().println("  " + problem));
    if (problems.size() > MOST_TOLD) {
      err().println("  and " + (problems.size() - MOST_TOLD) + " more");
    }
  }

  /** Names only the files at the top level, where an instructor may have put one for students. */
  private static String describeLeftOut(Bundle bundle) {
    List<String> parts =
        new ArrayList<>(List.of("other labs", "hidden tests", "the staff's sources and pages"));
    bundle.leftOut().stream().filter(path -> !path.contains("/")).forEach(parts::add);
    return String.join(", ", parts);
  }

  /** The time that the zip states. One commit always gives the same zip, byte for byte. */
  private Instant time() throws IOException {
    return made != null ? made : ProjectFiles.commitTime(root()).orElseGet(Instant::now);
  }
}
