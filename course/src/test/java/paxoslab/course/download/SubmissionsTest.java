package paxoslab.course.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.Submission;
import paxoslab.course.UnicodeFileNames;
import paxoslab.course.grading.HandedIn;
import paxoslab.course.grading.Shard;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;

class SubmissionsTest {
  private static final ResultFolder RESULTS = new ResultFolder(Path.of("unused"));

  @TempDir private Path folder;

  private Path file(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "");
  }

  @Test
  void identityIsTheBaseNameWithoutItsArchiveSuffix() throws IOException {
    List<Path> paths =
        List.of(
            file("bob.ZIP"),
            file("carl.tar.gz"),
            file("dan.tgz"),
            file("eve.tar"),
            file("frank.rar"),
            Files.createDirectory(folder.resolve("ada.v2")));

    assertThat(Submissions.fromPaths(paths))
        .extracting(Submission::name)
        .containsExactly("ada.v2", "bob", "carl", "dan", "eve", "frank.rar");
  }

  @Test
  void submissionsWithTheSameNameAreRejectedWithBothPaths() throws IOException {
    List<Path> paths = List.of(file("a/ada.zip"), file("b/ada.tar"));

    assertThatThrownBy(() -> Submissions.fromPaths(paths))
        .isInstanceOf(CourseException.class)
        .hasMessageContaining("ada.zip")
        .hasMessageContaining("ada.tar")
        .hasMessageEndingWith("; rename one");
  }

  @Test
  @EnabledIf(value = UnicodeFileNames.CONDITION, disabledReason = "needs a UTF-8 locale")
  void namesThatCollideOnSomeFileSystemsAreRejected() throws IOException {
    for (List<Path> paths :
        List.of(
            List.of(file("Ada.zip"), file("ada.tar")),
            List.of(file("Zo\u00eb.zip"), file("Zoe\u0308.tar")))) {
      assertThatThrownBy(() -> Submissions.fromPaths(paths))
          .hasMessageContaining("two submissions");
    }
  }

  /** The name fits a result's folder, but is too long with the extension of its page. */
  @Test
  void overlongNameIsRejectedBeforeGrading() throws IOException {
    Path longest = Files.createDirectory(folder.resolve("n".repeat(250)));
    Path longer = Files.createDirectory(folder.resolve("n".repeat(251)));

    assertThat(Submissions.fromPaths(List.of(longest))).hasSize(1);
    assertThatThrownBy(() -> Submissions.fromPaths(List.of(longer)))
        .hasMessage(longer + ": its name is too long for a file of results; shorten it");
  }

  @Test
  void missingSubmissionIsRejected() {
    Path missing = folder.resolve("nobody.zip");

    assertThatThrownBy(() -> Submissions.fromPaths(List.of(missing)))
        .hasMessage(missing + ": no such submission");
  }

  @Test
  void submissionWithoutANameIsRejected() throws IOException {
    Path hidden = file(".zip");

    assertThatThrownBy(() -> Submissions.fromPaths(List.of(hidden)))
        .hasMessageContaining("no name");
  }

  @Test
  void sourceFilesOfOneSubmissionAreNotTreatedAsSeparateSubmissions() throws IOException {
    file("PaxosPeer.java");

    assertThatThrownBy(() ->
            Submissions.findIn(
                folder, new HandedInFolder(RESULTS), CourseZone.MACHINE_DEFAULT, List.of(), _ -> 0))
        .hasMessage(
            folder
                + " has PaxosPeer.java in it, so it is one submission, not a directory of them;"
                + " leave out --in");
  }

  @Test
  void entriesOfADirectoryAreSubmissionsUnlessTheyAreHidden() throws IOException {
    file("ada.zip");
    file(".DS_Store");

    assertThat(
            Submissions.findIn(
                    folder,
                    new HandedInFolder(RESULTS),
                    CourseZone.MACHINE_DEFAULT,
                    List.of(),
                    _ -> 0)
                .paths())
        .containsExactly(folder.resolve("ada.zip"));
  }

  @Test
  void eachSubmissionIsInExactlyOneShard() {
    List<Submission> all = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      all.add(new Submission("s" + i, folder));
    }
    List<Submission> shared = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      List<Submission> mine = Shard.parse(i + "/3").select(all);
      assertThat(mine).hasSizeBetween(3, 4);
      shared.addAll(mine);
    }

    assertThat(shared).containsExactlyInAnyOrderElementsOf(all);
  }

  @Test
  void malformedShardIsRejected() {
    for (String wrong : List.of("", "3", "0/3", "4/3", "1/0", "a/b", "-1/3")) {
      assertThatThrownBy(() -> Shard.parse(wrong)).as(wrong).hasMessageContaining("such as 2/3");
    }
  }

  @Test
  void pathGivenTwiceIsReportedAsADuplicate() throws IOException {
    Path ada = file("ada.zip");
    assertThatThrownBy(() -> Submissions.fromPaths(List.of(ada, folder.resolve("x/../ada.zip"))))
        .isInstanceOf(CourseException.class)
        .hasMessage(ada + " is named twice, perhaps as an entry of a directory; name it once");
  }

  @Test
  void overlappingResultAndSubmissionFoldersAreRejected() throws IOException {
    Path in = Files.createDirectories(folder.resolve("in"));
    Submissions.requireSeparateFolders(in, folder.resolve("out"));
    assertThatThrownBy(() -> Submissions.requireSeparateFolders(in, in))
        .isInstanceOf(CourseException.class)
        .hasMessageEndingWith(
            "in holds submissions, and the same directory is for results; keep them apart, with"
                + " another --out");
    assertThatThrownBy(() -> Submissions.requireSeparateFolders(in, folder.resolve("in/results")))
        .as("the next run would grade them")
        .hasMessageContaining("keep them apart");
    assertThatThrownBy(() -> Submissions.requireSeparateFolders(in.resolve("ada"), in))
        .hasMessageContaining("keep them apart");

    Submissions.requireSeparateFolders(in.resolve("handed-in/ada.zip"), in);

    Submission ada = Submissions.fromPaths(List.of(file("ada.zip"))).getFirst();
    GradeResult result = HandedIn.job(null).notRun(ada, GradeResult.Status.REFUSED, "empty");
    ResultFolder.write(in.resolve("submissions/ada/result.json"), result);
    ResultFolder out = new ResultFolder(folder.resolve("out"));
    assertThat(
            Submissions.findIn(
                    in, new HandedInFolder(out), CourseZone.MACHINE_DEFAULT, List.of(), _ -> 0)
                .paths())
        .as("a student's folder of that name")
        .containsExactly(in.resolve("submissions"));
    new ResultFolder(in).lock().close();
    assertThatThrownBy(() ->
            Submissions.findIn(
                in, new HandedInFolder(out), CourseZone.MACHINE_DEFAULT, List.of(), _ -> 0))
        .hasMessageEndingWith(
            "in holds the results of a grading, not submissions; name the submissions themselves");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
  void overlapThroughALinkIsRejected() throws IOException {
    Path in = Files.createDirectories(folder.resolve("in"));
    Path link = Files.createSymbolicLink(folder.resolve("link"), in);

    assertThatThrownBy(() -> Submissions.requireSeparateFolders(in, link.resolve("results")))
        .hasMessageContaining("keep them apart");
  }
}
