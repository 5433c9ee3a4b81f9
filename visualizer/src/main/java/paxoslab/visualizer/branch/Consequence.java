package paxoslab.visualizer.branch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.visualizer.playback.Captions;
import paxoslab.visualizer.playback.ClientOperation;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.ProofPoint;
import paxoslab.visualizer.playback.Timeline;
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
    } else if (before != null && after == null) {
      return new Consequence(
          change.condition() + "the mistake doesn't show",
          "It is still in the code." + missing(before, original.timeline(), branch.timeline()));
    }
    // Another rule than before is no news: it is the same mistake.
    return new Consequence(
        change.condition() + result(original.timeline(), branch.timeline()),
        after == null
            ? "Both runs keep the rules."
            : "The mistake is still in the code: " + verdict + ".");
  }

  /** The first step of a mistake's proof that doesn't happen in a branch. */
  private static String missing(Finding broken, Timeline original, Timeline branch) {
    Set<String> happens =
        IntStream.range(0, branch.size())
            .mapToObj(new Captions(branch)::at)
            .collect(Collectors.toSet());
    return ProofPoint.of(broken, original).stream()
        .filter(
            step -> step.number() > 0 && !happens.contains(new Captions(original).at(step.index())))
        .findFirst()
        .map(
            step ->
                " Step %d no longer happens, in which %s.".formatted(step.number(), step.words()))
        .orElse("");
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

  /** The values that peers report as chosen, each with its instance. */
  private static List<Map.Entry<Integer, Value>> decided(Timeline run) {
    return RunIndex.all(run.trace().events(), Result.class)
        .filter(Result::isChosen)
        .flatMap(r -> Stream.ofNullable(r.value()).map(value -> Map.entry(r.seq(), value)))
        .distinct()
        .toList();
  }
}
