package paxoslab.course.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.CourseZone;
import paxoslab.course.DateNotes;
import paxoslab.course.DownloadEntry;
import paxoslab.course.UnicodeFileNames;
import paxoslab.course.results.ResultFolder;
import paxoslab.intake.Intake;
import paxoslab.intake.SourceFile;

/** Downloads as the platforms name their files, as a zip and unpacked. */
class DownloadSplitterTest {
  private static final String HEAD = "package paxoslab.student; ";
  private static final CourseZone UTC = new CourseZone(ZoneOffset.UTC, List.of());
  private static final String PEER = HEAD + "public class PaxosPeer {}";

  @TempDir private Path dir;
  private final List<String> notes = new ArrayList<>();
  private final Map<String, byte[]> files = new LinkedHashMap<>();

  private void put(String path, String text) {
    files.put(path, text.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] zip(Map<String, byte[]> files) throws IOException {
    var bytes = new java.io.ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return bytes.toByteArray();
  }

  /** The download as a zip and as a folder; both must give the same result. */
  private DownloadSplitter delivery() throws IOException {
    Path folder = dir.resolve("download");
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path target = folder.resolve(file.getKey());
      if (file.getKey().endsWith("/")) {
        Files.createDirectories(target);
      } else {
        Files.createDirectories(target.getParent());
        Files.write(target, file.getValue());
      }
    }
    Path zip = Files.write(dir.resolve("download.zip"), zip(files));
    DownloadSplitter unpacked =
        DownloadSplitter.recognize(folder, UTC, List.of(), _ -> 0).orElseThrow();
    DownloadSplitter packed = DownloadSplitter.recognize(zip, UTC, List.of(), _ -> 0).orElseThrow();
    assertThat(packed.summary()).isEqualTo(unpacked.summary());
    assertThat(packed.students()).isEqualTo(unpacked.students());
    assertThat(packed.ignoredEntries).isEqualTo(unpacked.ignoredEntries);
    assertThat(sources(packed)).isEqualTo(sources(unpacked));
    return packed;
  }

  /** The names of the sources that count, by submission. */
  private Map<String, List<String>> sources(DownloadSplitter delivery) throws IOException {
    Map<String, List<String>> sources = new LinkedHashMap<>();
    for (Path path : unpack(delivery)) {
      Intake intake = Intake.read(path, "paxoslab.student");
      sources.put(
          path.getFileName().toString().replaceFirst("\\.(zip|tar|tar\\.gz|tgz)$", ""),
          intake instanceof Intake.Accepted accepted
              ? accepted.sources().stream().map(SourceFile::fileName).toList()
              : List.of(((Intake.Refused) intake).reason()));
    }
    return sources;
  }

  @ParameterizedTest
  @CsvSource({
    "doejane_12345_678901_paxos.zip, doejane_12345_678902_report.zip, notes.txt, CANVAS",
    "doejane_LATE_12345_678901_paxos.zip, doejane_LATE_12345_678902_more.zip, Log.java, CANVAS",
    "lab_1_1001_ada.zip, lab_1_1002_bob.zip, PaxosPeer.java, PLAIN",
    "lab_1_1001_ada.zip, lab_1_1002_bob.zip, inner.zip, PLAIN"
  })
  void oneCanvasStudentMayAttachTwoArchives(
      String first, String second, String fileInSecond, DownloadFormat expected)
      throws IOException {
    Files.write(dir.resolve(first), zip(Map.of("PaxosPeer.java", new byte[1])));
    Files.write(dir.resolve(second), zip(Map.of(fileInSecond, new byte[1])));

    try (Download download = Download.open(dir, Download.Depth.TWO_LEVELS)) {
      assertThat(DownloadFormat.detect(download)).isEqualTo(expected);
    }
  }

  @Test
  @EnabledIf(value = UnicodeFileNames.CONDITION, disabledReason = "needs a UTF-8 locale")
  void moodleHasAFolderForEachStudentAndKindOfSubmission() throws IOException {
    put("Jane Doe_102_assignsubmission_file/PaxosPeer.java", PEER);
    put("Jane Doe_102_assignsubmission_file/util/Helper.java", HEAD + "class Helper {}");
    put("Jane Doe_102_assignsubmission_onlinetext/onlinetext.html", "Hi");
    // Up to Moodle 4.0 the folder's name ended in an underscore.
    put("Zo\u00eb D\u00f6_103_assignsubmission_file_/PaxosPeer.java", PEER);
    put("Kim Lee_104_assignsubmission_onlinetext/onlinetext.html", "Sorry");

    DownloadSplitter moodle = delivery();

    assertThat(moodle.summary())
        .isEqualTo("Moodle download: 3 submissions, 1 without a file (Kim Lee_104)");
    assertThat(moodle.ignoredEntries).hasSize(2).allMatch(name -> name.endsWith("onlinetext"));
    assertThat(sources(moodle))
        .containsEntry("Jane Doe_102", List.of("Helper.java", "PaxosPeer.java"))
        .containsEntry("Zo\u00eb D\u00f6_103", List.of("PaxosPeer.java"));
    assertThat(moodle.students().getFirst())
        .isEqualTo(
            new DownloadEntry(
                "Jane Doe_102", "Jane Doe", "", "?102", "", "", null, "", DateNotes.NONE));
  }

  @Test
  @EnabledIf(value = UnicodeFileNames.CONDITION, disabledReason = "needs a UTF-8 locale")
  void namesAndTimesAreReadFromTheSakaiTable() throws IOException {
    put("Paxos/Doe, Jane(jdoe)/Submission attachment(s)/PaxosPeer.java", PEER);
    put("Paxos/Doe, Jane(jdoe)/timestamp.txt", "2026-10-01T10:00:00Z");
    put("Paxos/M\u00fcller, J\u00f6rg(jm)/Submission attachment(s)/PaxosPeer.java", PEER);
    put(
        "Paxos/grades.csv",
        "\uFEFF\"Paxos\",\"Points\"\n\"\"\n"
            + "\"Display ID\",\"ID\",\"Last Name\",\"First Name\",\"grade\",\"Submission date\","
            + "\"Late submission\"\n"
            + "\"jdoe\",\"jdoe\",\"Doe\",\"Jane\",\"\",\"2026-10-01T10:00:00Z\",\"On time\"\n");

    DownloadSplitter sakai = delivery();

    assertThat(sakai.summary()).isEqualTo("Sakai download: 2 submissions");
    assertThat(sakai.students())
        .extracting(
            DownloadEntry::submission,
            DownloadEntry::name,
            DownloadEntry::login,
            DownloadEntry::submitted)
        .containsExactly(
            tuple("Doe, Jane(jdoe)", "Jane Doe", "jdoe", Instant.parse("2026-10-01T10:00:00Z")),
            tuple("M\u00fcller, J\u00f6rg(jm)", "J\u00f6rg M\u00fcller", "jm", null));
    assertThat(sources(sakai)).containsEntry("Doe, Jane(jdoe)", List.of("PaxosPeer.java"));
  }

  @Test
  void sakaiGroupMembersAndTimesAreReadInAnyLanguage() throws IOException {
    String id = "7c9e6679-7425-40de-944b-e07fc1f90ae";
    String firstGroup = "Red, Green (" + id + "1)";
    String secondGroup = "Blue (" + id + "2)";
    put("Paxos/" + firstGroup + "/Anhang/PaxosPeer.java", PEER);
    put("Paxos/" + firstGroup + "/members.txt", "M&#252;ller, Jo(jm); Doe (Roe), Jane(jd)");
    put("Paxos/" + firstGroup + "/timestamp.txt", "2026-10-01T10:00:00Z");
    put("Paxos/" + secondGroup + "/Anhang/PaxosPeer.java", PEER);
    put(
        "Paxos/grades.csv",
        "Paxos;Punkte\n\nGruppe;Kennung;Mitglieder;Note;Abgabe;Versp.\nBlue;"
            + id
            + "2;\"Kim Lee; Ray Roe\";;2026-10-02T10:00:00Z;Ja\n");

    assertThat(delivery().students())
        .extracting(
            DownloadEntry::submission,
            DownloadEntry::name,
            DownloadEntry::login,
            is -> "" + is.submitted())
        .containsExactly(
            tuple(secondGroup, "Kim Lee", "", "2026-10-02T10:00:00Z"),
            tuple(secondGroup, "Ray Roe", "", "2026-10-02T10:00:00Z"),
            tuple(firstGroup, "Jo M\u00fcller", "jm", "2026-10-01T10:00:00Z"),
            tuple(firstGroup, "Jane Doe (Roe)", "jd", "2026-10-01T10:00:00Z"));
  }

  @Test
  void folderOfAStudentWhoseFirstNameIsADotIsNotSkippedAsHidden() throws IOException {
    put(". Kumar_102_assignsubmission_file/PaxosPeer.java", PEER);
    put("./Kim Lee_103_assignsubmission_file/PaxosPeer.java", PEER);

    assertThat(sources(delivery())).containsOnlyKeys("_ Kumar_102", "Kim Lee_103");
  }

  /** The student submitted a URL, and the staff add the code by hand. */
  @Test
  void linkOnCanvasNeedsReviewUntilTheStaffAddItsCode() throws IOException {
    put("roeray_12348_678_PaxosPeer.java", PEER);
    put("leekim_12350_text.html", "<p>Sorry, I was ill</p>");
    put(
        "smithann_12349_link.html",
        "<meta http-equiv=\"Refresh\" content=\"0; url=https://git.uni.example/ann/paxos\">");

    assertThat(delivery().summary())
        .isEqualTo("Canvas download: 3 submissions, 1 without a file (leekim_12350)");
    assertThat(sources(delivery()).get("smithann_12349").getFirst())
        .startsWith("no PaxosPeer.java");
    for (String name : List.of("smithann_12349", "leekim_12350")) {
      Path place = Files.createDirectories(dir.resolve("handed-in").resolve(name));
      Files.writeString(place.resolve("PaxosPeer.java"), PEER);
    }
    assertThat(sources(delivery()))
        .containsEntry("smithann_12349", List.of("PaxosPeer.java"))
        .containsEntry("leekim_12350", List.of("PaxosPeer.java"));
  }

  @Test
  void emptyFolderIsKeptAsAnEmptySubmission() throws IOException {
    put("Jane Doe_102_assignsubmission_file/PaxosPeer.java", PEER);
    put("Kim Lee_104_assignsubmission_file/", "");
    put("Ray Roe_105_assignsubmission_file/.DS_Store", "\0");

    DownloadSplitter moodle = delivery();

    assertThat(moodle.summary()).isEqualTo("Moodle download: 3 submissions");
    assertThat(moodle.students())
        .extracting(DownloadEntry::name)
        .containsExactly("Jane Doe", "Kim Lee", "Ray Roe");
    assertThat(sources(moodle))
        .extractingByKeys("Kim Lee_104", "Ray Roe_105")
        .allSatisfy(why -> assertThat(why).singleElement().asString().endsWith("it is empty"));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
  void downloadIsReadThroughASymbolicLink() throws IOException {
    put("Jane Doe_102_assignsubmission_file/PaxosPeer.java", PEER);
    delivery();
    Path link = Files.createSymbolicLink(dir.resolve("latest"), dir.resolve("download"));

    assertThat(sources(DownloadSplitter.recognize(link, UTC, List.of(), _ -> 0).orElseThrow()))
        .isEqualTo(Map.of("Jane Doe_102", List.of("PaxosPeer.java")));
  }

  @Test
  void flatMoodleDownloadIsSplitByStudent() throws IOException {
    put("Jane Doe_102_assignsubmission_file_PaxosPeer.java", PEER);
    put("Jane Doe_102_assignsubmission_file_My_Helper.java", HEAD + "class My_Helper {}");
    put("Team 7_9_assignsubmission_file_PaxosPeer.java", PEER);

    assertThat(sources(delivery()))
        .containsEntry("Jane Doe_102", List.of("My_Helper.java", "PaxosPeer.java"))
        .containsKey("Team 7_9");
  }

  @Test
  void flatCanvasDownloadIsSplitByStudent() throws IOException {
    put("doejane_LATE_12345_678901_PaxosPeer-2.java", PEER);
    put("doejane_LATE_12345_678902_Helper.java", HEAD + "class Helper {}");
    files.put(
        "leekim_12346_678903_project-1.zip",
        zip(Map.of("src/PaxosPeer.java", PEER.getBytes(StandardCharsets.UTF_8))));
    put("roeray_12347_text.html", "Hi");
    put("anon_Xy12Z_678904_PaxosPeer.java", PEER);

    DownloadSplitter canvas = delivery();

    assertThat(canvas.summary())
        .isEqualTo("Canvas download: 4 submissions, 1 without a file (roeray_12347)");
    assertThat(sources(canvas))
        .containsEntry("doejane_12345", List.of("Helper.java", "PaxosPeer.java"))
        .containsEntry("leekim_12346", List.of("PaxosPeer.java"))
        .containsEntry("anon_Xy12Z", List.of("PaxosPeer.java"));
    assertThat(canvas.students())
        .extracting(DownloadEntry::replyTo)
        .contains("doejane_12345_678901", "leekim_12346_678903");
    assertThat(canvas.students()).extracting(DownloadEntry::submitted).containsOnlyNulls();
    assertThat(canvas.markedLate).containsExactly("doejane_12345");
  }

  /** Canvas names a group's file after the group, with the number of one member. */
  @Test
  void canvasGroupsAndAnonymousStudentsAreRecognized() throws IOException {
    put("anon_aB3dE_9001_PaxosPeer.java", PEER);
    put("LATE_anon_Xy9Zk_9002_PaxosPeer.java", PEER);
    put("doejane_12345_9003_PaxosPeer.java", PEER);
    put("team7_12346_9004_PaxosPeer.java", PEER);

    Map<Boolean, List<DownloadEntry>> students =
        delivery().students().stream()
            .collect(Collectors.partitioningBy(DownloadEntry::isAnonymous));

    assertThat(students.get(true))
        .extracting(DownloadEntry::submission, DownloadEntry::replyTo)
        .containsExactlyInAnyOrder(
            tuple("anon_aB3dE", "anon_aB3dE_9001"), tuple("anon_Xy9Zk", "anon_Xy9Zk_9002"));
    assertThat(students.get(false)).extracting(DownloadEntry::id).containsExactly("12345", "12346");
  }

  @ParameterizedTest
  @CsvSource({
    "team_1_4711_9001_Peer.java, '', team_1_4711",
    "team_1_LATE_4711_9001_Peer.java, '', team_1_4711",
    "team_101_4711_9001_Peer.java, 4711, team_101_4711",
    "team_101_4711_9001_A.java team_101_4711_9002_B.java, '', team_101_4711",
    "always_late_4711_9001_Peer.java, '', always_late_4711",
    "_4711_9001_Peer.java, '', _4711",
    "anon_4711_9001_Peer.java, 4711, anon_4711",
    "doejane_4711_9001_20261234_Peer.java, '', doejane_4711",
    "doejane_7_9001_20261234_Peer.java, 7, doejane_7",
    "doejane_7_9001_20261234_Peer.java doejane_7_9002_Log.java, '', doejane_7"
  })
  void numbersInCanvasNamesAreNotTakenForTheUsersId(
      String names, String knownId, String submission) {
    List<String> download = List.of(names.split(" ", -1));
    CanvasNames canvas =
        new CanvasNames(
            download, uploader -> !knownId.isEmpty() && uploader.id().equals(knownId) ? 1 : 0);

    DownloadEntry uploader = canvas.parse(download.getFirst()).orElseThrow().student();

    assertThat(uploader.submission()).isEqualTo(submission);
    assertThat(uploader.replyTo()).isEqualTo(submission + "_9001");
    assertThat(uploader.isAnonymous()).isFalse();
  }

  @Test
  void lastBlackboardAttemptCounts() throws IOException {
    put("Paxos_Lab_jdoe_attempt_2026-11-02-09-00-00.txt", "Name: Jane Doe (jdoe)");
    put("Paxos_Lab_jdoe_attempt_2026-11-02-09-00-00_PaxosPeer.java", PEER);
    put("Paxos_Lab_jdoe_attempt_2026-11-02-09-00-00_Old.java", HEAD + "class Old {}");
    put("Paxos_Lab_jdoe_attempt_2026-11-03-10-00-00.txt", "Name: Jane Doe (jdoe)");
    put("Paxos_Lab_jdoe_attempt_2026-11-03-10-00-00_PaxosPeer.java", PEER);
    put("Paxos_Lab_rroe_attempt_2026-11-01-10-00-00.txt", "Name: Ray Roe (rroe)");

    DownloadSplitter blackboard = delivery();

    assertThat(blackboard.summary())
        .isEqualTo(
            "Blackboard download: 2 submissions, 1 without a file (rroe);"
                + " 1 earlier attempt left out");
    assertThat(blackboard.students())
        .extracting(DownloadEntry::submitted)
        .containsExactly(Instant.parse("2026-11-03T10:00:00Z"));
    assertThat(sources(blackboard)).isEqualTo(Map.of("jdoe", List.of("PaxosPeer.java")));
  }

  /** An assignment's name and a login may both have underscores; the text files give the login. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void blackboardLoginsWithUnderscoresStayDistinct(boolean withTexts) throws IOException {
    for (String login : List.of("j_doe", "m_doe", "doe")) {
      String attempt = "Paxos_Lab_" + login + "_attempt_2026-11-02-09-00-00";
      put(attempt + "_PaxosPeer.java", PEER);
      if (withTexts) {
        put(attempt + ".txt", "Name: Jo Doe (" + login + ")\nAssignment: Paxos_Lab\n");
      }
    }

    DownloadSplitter blackboard = delivery();

    assertThat(blackboard.students())
        .extracting(DownloadEntry::login)
        .containsExactlyInAnyOrder("j_doe", "m_doe", "doe");
    assertThat(blackboard.students())
        .extracting(DownloadEntry::name)
        .allMatch(name -> withTexts == name.equals("Jo Doe"));
    assertThat(sources(blackboard)).containsOnlyKeys("j_doe", "m_doe", "doe");
  }

  @Test
  void lastBrightspaceAttemptCounts() throws IOException {
    put("index.html", "");
    put("397063-2557369 - Mary-Ann Smith - Nov 2, 2026 926 AM/Old.java", HEAD + "class Old {}");
    put("397063-2557369 - Mary-Ann Smith - Nov 2, 2026 1026 PM/PaxosPeer.java", PEER);
    put("397063-2557369 - Mary-Ann Smith - Nov 1, 2026 1130 PM/PaxosPeer.java", "oops");
    put("397064-2557369 - Mary-Ann Smith - 3 Nov 2026 2126 - PaxosPeer.java", PEER);

    DownloadSplitter brightspace = delivery();

    assertThat(brightspace.summary())
        .isEqualTo("Brightspace download: 2 submissions; 2 earlier attempts left out");
    assertThat(brightspace.students())
        .extracting(DownloadEntry::name)
        .containsExactly("Mary-Ann Smith", "Mary-Ann Smith");
    assertThat(brightspace.students())
        .extracting(DownloadEntry::submitted)
        .containsExactly(
            Instant.parse("2026-11-02T22:26:00Z"), Instant.parse("2026-11-03T21:26:00Z"));
    assertThat(sources(brightspace))
        .isEqualTo(
            Map.of(
                "Mary-Ann Smith_397063", List.of("PaxosPeer.java"),
                "Mary-Ann Smith_397064", List.of("PaxosPeer.java")));
  }

  @Test
  void brightspaceTimesAreParsedInOtherLanguages() throws IOException {
    put("397063-2557369 - Kim Lee - 2 nov. 2026 2126/PaxosPeer.java", PEER);
    put("397064-2557369 - Ray Roe - 2. Dezember 2026 0926/PaxosPeer.java", PEER);

    assertThat(delivery().students())
        .extracting(DownloadEntry::submitted)
        .containsExactly(
            Instant.parse("2026-11-02T21:26:00Z"), Instant.parse("2026-12-02T09:26:00Z"));
  }

  @Test
  void attemptsThatCannotBeOrderedAreRejected() {
    put("397063-2557369 - Kim Lee - 2 Frimaire 2026 926 PM/PaxosPeer.java", PEER);
    put("397063-2557369 - Kim Lee - 3 Frimaire 2026 926 PM/PaxosPeer.java", PEER);

    assertThatThrownBy(this::delivery)
        .hasMessageContaining("Kim Lee handed in several times, and it isn't clear which time");
  }

  @Test
  void codeInAnOnlineTextNeedsReview() throws IOException {
    String code = "<p>public&nbsp;class <b>PaxosPeer</b> implements Paxos {</p>";
    put("Jane Doe_102_assignsubmission_onlinetext/onlinetext.html", code);
    put("Kim Lee_104_assignsubmission_onlinetext/onlinetext.html", "I had no class on Monday");
    put("Ray Roe_105_assignsubmission_file/PaxosPeer.java", PEER);
    put("Ray Roe_105_assignsubmission_onlinetext/onlinetext.html", code);
    put("Zoe Poe_106_assignsubmission_onlinetext/onlinetext.html", "https://github.com/zoe/paxos");

    DownloadSplitter moodle = delivery();

    assertThat(moodle.summary())
        .isEqualTo("Moodle download: 4 submissions, 1 without a file (Kim Lee_104)");
    assertThat(sources(moodle))
        .containsEntry("Ray Roe_105", List.of("PaxosPeer.java"))
        .extractingByKeys("Jane Doe_102", "Zoe Poe_106")
        .allSatisfy(why ->
            assertThat(why)
                .singleElement()
                .asString()
                .endsWith("it has no Java file at all, only onlinetext.html"));
  }

  /** The staff have put an emailed file beside the other students' folders. */
  @ParameterizedTest
  @ValueSource(strings = {"_102_assignsubmission_file", ""})
  void looseFileIsASeparateSubmission(String platform) throws IOException {
    put("all/Jane Doe" + platform + "/src/PaxosPeer.java", PEER);
    files.put(
        "all/Ray Roe.zip", zip(Map.of("PaxosPeer.java", PEER.getBytes(StandardCharsets.UTF_8))));
    put("all/Kim Lee.java", PEER);
    put("all/Zoe.rar", "Rar!");
    put("all/readme.txt", "Hi");
    Path zip = Files.write(dir.resolve("all.zip"), zip(files));

    DownloadSplitter all = DownloadSplitter.recognize(zip, UTC, List.of(), _ -> 0).orElseThrow();

    assertThat(all.summary()).endsWith(": 4 submissions");
    assertThat(all.ignoredEntries).containsExactly("readme.txt");
    String jane = platform.isEmpty() ? "Jane Doe" : "Jane Doe_102";
    assertThat(sources(all))
        .containsOnlyKeys(jane, "Ray Roe", "Kim Lee", "Zoe.rar")
        .containsEntry(jane, List.of("PaxosPeer.java"))
        .containsEntry("Kim Lee", List.of("PaxosPeer.java"));
  }

  @Test
  void singleSubmissionGivenAsADownloadIsRejected() throws IOException {
    put("PaxosPeer.java", PEER);
    put("old/PaxosPeer.java", PEER);

    assertThatThrownBy(this::delivery).hasMessageContaining("so it is one submission");

    put("PaxosPeer (1).java", PEER);
    assertThatThrownBy(this::delivery)
        .hasMessageContaining("put each student's file into a folder with the student's name");
  }

  @Test
  void malformedMetadataIsReportedWithItsLine() throws IOException {
    put("x/submission_metadata.yml", "submission_1:\n  :submitters:\n  - :name: \"Jane\n");
    put("x/submission_1/PaxosPeer.java", PEER);

    assertThatThrownBy(this::delivery)
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith("submission_metadata.yml:4: ");
  }

  @Test
  void namesGroupsAndTimesAreReadFromGradescopeMetadata() throws IOException {
    String folder = "assignment_42_export/";
    put(
        folder + "submission_metadata.yml",
        """
        ---
        submission_100001:
          :submitters:
          - :name: Jane Doe
            :sid: '0471'
            :email: jane@example.edu
          - :sid: '0472'
            :name: "Ray \\"R\\" Roe"
            :email: ray@example.edu
          :created_at: 2026-11-02 23:59:10.000000000 Z
          :score: 10.0
          :results:
            output: |
              submission_9:
              :name: nobody
            tests:
            - :name: skipped
        submission_100002:
          :created_at: 2026-11-03 01:00:00.5 +01:00
          :submitters:
          - :name: Kim Lee
        submission_100003:
          :submitters:
          - :name: No File
        """);
    put(folder + "submission_100001/PaxosPeer.java", PEER);
    put(folder + "submission_100002/src/PaxosPeer.java", PEER);

    DownloadSplitter gradescope = delivery();

    assertThat(gradescope.summary())
        .isEqualTo("Gradescope download: 3 submissions, 1 without a file (submission_100003)");
    assertThat(gradescope.ignoredEntries).isEmpty();
    Instant first = Instant.parse("2026-11-02T23:59:10Z");
    Instant second = Instant.parse("2026-11-03T00:00:00Z");
    assertThat(gradescope.students())
        .containsExactly(
            submitter("submission_100001", "Jane Doe", "jane@example.edu", "0471", first),
            submitter("submission_100001", "Ray \"R\" Roe", "ray@example.edu", "0472", first),
            submitter("submission_100002", "Kim Lee", "", "", second));
  }

  private static DownloadEntry submitter(
      String submission, String name, String email, String sisId, Instant submitted) {
    return new DownloadEntry(submission, name, email, "", sisId, "", submitted, "", DateNotes.NONE)
        .withPlatformTime(submitted, "", /* lacksZone= */ false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "submissions/"})
  void zipOfFoldersAndArchivesHoldsOneSubmissionInEach(String folder) throws IOException {
    put(folder + "ada/lab-skeleton/PaxosPeer.java", PEER);
    put("__MACOSX/ada/._PaxosPeer.java", "\0");
    put(folder + ".DS_Store", "\0");
    files.put(
        folder + "bob.zip", zip(Map.of("PaxosPeer.java", PEER.getBytes(StandardCharsets.UTF_8))));
    put(folder + "readme.txt", "Hi");

    DownloadSplitter zip =
        DownloadSplitter.recognize(
                Files.write(dir.resolve("all.zip"), zip(files)), UTC, List.of(), _ -> 0)
            .orElseThrow();

    assertThat(zip.summary()).isEqualTo("zip: 2 submissions");
    assertThat(zip.ignoredEntries).containsExactly("readme.txt");
    assertThat(sources(zip))
        .isEqualTo(Map.of("ada", List.of("PaxosPeer.java"), "bob", List.of("PaxosPeer.java")));
  }

  @Test
  void manualRepairSurvivesUnpackingAgain() throws IOException {
    put("Jane Doe_102_assignsubmission_file/PaxosPeer.rar", "Rar!");
    DownloadSplitter moodle = delivery();
    Path mended = Files.createDirectories(dir.resolve("handed-in/Jane Doe_102"));
    Files.writeString(mended.resolve("PaxosPeer.java"), PEER);

    assertThat(unpack(moodle)).containsExactly(mended);
    assertThat(unpack(moodle)).containsExactly(mended);

    put("Jane Doe_102_assignsubmission_file/PaxosPeer.java", "class PaxosPeer {}");
    DownloadSplitter later = delivery();
    assertThat(unpack(later)).containsExactly(dir.resolve("handed-in/Jane Doe_102.zip"));
    assertThat(notes).singleElement().asString().contains("Jane Doe_102", ".versions");
    try (Stream<Path> kept = Files.walk(dir.resolve("handed-in/.versions"))) {
      assertThat(kept.map(file -> file.getFileName().toString()))
          .contains("PaxosPeer.java", "Jane Doe_102.zip");
    }
  }

  @Test
  void partialFileFromAKilledRunDoesNotBlockUnpacking() throws IOException {
    put("Jane Doe_17_assignsubmission_file/PaxosPeer.java", PEER);
    Path begun = Files.createDirectories(dir.resolve("handed-in/.unpacking")).resolve("gone.zip");
    Files.writeString(begun, "PK");

    assertThat(unpack(delivery())).hasSize(1);
    assertThat(begun).doesNotExist();
  }

  @Test
  void plainDirectoryOfSubmissionsIsNotTreatedAsADownload() throws IOException {
    for (String name : List.of("ada", "bob_12_repo")) {
      Files.createDirectories(dir.resolve("in").resolve(name));
    }
    assertThat(DownloadSplitter.recognize(dir.resolve("in"), UTC, List.of(), _ -> 0)).isEmpty();
  }

  @Test
  void unpackedArchivesHaveSafeNamesAndReproducibleBytes() throws IOException {
    put("..\\evil_1_assignsubmission_file/PaxosPeer.java", PEER);
    put("a:b_2_assignsubmission_file/PaxosPeer.java", PEER);
    DownloadSplitter zip =
        DownloadSplitter.recognize(
                Files.write(dir.resolve("all.zip"), zip(files)), UTC, List.of(), _ -> 0)
            .orElseThrow();

    unpack(zip);
    byte[] first = Files.readAllBytes(dir.resolve("handed-in/a_b_2.zip"));
    unpack(zip);

    try (Stream<Path> all = Files.list(dir.resolve("handed-in"))) {
      assertThat(all)
          .containsExactlyInAnyOrder(
              dir.resolve("handed-in/a_b_2.zip"), dir.resolve("handed-in/.written"));
    }
    assertThat(dir.resolve("handed-in/a_b_2.zip")).hasBinaryContent(first);
  }

  private List<Path> unpack(DownloadSplitter download) throws IOException {
    HandedInFolder handedIn = new HandedInFolder(new ResultFolder(dir));
    List<Path> paths =
        download.unpack(handedIn).stream()
            .map(path -> handedIn.committedPath(Submissions.fromPaths(List.of(path)).getFirst()))
            .toList();
    handedIn.commit(notes::add);
    return paths;
  }
}
