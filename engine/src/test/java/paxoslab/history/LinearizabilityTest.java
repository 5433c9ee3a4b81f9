package paxoslab.history;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.history.Operation.PENDING;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.KeyValueStore.Op;
import paxoslab.history.KeyVerdict.NotLinearizable;

class LinearizabilityTest {
  private static History store(List<Operation> operations) {
    return new History(KeyValueStore.MODEL, operations);
  }

  private static HistoryVerdict check(Operation... operations) {
    return Linearizability.check(store(List.of(operations)));
  }

  private static void assertLinearizable(Operation... operations) {
    assertThat(check(operations).outcome()).isEqualTo(Outcome.LINEARIZABLE);
    assertThat(outcomeAlone(operations)).isEqualTo(Outcome.LINEARIZABLE);
  }

  private static NotLinearizable failure(Operation... operations) {
    HistoryVerdict verdict = check(operations);
    assertThat(verdict.outcome()).isEqualTo(Outcome.NOT_LINEARIZABLE);
    assertThat(outcomeAlone(operations)).isEqualTo(Outcome.NOT_LINEARIZABLE);
    return verdict.failures().getFirst();
  }

  private static Outcome outcomeAlone(Operation... operations) {
    return Linearizability.outcome(store(List.of(operations)), SearchLimits.DEFAULT);
  }

  private static Operation get(int client, String key, String value, long invoked, long completed) {
    return KeyValueStore.operation(
        client, Op.GET, key, completed == PENDING ? null : value, invoked, completed);
  }

  private static Operation put(int client, String key, String value, long invoked, long completed) {
    return KeyValueStore.operation(client, Op.PUT, key, value, invoked, completed);
  }

  private static Operation append(
      int client, String key, String value, long invoked, long completed) {
    return KeyValueStore.operation(client, Op.APPEND, key, value, invoked, completed);
  }

  @Test
  void longValueIsShortenedBetweenItsCharacters() {
    String smiles = "\ud83d\ude00".repeat(40);

    assertThat(failure(get(1, "x", "a" + smiles + "b", 0, 1)).text())
        .contains("\"a" + smiles.substring(0, 14) + " … " + smiles.substring(0, 30) + "b\" (82");
  }

  @Test
  void valueThatLooksLikeATimeIsQuotedUnchanged() {
    String value = "lunch at 1.23456 s";
    assertThat(failure(get(1, "x", value, 0, 2_345_678)).text()).contains(value, "at 2.346 s");
  }

  @Test
  void emptyHistoryIsLinearizable() {
    assertThat(check().outcome()).isEqualTo(Outcome.LINEARIZABLE);
  }

  @Test
  void unwrittenKeyReadsAsTheEmptyString() {
    assertLinearizable(get(1, "x", "", 0, 1));
  }

  @Test
  void writeToOneKeyDoesNotAffectAnother() {
    assertLinearizable(put(1, "x", "a", 0, 1), get(1, "y", "", 2, 3), get(2, "x", "a", 2, 3));
  }

  @Test
  void aLostAppendIsFound() {
    Operation lost = append(2, "x", "b", 2, 3);
    Operation get = get(1, "x", "a", 4, 5);

    NotLinearizable failure = failure(put(1, "x", "a", 0, 1), lost, get);

    assertThat(failure.wrongOperation()).isEqualTo(get);
    assertThat(failure.subHistory()).contains(lost, get);
  }

  @Test
  void lostAppendIsProvedByTwoOperations() {
    Operation lost = append(2, "x", "b", 2_000_000, 2_500_000);
    Operation get = get(1, "x", "ac", 6_000_000, 7_000_000);

    NotLinearizable failure =
        failure(append(1, "x", "a", 0, 1), lost, append(3, "x", "c", 4_000_000, 5_000_000), get);

    assertThat(failure.subHistory()).containsExactly(lost, get);
    assertThat(failure.minimal()).isTrue();
    assertThat(failure.text())
        .isEqualTo("get(x) returned \"ac\" at 7 s, but append(x, \"b\") had completed at 2.5 s.");
  }

  @Test
  void explanationOfALongResultSaysThatTheAppendIsMissing() {
    String much = "c".repeat(1_000);

    NotLinearizable failure =
        failure(
            append(2, "x", "b", 2_000_000, 2_500_000),
            append(3, "x", much, 4_000_000, 5_000_000),
            get(1, "x", much, 6_000_000, 7_000_000));

    assertThat(failure.text())
        .endsWith("append(x, \"b\") had completed at 2.5 s and is missing from that result.");
  }

  @Test
  void explanationOfAStaleReadNamesTheWriteAndAnEarlierReader() {
    NotLinearizable failure =
        failure(
            put(1, "x", "a", 1_000_000, 2_000_000),
            append(1, "x", "b", 3_000_000, 3_900_000),
            get(2, "x", "ab", 3_950_000, 4_000_000),
            get(3, "x", "a", 4_100_000, 4_200_000));

    assertThat(failure.text())
        .isEqualTo(
            "get(x) returned \"a\" at 4.2 s, but append(x, \"b\") had completed at 3.9 s,"
                + " and c2 had read \"ab\" at 4 s.");
  }

  @Test
  void sentencesHaveMillisecondsUnlessThatMakesTwoTimesTheSame() {
    Operation put = put(1, "x", "b", 1_000_000, 3_987_970);

    assertThat(failure(put, get(2, "x", "", 4_000_000, 7_195_977)).text())
        .isEqualTo("get(x) returned \"\" at 7.196 s, but put(x, \"b\") had completed at 3.988 s.");
    assertThat(failure(put, get(2, "x", "", 3_987_980, 3_988_010)).text())
        .isEqualTo(
            "get(x) returned \"\" at 3.98801 s, but put(x, \"b\") had completed at"
                + " 3.98797 s.");
  }

  @Test
  void readOfAnOverwrittenValueFails() {
    NotLinearizable failure =
        failure(put(1, "x", "a", 0, 1), put(1, "x", "b", 2, 3), get(2, "x", "a", 4, 2_000_000));

    assertThat(failure.subHistory()).hasSize(3);
    assertThat(failure.text())
        .isEqualTo("get(x) returned \"a\" at 2 s, but put(x, \"b\") had completed at 0.000003 s.");
  }

  @Test
  void anAppendThatTookEffectTwiceIsFound() {
    Operation append = append(2, "x", "b", 2, 3);
    Operation get = get(1, "x", "abb", 4, 5_000_000);

    NotLinearizable failure = failure(put(1, "x", "a", 0, 1), append, get);

    assertThat(failure.subHistory()).containsExactly(append, get);
    assertThat(failure.text())
        .isEqualTo(
            "get(x) returned \"abb\" at 5 s,"
                + " but append(x, \"b\") had been called only once, by c2.");
  }

  @Test
  void aLostPutOfTheEmptyStringIsNamed() {
    NotLinearizable failure =
        failure(append(1, "x", "b", 0, 1), put(1, "x", "", 2, 3), get(1, "x", "b", 4, 5));

    assertThat(failure.text()).contains("put(x, \"\")");
  }

  @Test
  void aPendingAppendTakesEffectOnceAtMost() {
    NotLinearizable failure =
        failure(append(1, "x", "b", 0, PENDING), get(2, "x", "bb", 1, 1_000_000));

    assertThat(failure.text()).endsWith("but append(x, \"b\") had been called only once, by c1.");
  }

  @Test
  void aValueThatWasNeverWrittenIsFound() {
    NotLinearizable failure = failure(put(1, "x", "a", 0, 1), get(2, "x", "z", 2, 3_000_000));

    assertThat(failure.subHistory()).containsExactly(failure.wrongOperation());
    assertThat(failure.text())
        .isEqualTo("get(x) returned \"z\" at 3 s, but no client had written that value to x.");
  }

  @Test
  void explanationOfAPartlyWrittenValueNamesTheWrittenPrefix() {
    NotLinearizable failure =
        failure(
            put(1, "x", "a", 0, 1), append(1, "x", "b", 2, 3), get(2, "x", "abz", 4, 5_000_000));

    assertThat(failure.text())
        .isEqualTo("get(x) returned \"abz\" at 5 s, but the writes account only for \"ab\".");
  }

  @Test
  void aClientDoesNotReadWhatItWritesNextInTheSameMicrosecond() {
    Operation get = get(5, "seat", "12A", 700, 700);
    Operation put = put(5, "seat", "12A", 700, 900);

    assertThat(failure(put(1, "seat", "", 1, 2), get, put).text())
        .endsWith("but c5 called put(seat, \"12A\") only after that result.");
  }

  @Test
  void aReadFromTheFutureIsFound() {
    NotLinearizable failure =
        failure(
            get(2, "x", "a", 0, 1_000_000),
            put(1, "x", "a", 1_500_000, 2_000_000),
            get(2, "x", "a", 3_000_000, 4_000_000));

    assertThat(failure.subHistory()).containsExactly(failure.wrongOperation());
    assertThat(failure.text())
        .isEqualTo("get(x) returned \"a\" at 1 s, but put(x, \"a\") was called only at 1.5 s.");
  }

  @Test
  void readsThatSeeWritesInOppositeOrdersFail() {
    NotLinearizable failure =
        failure(
            append(1, "x", "a", 0, 10),
            append(2, "x", "b", 0, 10),
            get(3, "x", "ab", 11, 1_000_000),
            get(4, "x", "ba", 11, 2_000_000));

    assertThat(failure.subHistory()).hasSize(2);
    assertThat(failure.text())
        .isEqualTo(
            "get(x) returned \"ba\" at 2 s, but c3 had read \"ab\" at 1 s, and no order of the"
                + " operations gives both results.");
  }

  @Test
  void readThatReordersSequentialWritesFails() {
    NotLinearizable failure =
        failure(
            append(1, "x", "a", 0, 1_000_000),
            append(2, "x", "b", 2_000_000, 3_000_000),
            get(3, "x", "ba", 4_000_000, 5_000_000));

    assertThat(failure.text())
        .isEqualTo(
            "get(x) returned \"ba\" at 5 s, but append(x, \"a\") had completed at 1 s,"
                + " before append(x, \"b\") was called at 2 s.");
  }

  @Test
  void readOfTheOldValueFailsOnceAPendingWriteWasRead() {
    NotLinearizable failure =
        failure(
            put(1, "x", "a", 0, 1),
            put(1, "x", "b", 2, PENDING),
            get(2, "x", "b", 3, 1_000_000),
            get(2, "x", "a", 2_000_000, 3_000_000));

    assertThat(failure.text())
        .isEqualTo("get(x) returned \"a\" at 3 s, but c2 had read \"b\" at 1 s.");
  }

  @Test
  void emptyReadAfterACompletedWriteFails() {
    NotLinearizable failure = failure(put(1, "x", "a", 0, 1), get(2, "x", "", 2, 3_000_000));

    assertThat(failure.text())
        .isEqualTo("get(x) returned \"\" at 3 s, but put(x, \"a\") had completed at 0.000001 s.");
  }

  @Test
  void clientThatMissesItsOwnWriteInTheSameMicrosecondFails() {
    NotLinearizable failure = failure(put(1, "x", "a", 0, 5), get(1, "x", "", 5, 9));

    assertThat(failure.subHistory()).hasSize(2);
  }

  @Test
  void twoClientsThatEachReadWhatTheOtherWritesNextAreACycleOverTwoKeys() {
    Operation readsY = get(0, "y", "b", 0, 1);
    Operation writesX = put(0, "x", "a", 1, 2);
    Operation readsX = get(1, "x", "a", 0, 1);
    Operation writesY = put(1, "y", "b", 1, 2);

    NotLinearizable failure = failure(readsY, writesX, readsX, writesY);

    assertThat(failure.subHistory()).containsExactly(readsY, readsX, writesX, writesY);
    assertThat(failure.text())
        .isEqualTo(
            "get(x) returned \"a\" at 0.000001 s, but no order of the operations on all keys gives"
                + " that value, although each key by itself is linearizable.");
    assertLinearizable(readsY, writesX, readsX, put(2, "y", "b", 1, 2));
  }

  @Test
  void wrongGetIsIdentifiedAmongSimultaneousGets() {
    Operation right = get(2, "y", "a", 1, 1);
    Operation wrong = get(0, "y", "b", 0, 1);
    Operation put = put(0, "y", "a", 1, 3);

    assertThat(failure(right, wrong, put).wrongOperation()).isEqualTo(wrong);
    assertThat(failure(wrong, right, put).wrongOperation()).isEqualTo(wrong);
    assertLinearizable(right, put);
  }

  @Test
  void concurrentWritesMayTakeEffectInEitherOrder() {
    assertLinearizable(put(1, "x", "a", 0, 10), put(2, "x", "b", 0, 10), get(3, "x", "a", 11, 12));
    assertLinearizable(put(1, "x", "a", 0, 10), put(2, "x", "b", 0, 10), get(3, "x", "b", 11, 12));
  }

  @Test
  void aWriteOfAnotherClientInTheSameMicrosecondIsConcurrent() {
    assertLinearizable(put(1, "x", "a", 0, 5), get(2, "x", "", 5, 9));
  }

  @Test
  void pendingWriteMayOrMayNotTakeEffect() {
    assertLinearizable(put(1, "x", "a", 0, PENDING), get(2, "x", "a", 1, 2));
    assertLinearizable(put(1, "x", "a", 0, PENDING), get(2, "x", "", 1, 2));
  }

  @Test
  void aPendingWriteMayBeReadLongAfter() {
    assertLinearizable(
        put(1, "x", "a", 0, PENDING),
        put(2, "x", "b", 1, 2),
        get(2, "x", "b", 3, 4),
        get(2, "x", "b", 5, 3_600_000_000L),
        get(2, "x", "a", 3_600_000_001L, 3_600_000_002L));
  }

  @Test
  void clientMayContinueAfterAPendingOperation() {
    assertLinearizable(
        append(1, "x", "a", 0, PENDING), append(1, "x", "a", 1, 2), get(1, "x", "aa", 3, 4));
  }

  @Test
  void writingTheSameValueTwiceIsLinearizable() {
    assertLinearizable(
        put(1, "x", "a", 0, 1),
        put(2, "x", "b", 2, 3),
        put(1, "x", "a", 4, 5),
        get(3, "x", "a", 6, 7));
    assertLinearizable(
        append(1, "x", "a", 0, 1), append(2, "x", "a", 0, 1), get(3, "x", "aa", 6, 7));
  }

  @Test
  void valueThatSeveralOrdersProduceIsLinearizable() {
    assertLinearizable(
        append(1, "x", "a", 0, 10),
        append(2, "x", "ba", 0, 10),
        append(3, "x", "ab", 0, 10),
        get(4, "x", "ababa", 11, 12));
  }

  @Test
  void readConcurrentWithAllWritesMaySeeAnyIntermediateValue() {
    assertLinearizable(
        get(4, "x", "", 0, 100),
        get(5, "x", "a", 0, 100),
        get(6, "x", "ab", 0, 100),
        get(7, "x", "c", 0, 100),
        put(1, "x", "a", 1, 10),
        append(1, "x", "b", 20, 30),
        put(1, "x", "c", 40, 50));
  }

  @Test
  void pendingReadDoesNotConstrainTheOrder() {
    assertLinearizable(put(1, "x", "a", 0, 1), get(2, "x", "", 2, PENDING));
  }

  @Test
  void prefixHasAllOperationsCompletedBeforeTheWrongResult() {
    Operation put = put(1, "x", "a", 0, 1);
    Operation append = append(2, "x", "b", 2, PENDING);
    Operation first = get(3, "x", "ab", 3, 4);

    NotLinearizable failure = failure(put, append, first, get(3, "x", "a", 5, 6));

    assertThat(failure.prefix()).containsExactly(put, append, first);
  }

  @Test
  void thePrefixOfTheVeryFirstGetHasTheWritesBeforeIt() {
    Operation put = put(1, "x", "a", 0, 1);

    assertThat(failure(put, get(2, "x", "", 2, 3)).prefix()).containsExactly(put);
  }

  @Test
  void firstWrongGetIsReported() {
    Operation wrong = get(3, "x", "z", 4, 5);

    NotLinearizable failure =
        failure(put(1, "x", "a", 0, 1), get(4, "x", "y", 4, 6), wrong, get(3, "x", "w", 7, 8));

    assertThat(failure.wrongOperation()).isEqualTo(wrong);
  }

  @Test
  void tooManyConcurrentOperationsGiveAnUnknownVerdict() {
    List<Operation> operations = new ArrayList<>();
    for (int client = 0; client < 65; client++) {
      operations.add(put(client, "x", "a" + client, 1_000_000 + client, 2_000_000));
    }
    operations.add(get(1, "x", "never written", 3_000_000, 4_000_000));
    operations.add(get(1, "y", "", 5_000_000, 6_000_000));

    HistoryVerdict verdict = Linearizability.check(store(operations));

    assertThat(verdict.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(verdict.unknowns())
        .containsExactly(
            new KeyVerdict.Unknown(
                "x", "more than 64 of its operations are concurrent, first at 1.000064 s"));
  }

  @Test
  void tooManyConfigurationsGiveAnUnknownVerdict() {
    List<Operation> operations = new ArrayList<>();
    for (int client = 0; client < 12; client++) {
      operations.add(put(client, "x", "a", 0, 100));
      operations.add(append(client + 20, "x", "ab".substring(client % 2), 0, 100));
    }
    operations.add(get(99, "x", "abbabbabbababbabbabbc", 101, 102));
    operations.add(append(98, "x", "c", 0, 103));

    HistoryVerdict verdict =
        Linearizability.check(store(operations), new SearchLimits(64, 1000), (_, _) -> {});

    assertThat(verdict.outcome()).isEqualTo(Outcome.UNKNOWN);
    assertThat(verdict.unknowns().getFirst().reason())
        .isEqualTo("more than 1,000 configurations would have to be searched");
  }

  @Test
  void identicalConcurrentWritesAreTriedInOnlyOneOrder() {
    List<Operation> operations = new ArrayList<>();
    for (int client = 0; client < 20; client++) {
      operations.add(append(client, "x", "ab".substring(client % 2, client % 2 + 1), client, 100));
    }
    operations.add(get(20, "x", "ab".repeat(9) + "aa", 101, 102));

    HistoryVerdict verdict =
        Linearizability.check(store(operations), new SearchLimits(64, 1000), (_, _) -> {});

    assertThat(verdict.outcome()).isEqualTo(Outcome.NOT_LINEARIZABLE);
  }

  /** Puts, appends and gets of five clients on one key, and then a get of the first value. */
  private static List<Operation> longHistoryWithStaleRead(int length) {
    Random random = new Random(1);
    List<Operation> operations = new ArrayList<>(List.of(put(0, "x", "first.", 0, 1)));
    String state = "first.";
    for (int i = 1; i < length; i++) {
      long invoked = 1_000 + 100L * i - random.nextInt(150);
      long completed = 1_001 + 100L * i + random.nextInt(150);
      String value = i + ".";
      if (i % 5 == 0) {
        state = value;
        operations.add(put(i % 5, "x", value, invoked, completed));
      } else if (i % 5 == 2) {
        state += value;
        operations.add(append(i % 5, "x", value, invoked, completed));
      } else {
        operations.add(get(i % 5, "x", state, invoked, completed));
      }
    }
    operations.add(get(9, "x", "first.", 100L * length + 9_000, 100L * length + 9_100));
    return operations;
  }

  @Test
  void staleReadInALongHistoryGetsAMinimalProofWithinTheBudget() {
    NotLinearizable failure =
        Linearizability.check(store(longHistoryWithStaleRead(20_000))).failures().getFirst();

    assertThat(failure.subHistory()).hasSize(3);
    assertThat(failure.minimal()).isTrue();
  }

  @Test
  void proofKeepsItsOperationsOnceTheBudgetIsSpent() {
    List<Call> calls = Call.all(store(longHistoryWithStaleRead(50)));
    SearchLimits limits = SearchLimits.DEFAULT.forProofs(calls.size());
    limits.spendSteps(Integer.MAX_VALUE);

    SubHistory proof = new SubHistory(calls.get(50), calls, limits);

    assertThat(proof.calls()).hasSameElementsAs(calls);
    assertThat(proof.minimal).isFalse();
  }

  @Test
  void outcomeIsKnownBeforeTheSearchForAProof() {
    AtomicLong work = new AtomicLong();
    List<Long> workAtOutcome = new ArrayList<>();

    Linearizability.check(
        store(longHistoryWithStaleRead(50)),
        SearchLimits.DEFAULT.withMeter(work::addAndGet),
        (_, _) -> {},
        tally -> {
          assertThat(tally.outcome()).isEqualTo(Outcome.NOT_LINEARIZABLE);
          workAtOutcome.add(work.get());
        });

    assertThat(workAtOutcome).singleElement().matches(early -> 2 * early < work.get());
  }

  @Test
  void aFailureCountsThoughAnotherKeyIsUnknown() {
    HistoryVerdict verdict =
        Linearizability.check(
            store(
                List.of(put(1, "x", "a", 0, 10), put(2, "x", "b", 0, 10), get(3, "y", "z", 0, 10))),
            new SearchLimits(1, 1000),
            (_, _) -> {});

    assertThat(verdict.unknowns()).hasSize(1);
    assertThat(verdict.outcome()).isEqualTo(Outcome.NOT_LINEARIZABLE);
  }

  @Test
  void unobservedPendingWriteDoesNotCountAsConcurrent() {
    List<Operation> operations = new ArrayList<>();
    for (int client = 0; client < 200; client++) {
      operations.add(append(client, "x", "lost" + client, client, PENDING));
    }
    operations.add(put(900, "x", "a", 300, 301));
    operations.add(get(900, "x", "a", 302, 303));

    assertThat(Linearizability.check(store(operations)).outcome()).isEqualTo(Outcome.LINEARIZABLE);
  }

  @Test
  void wrongResultInALongHistoryIsProvedByFewOperations() {
    List<Operation> operations = new ArrayList<>();
    StringBuilder value = new StringBuilder();
    for (int i = 0; i < 1_000; i++) {
      operations.add(append(1, "x", "[" + i + "]", 10L * i, 10L * i + 5));
      value.append("[").append(i).append("]");
      String read = i == 700 ? value.toString().replace("[333]", "") : value.toString();
      operations.add(get(2, "x", read, 10L * i + 6, 10L * i + 9));
    }

    NotLinearizable failure = Linearizability.check(store(operations)).failures().getFirst();

    assertThat(failure.wrongOperation().invoked()).isEqualTo(7_006);
    assertThat(failure.subHistory()).hasSize(2);
    assertThat(failure.minimal()).isTrue();
    assertThat(failure.prefix()).hasSize(1_401);
  }

  @Test
  void progressIsReportedForEachKey() {
    List<String> progress = new ArrayList<>();

    Linearizability.check(
        store(List.of(get(1, "x", "", 0, 1), get(1, "y", "", 2, 3))),
        SearchLimits.DEFAULT,
        (done, keys) -> progress.add(done + " of " + keys));

    assertThat(progress).containsExactly("0 of 2", "1 of 2");
  }
}
