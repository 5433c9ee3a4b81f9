package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static paxoslab.lab.ViolationMessage.headline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.check.TraceBuilder;
import paxoslab.rules.Severity;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Summary;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/** Laws over messages of Paxos, because these need no lab. */
class LawTest {
  private final TraceBuilder run = TraceBuilder.peers(3);

  private List<Finding> findings(Law... laws) {
    return findings(run.trace().events(), laws);
  }

  private List<Finding> findings(List<TraceEvent> events, Law... laws) {
    List<Finding> findings = new ArrayList<>();
    Decoder decoder = new Decoder(LawTest.class.getClassLoader());
    List<TraceEvent> soFar = new ArrayList<>();
    LawChecks checks =
        new LawChecks(run.trace().header(), List.of(laws), decoder, false, soFar, findings::add);
    for (TraceEvent event : events) {
      soFar.add(event);
      checks.on(event);
    }
    return findings;
  }

  private static PrepareReply promise(int ballot) {
    return new PrepareReply(true, ballot, -1, null);
  }

  private static Law onePromise() {
    return Law.of("one-promise", "A peer promises one ballot.")
        .answers(
            PrepareArgs.class,
            (now, _, answer) ->
                now.mustStay(now.node(), answer.n(), "{p} said {new}, and had said {old} before."));
  }

  private static Law rising() {
    return Law.of("ballot-rises", "A promise is never below an earlier one.")
        .answers(
            PrepareArgs.class,
            (now, _, answer) ->
                now.mustNotFall(now.node(), answer.n(), "{p} said {new}, but knew of {old}."));
  }

  @Test
  void changedValueIsReportedWithTheMessageThatFirstSetIt() {
    run.prepare(0, 1, 5);
    int first = run.last() - 1;
    run.prepare(0, 2, 7).prepare(2, 1, 6);
    assertThat(findings(onePromise()))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.text()).isEqualTo("p1 said 6, and had said 5 before.");
          assertThat(finding.severity()).isEqualTo(Severity.HARD);
          assertThat(finding.at()).isEqualTo(run.last() - 1);
          assertThat(finding.marks()).containsExactly(first, run.last() - 1);
          assertThat(finding.where()).hasToString("PaxosPeer.java:80");
          assertThat(finding.ruleInWords().orElseThrow().sentence())
              .isEqualTo("A peer promises one ballot.");
        });
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void onlyATimingFaultSuspendsALawAboutTime(boolean timing, int violations, @TempDir Path folder)
      throws IOException {
    int note = run.heal().last();
    Trace plain = run.prepare(0, 1, 5).trace();
    List<TraceEvent> events = new ArrayList<>(plain.events());
    events.set(note, new TraceEvent.NodeNote(note, events.get(note).t(), 1, "has a fault", timing));
    Path file = folder.resolve("run.jsonl");
    TraceWriter.write(file, new Trace(plain.header(), List.of(), events, List.of()));
    Law deadline =
        Law.of("in-time", "No promise is late.")
            .answers(
                PrepareArgs.class, (now, _, _) -> now.breaksByItself("It is " + now.time() + "."));

    assertThat(findings(TraceReader.read(file).trace().events(), deadline)).hasSize(violations);
    // Earlier versions wrote timing faults without this field.
    assertThat(Files.readString(file).contains("timing")).isEqualTo(!timing);
  }

  /** A law whose id and sentence suggest facts that don't apply to it. */
  private static Law misleading() {
    return Law.of("ballot-number", "No promise.")
        .answers(
            PrepareArgs.class,
            (now, _, _) ->
                now.cause("{p} promises entry 7")
                    .breaksByItself("{p} promised only \"x\" in lastTerm, unlike p2."));
  }

  @Test
  void wordingChangesNoFact() {
    run.prepare(0, 1, 5);

    Facts facts = findings(misleading()).getFirst().facts();

    assertThat(facts)
        .usingRecursiveComparison()
        .ignoringFields("nodes")
        .isEqualTo(Facts.NONE.withKey("ballot-number"));
    assertThat(facts.nodes()).containsExactly(1);
  }

  private Finding violation(Consumer<Moment> check) {
    run.prepare(0, 1, 5);
    Law law =
        Law.of("one", "No promise.").answers(PrepareArgs.class, (now, _, _) -> check.accept(now));
    return findings(law).getFirst();
  }

  @Test
  void plainSentenceIsItsOwnHeadline() {
    Summary summary = violation(now -> now.breaksByItself("{p} promised: p1 replied.")).summary();

    assertThat(summary.headline()).isEqualTo("p1 promised: p1 replied");
    assertThat(summary.captions()).isEmpty();
  }

  @Test
  void messageJoinsItsPartsAndNamesBothNodes() {
    ViolationMessage message =
        headline("{p} promised %s", "a: b")
            .clause("but too late")
            .detail("{other} asked")
            .sentence("")
            .sentence("It took %d ms", 3);

    Finding violation = violation(now -> now.breaksByItself(message));

    assertThat(violation.text())
        .isEqualTo("p1 promised a: b, but too late: p0 asked. It took 3 ms.");
    assertThat(violation.summary().headline()).isEqualTo("p1 promised a: b, but too late");
    assertThat(violation.summary().brief()).isEqualTo(violation.summary().headline());
  }

  @Test
  void briefOfALongHeadlineIsItsMainClause() {
    ViolationMessage message = headline("{p} promised").clause("x".repeat(60));

    assertThat(violation(now -> now.breaksByItself(message)).summary().brief())
        .isEqualTo("p1 promised");
  }

  @Test
  void clauseAfterTheHeadlineIsRejected() {
    assertThatThrownBy(() -> headline("a").detail("b").clause("c"))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void captionsBelongToTheirMomentsInOrderOfTime() {
    Finding violation =
        violation(
            now -> now.caption("{p} promises").breaks("Wrong.", now.sent().caption("{p} asks")));

    assertThat(violation.summary().captions())
        .containsExactly(
            new Finding.Step(violation.marks().getFirst(), "p0 asks"),
            new Finding.Step(violation.at(), "p1 promises"));
    assertThat(violation.steps()).isEmpty();
  }

  @Test
  void violationHasTheFactsOfItsLawAndItsMoments() {
    run.prepare(0, 1, 5);
    Law law =
        Law.of("one", "No promise.")
            .countsVotes()
            .aboutDuplicates()
            .shows("n")
            .answers(
                PrepareArgs.class,
                (now, _, _) ->
                    now.step("{p} promises")
                        .commands("a", "")
                        .involves("p2")
                        .breaks("Wrong.", now.sent().commands("b").entry(3).shows("seq")));
    Facts facts = findings(law).getFirst().facts();

    assertThat(facts.nodes()).containsExactly(1, 2);
    assertThat(facts.values()).containsExactly("a", "b");
    assertThat(facts.fields()).containsExactly("n", "seq");
    assertThat(facts)
        .extracting(Facts::duplicate, Facts::countsVotes, Facts::logIndex)
        .containsExactly(true, true, 3);
  }

  @Test
  void proofStepsUseTheTextsOfTheirMoments() {
    run.prepare(0, 1, 5);
    int first = run.last() - 1;
    run.prepare(2, 1, 6);
    Law law =
        Law.of("one", "One ballot.")
            .answers(
                PrepareArgs.class,
                (now, _, answer) ->
                    now.step("{p} tells {other} %d %s", answer.n(), "{p}%")
                        .mustStay(now.node(), answer.n(), "Two."));
    assertThat(findings(law).getFirst().steps())
        .containsExactly(
            new Finding.Step(first, "p1 tells p0 5 {p}%"),
            new Finding.Step(run.last() - 1, "p1 tells p2 6 {p}%"));
  }

  @Test
  void causeSuppliesTheLineAndAnUndescribedViolationUsesTheSentence() {
    run.prepare(0, 1, 5);
    Law law =
        Law.of("silence", "Nobody answers.")
            .answers(
                PrepareArgs.class,
                (now, _, _) ->
                    now.asks("Why?").breaks("{p} answered.", now.sent().cause("{p} asks")));
    Finding finding = findings(law).getFirst();
    TraceEvent sent = run.trace().events().get(finding.blamed().orElseThrow().event());
    assertThat(finding.steps())
        .extracting(Finding.Step::text)
        .containsExactly("p0 asks", "p1 answered");
    assertThat(finding.ruleInWords().orElseThrow().question()).isEqualTo("Why?");
    assertThat(finding.where())
        .isEqualTo(sent.at())
        .isNotEqualTo(Location.parse("PaxosPeer.java:80"));
  }

  @Test
  void nodeIsNamedInEachSentence() {
    run.prepare(0, 1, 5);
    Law law =
        Law.of("silence", "Nobody asks.")
            .sends(PrepareArgs.class, (now, _) -> now.breaks("{p} asked.", List.of()));
    assertThat(findings(law)).extracting(Finding::text).containsExactly("p0 asked.");
  }

  /** A log that is written again has only its latest entries. */
  @Test
  void diskQueriesSeeOnlyTheLatestWrite() {
    record Log(List<Entry> entries) {}
    Entry old = new Entry(1, "old");
    Entry latest = new Entry(2, "new");
    Value before = Encoder.encode(new Log(List.of(old)));
    Value after = Encoder.encode(new Log(List.of(latest)));
    // The two timers reserve ids for the writes.
    run.tick(1).tick(1).prepare(0, 1, 5);
    List<TraceEvent> events = new ArrayList<>(run.trace().events());
    events.set(0, new TraceEvent.Disk(0, 0, 1, DiskOp.WRITE, "log", before, TraceEvent.NONE, null));
    Law keepsOld =
        Law.of("keeps-old", "It goes.")
            .answers(
                PrepareArgs.class,
                (now, _, _) -> {
                  if (now.hasOnDisk(old) && !now.hasOnDisk(latest)) {
                    now.breaksByItself("It is still there.");
                  }
                });
    assertThat(findings(events, keepsOld)).hasSize(1);
    events.set(1, new TraceEvent.Disk(1, 0, 1, DiskOp.WRITE, "log", after, TraceEvent.NONE, null));
    assertThat(findings(events, keepsOld)).isEmpty();
  }

  private record Entry(int term, String word) {}

  @Test
  void emptyStringIsShownInQuotes() {
    run.prepare(0, 1, 5);
    Law text =
        Law.of("text", "It stays.")
            .sends(PrepareArgs.class, (now, _) -> now.mustStay("text", "", "{new} was {old}."))
            .receives(PrepareArgs.class, (now, _) -> now.mustStay("text", "a", "{new} was {old}."));
    assertThat(findings(text)).extracting(Finding::text).containsExactly("a was \"\".");
  }

  @Test
  void repeatedReplyToADuplicateRequestIsCheckedOnce() {
    int rpc = run.sendPrepare(0, 1, 5);
    run.deliver(rpc).reply(rpc, promise(5)).prepare(2, 1, 6).deliver(rpc).reply(rpc, promise(5));
    assertThat(findings(rising())).isEmpty();
  }

  @Test
  void mustNotFallIgnoresANumberLearnedAfterTheRequestArrived() {
    int slow = run.sendPrepare(0, 1, 5);
    run.deliver(slow).prepare(2, 1, 6).reply(slow, promise(5));
    assertThat(findings(rising())).isEmpty();
    run.prepare(0, 1, 4);
    assertThat(findings(rising()))
        .extracting(Finding::text)
        .containsExactly("p1 said 4, but knew of 6.");
  }

  @Test
  void mustNotFallEnforcesANumberKnownBeforeTheRequestArrived() {
    run.prepare(0, 1, 6);
    int slow = run.sendPrepare(0, 1, 5);
    run.deliver(slow).prepare(2, 1, 9).reply(slow, promise(5));
    assertThat(findings(rising()))
        .extracting(Finding::text)
        .containsExactly("p1 said 5, but knew of 6.");
  }

  @Test
  void eachMomentNamesItsNodeAndTheOtherEnd() {
    List<String> seen = new ArrayList<>();
    run.prepare(0, 1, 5);
    findings(
        Law.of("none", "None.")
            .sends(PrepareArgs.class, (now, _) -> seen.add(now.node() + " asks " + now.other()))
            .receives(PrepareArgs.class, (now, _) -> seen.add(now.node() + " gets it"))
            .answers(PrepareArgs.class, (now, _, r) -> seen.add(now.node() + " says " + r.ok()))
            .receivesAnswer(
                PrepareArgs.class, (now, _, _) -> seen.add(now.node() + " hears " + now.other())));
    assertThat(seen).containsExactly("p0 asks p1", "p1 gets it", "p1 says true", "p0 hears p1");
  }

  @Test
  void majorityCountsNodesAndNotReplies() {
    Acknowledged<String> yes = new Acknowledged<>();
    List<Long> counted = new ArrayList<>();
    run.prepare(0, 1, 5).prepare(0, 1, 4).prepare(0, 2, 3);
    findings(
        Law.of("count", "It counts.")
            .receivesAnswer(
                PrepareArgs.class,
                (now, _, answer) -> {
                  yes.add("p0", answer.n(), now);
                  counted.add(yes.upTo("p0", 2));
                }));
    assertThat(counted).containsExactly(0L, 0L, 3L);
    assertThat(yes.upTo("p0", 1)).isEqualTo(5);
    assertThat(yes.evidence("p0")).extracting(Moment::other).containsExactlyInAnyOrder("p1", "p2");
    assertThat(yes.evidence("p1")).isEmpty();
  }

  @Test
  void sendsNewSkipsWhatANodeRepeatsToTheSameReceiverUntilItRestarts() {
    run.prepare(0, 1, 5).prepare(0, 2, 5).prepare(0, 1, 5).prepare(0, 1, 6).prepare(0, 1, 5);
    run.kill(0).restart(0).prepare(0, 1, 5).prepare(0, 1, 5);
    List<String> seen = new ArrayList<>();

    findings(
        Law.of("new", "It takes notes.")
            .sendsNew(PrepareArgs.class, (now, args) -> seen.add(now.other() + ":" + args.n())));

    assertThat(seen).containsExactly("p1:5", "p2:5", "p1:6", "p1:5", "p1:5");
  }

  @Test
  void violationOfAnAdvisoryLawIsOnlyAWarning() {
    run.prepare(0, 1, 5);
    Law polite =
        Law.of("polite", "Nobody asks.")
            .sends(PrepareArgs.class, (now, _) -> now.breaksByItself("p0 asked."))
            .asAdvice();
    assertThat(findings(polite)).extracting(Finding::severity).containsExactly(Severity.ADVICE);
  }

  @Test
  void lawThatThrowsIsReportedWithItsLine() {
    run.prepare(0, 1, 5);
    Law wrong =
        Law.of("wrong", "It fails.")
            .sends(PrepareArgs.class, (_, prepare) -> List.of().get(prepare.n()));
    assertThatThrownBy(() -> findings(wrong))
        .isInstanceOf(SolutionException.class)
        .hasMessageContainingAll("the lab's invariant wrong ended with", "tell your staff");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          One Vote | its id must be words in lower case
          once     | each lab has a rule with this id
          empty    | it checks nothing
          """)
  void invalidLawIsRejected(String id, String reason) {
    assertThatThrownBy(() -> check(() -> List.of(Law.of(id, "A sentence."))))
        .hasMessageContaining("labs/x: law \"%s\": %s".formatted(id, reason));
  }

  @Test
  void lawsSharedBetweenRunsAreRejected() {
    List<Law> forever = List.of(onePromise());
    assertThatThrownBy(() -> check(() -> forever)).hasMessageContaining("make each law in it");
    check(() -> List.of(onePromise()));
  }

  private static void check(Supplier<List<Law>> laws) {
    LawValidator.check(
        "labs/x",
        new Lab() {
          @Override
          public List<Role> servers() {
            return List.of();
          }

          @Override
          public Role client() {
            throw new UnsupportedOperationException();
          }

          @Override
          public Record model() {
            throw new UnsupportedOperationException();
          }

          @Override
          public List<Law> laws() {
            return laws.get();
          }
        });
  }
}
