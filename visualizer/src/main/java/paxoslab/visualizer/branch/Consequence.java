package paxoslab.visualizer.branch;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import paxoslab.api.AcceptArgs;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.visualizer.playback.ClientOperation;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * The outcome of a choice: how a branch ends, and how the recorded run did.
 *
 * @param heading in one sentence, such as {@code Without accept 3 "a" from p0 to p1, "b" is chosen}
 * @param detail what it means; empty if the heading says that a rule breaks
 */
public record Consequence(String heading, String detail) {
  private static final int VALUE = 20;

  static Consequence of(Branch original, Branch branch) {
    Change change = Objects.requireNonNull(branch.change());
    if (original.trace().events().equals(branch.trace().events())) {
      return new Consequence("Nothing changes: the run ends before that", "");
    }
    Finding before = original.trace().failure().orElse(null);
    Finding after = branch.trace().failure().orElse(null);
    String verdict = after == null ? "" : Evidence.of(after, branch.timeline()).verdict();
    // Two values are chosen whether or not peers have learned them: two rules tell that.
    boolean same =
        before != null
            && after != null
            && (before.rule().equals(after.rule())
                || Evidence.of(before, original.timeline()).verdict().equals(verdict));
    if (same || (before == null && after != null)) {
      return new Consequence(change.condition() + (same ? "the same" : "a") + " rule breaks", "");
    }
    // Another rule than before is no news: it is the same mistake.
    String still = "The mistake is still in the code" + (after == null ? "" : ": " + verdict) + ".";
    return new Consequence(
        change.condition() + result(original.timeline(), branch.timeline()),
        before == null ? "Both runs keep the rules." : still);
  }

  private static String result(Timeline before, Timeline after) {
    if (before.operations().all().isEmpty() && !before.isPaxos()) {
      return after
          .roles()
          .begins(after)
          .mapToObj(
              i -> after.laneName(after.lane(i)) + " " + after.roles().at(i, after.lane(i)).words())
          .reduce((earlier, later) -> later)
          .orElse("nobody takes charge");
    } else if (before.hasClients()) {
      return answers(before, after);
    }
    List<Map.Entry<Integer, Value>> was = decided(before);
    List<Map.Entry<Integer, Value>> is = decided(after);
    for (Map.Entry<Integer, Value> one : is) {
      if (!was.contains(one)) {
        return after.words(one.getValue(), VALUE)
            + " is chosen"
            + (is.size() == 1 ? "" : " in instance " + one.getKey());
      }
    }
    boolean fewer = is.size() < was.size();
    return switch (is.size()) {
      case 0 -> "nothing is chosen";
      case 1 ->
          (fewer ? "only %s is chosen" : "%s is still chosen")
              .formatted(chosen(after).orElseThrow());
      default -> fewer ? "fewer values are chosen" : "the same values are chosen";
    };
  }

  private static String answers(Timeline before, Timeline after) {
    Map<String, String> known = new LinkedHashMap<>();
    before.operations().all().forEach(o -> known.put(o.client() + "/" + o.number(), answer(o)));
    return after.operations().all().stream()
        .filter(o -> !answer(o).equals(known.get(o.client() + "/" + o.number())))
        .findFirst()
        .map(o -> after.laneName(o.client()) + "'s " + o.text(VALUE) + " " + answer(o))
        .orElse("the clients get the same answers");
  }

  private static String answer(ClientOperation operation) {
    return operation.isPending()
        ? "gets no answer"
        : operation.isRead() ? "reads \"" + operation.read() + '"' : "is complete";
  }

  /** The value that was chosen last in a run, in words. */
  public static Optional<String> chosen(Timeline run) {
    return decided(run).stream()
        .reduce((earlier, later) -> later)
        .map(one -> run.words(one.getValue(), VALUE));
  }

  /** The values that a majority has accepted or a peer reports, each with its instance. */
  private static List<Map.Entry<Integer, Value>> decided(Timeline run) {
    Map<AcceptArgs, Set<Integer>> voters = new HashMap<>();
    Set<Map.Entry<Integer, Value>> chosen = new LinkedHashSet<>();
    for (TraceEvent event : run.trace().events()) {
      if (event instanceof Result result && result.isChosen() && result.value() != null) {
        chosen.add(Map.entry(result.seq(), result.value()));
      } else if (event instanceof TraceEvent.Reply reply
          && Messages.isYes(reply.msg())
          && run.requestOf(reply).orElse(null) instanceof AcceptArgs accept
          && accept.v() instanceof Value value) {
        Set<Integer> yes = voters.computeIfAbsent(accept, any -> new HashSet<>());
        if (yes.add(reply.from()) && 2 * yes.size() > run.peerLanes().size()) {
          chosen.add(Map.entry(accept.seq(), value));
        }
      }
    }
    return List.copyOf(chosen);
  }
}
