package paxoslab.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.explore.Shrinker.Experiment;
import paxoslab.sim.Choices;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;

/**
 * The event at which a failing run diverges from the nearest passing run, which is the one with the
 * longest common prefix.
 *
 * @param event the id of the event in either run
 * @param text what happens in each of them, in two sentences
 */
public record Divergence(int event, String text) {
  /** The most choices to try; each costs a run. */
  private static final int MAX_TRIED = 60;

  /** Limits a passing run, which continues beyond the event at which the failing run stopped. */
  private static final int MAX_TIMES_LONGER = 20;

  /**
   * The event at which a short failing run diverges from the nearest passing one among those that
   * change one of its choices; empty if none of them passes, or if there are too many to try. It
   * tries only the runs that fit into the budget.
   */
  public static Optional<Divergence> nearest(Experiment experiment, Trace failing, Budget budget) {
    List<Choice> free =
        failing.choices().stream().filter(choice -> Choices.isRandom(choice.key())).toList();
    List<Divergence> passing = new ArrayList<>();
    for (Choice choice : free.size() > MAX_TRIED ? List.<Choice>of() : free) {
      if (budget.left() < failing.length()) {
        break;
      }
      Map<String, Long> others = failing.choiceValues();
      others.remove(choice.key());
      RunResult other = experiment.play(others, MAX_TIMES_LONGER * failing.length());
      budget.spend(Shrinker.price(other.trace()));
      if (other.failure().isEmpty()) {
        of(failing, other.trace()).ifPresent(passing::add);
      }
    }
    return passing.stream().max(Comparator.comparingInt(Divergence::event));
  }

  /** The event at which two runs diverge; empty if the same happens in both. */
  static Optional<Divergence> of(Trace failing, Trace passing) {
    EventText here = new EventText(new TraceIndex(failing));
    EventText there = new EventText(new TraceIndex(passing));
    int most = Math.min(failing.events().size(), passing.events().size());
    for (int event = 0; event < most; event++) {
      if (!failing.events().get(event).equals(passing.events().get(event))) {
        String fails = here.sentence(failing.events().get(event));
        String instead = there.sentence(passing.events().get(event));
        // Skip runs that differ only in the event's time, because a reader wouldn't see that.
        if (!fails.equals(instead)) {
          String text =
              "A run with one different random choice %s. At event %d of the failing run, %s;"
                  + " in the other run, %s.";
          // A run of that length was cut off, and might have failed later.
          String fate =
              passing.length() < MAX_TIMES_LONGER * failing.length()
                  ? "has no failure"
                  : "has no failure in its first %,d events".formatted(passing.length());
          return Optional.of(new Divergence(event, text.formatted(fate, event, fails, instead)));
        }
      }
    }
    return Optional.empty();
  }
}
