package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.check.store.OperationProgress;
import paxoslab.check.store.OperationProgress.Stage;
import paxoslab.check.store.StoreOperationIndex;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Hints;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.history.ClientOperation;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.StoreRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/** Puts one bug into a student's store on a Paxos with a disk, and checks the report's facts. */
@Tag("slow")
class LeadingFactTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final String OVERWRITES = "case APPEND -> data.put(op.key(), op.value());";
  private static final String APPENDS =
      "case APPEND -> data.merge(op.key(), op.value(), String::concat);";

  private final Map<String, String> sources =
      new TreeMap<>(
          Assignment.of("B", ROOT)
              .sources(
                  ROOT.resolve("tests/src/test/buggy/b-append-overwrites-on-disk").toString(), ROOT)
              .files());

  LeadingFactTest() {
    edit(OVERWRITES, APPENDS);
  }

  @Test
  void wrongResultHasItsExpectedValueAndLineOnAPaxosWithADisk() {
    edit(APPENDS, OVERWRITES);

    Finding finding = problem("B", "K01").finding();

    assertThat(finding.facts().expected()).containsExactly("\"xy\"");
    assertThat(finding.text()).startsWith("c0's get(a) returned \"y\", expected \"xy\"");
    assertThat(code(finding)).isEqualTo(OVERWRITES);
  }

  @Test
  void safetyViolationThatATestOnlyNotesLeadsTheStallThatFollowsIt() {
    edit("Arrays.stream(dones).min()", "Arrays.stream(dones).max()");

    Finding finding = problem("B", "N02").finding();

    assertThat(finding.isStall()).isTrue();
    assertThat(finding.causingRule()).map(RuleEntry::id).hasValue("min-bound");
    assertThat(finding.text()).matches("s\\d returns min.*");
    assertThat(code(finding)).contains("max()");
  }

  @Test
  void ignoredEmptyPutMakesTheEmptyStringTheExpectedValue() {
    edit(
        "case PUT -> data.put(op.key(), op.value());",
        "case PUT -> data.put(op.value().isEmpty() ? \"?\" : op.key(), op.value());");

    assertThat(problem("B", "K01").finding().facts().expected()).containsExactly("\"\"");
  }

  @Test
  void logShowsTheChosenValueInsteadOfTheRequest() {
    edit("new Op(Kind.APPEND,", "new Op(Kind.PUT,");

    assertThat(rows(problem("B", "K01"), "instance .*"))
        .anyMatch(row -> row.contains("PUT, \"a\", \"y\""))
        .noneMatch(row -> row.contains("append"));
  }

  @Test
  void repeatedPutIsBlamedAndTheLogShowsTheWriteThatItUndid() {
    edit("l.id() >= op.id()) return;", "l.id() == op.id()) return;");
    edit("l.id() >= op.id()) return l.id() == op.id() ? l : null;", "l.id() == op.id()) return l;");

    Mistake problem = shortenedProblem("B", "M04");

    assertThat(problem.finding().cause()).isEqualTo(Cause.APPLIED_AGAIN);
    assertThat(rows(problem, "instance .*"))
        .anyMatch(row -> row.endsWith("again"))
        .anyMatch(row -> row.contains(problem.finding().facts().expected().getFirst()));
  }

  @Test
  void putThatIsRetriedWithANewOpIdBlamesTheClient() {
    edit(
        "Optional<PutReply> r = env.call(servers.get(cur), args)",
        "Optional<PutReply> r = env.call(servers.get(cur), new PutArgs(key, value, clientId, ++opId))");

    Finding finding = shortenedProblem("B", "M04").finding();

    assertThat(finding.cause()).isEqualTo(Cause.RENUMBERED);
    assertThat(code(finding)).contains("++opId");
  }

  @Test
  void explanationWithSeveralOperationsFitsItsLinesAndKeepsTheRepeatedWrite() {
    edit("l.id() >= op.id()) return;", "l.id() == op.id()) return;");
    edit("l.id() >= op.id()) return l.id() == op.id() ? l : null;", "l.id() == op.id()) return l;");

    Mistake problem = shortenedProblem("B", "M04");

    assertThat(fullText(problem).lines()).hasSizeLessThan(Explanation.MAX_LINES);
    assertThat(rows(problem, " *\\d+ +chosen in instances .*")).hasSize(1);
  }

  @Test
  void instanceThatTwoHandlersAdvancePastIsShownByTheCallsOfDone() {
    edit("Status s = paxos.status(next);", "int seq = next;\n Status s = paxos.status(seq);");
    edit("paxos.done(next);", "env.sleep(Duration.ofMillis(1));\n paxos.done(seq);");

    assertThat(problem("B", "L03").finding().text())
        .containsPattern("done\\(\\d+\\) twice.* instance \\d+");
  }

  @Test
  void valueThatLacksASkippedInstanceIsNotBlamedOnTheNextWrite() {
    FaultFile fault =
        FaultFile.read(
            ROOT.resolve("reference-solution/src/faults/store-idle-server-skips-hole.fault"));
    sources.clear();
    sources.putAll(
        fault.apply(
            FaultTrial.student(Assignment.of("B", ROOT).sources("reference", ROOT).files())));

    assertThat(shortenedProblem("B", "N04").finding().cause()).isNotEqualTo(Cause.WRITE_MISAPPLIED);
  }

  @Test
  void stallAfterAPrematureDoneIsBlamedOnThatCall() {
    edit("paxos.done(next);", "paxos.done(next + 1);");

    Finding finding = problem("B", "K02").finding();

    assertThat(finding.cause()).isEqualTo(Cause.SERVER_DONE_EARLY);
    assertThat(finding.text()).startsWith("s0 called done(1)");
    assertThat(code(finding)).isEqualTo("paxos.done(next + 1);");
  }

  @Test
  void stallBeginsWithHowOftenTheOperationWasChosen() {
    edit("last.put(op.client(),", "last.put(op.key(),");
    edit("ms = 5;\n      }", "ms = 100;\n      }");

    Mistake problem = problem("B", "K01");

    int times = progress(problem).decisions().size();
    assertThat(times).isGreaterThan(20);
    assertThat(problem.finding().text()).startsWith("c0's get(a) was chosen " + times + " times");
  }

  @Test
  void longStallsOfLaterTestsJoinTheFirstProblemWithoutASearch() {
    edit("last.put(op.client(),", "last.put(op.key(),");

    Grading grading =
        grader().score(tests("B", "M02", "M03", "M04", "M09"), GradingListener.SILENT);

    assertThat(grading.results())
        .map(result -> result.firstFailure().flatMap(SeedRun::failure).orElseThrow())
        .allMatch(stall -> stall.violates(StoreRules.KV_PROGRESS))
        .map(stall -> stall.cause() != null)
        .containsExactly(true, true, true, false);
    assertThat(grading.mistakes()).singleElement().matches(bug -> bug.finding().cause() != null);
  }

  @Test
  void operationThatNoServerProposesIsNeverChosen() {
    edit("if (proposed != next) {", "if (proposed != next && op.kind() != Kind.APPEND) {");

    Mistake problem = problem("B", "K01");

    assertThat(progress(problem).stage()).isEqualTo(Stage.UNPROPOSED);
    assertThat(rows(problem, ".*\\d +never chosen")).hasSize(1);
  }

  @Test
  void handlerThatFailsOnAReusedOpIdBlamesTheClient() {
    edit("new GetArgs(key, clientId, ++opId)", "new GetArgs(key, clientId, opId)");

    Mistake problem = problem("B", "K01");

    assertThat(problem.finding().cause()).isEqualTo(Cause.NUMBER_REUSED);
    assertThat(problem.finding().line()).asString().startsWith("KvStoreClient.java");
    assertThat(rows(problem, "History.*")).hasSize(2);
  }

  @Test
  void promiseThatFallsAfterASyncIsFoundAtItsAssignment() {
    edit(
        "in.np = args.n();\n      save(args.seq(), in);",
        "save(args.seq(), in);\n      in.np = args.n();");

    Finding finding = shortenedProblem("D", "P02").finding();

    assertThat(finding.cause()).isEqualTo(Cause.STATE_LOST);
    assertThat(code(finding)).isEqualTo("in.np = args.n();");
    assertThat(finding.marks()).contains(finding.origin().event());
  }

  @Test
  void recordThatWasReadButNeverWrittenIsNamedInsteadOfACorrectOne() {
    edit("env.disk().write(\"done\" + me, seq);", "");

    Mistake problem = problem("D", "Q01");

    Finding finding = problem.finding();
    assertThat(finding.cause()).isEqualTo(Cause.UNWRITTEN);
    assertThat(finding.text()).startsWith(finding.symptom()).doesNotContain("Then");
    assertThat(finding.facts().recovery().reads()).contains("done0", "done1", "done2");
    assertThat(rows(problem, "read, but missing.*"))
        .singleElement()
        .asString()
        .contains("done" + finding.peer());
    assertThat(problem.told().events())
        .filteredOn(event -> finding.evidence().contains(event.id()))
        .noneMatch(TraceEvent.Disk.class::isInstance);
  }

  @Test
  void diskSectionListsTheWriteThatACrashLost() {
    edit("in.va));\n    env.disk().sync();", "in.va));");

    assertThat(rows(problem("D", "P01"), "lost.*")).singleElement().asString().contains("inst0");
  }

  @Test
  void recordThatWasOverwrittenBeforeTheRestartIsSaidToBe() {
    edit("env.disk().write(\"inst\" + seq,", "env.disk().write(\"inst\" + 0,");

    Mistake problem = problem("D", "P10");

    assertThat(problem.finding().text()).contains("overwrote");
  }

  @Test
  void exceptionAfterARestartListsTheRecordThatWasMissing() {
    edit("env.disk().read(name, null);", "env.disk().read(name + \"x\", null);");

    assertThat(rows(problem("D", "P01"), "read, but missing.*"))
        .singleElement()
        .asString()
        .contains("inst0x");
  }

  @Test
  void wrongSenderIsTheCauseOfALowMin() {
    edit("new SeqArgs(me, d)", "new SeqArgs(0, d)");

    assertThat(problem("A", "F02").finding().causingRule()).contains(Rules.DONE_HONEST);
  }

  @Tag("ci")
  @Test
  void problemWhoseFirstRunIsTooLongToSearchIsExplainedByItsNextTest() {
    edit(
        "if (args.n() >= in.np) {",
        "Integer n = args.n();\nInteger np = in.np;\nif (n == np || n > np) {");

    assertThat(shortenedProblem("A", "B12", "B26").finding().cause())
        .isEqualTo(Cause.COPIES_COMPARED);
  }

  private void edit(String correct, String faulty) {
    assertThat(sources.values()).filteredOn(text -> text.contains(correct)).hasSize(1);
    sources.replaceAll((_, text) -> text.replace(correct, faulty));
  }

  private Mistake problem(String part, String testId) {
    return grader().score(tests(part, testId), GradingListener.SILENT).mistakes().getFirst();
  }

  private Mistake shortenedProblem(String part, String... testIds) {
    return grader().grade(tests(part, testIds), GradingListener.SILENT).mistakes().getFirst();
  }

  private Grader grader() {
    return new Grader(SolutionCompiler.compile("edited", sources), new RunOptions(1, null, false));
  }

  private static List<LessonMethod> tests(String part, String... ids) {
    return Assignment.of(part, ROOT).lessons().stream()
        .filter(test -> List.of(ids).contains(test.id()))
        .toList();
  }

  private String code(Finding finding) {
    return new CodeLines(sources).codeAt(finding.line());
  }

  private static OperationProgress progress(Mistake problem) {
    StoreOperationIndex store =
        StoreOperationIndex.of(problem.told().header(), problem.told().events());
    List<ClientOperation> operations = store.operations();
    return store.progressOf(operations.getLast());
  }

  /** The report's lines that match a pattern after their indentation. */
  private List<String> rows(Mistake problem, String pattern) {
    return fullText(problem).lines().filter(line -> line.matches(" {2,8}" + pattern)).toList();
  }

  private String fullText(Mistake problem) {
    return new FailureBlock(
            new RunAgain(ROOT, ROOT, "skeleton"), Hints.FULL, new CodeLines(sources))
        .of(problem, Optional.of(Path.of("run.jsonl")))
        .text();
  }
}
