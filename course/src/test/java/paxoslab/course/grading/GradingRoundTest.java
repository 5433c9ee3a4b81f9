package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.CourseException;
import paxoslab.course.Digests;
import paxoslab.course.Submission;
import paxoslab.course.download.Submissions;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.ResultFolder;

/** Tests how a round handles workers that succeed, crash, hang or are interrupted. */
class GradingRoundTest {
  @TempDir private Path folder;
  private final List<String> started = Collections.synchronizedList(new ArrayList<>());
  private final List<String> ended = new ArrayList<>();
  private final GradingSettings job = HandedIn.job(null);
  private ResultFolder results;
  private List<Submission> submissions;

  @BeforeEach
  void handIn() throws IOException {
    results = new ResultFolder(folder.resolve("results"));
    List<Path> paths = new ArrayList<>();
    for (String name : List.of("ada", "bob", "carl")) {
      paths.add(Files.createDirectories(folder.resolve("in").resolve(name)));
    }
    submissions = Submissions.fromPaths(paths);
  }

  private GradingRound round(GradingSettings what, WorkerLauncher launcher) {
    return new GradingRound(
        what,
        results,
        (submission, out, slot) -> {
          started.add(submission.name());
          return launcher.start(submission, out, slot);
        },
        new RoundListener() {
          @Override
          public void ended(GradeResult result, Duration took) {
            ended.add(result.submission());
          }
        });
  }

  private boolean grade(GradingSettings what, WorkerLauncher launcher)
      throws IOException, InterruptedException {
    started.clear();
    GradingRound round = round(what, launcher);
    return round.grade(round.findUngraded(withDigests(submissions), Set.of()), 2);
  }

  /** A worker that writes a result and exits successfully. */
  private WorkerLauncher diligent(GradingSettings what) {
    return (submission, out, _) -> {
      ResultFolder.write(out, what.notRun(submission, Status.REFUSED, "empty"));
      return new EndedProcess(0, "");
    };
  }

  @Test
  void eachSubmissionIsGradedExactlyOnce() throws Exception {
    assertThat(grade(job, diligent(job))).isTrue();

    assertThat(started).containsExactlyInAnyOrder("ada", "bob", "carl");
    assertThat(ended).containsExactlyInAnyOrder("ada", "bob", "carl");
    assertThat(grade(job, diligent(job))).isTrue();
    assertThat(started).isEmpty();
  }

  @Test
  void truncatedResultCountsAsMissing() throws Exception {
    grade(job, diligent(job));
    Path file = results.resultFile("bob");
    String whole = Files.readString(file);
    Files.writeString(file, whole.substring(0, whole.length() / 2));

    grade(job, diligent(job));

    assertThat(started).containsExactly("bob");
    assertThat(file).hasContent(whole);
  }

  @Test
  void submissionIsRegradedIfItsInputsChange() throws Exception {
    grade(job, diligent(job));
    GradingSettings mended = HandedIn.job("lab 2", job.lessons(), null, 600, null);
    grade(mended, diligent(mended));
    assertThat(started).as("another lab").hasSize(3);

    GradingSettings secret = HandedIn.job("lab 2", job.lessons(), "hush", 600, null);
    grade(secret, diligent(secret));
    assertThat(started).as("a secret seed").hasSize(3);

    Files.writeString(submissions.get(1).path().resolve("PaxosPeer.java"), "class PaxosPeer {}");
    grade(secret, diligent(secret));
    assertThat(started).as("a new version was handed in").containsExactly("bob");
  }

  @Test
  void differentTestsAreNotReportedAsADifferentRubric() {
    GradingSettings fewer = HandedIn.job("lab 2", job.lessons().subList(0, 1), null, 600, null);
    Submission ada = submissions.getFirst();

    assertThat(job.inputs(ada).differencesTo(fewer.inputs(ada)))
        .containsExactly("another version of Paxos Lab", "other tests");
  }

  @Test
  void explicitlyNamedSubmissionIsRegraded() throws Exception {
    grade(job, diligent(job));

    assertThat(round(job, diligent(job)).findUngraded(withDigests(submissions), Set.of("carl")))
        .extracting(Submission::name)
        .containsExactly("carl");
  }

  @Test
  void earlierResultStaysUntilItsReplacementIsComplete() throws Exception {
    grade(job, diligent(job));
    Path note =
        Files.writeString(results.folderOf("ada").resolve("B05-1.jsonl.gz.notes.json"), "ask!");
    GradingRound stopped = round(job, (_, _, _) -> new EndedProcess(130, ""));
    assertThat(stopped.grade(submissions, 1)).isFalse();
    assertThat(results.readAll()).hasSize(3);

    GradingRound same = round(job, diligent(job));
    same.grade(submissions, 1);
    assertThat(note).as("it is on a run that is the same").exists();
    assertThat(results.earlier().recent()).isEmpty();

    GradingSettings other = HandedIn.job("lab 2", job.lessons(), null, 600, null);
    GradingRound begun = round(other, diligent(other));
    begun.grade(submissions.subList(0, 1), 1);
    GradingRound rest = round(other, diligent(other));
    rest.grade(submissions.subList(1, 3), 1);

    ResultFolder earlier = results.earlier().recent().getFirst();
    assertThat(earlier.readAll()).as("of both rounds").hasSize(3);
    assertThat(earlier.folderOf("ada").resolve(note.getFileName())).hasContent("ask!");
    assertThat(results.root()).isDirectoryNotContaining("glob:**.work");
  }

  @Test
  void workerWithoutAResultIsRecordedAsCrashedWithItsOutputAndRetried() throws Exception {
    boolean all = grade(job, (_, _, _) -> new EndedProcess(2, "lab: out of memory"));

    assertThat(all).isTrue();
    GradeResult result = results.read("ada").orElseThrow();
    assertThat(result.status()).isEqualTo(Status.CRASHED);
    assertThat(result.earned()).isZero();
    assertThat(result.reason()).startsWith("the worker ended with status 2: lab: out of memory");
    grade(job, diligent(job));
    assertThat(started).hasSize(3);
  }

  /** A result in which only the first tests have run, and passed. */
  private GradeResult passed(int tests) {
    GradeResult none = job.notRun(submissions.getFirst(), Status.OUT_OF_TIME, "so far");
    List<PartResult> parts = new ArrayList<>(none.parts());
    for (int i = 0; i < tests; i++) {
      parts.set(i, parts.get(i).with(parts.get(i).points(), parts.get(i).points(), null));
    }
    return none.with(none.inputs(), parts);
  }

  /** Grades with a worker that gets this far on each base, and then never ends. */
  private GradeResult killedAfter(int... tests) throws Exception {
    WorkerLauncher launcher =
        (_, out, _) -> {
          GradingAttempts attempts = new GradingAttempts(job, out);
          for (int i = 0; i < tests.length; i++) {
            Path files = Files.createDirectories(i == 0 ? attempts.first() : attempts.second());
            Files.writeString(files.resolve("trace" + i), "");
            GradingAttempts.save(files, passed(tests[i]));
          }
          return EndedProcess.endless(() -> {});
        };
    GradingSettings noTime = HandedIn.job(job.graderVersion(), job.lessons(), null, 0, null);
    round(noTime, launcher).grade(submissions.subList(0, 1), 1);
    GradeResult result = results.read("ada").orElseThrow();
    assertThat(result.status()).isEqualTo(Status.OUT_OF_TIME);
    return result;
  }

  @Test
  @Timeout(30)
  void workerIsKilledAtTheLimitAndItsFinishedTestsCount() throws Exception {
    assertThat(killedAfter().earned()).isZero();

    assertThat(killedAfter(1).earned()).isEqualTo(5);
    assertThat(results.folderOf("ada").toFile().list()).containsOnly("result.json", "trace0");
  }

  @Test
  @Timeout(30)
  void timeoutOnTheSecondBaseKeepsTheBetterResult() throws Exception {
    assertThat(killedAfter(1, 0).earned()).isEqualTo(5);
    assertThat(results.folderOf("ada").toFile().list()).containsOnly("result.json", "trace0");

    assertThat(killedAfter(1, 2).earned()).isEqualTo(15);
    assertThat(results.folderOf("ada").toFile().list()).containsOnly("result.json", "trace1");
  }

  /** Every submission would fail in the same way, and no student could do anything about it. */
  @Test
  void machineOnWhichNoPeerCanRunEndsTheGradingWithoutAResult() {
    WorkerLauncher launcher =
        (_, _, _) -> new EndedProcess(WorkerLauncher.CANNOT_RUN_PEERS, "warning\nthere is no java");

    assertThatThrownBy(() -> grade(job, launcher))
        .isInstanceOf(CourseException.class)
        .hasMessage("there is no java");

    assertThat(ended).isEmpty();
    assertThat(results.root().resolve("submissions")).doesNotExist();
  }

  /** Its digest can't be taken any more, and the command says which file is missing. */
  @Test
  void submissionThatDisappearsIsReportedAsMissing() {
    WorkerLauncher launcher =
        (submission, _, _) -> {
          if (submission.name().equals("ada")) {
            Files.delete(submission.path());
          }
          return new EndedProcess(2, "");
        };

    assertThatThrownBy(() -> grade(job, launcher))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("ada");
  }

  @Test
  void interruptedWorkerStopsTheRoundAndLeavesNoResult() throws Exception {
    boolean all = grade(job, (_, _, _) -> new EndedProcess(130, ""));

    assertThat(all).isFalse();
    assertThat(ended).isEmpty();
    assertThat(results.read("ada")).isEmpty();
  }

  @Test
  void stoppedRoundKillsItsWorkersAndCanBeResumed() throws Exception {
    List<EndedProcess> endless = Collections.synchronizedList(new ArrayList<>());
    GradingRound[] round = new GradingRound[1];
    round[0] =
        round(
            job,
            (_, _, _) -> {
              EndedProcess process = EndedProcess.endless(() -> round[0].stop());
              endless.add(process);
              return process;
            });

    assertThat(round[0].grade(submissions, 1)).isFalse();

    assertThat(endless).singleElement().matches(EndedProcess::wasKilled);
    grade(job, diligent(job));
    assertThat(started).hasSize(3);
  }

  @Test
  void resultsLeftByAnEarlierGradingAreClearedFirst() throws Exception {
    Files.createDirectories(results.folderOf("ada"));
    Path stale = Files.writeString(results.folderOf("ada").resolve("B05-1.jsonl.gz"), "old");

    grade(job, diligent(job));

    assertThat(stale).doesNotExist();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void newAndExistingResultsFoldersAreClosedToOtherUsers() throws IOException {
    Path existing = Files.createDirectory(folder.resolve("existing"));
    Files.setPosixFilePermissions(existing, PosixFilePermissions.fromString("rwxr-xr-x"));

    for (Path root : List.of(existing, folder.resolve("new/part"))) {
      new ResultFolder(root).lock().close();
      assertThat(Files.getPosixFilePermissions(root))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void folderThatAllUsersShareIsRejectedAndStaysOpen() throws IOException {
    Path shared =
        Files.setAttribute(Files.createDirectory(folder.resolve("tmp")), "unix:mode", 01777);

    assertThatThrownBy(new ResultFolder(shared)::lock).hasMessageContaining("--out");
    assertThat(Files.getPosixFilePermissions(shared)).hasSize(9);
    assertThat(shared).isEmptyDirectory();
  }

  /** The next round skips a finished submission, so it would never be reported. */
  @Test
  void resultThatFinishesAsTheRoundStopsIsStillReported() throws Exception {
    List<GradingRound> stopping = new ArrayList<>();
    WorkerLauncher launcher =
        (submission, out, slot) -> {
          diligent(job).start(submission, out, slot);
          return EndedProcess.endless(() -> stopping.getFirst().stop());
        };
    GradingRound round = round(job, launcher);
    stopping.add(round);

    assertThat(round.grade(submissions, 1)).isFalse();

    assertThat(started).containsExactly("ada");
    assertThat(ended).containsExactly("ada");
  }

  @Test
  void fileInPlaceOfTheResultsFolderIsRejected() throws IOException {
    Path file = Files.writeString(folder.resolve("afile"), "x");
    assertThatThrownBy(() -> new ResultFolder(file).lock())
        .isInstanceOf(CourseException.class)
        .hasMessage(file + " is a file; --out names a directory for results");
  }

  private static Map<Submission, String> withDigests(List<Submission> submissions) {
    Map<Submission, String> digests = new LinkedHashMap<>();
    submissions.forEach(
        submission -> digests.put(submission, Digests.ofSubmission(submission.path())));
    return digests;
  }
}
