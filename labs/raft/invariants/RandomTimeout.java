package raft.invariants;

import static java.util.Objects.requireNonNull;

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
 */
final class RandomTimeout {
  /** Two random timers hardly ever coincide in this many terms, even with a 100 ms tick. */
  private static final int TERMS = 7;

  /** A random timer hardly ever gives this many equal waits, even with a 100 ms tick. */
  private static final int WAITS = 11;

  /** Times that differ by fewer milliseconds count as equal. */
  private static final int TOLERANCE_MILLIS = 5;

  /** Milliseconds per term that a candidate needs if it waits for its calls to time out. */
  private static final int CALL = 495;

  /** Milliseconds within which the last split vote explains a run without a leader. */
  private static final int RECENT_MILLIS = 2_000;

  /** How long a server had waited when it started an election. */
  private record Wait(long millis, int term, Moment until) {}

  /** By term and server: when it became a candidate. */
  private final Map<Integer, Map<String, Moment>> candidates = new HashMap<>();

  /** By server: when it last started an election, or heard from a leader. */
  private final Map<String, Moment> reset = new HashMap<>();

  private final Map<String, List<Wait>> waits = new HashMap<>();

  /** Two servers have started elections together in several terms, up to this moment. */
  private record Split(Moment now, String other, int term, List<Map<String, Moment>> terms) {}

  private @Nullable Split latest;

  private RandomTimeout() {}

  static Law law() {
    RandomTimeout all = new RandomTimeout();
    return Law.of(
            "random-timeout",
            "A server picks a new random timeout for each election, so that servers rarely time out together.")
        .from("Raft, section 5.2")
        .shows("term", "vote")
        .asAdvice()
        .stalls(all::stalled)
        .asks(
            "When does {p} pick its random timeout, and who wins if two servers always time out together?")
        .receives(EntriesArgs.class, (now, args) -> all.reset.put(now.node(), now))
        .receives(
            VoteArgs.class,
            (now, vote) -> {
              if (!now.other().equals(now.node())) {
                all.reset.remove(now.node()); // It may have reset its timer, or not.
              }
            })
        .sends(EntriesArgs.class, (now, args) -> all.reset.remove(now.node()))
        .sends(VoteArgs.class, (now, vote) -> all.onCandidacy(now, vote.term()))
        .restarts(
            now -> {
              all.reset.remove(now.node());
              all.waits.remove(now.node());
            });
  }

  private void onCandidacy(Moment now, int term) {
    Map<String, Moment> rivals = candidates.computeIfAbsent(term, any -> new LinkedHashMap<>());
    if (rivals.putIfAbsent(now.node(), now) == null) {
      if (rivals.size() > 1) {
        meets(now, term);
      }
      repeats(now, term);
    }
  }

  private void meets(Moment now, int term) {
    List<Map<String, Moment>> terms =
        IntStream.rangeClosed(term - TERMS + 1, term)
            .mapToObj(its -> candidates.getOrDefault(its, Map.of()))
            .toList();
    candidates.getOrDefault(term, Map.of()).keySet().stream()
        .filter(other -> !other.equals(now.node()))
        .filter(other -> terms.stream().allMatch(its -> met(now.node(), other, its)))
        .filter(other -> isSteady(terms.stream().map(its -> its.get(other)).toList()))
        .findFirst()
        .ifPresent(
            other -> {
              latest = new Split(now, other, term, terms);
              together(now, other, term, terms);
            });
  }

  private void stalled(Moment end) {
    if (latest != null && end.millisSince(latest.now()) < RECENT_MILLIS) {
      together(latest.now(), latest.other(), latest.term(), latest.terms());
    }
  }

  private static void together(
      Moment now, String other, int term, List<Map<String, Moment>> terms) {
    List<Moment> proof = new ArrayList<>();
    for (int back = 0; back < 3; back++) {
      Map<String, Moment> rivals = terms.get(TERMS - 1 - back);
      proof.add(rivals.get(other));
      if (back > 0) {
        proof.add(
            requireNonNull(rivals.get(now.node()))
                .step("{p} and %s are both candidates in term %d", other, term - back)
                .label("together with %s", other));
      }
    }
    now.cause("They ask for votes together again")
        .label("with %s again", other)
        .at(".random()", "Millis()")
        .breaks(
            "%s and %s keep starting elections together: they asked for votes within %d ms of each other in %d terms in a row."
                .formatted(now.node(), other, TOLERANCE_MILLIS, TERMS),
            proof);
  }

  private static boolean isSteady(List<Moment> stood) {
    long first = stood.get(1).millisSince(stood.get(0));
    return IntStream.range(2, stood.size())
        .allMatch(
            i -> Math.abs(stood.get(i).millisSince(stood.get(i - 1)) - first) < TOLERANCE_MILLIS);
  }

  private static boolean met(String one, String other, Map<String, Moment> candidates) {
    Moment first = candidates.get(one);
    Moment second = candidates.get(other);
    return first != null
        && second != null
        && Math.abs(first.millisSince(second)) < TOLERANCE_MILLIS;
  }

  private void repeats(Moment now, int term) {
    Moment since = reset.put(now.node(), now);
    if (since == null) {
      return;
    }
    List<Wait> all = waits.computeIfAbsent(now.node(), any -> new ArrayList<>());
    long waited = now.millisSince(since);
    all.add(new Wait(waited, term, now));
    if (all.size() == WAITS
        && waited < CALL
        && all.stream().allMatch(wait -> Math.abs(wait.millis() - waited) < TOLERANCE_MILLIS)) {
      now.cause("{p} waits about %d ms again", waited)
          .label("after %d ms again", waited)
          .at(".random()", "Millis()")
          .breaks(
              "%s's wait before an election doesn't vary: it was about %d ms in each of %d elections."
                  .formatted(now.node(), waited, WAITS),
              all.subList(WAITS - 3, WAITS - 1).stream()
                  .map(
                      its ->
                          its.until()
                              .step("{p} waits %d ms before term %d", its.millis(), its.term())
                              .label("asks after %d ms", its.millis()))
                  .toList());
    }
  }
}
