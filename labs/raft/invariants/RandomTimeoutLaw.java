package raft.invariants;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/**
 * Detects election timeouts that aren't random: two servers always time out together, or one always
 * waits equally long. That can happen by chance, so it is only a warning, unless it leaves a run
 * without a leader.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class RandomTimeoutLaw {
  /** Two random timers hardly ever coincide in this many terms, even with a 100 ms tick. */
  private static final int MIN_SPLIT_TERMS = 7;

  /** A random timer hardly ever gives this many equal waits, even with a 100 ms tick. */
  private static final int MIN_EQUAL_WAITS = 11;

  /** Times that differ by fewer milliseconds count as equal. */
  private static final int TOLERANCE_MILLIS = 5;

  /**
   * Equal waits of this length or more prove nothing, because a candidate may wait for its calls to
   * time out.
   */
  private static final int CALL_TIMEOUT_MILLIS = 495;

  /** Milliseconds within which the last split vote explains a run without a leader. */
  private static final int RECENT_MILLIS = 2_000;

  /** How many of the latest elections a report shows. */
  private static final int ELECTIONS_SHOWN = 3;

  /** How long a server had waited when it started an election. */
  private record Wait(long millis, int term, Moment election) {}

  /** By term and server: when it became a candidate. */
  private final Map<Integer, Map<String, Moment>> candidates = new HashMap<>();

  /** By server: when it last started an election, or heard from a leader. */
  private final Map<String, Moment> timerResets = new HashMap<>();

  /** By server: its waits since its last restart. */
  private final Map<String, List<Wait>> waits = new HashMap<>();

  /** Two servers have started elections together in several terms, up to this moment. */
  private record SplitVotes(
      Moment now, String other, int term, List<Map<String, Moment>> candidatesByTerm) {}

  private @Nullable SplitVotes latestSplit;

  private RandomTimeoutLaw() {}

  static Law law() {
    RandomTimeoutLaw checker = new RandomTimeoutLaw();
    return Law.of(
            "random-timeout",
            "A server picks a new random timeout for each election, so that servers rarely time out together.")
        .from("Raft, section 5.2")
        .shows("term", "vote")
        .asAdvice()
        .stalls(checker::explainStall)
        .asks(
            "When does {p} pick its random timeout, and who wins if two servers always time out together?")
        .receives(EntriesArgs.class, (now, _) -> checker.timerResets.put(now.node(), now))
        .receives(
            VoteArgs.class,
            (now, _) -> {
              if (!now.other().equals(now.node())) {
                checker.timerResets.remove(now.node()); // It may have reset its timer, or not.
              }
            })
        .sends(EntriesArgs.class, (now, _) -> checker.timerResets.remove(now.node()))
        .sends(VoteArgs.class, (now, vote) -> checker.onCandidacy(now, vote.term()))
        .restarts(now -> {
          checker.timerResets.remove(now.node());
          checker.waits.remove(now.node());
        });
  }

  private void onCandidacy(Moment now, int term) {
    Map<String, Moment> rivals = candidates.computeIfAbsent(term, _ -> new LinkedHashMap<>());
    if (rivals.putIfAbsent(now.node(), now) == null) {
      if (rivals.size() > 1) {
        checkSimultaneousElections(now, term);
      }
      checkEqualWaits(now, term);
    }
  }

  private void checkSimultaneousElections(Moment now, int term) {
    List<Map<String, Moment>> candidatesByTerm =
        IntStream.rangeClosed(term - MIN_SPLIT_TERMS + 1, term)
            .mapToObj(recentTerm -> candidates.getOrDefault(recentTerm, Map.of()))
            .toList();
    for (String other : candidates.getOrDefault(term, Map.of()).keySet()) {
      if (!other.equals(now.node())
          && candidatesByTerm.stream()
              .allMatch(rivals -> startedTogether(now.node(), other, rivals))
          && isEvenlySpaced(candidatesByTerm.stream().map(rivals -> rivals.get(other)).toList())) {
        latestSplit = new SplitVotes(now, other, term, candidatesByTerm);
        reportSplitVotes(now, other, term, candidatesByTerm);
        return;
      }
    }
  }

  private void explainStall(Moment end) {
    if (latestSplit != null && end.millisSince(latestSplit.now()) < RECENT_MILLIS) {
      reportSplitVotes(
          latestSplit.now(),
          latestSplit.other(),
          latestSplit.term(),
          latestSplit.candidatesByTerm());
    }
  }

  private static void reportSplitVotes(
      Moment now, String other, int term, List<Map<String, Moment>> candidatesByTerm) {
    List<Moment> proof = new ArrayList<>();
    for (int termsAgo = 0; termsAgo < ELECTIONS_SHOWN; termsAgo++) {
      Map<String, Moment> rivals = candidatesByTerm.get(MIN_SPLIT_TERMS - 1 - termsAgo);
      proof.add(rivals.get(other));
      if (termsAgo > 0) {
        proof.add(
            requireNonNull(rivals.get(now.node()))
                .step("{p} and %s are both candidates in term %d", other, term - termsAgo)
                .label("together with %s", other));
      }
    }
    now.cause("They ask for votes together again")
        .label("with %s again", other)
        .at(".random()", "Millis()")
        .breaks(
            headline("%s and %s keep starting elections together", now.node(), other)
                .detail(
                    "they asked for votes within %d ms of each other in %d terms in a row",
                    TOLERANCE_MILLIS, MIN_SPLIT_TERMS),
            proof);
  }

  private static boolean isEvenlySpaced(List<Moment> elections) {
    long firstGap = elections.get(1).millisSince(elections.get(0));
    return IntStream.range(2, elections.size())
        .allMatch(i ->
            Math.abs(elections.get(i).millisSince(elections.get(i - 1)) - firstGap)
                < TOLERANCE_MILLIS);
  }

  private static boolean startedTogether(
      String server, String other, Map<String, Moment> candidates) {
    Moment first = candidates.get(server);
    Moment second = candidates.get(other);
    return first != null
        && second != null
        && Math.abs(first.millisSince(second)) < TOLERANCE_MILLIS;
  }

  private void checkEqualWaits(Moment now, int term) {
    Moment lastReset = timerResets.put(now.node(), now);
    if (lastReset == null) {
      return;
    }
    List<Wait> serverWaits = waits.computeIfAbsent(now.node(), _ -> new ArrayList<>());
    long waited = now.millisSince(lastReset);
    serverWaits.add(new Wait(waited, term, now));
    if (serverWaits.size() == MIN_EQUAL_WAITS
        && waited < CALL_TIMEOUT_MILLIS
        && serverWaits.stream()
            .allMatch(wait -> Math.abs(wait.millis() - waited) < TOLERANCE_MILLIS)) {
      now.cause("{p} waits about %d ms again", waited)
          .label("after %d ms again", waited)
          .at(".random()", "Millis()")
          .breaks(
              headline("%s's wait before an election doesn't vary", now.node())
                  .detail("it was about %d ms in each of %d elections", waited, MIN_EQUAL_WAITS),
              serverWaits.subList(MIN_EQUAL_WAITS - ELECTIONS_SHOWN, MIN_EQUAL_WAITS - 1).stream()
                  .map(wait ->
                      wait.election()
                          .step("{p} waits %d ms before term %d", wait.millis(), wait.term())
                          .label("asks after %d ms", wait.millis()))
                  .toList());
    }
  }
}
