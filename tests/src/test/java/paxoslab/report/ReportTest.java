package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.report.Runs.advice;
import static paxoslab.report.Runs.failed;
import static paxoslab.report.Runs.finding;
import static paxoslab.report.Runs.grading;
import static paxoslab.report.Runs.lesson;
import static paxoslab.report.Runs.notImplemented;
import static paxoslab.report.Runs.passed;
import static paxoslab.report.Runs.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.diagnose.Hints;
import paxoslab.explore.ShrinkResult;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.wire.Locations;

@Tag("slow")
class ReportTest {
  private static final Path ROOT = Path.of("/lab");
  private static final RunAgain AGAIN = new RunAgain(ROOT, ROOT, "skeleton");

  private final Report report =
      new Report(
          Palette.PLAIN,
          AGAIN,
          l -> Optional.of(ROOT.resolve("target/lab/" + l.id() + "-2.jsonl")));

  @Test
  void tellsPassedLessonsByTopicWithPoints() {
    String text =
        report.text(
            grading(passed(lesson("A01", "One proposer", 1)), passed(lesson("B01", "Rivals", 2))));

    assertThat(text)
        .isEqualTo(
            """
            All 2 tests passed.

            One proposer                                                              5 / 5
              ok    A01  Lesson A01                                                   5 / 5

            Rivals                                                                    5 / 5
              ok    B01  Lesson B01                                                   5 / 5

            Total                                              2 of 2 tests passed  10 / 10
            graded      your code
            """);
  }

  @Test
  void titleOfEveryLessonFitsWhereItFails() {
    for (LessonMethod lesson : Part.all()) {
      SeedRun run = run(lesson, 1, 1, finding("agreement", "Broken.", "PaxosPeer.java:88"));
      LessonResult failed = new LessonResult(lesson, Collections.nCopies(lesson.seeds(), run));

      assertThat(report.table(grading(failed, notImplemented(lesson)))).doesNotContain("…");
    }
  }

  @Test
  void tellsAFailureInFull() {
    String text =
        report.text(
            grading(
                failed(
                    lesson("A01", "One proposer", 1),
                    finding("agreement", "p0 says 1, p1 says 2.", "PaxosPeer.java:88"))));

    assertThat(text)
        .contains("  FAIL  A01  Lesson A01")
        .contains("1 of 2 seeds")
        .contains("  What broke      p0 says 1, p1 says 2.\n")
        .contains("  The rule        No two peers report different values as chosen")
        .contains("  Related code    PaxosPeer.java:88; the violation shows after event 1\n")
        .contains("  Shortest run    90 events (the original run; 1 of 2 seeds fails)\n")
        .contains("  Watch it        ./lab view A01 --at 1\n")
        .contains("  Debug it        ./lab replay A01 --debug\n")
        .contains("0 of 1 tests passed  0 / 5\n");
  }

  @Test
  void saysThatATestStoppedBeforeItsLastSeed() {
    LessonMethod two = lesson("A01", "One proposer", 1);
    LessonMethod five =
        new LessonMethod(
            two.id(),
            two.title(),
            two.topic(),
            1,
            5,
            5,
            false,
            List.of(3),
            0,
            two.bounds(),
            two.noted(),
            two.method(),
            null);
    Finding broken = finding("agreement", "They differ.", "P.java:8");

    assertThat(report.failure(failed(five, broken)).replaceAll("\\s+", " ")).contains("not run");
    assertThat(report.failure(failed(two, broken))).doesNotContain("others");
  }

  @Test
  void promisesNoExactReplayOfARunThatDiffersEachTime() {
    LessonMethod lesson = lesson("A01", "One proposer", 1);

    assertThat(report.failure(failed(lesson, finding("deterministic", "It differs.", "P.java:8"))))
        .contains("--debug")
        .doesNotContain("exactly this run");
  }

  @Test
  void saysHowMuchOfARunIsStoredIfThatReachedALimit() {
    LessonResult failed =
        failed(lesson("A01", "One proposer", 1), finding("run-limits", "Too long.", "P.java:8"));
    int stored = failed.told().orElseThrow().length();

    assertThat(report.text(grading(failed)).replaceAll("\\s+", " "))
        .contains("90 events (the original run", "only the first " + stored + " are stored");
  }

  @Test
  void saysWhyAnExceptionBeforeTheFirstEventHasNoTrace() {
    LessonMethod lesson = lesson("A01", "One proposer", 1);
    SeedRun run = run(lesson, 1, 0, finding("exception-escaped", "It threw.", "P.java:8"));

    assertThat(report.text(grading(new LessonResult(lesson, List.of(run)))))
        .contains("before the first event");
  }

  @Test
  void codeThatIsNotWrittenYetIsNoMistake() {
    LessonResult[] results =
        IntStream.rangeClosed(1, 24)
            .mapToObj(i -> notImplemented(lesson("A%02d".formatted(i), "One proposer", 1)))
            .toArray(LessonResult[]::new);

    assertThat(report.text(grading(results)))
        .contains("120 points in 24 tests wait for code that is not written yet. Section 7 of")
        .containsOnlyOnce("not implemented yet")
        .doesNotContain("problem 1");
  }

  @Test
  void lastScreenFitsASmallTerminalAndCutsNoMoreThanItMust() {
    String sentence =
        "is a long clause with many words that fills a line of the report; ".repeat(3);
    LessonResult[] results =
        IntStream.rangeClosed(1, 21)
            .mapToObj(i ->
                failed(
                    lesson("A%02d".formatted(i), "Topic " + i % 7, 1),
                    finding("stable", i % 5 + sentence + "End.", "P.java:" + (1 + i % 5))))
            .toArray(LessonResult[]::new);

    assertThat(fromTheHeadline(report.text(grading(results))))
        .hasSizeLessThan(23)
        .anyMatch(line -> line.matches("5  A04: p0 changed a decision \\(P.java:5\\) +20 points"))
        .noneMatch(line -> line.contains("more problem"));
    assertThat(
            report.text(
                grading(
                    IntStream.range(0, 21)
                        .mapToObj(i ->
                            failed(
                                lesson("A%02d".formatted(i), "Topic " + i % 7, 1),
                                finding("stable", sentence + "End.", "P.java:1")))
                        .toArray(LessonResult[]::new))))
        .contains("End.");
  }

  @Test
  void aLongLineIsQuotedToItsEnd() {
    String line = "boolean grant = " + "isUpToDate(candidate) && ".repeat(5) + "theCulprit;";
    CodeLines code = new CodeLines(Map.of("P.java", line));
    Report withCode = new Report(Palette.PLAIN, AGAIN, l -> Optional.empty(), Hints.FULL, code);
    LessonResult result =
        failed(lesson("A01", "T", 1), finding("stable", "Broken.", "P.java:1").proved());

    for (String text : List.of(withCode.failure(result), withCode.everything(grading(result)))) {
      assertThat(text).contains("boolean grant", "theCulprit;");
      assertThat(text.lines()).allMatch(row -> row.length() <= 80);
    }
  }

  @Test
  void beginsWithTheMistakeThatCostsMost() {
    CodeLines code = new CodeLines(Map.of("P.java", "first\n\n  return promised;\n"));
    Report withCode = new Report(Palette.PLAIN, AGAIN, l -> Optional.empty(), Hints.FULL, code);

    assertThat(
            withCode.text(
                grading(
                    failed(lesson("A01", "T", 1), finding("agreement", "It is so.", "P.java:1")),
                    failed(lesson("A02", "T", 1), finding("stable", "in 2", "P.go, P.java:3")),
                    failed(lesson("A03", "T", 1), finding("stable", "in 3", "P.go, P.java:3")))))
        .isEqualTo(
            """
            T                                                                        0 / 15
              FAIL  A01  Lesson A01                                     problem 2     0 / 5
              FAIL  A02  Lesson A02                                     problem 1     0 / 5
              FAIL  A03  Lesson A03                                     problem 1     0 / 5

            2 problems cost 15 of 15 points in 3 tests. Begin with the first.

            1  A02: p0 changed a decision
               in 2
               Related code: P.java:3  return promised;
               10 points, 2 tests                                         more: ./lab why 1

            2  A01: Two values were reported as chosen
               It is so.
               Related code: P.java:1  first
               5 points, 1 test                                           more: ./lab why 2

            Total                                               0 of 3 tests passed  0 / 15
            Unsafe: a run violates the rule "agreement" (and 1 more safety rule).
            graded      your code
            """);
  }

  @Test
  void limitInATotalOfSeveralLabsNamesTheUnsafeLab() {
    LessonResult unsafe =
        failed(lesson("K01", "One client", 2), finding("agreement", "two values", "P.java:1"));
    Grading grading =
        grading(passed(lesson("A01", "One proposer", 1)), unsafe)
            .withUnsafeLimits(
                test -> new Grading.LabLimit(test.id().equals("A01") ? "Part A" : "Part B", 70));

    assertThat(report.total("Total", grading)).contains("Part B").doesNotContain("Part A");
  }

  @Test
  void aCauseAndWhatFollowsFromItAreOneMistake() {
    Finding cause = finding("exception-escaped", "the cause", "P.java:1");
    Finding effect = late("decides-after-heal", "late", null, cause.ruleId());

    assertThat(
            report.text(
                grading(
                    failed(lesson("A01", "T", 1), effect),
                    failed(lesson("A02", "T", 1), effect),
                    failed(lesson("A03", "T", 1), cause))))
        .contains("1 problem costs 15 of 15 points in 3 tests", "\n1  A03: the cause\n");
  }

  @Test
  void whatIsLateForOneCauseIsOneMistake() {
    Finding decision =
        late("decides-after-heal", "no decision", "P.java:7", "refuses-fresh-ballot");
    Finding min = late("min-progress", "min() is late", null, "refuses-fresh-ballot");
    Finding unsent = late("min-progress", "min() is late, too", null, "done-unsent");
    assertThat(
            report.text(
                grading(
                    failed(lesson("A01", "T", 1), decision),
                    failed(lesson("A02", "T", 1), min),
                    failed(lesson("A03", "T", 1), unsent))))
        .contains("2 problems cost 15 of 15 points in 3 tests")
        .contains("10 points, 2 tests");
  }

  private static Finding late(String rule, String text, @Nullable String where, String cause) {
    return new Finding(
            ViolatedRule.withId(rule), Severity.BOUND, 1, 0, text, List.of(), Locations.of(where))
        .because(cause == null ? null : ViolationCause.withId(cause));
  }

  @Test
  void takesAListOfPeersForTheSameMistakeHoweverLongItIs() {
    String three = "min() is 0 at p0, p1, p2 and should be 1";
    String one = "min() is 0 at p4 and should be 3";

    assertThat(
            report.text(
                grading(
                    failed(lesson("F01", "Forgetting", 1), finding("min-progress", three, null)),
                    failed(lesson("F02", "Forgetting", 1), finding("min-progress", one, null)))))
        .contains("1 problem costs 10 of 10 points in 2 tests.\n");
  }

  @Test
  void aBreachWithoutALineBelongsToTheMistakeThatBrokeTheSameRule() {
    assertThat(
            report.text(
                grading(
                    failed(lesson("A01", "T", 1), finding("max-law", "should be 1", null)),
                    failed(lesson("A02", "T", 1), finding("max-law", "p0 answers 1", "P.java:1")))))
        .contains("1 problem costs 10 of 10 points in 2 tests.\n");
  }

  @Test
  void theFirstMistakesAreToldInFullAndTheRestInALineEach() {
    List<LessonResult> results = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      for (int lesson = 1; lesson <= 6 - i; lesson++) {
        results.add(
            failed(
                lesson("%c%02d".formatted('A' + i, lesson), i < 3 ? "One" : "Two", 1),
                finding("agreement", "bug " + i, "P.java:" + i)));
      }
    }

    assertThat(report.text(grading(results.toArray(LessonResult[]::new))))
        .endsWith(
            """

            3  D01: bug 3                                                         15 points
            4  E01: bug 4                                                         10 points
            5  F01: bug 5                                                          5 points

            Total                                              0 of 15 tests passed  0 / 75
            Unsafe: a run violates the rule "agreement".
            graded      your code
            """);
    assertThat(report.text(grading(results.toArray(LessonResult[]::new))))
        .containsPattern("One .* 45 +25 +20 +\\. +\\.\\n")
        .containsPattern("Two .* 30 +\\. +\\. +15 +15\\n");
  }

  @Test
  void whatDoesNotFitTheLastScreenIsCounted() {
    LessonResult[] results =
        IntStream.range(10, 50)
            .mapToObj(i ->
                failed(
                    lesson("A" + i, "Topic " + i % 7, 1),
                    finding("stable", "bug " + i, "P.java:" + i)))
            .toArray(LessonResult[]::new);

    String text = report.text(grading(results));

    assertThat(fromTheHeadline(text)).hasSizeBetween(18, 22);
    assertThat(text).containsPattern("\\n\\d+ more problems, \\d+ points: ./lab why\\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"state-lost", "state-unstored"})
  void lostStateExplainsEachRuleThatItsAcceptorBreaks(String cause) {
    Finding lost =
        finding("promise-kept", "It lost that.", "P.java:9")
            .because(cause == null ? null : ViolationCause.withId(cause));
    Finding unsearched = finding("promise-rises", "A long run.", "P.java:1");

    assertThat(
            report.text(
                grading(
                    failed(lesson("A01", "T", 1), lost),
                    failed(lesson("A02", "T", 1), unsearched))))
        .contains("1 problem costs 10 of 10 points in 2 tests.");
  }

  @ParameterizedTest
  @CsvSource({
    "kv-linearizable, write-misapplied, S.java:3, kv-linearizable, write-lost, S.java:9",
    "kv-linearizable, local-read, S.java:7, kv-linearizable, answered-early, S.java:7",
    "decides-after-heal, refuses-itself, P.java:4, decides-after-heal, gave-up, P.java:4"
  })
  void oneMistakeMayHaveSeveralCausesInDifferentRuns(
      String rule, String cause, String line, String other, String otherCause, String otherLine) {
    assertThat(
            report.text(
                grading(
                    failed(
                        lesson("A01", "T", 1),
                        finding(rule, "one", line)
                            .because(cause == null ? null : ViolationCause.withId(cause))),
                    failed(
                        lesson("A02", "T", 1),
                        finding(other, "another", otherLine)
                            .because(
                                otherCause == null ? null : ViolationCause.withId(otherCause))))))
        .contains("1 problem costs 10 of 10 points in 2 tests.");
  }

  @Test
  void mistakesOfEarlierTopicsComeFirst() {
    assertThat(
            report.text(
                grading(
                    failed(lesson("B01", "Rivals", 1), finding("stable", "early", "P.java:1")),
                    failed(
                        lesson("F01", "Forgetting", 1), finding("agreement", "late", "P.java:2")),
                    failed(
                        lesson("F02", "Forgetting", 1), finding("agreement", "late", "P.java:2")))))
        .contains(
            "\n1  B01: p0 changed a decision\n   early\n",
            "\n2  F01: Two values were reported as chosen\n   late\n");
  }

  @Test
  void tellsAdviceApartAndLeavesThePointsAlone() {
    LessonMethod lesson = lesson("A01", "One proposer", 1);
    LessonResult advised =
        new LessonResult(
            lesson,
            List.of(
                run(lesson, 1, 10, advice("ballot-unique", "p0 and p1 share ballot 1.")),
                run(lesson, 2, 10, advice("ballot-unique", "p0 and p2 share ballot 1."))));

    assertThat(report.text(grading(advised)))
        .contains("  ok    A01")
        .contains(
            """

            Warnings, which cost no points
              p0 and p1 share ballot 1. (PaxosPeer.java:7)
                Different proposers choose their ballots from disjoint sets of numbers.
                (handout §4.1)
                ballot-unique
            """)
        .contains("5 / 5\n");
  }

  @Test
  void everyReportNamesItsSolution() {
    LessonMethod lesson = lesson("A01", "One proposer", 1);
    LessonResult other = passed(lesson("A02", "One proposer", 1));
    RunAgain ada = new RunAgain(AGAIN.root(), AGAIN.directory(), "ada.zip");
    Report onAda = new Report(Palette.PLAIN, ada, any -> Optional.empty());

    for (LessonResult result :
        List.of(passed(lesson), failed(lesson, finding("agreement", "Broken.", "P.java:1")))) {
      assertThat(onAda.text(grading(result))).endsWith(" ada.zip\n");
      assertThat(onAda.text(grading(result, other))).endsWith(" ada.zip\n");
    }
  }

  @Test
  void adviceThatAFailureNamesAsItsCauseCostsSomething() {
    LessonMethod lesson = lesson("A01", "One proposer", 1);
    Finding advice = advice("refuses-fresh-ballot", "p0 refuses prepare 5.");
    Finding late =
        new Finding(
                ViolatedRule.withId("decides-after-heal"),
                Severity.BOUND,
                1,
                0,
                "It is late.",
                List.of(),
                null)
            .causedBy(advice);
    LessonResult failed = new LessonResult(lesson, List.of(run(lesson, 1, 10, advice, late)));

    assertThat(report.text(grading(failed))).contains("It is late.").doesNotContain("Noticed");
  }

  @Test
  void theFirstScreenFitsIntoEightyColumnsHoweverLongSentencesAre() {
    String words = "a sentence that goes on ".repeat(14).strip();
    List<LessonResult> results = new ArrayList<>();
    for (int i = 10; i < 51; i++) {
      LessonMethod lesson = lesson("B" + i, "Rivals", 1);
      Finding broken = finding("agreement", i + " " + words, "P.java:" + Math.min(i, 14));
      Finding advice = advice("ballot-unique", "Besides, " + words);
      results.add(new LessonResult(lesson, List.of(run(lesson, 1, 10, advice, broken))));
    }

    Grading grading = grading(results.toArray(LessonResult[]::new));

    assertThat(report.text(grading).lines()).allMatch(line -> line.length() <= 80);
    assertThat(report.everything(grading))
        .contains("ballot-unique, seen in B10 B11 B12 B13 B14 B15 B16 B17 B18 B19 and 31 more\n");
  }

  @Test
  void lessonsThatFailedAlikeAreNamedInTheirOrder() {
    // The long runs of A01 and A03 look alike, and the short one of A01 is as A02's.
    LessonResult first = failed(lesson("A01", "T", 1), finding("agreement", "long", null));
    SeedRun shortest = run(first.lesson(), 2, 3, finding("agreement", "short", null));

    assertThat(
            report.steps(
                grading(
                    new LessonResult(
                        first.lesson(), first.runs(), new ShrinkResult(shortest.trace(), 1, true)),
                    failed(lesson("A02", "T", 1), finding("agreement", "short", null)),
                    failed(lesson("A03", "T", 1), finding("agreement", "long", null)))))
        .containsOnlyKeys("A01 A02 A03");
  }

  @Test
  void aLongTopicWidensItsColumn() {
    List<LessonResult> results = new ArrayList<>();
    for (int i = 10; i < 30; i++) {
      results.add(
          passed(lesson("Y" + i, i % 2 == 0 ? "Locks" : "Locks that expire by themselves", 1)));
    }

    assertThat(report.table(new Grading("skeleton", "abc", results)))
        .contains(
            """
            Locks                            10 of  10      50 /  50
            Locks that expire by themselves  10 of  10      50 /  50
            """);
  }

  @Test
  void theTableFitsIntoEightyColumns() {
    LessonMethod longest = lesson("A01", "A title that goes on ".repeat(9), "T", 1, 10);

    String table =
        report.table(
            grading(passed(longest), failed(longest, finding("agreement", "x", "P.java:1"))));

    assertThat(table.lines()).allMatch(line -> line.length() <= 80, table);
  }

  @Test
  void coloursOnlyWhereTheyAreWanted() {
    Grading grading = grading(passed(lesson("A01", "One proposer", 1)));
    Report coloured = new Report(new Palette(true), AGAIN, l -> Optional.empty());

    assertThat(report.text(grading)).doesNotContain("\033");
    assertThat(coloured.text(grading)).contains("\033[32mok  \033[0m");
  }

  @Test
  void namesCommandsThatWorkFromWhereTheUserIs() {
    RunAgain elsewhere = new RunAgain(Path.of("/my lab"), Path.of("/home"), "skeleton");
    RunAgain submission = new RunAgain(ROOT, ROOT, "ada.zip");
    Path trace = Path.of("/my lab/target/lab/A01-2.jsonl");

    assertThat(elsewhere.watch(elsewhere.name(trace), 7))
        .isEqualTo(
            "./lab view \"%s\" --at 7"
                .formatted(trace.toAbsolutePath().toString().replace('\\', '/')));
    assertThat(elsewhere.debug(elsewhere.name(trace)).get(0))
        .endsWith("/my lab/target/lab/A01-2.jsonl\" --debug");
    assertThat(submission.debug(submission.name(ROOT.resolve("t.jsonl"))).get(0))
        .isEqualTo("./lab replay t.jsonl --solution ada.zip --debug");
    assertThat(
            new RunAgain(ROOT, ROOT, "Bo's $(id)").replay(submission.name(ROOT.resolve("t.jsonl"))))
        .as("a shell takes the name as it is")
        .isEqualTo("./lab replay t.jsonl --solution " + Shell.ofProcess().path("Bo's $(id)"));
    RunAgain onOthers = new RunAgain(ROOT, ROOT, "skeleton").onPeersOf("reference");
    assertThat(onOthers.debug(submission.name(ROOT.resolve("t.jsonl"))).get(0))
        .isEqualTo("./lab replay t.jsonl --solution skeleton --base reference --debug");
  }

  private static List<String> fromTheHeadline(String report) {
    return report.lines().dropWhile(line -> !line.contains("problems cost")).toList();
  }
}
