package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Change.Kind;
import paxoslab.visualizer.drawing.Times;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Milestone;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.ProofPoint;
import paxoslab.visualizer.playback.Timeline;

/**
 * How one of two runs gets from the place where they part to a milestone.
 *
 * @param parting the index of the first event that differs
 * @param chosen the message about which somebody has decided; null for none
 * @param choice what they have decided; null for the run without their choice
 * @param ahead its milestones from the parting on
 * @param goal the one that it is about; null if the run doesn't get there
 */
record Way(
    Timeline run,
    int parting,
    @Nullable Arrow chosen,
    @Nullable Kind choice,
    List<Milestone> ahead,
    @Nullable Milestone goal) {
  /** In virtual microseconds: what comes less early or late comes at the same time. */
  private static final long NOTICED = 10_000;

  private static final long MILLI = 1_000;

  /** A decision, and the first peers that learn it. */
  private static final int LEARNERS = 3;

  /**
   * Without a goal yet.
   *
   * @param sent the index of the event at which the chosen message leaves; -1 for none
   */
  static Way of(Timeline run, int parting, int sent, @Nullable Kind choice, int instance) {
    Arrow chosen =
        run.arrows().stream().filter(a -> a.start() == sent && !a.copy()).findFirst().orElse(null);
    List<Milestone> ahead =
        Milestone.of(run, instance).stream().filter(one -> one.index() >= parting).toList();
    return new Way(run, parting, chosen, choice, ahead, null);
  }

  /** The same to the milestone that answers a question. */
  Way to(String question) {
    Optional<Milestone> answer =
        ahead.stream().filter(one -> one.question().equals(question)).findFirst();
    return new Way(run, parting, chosen, choice, ahead, answer.orElse(null));
  }

  /** True if it gets to the same answer as another way, and as soon. */
  boolean endsLike(Way other) {
    return goal != null && goal.isSameAs(other.goal) && delay(other) == 0;
  }

  /** So many microseconds later than on another way it gets to the milestone; 0 if hardly. */
  long delay(Way other) {
    long later =
        goal == null || other.goal == null
            ? 0
            : took(goal.index()) - other.took(other.goal.index());
    return Math.abs(later) < NOTICED ? 0 : later;
  }

  /** Both runs count from the last event that they share, and in whole milliseconds. */
  private long took(int index) {
    long micros = run.time(index) - run.time(Math.max(0, parting - 1));
    return MILLI * Math.max(1, Math.round((double) micros / MILLI));
  }

  /** The messages that lead to the milestone. */
  private List<Arrow> messages() {
    BitSet led = Origins.withReplies(run, goal == null ? List.of() : List.of(goal.index()));
    return run.arrows().stream()
        .filter(a -> a.isHeard() && !a.loopback() && led.get(a.end()))
        .toList();
  }

  boolean needsChosen() {
    return chosen != null && messages().contains(chosen);
  }

  /** The message with which it goes on after a wait, if it is slower than another way. */
  private Optional<Arrow> retry(Way other) {
    return chosen == null || needsChosen() || delay(other) <= 0
        ? Optional.empty()
        : messages().stream()
            .filter(this::followsWait)
            .reduce((earlier, later) -> earlier.from() == asker(chosen) ? earlier : later);
  }

  /** The same request to another server, or that server's answer, if it does the job here. */
  private Optional<Arrow> sibling(Way other) {
    return chosen == null || needsChosen() || (!other.needsChosen() && choice == null)
        ? Optional.empty()
        : messages().stream()
            .filter(one -> one.kind() == chosen.kind() && asked(one) == asked(chosen))
            .filter(one -> one.from() != chosen.from() || one.to() != chosen.to())
            .findFirst();
  }

  /** The step in which a request leaves, or the one that a reply answers. */
  private int asked(Arrow message) {
    boolean asks = message.kind() == Arrow.Kind.REQUEST;
    return run.column(
        asks ? message.start() : Math.max(0, run.sent(Math.max(0, run.cause(message.start())))));
  }

  private static int asker(Arrow message) {
    return message.kind() == Arrow.Kind.REQUEST ? message.from() : message.to();
  }

  /** True for a request that a timer or a timeout brings about, after the runs have parted. */
  private boolean followsWait(Arrow message) {
    int cause = Origins.trigger(run, message.start());
    return cause >= parting
        && (run.event(cause) instanceof TraceEvent.Timer
            || run.event(cause) instanceof TraceEvent.Timeout);
  }

  /** Why it leads to the milestone at another time than another way, or at the same; or "". */
  String reason(Way other) {
    if (goal == null && other.goal != null) {
      return "The run ends %s after your choice.".formatted(Times.about(took(run.size() - 1)));
    } else if (chosen == null || goal == null) {
      return "";
    } else if (needsChosen()) {
      return delay(other) > 0 ? run.laneName(chosen.to()) + " has to wait for that message." : "";
    }
    Arrow retry = retry(other).orElse(null);
    Arrow sibling = sibling(other).orElse(null);
    int asker = asker(chosen);
    boolean crashes =
        IntStream.range(parting, goal.index())
            .anyMatch(i -> run.event(i) instanceof TraceEvent.Kill && run.lane(i) == asker);
    if (retry != null && (retry.from() == asker || run.isClient(retry.from()))) {
      boolean follows =
          run.isClient(retry.from())
              && !run.table().log().isEmpty()
              && !run.roles().at(goal.index(), retry.to()).leads();
      String knows =
          " "
              + run.laneName(retry.to())
              + " doesn't lead, but has applied that entry, and knows the result.";
      return run.laneName(retry.from()) + " waits, and tries again." + (follows ? knows : "");
    } else if (crashes && other.needsChosen()) {
      return run.laneName(asker) + " stops before it can try again.";
    } else if (retry != null) {
      return run.laneName(retry.from()) + " acts after a timeout.";
    } else if (sibling != null) {
      String peer = run.laneName(sibling.from() + sibling.to() - asker(sibling));
      return "The answer of " + peer + " is enough for " + run.laneName(asker) + ".";
    } else if (!endsLike(other) || other.needsChosen() || choice == Kind.DELIVER) {
      return "";
    }
    String to = run.laneName(chosen.to());
    return other.isRefused(chosen)
        ? "It makes no difference: " + to + " refuses it anyway."
        : "That doesn't depend on this message.";
  }

  private boolean isRefused(Arrow request) {
    return run.arrows().stream().anyMatch(reply -> reply.refuses(request.start(), run));
  }

  /**
   * Tells the choice; and the proof of a broken rule, or else the way to the milestone.
   *
   * @param shared earlier steps to begin with, unless it has a proof of its own
   */
  Tale tale(String title, Way other, List<ProofPoint> shared) {
    Finding broken = run.trace().failure().orElse(null);
    Map<Integer, String> steps = broken == null ? toGoal(other) : new HashMap<>();
    String verdict = broken == null ? "No rule breaks" : Evidence.of(broken, run).verdict();
    if (choosesTwice() && other.choosesTwice()) {
      // Two rules tell this, each in its own steps.
      Milestone.decisions(run, 0).forEach(one -> steps.put(one.index(), one.step()));
      verdict = "Two values were chosen";
    } else {
      for (ProofPoint step : broken == null ? shared : ProofPoint.of(broken, run)) {
        steps.merge(step.index(), step.words(), (first, second) -> first + ". " + second);
      }
    }
    return Tale.of(
        title, chosen == null ? "" : fate(chosen, choice), verdict, broken != null, steps);
  }

  boolean choosesTwice() {
    List<Milestone> chosen = Milestone.decisions(run, 0);
    return chosen.size() == 2 && chosen.get(0).question().equals(chosen.get(1).question());
  }

  /** By their events: what happens in the chosen message's place, and the milestone. */
  private Map<Integer, String> toGoal(Way other) {
    Map<Integer, String> steps = new HashMap<>();
    Arrow sibling = sibling(other).orElse(null);
    Arrow retry = retry(other).orElse(null);
    if (sibling != null) {
      // Each number needs a step of its own in the picture.
      boolean answers = sibling.kind() == Arrow.Kind.REPLY;
      steps.put(answers ? sibling.start() : sibling.end(), fate(sibling, null));
    }
    // Where a mistake has lost a value, this is how the value lives on.
    messages().stream()
        .filter(one -> one.end() >= parting && run.bringsValue(one.start()) && other.goal == null)
        .forEach(one -> steps.put(one.end(), reports(one)));
    if (retry != null) {
      String to = run.isClient(retry.from()) ? " to " + run.laneName(retry.to()) : "";
      String sends = run.laneName(retry.from()) + " sends " + Offers.label(retry, run) + to;
      steps.put(retry.start(), after(retry.start()) + sends);
    }
    boolean wins = goal != null && other.goal != null && !goal.isSameAs(other.goal);
    if (wins && choice == null && run.isPaxosAlone()) {
      // The proposer that wins in the other run learns this value here.
      Milestone learns = ahead.get(Math.min(ahead.size(), LEARNERS) - 1);
      steps.put(learns.index(), learns.step());
    }
    if (goal != null) {
      steps.keySet().removeIf(i -> i >= parting && run.column(i) == run.column(goal.index()));
      steps.put(goal.index(), (delay(other) == 0 ? "" : after(goal.index())) + goal.step());
    }
    return steps;
  }

  private String reports(Arrow promise) {
    String[] words = Offers.label(promise, run).split(", had \\d+ ", 2);
    return "%s still hears of %s: %s's %s has reported it"
        .formatted(
            run.laneName(promise.to()),
            words[words.length - 1],
            run.laneName(promise.from()),
            words[0]);
  }

  private String after(int index) {
    return "After " + Times.about(took(index)) + ", ";
  }

  private String fate(Arrow message, @Nullable Kind decided) {
    String to = run.laneName(message.to());
    boolean twice =
        run.arrows().stream()
            .anyMatch(a -> a.start() == message.start() && a.copy() && a.isHeard());
    String how =
        decided == Kind.DELAY
            ? " a second later"
            : decided == Kind.DELIVER ? " at once" : twice ? " twice" : "";
    String end =
        switch (message.outcome()) {
          case DELIVERED ->
              "reaches " + to + how + (isRefused(message) ? ", which refuses it" : "");
          case LOST ->
              decided == Kind.DELAY
                  ? "can't reach " + to + " any more a second later"
                  : "to " + to + " is lost";
          case UNHEARD -> "comes when " + to + " no longer listens";
          case IN_FLIGHT -> "is still on its way to " + to + " at the end";
        };
    return Offers.label(message, run) + " from " + run.laneName(message.from()) + " " + end;
  }
}
