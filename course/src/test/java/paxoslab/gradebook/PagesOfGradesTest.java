package paxoslab.gradebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.course.DateNotes;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.diagnose.Hints;
import paxoslab.graded.GradedSuite;

class PagesOfGradesTest {
  /** Windows forbids quotes and angle brackets in a file name. */
  private static final String NAME = OS.WINDOWS.isCurrentOs() ? "ada & b" : "ada & \"<b>\"";

  @TempDir private Path root;
  private ResultFolder results;

  @BeforeEach
  void attachments() throws IOException {
    results = new ResultFolder(root);
    Files.createDirectories(results.folderOf(NAME));
    Files.writeString(results.folderOf(NAME).resolve("B05-2.jsonl.gz"), "a run");
    Files.writeString(results.folderOf(NAME).resolve("B05-2.svg"), "<svg/>");
    Files.writeString(results.folderOf(NAME).resolve("B05-2.html"), "<ol>STORY</ol>");
  }

  private void write(Hints hints, Instant now, boolean published) throws IOException {
    CourseRubric rubric = Graded.rubric(hints);
    List<Grade> grades =
        List.of(
            Graded.grade(Graded.result(NAME), rubric, null),
            Graded.grade(Graded.refused("bob"), rubric, null));
    new Gradebook(
            results,
            rubric,
            now,
            published,
            rubric.closingTime(List.of()),
            List.of(),
            MoodleGroups.NONE,
            _ -> false)
        .write(Set.of(ExportFormat.HTML), grades, Set.of());
  }

  private String page(String folder, String name) throws IOException {
    return Files.readString(root.resolve("html").resolve(folder).resolve(name + ".html"));
  }

  private static Instant before() {
    return Graded.DUE.minusSeconds(1);
  }

  @Test
  void staffIndexShowsNoScoreForAPartnerWhoseGradeIsOpen() {
    CourseRubric rubric = Graded.rubric(Hints.FULL);
    Grade punctual = Graded.grade(Graded.result("team"), rubric, null);
    Grade held = punctual.withHolds(List.of(new Hold(Hold.Reason.NO_DEADLINE)));

    assertThat(new StaffIndex(rubric, List.of(punctual, held)).page()).contains("5 or open / 20");
  }

  @Test
  void hostileStringsAreEscaped() throws IOException {
    write(Hints.FULL, before(), false);

    for (String page :
        List.of(
            page("students", NAME),
            page("staff", NAME),
            page("students", "bob"),
            Files.readString(root.resolve("html/index.html")))) {
      assertThat(page).doesNotContain("<script", "<b>", "\u202E", "\u0007");
      assertThat(page).doesNotContainPattern("(?i)(src|href)=\"(?!data:|#|staff/)");
      assertThat(page).contains("default-src 'none'");
    }
    assertThat(page("students", NAME)).contains("&lt;script&gt;alert(1)&lt;/script&gt;");
  }

  @Test
  void studentSeesNoSecretPartBeforeTheDueDate() throws IOException {
    write(Hints.FULL, before(), false);

    assertThat(page("students", NAME))
        .contains("More is shown after Wednesday 7 October 2026, 00:00 (Europe/Berlin)")
        .contains("<h1>2 of 12 points</h1>", "1 problem costs 10 of 12 points in 2 tests.")
        .contains("maximum is 20")
        .doesNotContain("HIDDEN-TEXT", "secret seeds", "of 20 points", "2 problems", "mistake-2");
    assertThat(page("staff", NAME))
        .contains("HIDDEN-TEXT", "<h1>5 of 20 points</h1>")
        .doesNotContain("maximum is");
  }

  /** This holds for every audience, and with hidden, late or skipped tests. */
  @Test
  void pointsAddUpAndEachFailedTestLinksToItsBug() throws IOException {
    CourseRubric rubric = Graded.rubric(Hints.FULL);
    Instant late = Graded.DUE.plus(Duration.ofHours(30));
    List<Grade> grades =
        List.of(
            Graded.grade(Graded.result(NAME), rubric, late),
            Graded.grade(Graded.outOfTime("zoe"), rubric, null),
            Graded.grade(Graded.refused("bob"), rubric, late));
    new Gradebook(
            results,
            rubric,
            before(),
            false,
            rubric.closingTime(List.of()),
            List.of(),
            MoodleGroups.NONE,
            _ -> false)
        .write(Set.of(ExportFormat.HTML), grades, Set.of());

    for (String name : List.of(NAME, "zoe", "bob")) {
      for (String page : List.of(page("students", name), page("staff", name))) {
        requireSum(page);
        Matcher link = Pattern.compile("href=\"#(mistake-\\d+)\"").matcher(page);
        while (link.find()) {
          assertThat(page).containsOnlyOnce("id=\"" + link.group(1) + "\"");
        }
        assertThat(page.lines().filter(line -> line.matches("<tr><td>.*>0 / \\d+</td></tr>")))
            .isNotEmpty()
            .allMatch(line -> line.contains("#mistake-") || line.contains("not run"));
      }
    }
    assertThat(page("students", NAME))
        .containsSubsequence(
            "All 3 tests",
            "Points from the tests",
            "2 days late",
            "handed in Saturday 3 October 2026, 06:00 (Europe/Berlin)",
            "2 days, at 10% a day: 20% of 2 is 0.4.",
            "Your points");
  }

  /** The first row, less all others, is the last; a sum on the way is that of the rows above it. */
  private static void requireSum(String page) {
    String table = page.substring(page.indexOf("<table class=\"adds\">"), page.indexOf("</table>"));
    Matcher cell = Pattern.compile("<td class=\"points\">(−&nbsp;)?([\\d.]+)</td>").matcher(table);
    assertThat(cell.find()).isTrue();
    BigDecimal left = new BigDecimal(cell.group(2));
    int sums = 0;
    while (cell.find()) {
      BigDecimal points = new BigDecimal(cell.group(2));
      if (cell.group(1) == null) {
        assertThat(points).isEqualByComparingTo(left);
        sums++;
      } else {
        left = left.subtract(points);
      }
    }
    assertThat(sums).isPositive();
  }

  /** The bug still costs its points, and the hidden test isn't mentioned. */
  @Test
  void testsThatShareAHiddenTestsBugAreGroupedAsOneBug() throws IOException {
    Path file = root.resolve("rubric.json");
    Files.writeString(file, "{\"lessons\": [{\"id\": \"B05\", \"visibility\": \"hidden\"}]}");
    CourseRubric rubric =
        CourseRubric.read(
            file,
            /* lab= */ "",
            GradedSuite.lessons(),
            GradedSuite.lessons(),
            ProjectRoot.ofProcess());
    new Gradebook(results, rubric, before(), false, null, List.of(), MoodleGroups.NONE, _ -> false)
        .write(
            Set.of(ExportFormat.HTML),
            List.of(Graded.grade(Graded.alike(NAME), rubric, null)),
            Set.of());

    assertThat(page("students", NAME))
        .contains("1 problem costs 10 of 10 points in 2 tests.", "It failed B06, B07.")
        .contains("To run it: <code>./lab test --only B06 --seed 2</code>")
        .doesNotContain("HIDDEN-TEXT", "B05");
  }

  /**
   * Submissions up to five days late still earn points, so the seeds must stay secret until then.
   */
  @Test
  void studentSeesSecretPartsOnceNobodyCanHandInOrTheyArePublished() throws IOException {
    write(Hints.FULL, Graded.DUE.plus(Duration.ofDays(5)), false);
    assertThat(page("students", NAME)).doesNotContain("HIDDEN-TEXT");

    write(Hints.FULL, Graded.DUE.plus(Duration.ofDays(5)).plusSeconds(1), false);
    assertThat(page("students", NAME)).contains("HIDDEN-TEXT").doesNotContain("More is shown");

    write(Hints.FULL, before(), true);
    assertThat(page("students", NAME)).contains("HIDDEN-TEXT");
  }

  @Test
  void traceAndDiagramAreEmbeddedInThePage() throws IOException {
    write(Hints.FULL, before(), false);

    assertThat(page("students", NAME))
        .contains("download=\"B05-2.jsonl.gz\" href=\"data:application/gzip;base64,YSBydW4=\"")
        .contains("src=\"data:image/svg+xml;base64,PHN2Zy8+\"")
        .contains("./lab view B05-2.jsonl.gz")
        .doesNotContain("./lab replay B05-2.jsonl.gz --solution SUBMISSION");
    assertThat(page("staff", NAME))
        .contains(
            "./lab replay B05-2.jsonl.gz --solution SUBMISSION",
            "./lab vars B05-2.jsonl.gz --solution SUBMISSION");
  }

  @Test
  void studentGetsNoCommandThatNeedsAHiddenTest() throws IOException {
    CourseRubric allHidden = Graded.rubric(Hints.FULL).forTests(List.of());
    Grade grade = Grade.of(Graded.result(NAME), Student.of(NAME), allHidden, List.of());
    Audience students = Audience.forStudents(before(), /* published= */ true, /* closes= */ null);

    assertThat(
            new StudentPage(allHidden, students, new ResultFolder(Path.of("none")))
                .render(List.of(grade)))
        .contains("Bug 1")
        .doesNotContain("./lab test", "./lab replay", "./lab vars");
  }

  /**
   * Results from earlier releases, or from a grader without the visualizer, have no step-by-step
   * explanation.
   */
  @Test
  void bugReportBeginsWithItsExplanationIfThereIsOne() throws IOException {
    write(Hints.FULL, before(), false);
    assertThat(page("students", NAME))
        .containsSubsequence("mistake-1", "<ol>STORY</ol>", "The whole run", "FULL-BLOCK");

    Files.delete(results.folderOf(NAME).resolve("B05-2.html"));
    write(Hints.FULL, before(), false);
    assertThat(page("students", NAME)).contains("FULL-BLOCK").doesNotContain("The whole run");
  }

  @Test
  void onlyStaffPagesDescribeTheSandbox() throws IOException {
    write(Hints.FULL, before(), false);

    assertThat(page("students", NAME)).doesNotContain("SANDBOXED");
    assertThat(page("staff", NAME)).contains("NOT SANDBOXED");
  }

  @Test
  void pagesSayWhichPartWasGradedAndOnWhosePeers() throws IOException {
    write(Hints.FULL, before(), false);

    assertThat(page("students", NAME)).contains("Part A (Paxos) was graded.");
    assertThat(page("students", "bob"))
        .contains("Part B (the store) was graded on the reference Paxos");
  }

  @Test
  void hintLevelLimitsTheDetailsOnAStudentsPage() throws IOException {
    write(Hints.RULE, before(), false);
    assertThat(page("students", NAME))
        .contains("RULE-BLOCK", "Having promised n, an acceptor accepts nothing below n.")
        .doesNotContain("FULL-BLOCK", "image/svg", "STORY");

    write(Hints.NONE, before(), false);
    assertThat(page("students", NAME))
        .contains("NONE-BLOCK")
        .doesNotContain("RULE-BLOCK", "Having promised", "application/gzip", "PaxosPeer.java:88");
    assertThat(page("staff", NAME)).contains("FULL-BLOCK", "image/svg", "STORY");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a file name with angle brackets")
  void indexShowsWhoViolatedWhichRule() throws IOException {
    write(Hints.FULL, before(), false);
    String index = Files.readString(root.resolve("html/index.html"));

    String link =
        "<a href=\"staff/ada%20%26%20%22%3Cb%3E%22.html\">ada &amp; &quot;&lt;b&gt;&quot;</a>";
    assertThat(index).containsSubsequence("Violated rules", "promise-kept", link);
    assertThat(index).containsSubsequence("Hardest tests", "B05", "1 of 1");
    assertThat(index).containsSubsequence("Not graded in full", "bob", "could not be used");
    assertThat(index).contains("<p>2 submissions · median");
  }

  @Test
  void unverifiableViolationIsMarkedAsAttested() throws IOException {
    CourseRubric rubric = Graded.rubric(Hints.FULL);
    List<Grade> grades = List.of(Graded.grade(Graded.attested("eve"), rubric, null));
    new Gradebook(results, rubric, before(), false, null, List.of(), MoodleGroups.NONE, _ -> false)
        .write(Set.of(ExportFormat.HTML), grades, Set.of());

    for (String page : List.of(page("students", "eve"), page("staff", "eve"))) {
      assertThat(page).containsSubsequence("id=\"mistake-1\"", "the grader can't verify it");
      assertThat(page).containsOnlyOnce("the grader can't verify it");
      assertThat(page).containsSubsequence("<td>F14</td>", "<em>attested</em>");
      assertThat(page).containsOnlyOnce("<em>attested</em>");
      assertThat(page).contains("these 4 points can't be verified from messages");
    }
    assertThat(Files.readString(root.resolve("html/index.html")))
        .containsSubsequence("values-released", "<em>attested</em>")
        .containsOnlyOnce("<em>attested</em>");
  }

  @Test
  void pagesOfRemovedSubmissionsAreDeleted() throws IOException {
    new ExportFiles(results).writeFolder("html", Map.of("students/zoe.html", new byte[1]));
    Path stale = root.resolve("html/students/zoe.html");

    write(Hints.FULL, before(), false);

    assertThat(stale).doesNotExist();
  }

  @Test
  void membersOfAGroupReadTheirOwnPoints() throws IOException {
    CourseRubric rubric = Graded.rubric(Hints.FULL);
    List<Grade> grades = new ArrayList<>();
    for (int free : List.of(1, 0)) {
      Student student =
          Student.undated(NAME, "Free " + free, "", "", "", "", "")
              .withDetails(Graded.DUE.plusSeconds(9), null, free, "", DateNotes.NONE);
      grades.add(Grade.of(Graded.result(NAME), student, rubric, List.of()));
    }
    new Gradebook(results, rubric, before(), true, null, List.of(), MoodleGroups.NONE, _ -> false)
        .write(Set.of(ExportFormat.HTML), grades, Set.of());

    assertThat(page("students/" + NAME, "Free 0"))
        .contains("<h1>4.5 of 20")
        .doesNotContain("Free 1");
    assertThat(page("students/" + NAME, "Free 1")).contains("<h1>5 of 20").doesNotContain("Free 0");
    assertThat(page("students", NAME)).contains("<h1>5 of 20").doesNotContain("day late", ">4.5");
    assertThat(page("staff", NAME))
        .contains("<h1>5 or 4.5 of 20 points</h1>")
        .containsSubsequence(
            "Free 1</th><td class=\"points\">5<", "Free 0</th><td class=\"points\">4.5<");
    assertThat(root.resolve("html/index.html")).content().contains("5 or 4.5 / 20");
  }

  /** A file that can't be written stands for a disk that is full. */
  @Test
  void pagesThatCannotAllBeWrittenLeaveTheOldOnesAndNoOthers() throws IOException {
    write(Hints.FULL, before(), false);
    Map<String, byte[]> pages = new TreeMap<>(Map.of("a", new byte[1], "a/b", new byte[1]));

    assertThatThrownBy(() -> new ExportFiles(results).writeFolder("html", pages))
        .isInstanceOf(IOException.class);
    assertThat(root.resolve("html/index.html")).exists();
    assertThat(root.resolve("html/a")).doesNotExist();
    assertThat(root.resolve(".written")).isDirectoryNotContaining("glob:**.partial");
  }

  @Test
  void medianHasEachFinalScoreOfATeamOnce() throws IOException {
    CourseRubric rubric = Graded.rubric(Hints.FULL);
    Grade plain = Graded.grade(Graded.result(NAME), rubric, null);
    Grade open = plain.withHolds(List.of(new Hold(Hold.Reason.NO_TIME)));
    Grade raised =
        Grade.of(
            plain.result(),
            plain.student(),
            rubric,
            List.of(new PointChange(BigDecimal.TEN, "appeal", "")));

    assertThat(Grade.median(List.of(open, plain, plain, raised))).contains("10 of 20 points");
  }

  /** The maximums are 15, 4 and 2, so the points aren't comparable. */
  @Test
  void medianIsAPercentageIfTheMaximumsDiffer() throws IOException {
    CourseRubric rubric = Graded.rubric(Hints.FULL);
    Grade some = Graded.grade(Graded.result(NAME), rubric, null);
    Grade other = Graded.grade(Graded.attested("eve"), rubric, null);
    assertThat(Grade.median(List.of(some))).contains("5 of 20 points");
    assertThat(Grade.median(List.of(some, other))).contains("12.5 % of the possible points");
    new Gradebook(results, rubric, before(), false, null, List.of(), MoodleGroups.NONE, _ -> false)
        .write(Set.of(ExportFormat.HTML), List.of(some, other), Set.of());
    assertThat(Files.readString(root.resolve("html/index.html")))
        .contains("median 12.5 % of the possible points");
  }

  @Test
  void topicHasItsTitleOrElseItsKey() throws IOException {
    write(Hints.FULL, before(), false);

    assertThat(page("staff", NAME))
        .contains("Competing proposers", "One proposer")
        .doesNotContain("Rivals");
  }
}
