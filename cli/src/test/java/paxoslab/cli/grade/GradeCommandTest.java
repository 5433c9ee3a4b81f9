package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.Main;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.course.grading.HandedIn;
import paxoslab.course.results.ResultFolder;

/** Whole gradings of small courses; only the one that is killed runs real tests. */
@Tag("slow")
class GradeCommandTest {
  private static final String FORMS = "gradescope,classroom,autolab,junit,csv,canvas,moodle,html";

  /** A course, graded once with a secret and once without. */
  @TempDir private static Path course;

  private static final WorkerCommands.Factory WORKERS = new VerdictWorkers();

  private static String firstOutput;
  private static int status;

  @TempDir private Path root;
  private Lab lab;

  @BeforeAll
  static void gradeOnce() throws IOException {
    HandedIn.correct(course.resolve("in"), "ada");
    HandedIn.promiseBreaker(course.resolve("in"), "bob");
    HandedIn.uncompilable(course.resolve("in"), "carl");
    HandedIn.sleeper(course.resolve("in"), "dan");
    Lab first = new Lab(course, WORKERS);
    first.setSecret("hush");
    status = grade(first, "--out", "hush", "--jobs", "2", "--format", FORMS);
    firstOutput = first.out() + first.err();
    first.setSecret(null);
    grade(first, "--out", "plain");
  }

  @BeforeEach
  void handIn() throws IOException {
    lab = new Lab(root, WORKERS);
    copy("in", "in");
  }

  /** Copies a folder of the course. */
  private void copy(String from, String to) throws IOException {
    VerdictWorkers.copy(course.resolve(from), root.resolve(to));
  }

  private int grade(String... more) {
    return grade(lab, more);
  }

  private static int grade(Lab lab, String... more) {
    List<String> all = new ArrayList<>(List.of("grade", "--in", "in", "--only", "A01,B05"));
    all.addAll(List.of(more));
    return lab.run(all.toArray(String[]::new));
  }

  /**
   * All files in a folder, except for the lock, the times of gradings, and the order in which
   * people came.
   */
  private static Map<String, String> contents(Path folder) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (var files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(
            folder.relativize(file).toString().replace('\\', '/'),
            Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    contents.remove(".lock");
    contents.remove("history.csv");
    contents.remove(".people.json");
    return contents;
  }

  @Test
  void courseIsGradedAndAllFormatsAreWritten() throws IOException {
    assertThat(status).as("the uploads wait for the secret seeds' publication").isEqualTo(1);
    assertThat(firstOutput)
        .containsPattern("ada +15 / 15 ")
        .containsPattern("bob +5 / 15 ")
        .containsPattern("carl +0 / 15 .* refused: does not compile: PaxosPeer.java:1: ")
        .as("nobody's lines are too short for the whole reason")
        .containsPattern("dan +0 / 15 .* refused: PaxosPeer.java:\\d+: .+ is forbidden; .+ more\\)")
        .contains("4 submissions: 2 graded, 2 refused; median 2.5 of 15 points")
        .contains(
            "canvas.csv: 4 of 4 rows lack the number that identifies the student; give a --roster")
        .contains(
            "moodle.csv: 4 of 4 rows lack the number that identifies the student; give a --roster")
        .containsPattern("sandboxed|(NOT|PARTLY) SANDBOXED");
    assertThat(contents(course.resolve("hush")))
        .containsKeys(
            "submissions/ada/result.json",
            "gradescope/bob.json",
            "classroom/bob.txt",
            "autolab/bob.txt",
            "junit/bob.xml",
            "grades.csv",
            "html/index.html",
            "html/students/carl.html")
        .doesNotContainKeys("canvas.csv", "moodle.csv");

    copy("hush", "r");
    assertThat(lab.run("grade", "--out", "r", "--publish")).isZero();
    assertThat(contents(root.resolve("r"))).containsKeys("canvas.csv", "moodle.csv");
  }

  @Test
  void repeatedCommandRegradesNothingAndWritesTheSameFiles() throws IOException {
    copy("hush", "r");
    Map<String, String> first = contents(root.resolve("r"));

    lab.setSecret("hush");
    assertThat(grade("--out", "r", "--format", FORMS)).isEqualTo(status);
    assertThat(lab.out()).contains("4 of 4 are already graded").doesNotContain("ada ");
    assertThat(contents(root.resolve("r"))).isEqualTo(first);

    grade("--out", "r", "--format", FORMS, "--regrade", "ada");
    assertThat(lab.out()).contains("3 of 4 are already graded");
    assertThat(contents(root.resolve("r"))).as("graded anew").isEqualTo(first);
  }

  @Tag("ci")
  @Test
  void killedGradingResumesWhereItStopped() throws Exception {
    Lab real = new Lab(root);
    real.setSecret("hush");
    String[] grade = {"grade", "--only", "A01"};
    real.run(concat(grade, "--in", "in", "--out", "whole"));
    copy("in/ada", "first/ada");
    real.run(concat(grade, "--in", "first", "--out", "r"));
    Process killed = process("grade", "--in", "in", "--only", "A01", "--out", "r");
    try (BufferedReader out = killed.inputReader(StandardCharsets.UTF_8)) {
      assertThat(out.readLine()).isEqualTo("1 of 4 are already graded");
      assertThat(out.readLine()).as("one is done").contains("/ 5");
    }
    killed.destroyForcibly().waitFor();

    assertThat(real.run(concat(grade, "--in", "in", "--out", "r"))).isZero();

    assertThat(real.out()).containsPattern("[1-4] of 4 are already graded");
    assertThat(contents(root.resolve("r"))).isEqualTo(contents(root.resolve("whole")));
  }

  /** Runs the command in a separate process. */
  private Process process(String... args) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dlab.root=" + root,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(List.of(Lab.trusting(args)));
    ProcessBuilder builder = new ProcessBuilder(command).directory(root.toFile());
    builder.environment().put("LAB_SECRET_SEED", "hush");
    return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  @Test
  void mergeAppliesARubricsNewPoints() throws IOException {
    copy("plain", "part");
    Files.writeString(
        root.resolve("rubric.json"), "{\"lessons\": [{\"id\": \"A01\", \"points\": 20}]}");
    String[] merge = {"grade", "--merge", "part", "--out", "all", "--only", "A01,B05"};

    assertThat(lab.run(concat(merge, "--rubric", "rubric.json"))).isZero();

    assertThat(Files.readString(root.resolve("all/grades.csv")))
        .contains("ada,ada,,graded,30,30,30");
  }

  @Test
  void mergeAppliesNewPointsToResultsOfAnotherGraderVersion() throws IOException {
    copy("plain", "p");
    for (String name : new ResultFolder(root.resolve("p")).names()) {
      Path file = new ResultFolder(root.resolve("p")).resultFile(name);
      Files.writeString(file, Files.readString(file).replace("\"lab\": \"", "\"lab\": \"old "));
    }
    Files.writeString(
        root.resolve("more.json"), "{\"lessons\": [{\"id\": \"A01\", \"points\": 20}]}");

    lab.run("grade", "--merge", "p", "--out", "r", "--rubric", "more.json");

    assertThat(root.resolve("r/grades.csv")).content().contains("ada,ada,,graded,30,30,30,");
    assertThat(root.resolve("r/submissions/ada/result.json")).content().contains("\"old ");
  }

  @Test
  void changesThatWereCorrectedInAPartCountInTheNextMerge() throws IOException {
    copy("plain", "part");
    Path changes = root.resolve("part/changes.csv");
    Files.writeString(changes, "submission,points,reason\nada,many,A talk\n");
    String[] merge = {"grade", "--merge", "part", "--out", "all", "--only", "A01,B05"};
    assertThat(lab.run(merge)).isEqualTo(2);
    assertThat(lab.err()).contains("changes.csv:2: points is 'many'");

    Files.writeString(changes, "submission,points,reason\nada,5,A talk\n");
    assertThat(lab.run(merge)).isZero();

    assertThat(Files.readString(root.resolve("all/grades.csv"))).contains("ada,ada,,graded,20,");
  }

  @Test
  void namedRubricIsRememberedForTheNextCommand() throws IOException {
    copy("plain", "r");
    Files.writeString(
        root.resolve("rubric.json"), "{\"lessons\": [{\"id\": \"A01\", \"points\": 20}]}");
    Files.writeString(
        root.resolve("course.json"), "{\"lessons\": [{\"id\": \"A01\", \"points\": 40}]}");
    grade("--out", "r", "--rubric", "rubric.json");

    grade("--out", "r");

    assertThat(lab.out()).contains("using the rubric of the last run");
    assertThat(Files.readString(root.resolve("r/grades.csv"))).contains("ada,ada,,graded,30,");
  }

  @Test
  void mergedShardsEqualAnUnshardedGrading() throws IOException {
    copy("plain/submissions/ada", "one/submissions/ada");
    copy("plain/submissions/bob", "two/submissions/bob");
    grade("--out", "one", "--shard", "1/2");
    assertThat(lab.out()).contains("1 of 2 are already graded").contains("carl ");
    grade("--out", "two", "--shard", "2/2");
    assertThat(lab.out()).contains("1 of 2 are already graded").contains("dan ");

    assertThat(lab.run("grade", "--merge", "one", "two", "--out", "all")).isZero();

    assertThat(contents(root.resolve("all"))).isEqualTo(contents(course.resolve("plain")));
  }

  @Test
  void mergeRejectsPartsWithDifferentSecretsOrNoResults() throws IOException {
    copy("plain/submissions/ada", "one/submissions/ada");
    copy("hush/submissions/bob", "two/submissions/bob");

    assertThat(lab.run("grade", "--merge", "one", "two", "--out", "all")).isEqualTo(2);
    assertThat(lab.err()).contains("were graded with different labs, rubrics, secret seeds");
    assertThat(lab.run("grade", "--merge", "one", "one", "--out", "all")).isZero();
    assertThat(lab.run("grade", "--merge", "in", "--out", "all")).isEqualTo(2);
    assertThat(lab.err()).contains("there are no results in it");
  }

  @Tag("ci")
  @Test
  void regradingOneSubmissionKeepsTheOthersInAllExports() throws IOException {
    copy("plain", "r");
    Files.writeString(
        root.resolve("rubric.json"),
        "{\"assignment\": \"Paxos (47)\", \"due\": \"2026-10-01T00:00:00Z\","
            + " \"late\": {\"percentPerDay\": 10}}");
    Files.writeString(
        root.resolve("roster.csv"),
        "submission,name,id,submitted\nada,\"Ada, L.\",17,2026-10-03T00:00:00Z\nbob,Bob,18,\n"
            + "carl,Carl,19,\ndan,Dan,20,\n*,,,2026-09-30T00:00:00Z\n");
    String[] all = {"--out", "r", "--format", "csv,canvas,html,autolab"};
    grade(concat(all, "--roster", "roster.csv", "--rubric", "rubric.json"));
    Map<String, String> before = contents(root.resolve("r"));

    Files.writeString(root.resolve("roster.csv"), "submission,name,id\nbob,Bob,18\n");
    Files.writeString(root.resolve("r/canvas.csv"), "an earlier one");
    String[] regradeBob = {
      "grade", "in/bob.zip", "--only", "A01,B05", "--regrade", "bob", "--out", "r"
    };
    assertThat(lab.run(concat(regradeBob, "--roster", "roster.csv"))).isZero();

    assertThat(lab.out())
        .contains("using the rubric of the last run")
        .contains("1 submission: 1 graded; median 5 of 15 points")
        .contains("  the files below also include 3 earlier results");
    Path changed = root.resolve("r/canvas-changed.csv");
    assertThat(changed).as("nobody's work is lost").hasContent("an earlier one");
    Files.delete(changed);
    assertThat(contents(root.resolve("r"))).isEqualTo(with(before, ".roster.csv", "r"));
    assertThat(before.get("canvas.csv")).contains("Paxos (47)", "\"Ada, L.\",17,,,,12");
  }

  /** The file as it is now, as its rows may have changed places. */
  private Map<String, String> with(Map<String, String> files, String name, String folder)
      throws IOException {
    Map<String, String> all = new TreeMap<>(files);
    all.put(name, contents(root.resolve(folder)).get(name));
    return all;
  }

  private static String[] concat(String[] first, String... second) {
    return Stream.concat(Stream.of(first), Stream.of(second)).toArray(String[]::new);
  }

  @Test
  void gradingWithFewerTestsThanTheResultsIsRejected() throws IOException {
    copy("plain", "r");
    Map<String, String> before = contents(root.resolve("r"));

    assertThat(lab.run("grade", "--in", "in", "--only", "A01", "--out", "r")).isEqualTo(2);
    assertThat(lab.err())
        .hasLineCount(1)
        .contains(
            "r holds results with B05, which this grading leaves out; give another --out, such as ")
        .endsWith("r-A01" + System.lineSeparator());
    copy("plain/submissions/ada", "few/submissions/ada");
    Path few = root.resolve("few/submissions/ada/result.json");
    Files.writeString(few, Files.readString(few).replace("\"A01 B05\"", "\"A01\""));
    assertThat(lab.run("grade", "--merge", "few", "--out", "r")).isEqualTo(2);
    assertThat(lab.err()).contains("r holds results with B05");

    assertThat(contents(root.resolve("r"))).isEqualTo(before);
  }

  @Test
  void gradingWithoutTheResultsSecretIsRejected() throws IOException {
    copy("hush", "r");
    Map<String, String> before = contents(root.resolve("r"));

    assertThat(grade("--out", "r")).isEqualTo(2);

    assertThat(lab.err())
        .hasLineCount(1)
        .contains(
            "r holds results with secret seeds, which this grading leaves out; set LAB_SECRET")
        .endsWith("r-visible" + System.lineSeparator());
    assertThat(contents(root.resolve("r"))).isEqualTo(before);
  }

  @Test
  void damagedResultHoldsItsGradeAndIsNotReportedAsUnsubmitted() throws IOException {
    copy("plain", "r");
    Files.writeString(root.resolve("r/submissions/ada/result.json"), "");
    Files.writeString(root.resolve("roster.csv"), "submission\nada\nzoe\n");
    String[] bob = {"grade", "in/bob.zip", "--only", "A01,B05", "--out", "r"};

    assertThat(lab.run(concat(bob, "--roster", "roster.csv"))).isEqualTo(1);

    assertThat(lab.err()).contains("not submitted: zoe");
    assertThat(lab.out()).containsPattern("has no result.\\s+ada");
    assertThat(lab.run("grade", "--merge", "r", "--out", "all")).isEqualTo(2);
    assertThat(lab.err()).contains(Path.of("ada", "result.json") + " is damaged; ");
  }

  @Test
  void replacedResultsAreBackedUp() throws IOException {
    copy("plain", "r");
    Map<String, String> before = contents(root.resolve("r/submissions"));

    lab.setSecret("hush");
    assertThat(grade("--out", "r", "--compare", "r")).isZero();

    assertThat(lab.out())
        .contains("4 to be graded again: a secret seed")
        .as("compared with what was here before")
        .containsPattern("ada +15 → 15 +A01 5 → 2, A01 secret 0 → 3")
        .contains("r/earlier/1");
    assertThat(contents(root.resolve("r/earlier/1/submissions"))).isEqualTo(before);
    assertThat(contents(root.resolve("r/submissions")))
        .isEqualTo(contents(course.resolve("hush/submissions")));
    assertThat(lab.run("grade", "--merge", "r/earlier/1", "--out", "r")).isZero();
    assertThat(contents(root.resolve("r/submissions"))).as("undone").isEqualTo(before);
  }

  @Test
  void resultsOfANewerReleaseAreLeftAlone() throws IOException {
    copy("plain", "r");
    Path newer = root.resolve("r/submissions/ada/result.json");
    Files.writeString(
        newer, Files.readString(newer).replace("\"version\": 1", "\"version\": 2, \"parts\": 5"));
    Map<String, String> before = contents(root.resolve("r"));

    for (String[] way :
        List.of(
            new String[] {"--out", "r"},
            new String[] {"--out", "r", "--regrade", "ada"},
            new String[] {"--out", "new", "--compare", "r"})) {
      assertThat(grade(way)).isEqualTo(2);
      assertThat(lab.err())
          .hasLineCount(1)
          .contains(Path.of("ada", "result.json") + " has version 2 of its format")
          .contains("update");
    }
    assertThat(lab.run("grade", "--merge", "r", "--out", "new")).isEqualTo(2);
    assertThat(lab.err()).contains("update");
    assertThat(contents(root.resolve("r"))).isEqualTo(before);
  }

  @Test
  void resultsOfAnotherLabAreNotReplaced() throws IOException {
    copy("plain", "r");
    Map<String, String> before = contents(root.resolve("r"));

    assertThat(lab.run("grade", "--in", "in", "--part", "B", "--only", "K01", "--out", "r"))
        .isEqualTo(2);

    assertThat(lab.err())
        .hasLineCount(1)
        .startsWith("lab grade: ")
        .contains("r holds results of part A, but this grading is for part B;")
        .contains("give another --out, such as ")
        .endsWith("r-part-b" + System.lineSeparator());
    assertThat(contents(root.resolve("r"))).isEqualTo(before);
  }

  @Test
  void mergeIntoAnotherLabsFolderIsRejected() throws IOException {
    copy("plain/submissions/ada", "one/submissions/ada");
    copy("plain/submissions/bob", "all/submissions/bob");
    Path other = root.resolve("all/submissions/bob/result.json");
    Files.writeString(other, Files.readString(other).replace("\"part\": \"A\"", "\"part\": \"B\""));

    assertThat(lab.run("grade", "--merge", "one", "--out", "all")).isEqualTo(2);

    assertThat(lab.err()).contains("all holds results of part B, but this grading is for part A");
    assertThat(root.resolve("all/submissions/ada")).doesNotExist();
  }

  @Tag("ci")
  @Test
  void regradedSubmissionsAreComparedWithTheOldScores() throws IOException {
    copy("plain", "old");
    copy("plain", "new");
    Files.copy(
        root.resolve("in/ada/PaxosPeer.java"),
        Files.createDirectories(root.resolve("mended/bob")).resolve("PaxosPeer.java"));
    Files.delete(root.resolve("in/bob.zip"));
    Files.move(root.resolve("mended/bob"), root.resolve("in/bob"));

    assertThat(grade("--out", "new", "--compare", "old")).isZero();

    assertThat(lab.out())
        .as("what was handed in anew is graded anew")
        .containsPattern("(?m)^3 of 4 are already graded")
        .contains("1 score changed:")
        .containsPattern("bob +5 → 15 +B05 0 → 10");
    grade("--out", "new", "--regrade", "carl", "--compare", "new");
    assertThat(lab.out())
        .containsPattern("(?m)^3 of 4 are already graded")
        .contains("no score changed");
  }

  @Test
  void rosterAndRubricDecideTheScore() throws IOException {
    Files.writeString(
        root.resolve("roster.csv"),
        "submission,name,submitted\nada,Ada L.,2026-10-03T00:00:00Z\nzoe,Zoe,\n");
    Files.writeString(
        root.resolve("rubric.json"),
        "{\"due\": \"2026-10-01T00:00:00Z\", \"late\": {\"percentPerDay\": 10}}");

    copy("plain", "r");
    grade("--out", "r", "--roster", "roster.csv", "--rubric", "rubric.json");

    assertThat(lab.out())
        .as("dates change no result")
        .contains("4 of 4 are already graded")
        .contains("Ada L.: 15 → 12 (2 days late, before: 0)");
    assertThat(lab.err()).contains("in the roster, but not submitted: Zoe");
    assertThat(Files.readString(root.resolve("r/grades.csv")))
        .contains("ada,Ada L.,,graded,12,15,15,2,");
  }

  @Test
  void tableThatSomebodyChangedIsKept() throws IOException {
    copy("plain", "r");
    Path table = root.resolve("r/grades.csv");
    String editedTable = Files.readString(table).replace("bob,bob,,graded,5", "bob,bob,,graded,9");
    Files.writeString(table, editedTable);

    grade("--out", "r");
    grade("--out", "r");

    assertThat(lab.out()).doesNotContain("changed");
    assertThat(Files.readString(table)).contains("bob,bob,,graded,5");
    assertThat(root.resolve("r/grades-changed.csv")).hasContent(editedTable);
    assertThat(root.resolve("r/grades-2-changed.csv")).doesNotExist();
  }

  @Test
  void gradingAMoodleDownloadFillsInItsWorksheet() throws IOException {
    copy("in/ada", "download/Ada L_17_assignsubmission_file");
    Path bob = Files.createDirectories(root.resolve("download/Bob B_18_assignsubmission_file"));
    Files.copy(root.resolve("in/bob.zip"), bob.resolve("submission.zip"));
    Path eve = Files.createDirectories(root.resolve("download/Eve E_19_assignsubmission_file"));
    Files.writeString(eve.resolve("report.pdf"), "%PDF");
    String head =
        "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments\r\n";
    String row = "Participant %d,%s,Submitted,%s,15.00,Yes,-,-,%s\r\n";
    Files.writeString(
        root.resolve("sheet.csv"),
        head
            + row.formatted(17, "Ada L", "", "")
            + row.formatted(18, "Bob B", "", "")
            + row.formatted(19, "Eve E", "", ""));
    String[] grade = {"grade", "--in", "download", "--only", "A01,B05", "--out", "r"};

    assertThat(lab.run(concat(grade, "--roster", "sheet.csv"))).isEqualTo(1);

    assertThat(lab.out())
        .startsWith("Moodle download: 3 submissions")
        .contains("3 submissions: 2 graded, 1 needs a look; ")
        .contains("Eve E_19 (Eve E): no PaxosPeer.java of package paxoslab.student");
    String comment = "<p>Paxos Lab: \u201c1 problem costs 10 of 15 points in 1 test\u201d</p>";
    assertThat(root.resolve("r/moodle.csv"))
        .hasContent(
            head
                + row.formatted(
                    17, "Ada L", 15, "<p>Paxos Lab: \u201c2 of 2 tests passed\u201d</p>")
                + row.formatted(18, "Bob B", 5, comment));

    Files.writeString(
        root.resolve("r/changes.csv"), "submission,points,reason\nbob b_18,\"+2,5\",An appeal\n");
    lab.run(grade);

    assertThat(lab.out()).as("nothing is graded again").contains("3 of 3 are already graded");
    assertThat(Files.readString(root.resolve("r/moodle.csv")))
        .contains(
            row.formatted(18, "Bob B", 7.5, comment.replace("test", "test; +2.5 by the staff")));
    assertThat(Files.readString(root.resolve("r/html/students/Bob B_18.html")))
        .contains("An appeal", "7.5 of 15 points");
    assertThat(Files.readString(root.resolve("r/history.csv")))
        .containsPattern("Bob B_18,Bob B,,5,first grade\\R")
        .containsPattern("Bob B_18,Bob B,5,7.5,changed by hand: An appeal\\R");

    Files.writeString(root.resolve("r/changes.csv"), "submission,points,reason\nbob,2,x\n");
    assertThat(lab.run(grade)).isEqualTo(2);
    assertThat(lab.err()).contains("changes.csv:2: there is no submission or student bob");
  }

  @Test
  void studentsWhoShareASubmissionEachGetTheGrade() throws IOException {
    copy("plain", "r");
    Files.writeString(
        root.resolve("roster.csv"), "submission;name;id\nADA;Ann;1\nada;Bob;2\nbob;Cem;3\n");

    grade("--out", "r", "--roster", "roster.csv", "--format", "csv,moodle,html");

    assertThat(lab.out()).contains("4 submissions: 2 graded, 2 refused");
    assertThat(Files.readString(root.resolve("r/moodle.csv")))
        .contains("Participant 1,Ann,,Submitted for grading,15,")
        .contains("Participant 2,Bob,,Submitted for grading,15,");
    assertThat(Files.readString(root.resolve("r/html/students/ada.html"))).contains("Ann and Bob");
  }

  @Test
  void invalidCommandPrintsOneLineWithTheReason() throws IOException {
    Files.writeString(root.resolve("in/ada.zip"), "");
    assertRefused("two submissions are called ada", "--out", "r");
    Files.delete(root.resolve("in/ada.zip"));
    assertRefused("no format 'pdf'; choose from gradescope, ", "--out", "r", "--format", "pdf");
    assertRefused("no submission aad; did you mean ada?", "--out", "r", "--regrade", "aad");
    assertRefused("'3/2' is not a shard", "--out", "r", "--shard", "3/2");
    assertRefused("nope.json: no such rubric", "--out", "r", "--rubric", "nope.json");
    assertRefused("no such roster", "--out", "r", "--roster", "nope.csv");
    assertRefused("no results to compare with", "--out", "r", "--compare", "nope");
    assertRefused("in holds submissions, and the same directory is for results", "--out", "in");
    assertRefused("ada is named twice", "--out", "r", "in/ada");
    Files.writeString(root.resolve("afile"), "");
    assertRefused("afile is a file; --out names a directory", "--out", "afile");
    assertRefused("no test ZZ; did you mean A01? There are A01–A", "--out", "r", "--only", "ZZ");
    assertThat(lab.err()).hasSizeLessThan(200);
    lab.setSecret("");
    assertRefused("the secret seed is empty", "--out", "r");
    lab.setSecret(null);
    assertThat(lab.run("grade", "--out", "r")).isEqualTo(2);
    assertThat(lab.err()).contains("no submissions; name some");
    assertThat(root.resolve("r/submissions")).doesNotExist();
  }

  private void assertRefused(String reason, String... args) {
    assertThat(grade(args)).as(reason).isEqualTo(2);
    assertThat(lab.err()).startsWith("lab grade: ").contains(reason).hasLineCount(1);
  }

  /** Lines that the terminal has to wrap again are hard to read. */
  @Test
  void helpFitsATerminal() {
    for (String command : List.of("grade", "autograder")) {
      lab.run(command, "--help");
      List<String> lines = lab.out().lines().toList();
      assertThat(lines).allMatch(line -> line.length() <= 80);
      List<String> footer = lines.subList(lines.indexOf("Examples:"), lines.size());
      assertThat(footer)
          .as("a line that was broken: %s", footer)
          .noneMatch(l -> l.length() < 8 && !l.isEmpty() && !l.endsWith(".") && !l.endsWith(":"));
    }
  }

  @Test
  void nameWithACommaCanBeGradedAgain() throws IOException {
    copy("in/ada", "in/Ada, L");

    grade("--out", "r");
    assertThat(grade("--out", "r", "--regrade", "bob,Ada, L,carl")).isZero();
    assertThat(lab.out()).contains("2 of 5 are already graded");
  }

  @Test
  void folderOfSubmissionsGivenAsOneSubmissionGetsAHint() throws IOException {
    Path all = root.resolve("all");
    HandedIn.correct(all, "ada");
    HandedIn.lockHolder(all, "bob");

    assertThat(lab.run("grade", "all", "--out", "r")).isEqualTo(1);

    assertThat(lab.out()).contains("needs a look: two files", "Name it with --in");
  }
}
