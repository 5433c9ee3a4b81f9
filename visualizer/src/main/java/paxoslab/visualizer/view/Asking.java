package paxoslab.visualizer.view;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptReply;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.Change.Kind;
import paxoslab.visualizer.branch.Consequence;
import paxoslab.visualizer.branch.InFlight;
import paxoslab.visualizer.branch.Moment;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.drawing.Strip.End;
import paxoslab.visualizer.playback.Captions;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Slide;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.CompareView.Words;
import paxoslab.wire.Messages;

/** Asks what becomes of one message under way, and says what came of that. */
final class Asking {
  private static final List<String> ENDS =
      List.of("arrives", "is lost", "comes later", "comes twice");
  private static final String OPENING = "Two clusters get the same messages, but one lacks a rule";

  private final Branches branches;
  private final CompareView view;

  /** What the digits do. */
  private final Map<Integer, Runnable> offered = new HashMap<>();

  private Moment moment = Moment.NOTHING;

  /** The id of the message that is asked about. */
  private int asked = TraceEvent.NONE;

  private @Nullable Branch of;

  /** True if somebody wants to choose, although a next step is prepared. */
  private boolean decides;

  Asking(Branches branches, CompareView view) {
    this.branches = branches;
    this.view = view;
  }

  Moment moment() {
    return moment;
  }

  /** Shows what can be chosen at an event. */
  void at(Session now, RunScreen run) {
    Branch shown = now.shown();
    boolean end = run.index() >= shown.lastStep();
    moment = now.isByHand() && !end ? Moment.NOTHING : shown.at(run.index());
    if (!moment.waiting().isEmpty() && (of != shown || asked().isEmpty())) {
      asked = now.first(moment.waiting()).message();
    }
    decides &= of == shown;
    of = shown;

    Finding broken = end ? shown.trace().failure().orElse(null) : null;
    String next = decides || broken != null ? "" : now.upcoming();
    InFlight message = next.isEmpty() ? asked().orElse(null) : null;
    Words words = words(now, run, message, broken);
    boolean proves = broken != null && (now.isByHand() || words.detail().isEmpty());
    Map<End, String> ends = new LinkedHashMap<>();
    List<Node> boxes = new ArrayList<>();
    offered.clear();
    if (message != null) {
      for (Change change : message.ends()) {
        // Both have the same order.
        int kind = change.kind().ordinal();
        ends.put(End.values()[kind], ENDS.get(kind) + (change.asItRan() ? ", as it ran" : ""));
        boxes.add(
            offer(kind + 1, "It " + ends.get(End.values()[kind]), () -> branches.play(change)));
      }
    } else if (!next.isEmpty()) {
      boxes.add(
          Boxes.choice(
              "▸", "Next: " + plain(next) + " (Page Down)", () -> branches.walk(true), "open"));
    } else if (proves && broken != null) {
      boxes.addAll(
          Boxes.of(
              Slide.of(run.timeline(), run.index(), Optional.of(broken)), branches.window, false));
    } else if (end && now.isByHand()) {
      HandTools.proposals(shown)
          .forEach(
              step ->
                  boxes.add(
                      offer(boxes.size() + 1, plain(step.text()), () -> branches.play(step))));
    }
    view.tell(words, proves ? broken : null, boxes);
    branches.tools.show(shown, moment, message != null);
    boolean open = message != null || now.isByHand();
    view.draw(run.timeline().indexOf(message == null ? decided(now) : asked), open, ends);
  }

  private Node offer(int digit, String words, Runnable action) {
    offered.put(digit, action);
    return Boxes.choice(String.valueOf(digit), words, action, "open");
  }

  /** The message that is asked about. */
  Optional<InFlight> asked() {
    return moment.waiting().stream().filter(message -> message.message() == asked).findFirst();
  }

  /** The message whose fate led to the run that is shown; of two clusters the captions tell. */
  private static int decided(Session now) {
    Change change = now.shown().change();
    return change == null || (now.two() != null && now.two().part(now.shown()))
        ? TraceEvent.NONE
        : change.message();
  }

  // ---- words ----

  private Words words(
      Session now, RunScreen run, @Nullable InFlight message, @Nullable Finding broken) {
    Branch shown = now.shown();
    TwoClusters two = now.two();
    boolean end = run.index() >= shown.lastStep();
    String question = message == null ? "" : "What becomes of " + message.text() + "?";
    String verdict = broken == null ? "" : Evidence.of(broken, run.timeline()).verdict();
    if (two != null) {
      String heading =
          broken != null
              ? "Without the rule, " + verdict.toLowerCase(Locale.ROOT)
              : message != null
                  ? question
                  : two.part(shown)
                      ? "Without the rule, " + two.why(shown)
                      : shown.number() == 0 ? OPENING : effect(shown);
      String only = Consequence.chosen(two.right(shown)).map("Only "::concat).orElse("Nothing");
      String kept = broken == null ? "" : ". " + only + " is chosen";
      String same = " One picture shows both clusters until they differ.";
      return new Words(
          plain(heading),
          two.rule() + (two.part(shown) ? "" : same),
          "With the rule" + two.deed(shown, true) + kept,
          "Without the rule" + two.deed(shown, false));
    } else if (now.isByHand()) {
      Optional<String> value = Consequence.chosen(run.timeline());
      String chosen = value.map(words -> words + " is chosen").orElse("");
      String idle =
          shown.number() == 0
              ? "Propose a value: then you decide what becomes of each message"
              : chosen.isEmpty() ? "No message is under way" : chosen;
      // The step that makes a value chosen says so in large letters.
      boolean news = !value.equals(shown.parent().flatMap(b -> Consequence.chosen(b.timeline())));
      String asks = news ? chosen + "! " + question : question;
      String heading =
          broken != null ? verdict : !end ? run.caption() : message == null ? idle : asks;
      String detail = effect(shown) + " " + String.join(" ", moment.fixed());
      return new Words(heading, detail.strip(), "", "");
    }
    Branch original = now.tree().original();
    String upper =
        "As it ran"
            + (original.trace().failure().isEmpty()
                ? ""
                : ": " + Evidence.of(original.timeline()).verdict());
    Change change = shown.change();
    String lower =
        "What if"
            + (change == null || change.kind().ordinal() >= ENDS.size()
                ? ""
                : " it " + ENDS.get(change.kind().ordinal()));
    if (message == null && end && change != null) {
      Consequence came = now.tree().consequence(shown);
      return new Words(
          came.heading(),
          came.detail(),
          upper,
          broken == null
              ? lower + ": no rule breaks"
              : came.detail().isEmpty() ? lower + ": " + verdict : lower);
    }
    String others = "The keys ← and → lead to earlier and later messages.";
    return new Words(message == null ? run.caption() : question, others, upper, lower);
  }

  /** What came of the last step by hand, in a sentence; empty before the first. */
  private static String effect(Branch run) {
    Timeline timeline = run.timeline();
    int first = run.parent().map(before -> before.timeline().size()).orElse(timeline.size());
    return IntStream.range(first, timeline.size())
        .filter(
            i -> timeline.carries(i) != null && !(timeline.event(first) instanceof TraceEvent.Call))
        .mapToObj(i -> told(new Captions(timeline).at(i)) + count(timeline, i))
        .findFirst()
        .orElseGet(() -> run.number() == 0 ? "" : lastStep(run) + ".");
  }

  /** A caption without the first of several receivers, and without the verb "choose". */
  private static String told(String caption) {
    return caption
        .replaceFirst("( sends .*) to \\w+\\.$", "$1.")
        .replaceFirst(" sends choose (.*)\\.$", " announces that $1 is chosen.")
        .replaceFirst(" acknowledges choose (.*) from (\\w+)", " hears from $2 that $1 is chosen");
  }

  private static String lastStep(Branch run) {
    Change change = run.change();
    if (change != null && (change.kind() == Kind.DROP || change.kind() == Kind.DELAY)) {
      return Styles.capital(change.words()) + " " + ENDS.get(change.kind().ordinal());
    }
    return run.title().contains(" start(") ? plain(run.title()) : "Last step: " + run.title();
  }

  /** How many have said yes, if a peer does so at an event. */
  private static String count(Timeline run, int index) {
    int yes = Messages.isYes(run.carries(index)) ? Round.agreed(index, run).size() : 0;
    int all = run.peerLanes().size();
    String deed = run.carries(index) instanceof AcceptReply ? "accepted" : "promised";
    String majority = 2 * yes > all ? ": a majority" : "";
    return yes == 0
        ? ""
        : " Now %d of %d %s %s%s.".formatted(yes, all, yes == 1 ? "has" : "have", deed, majority);
  }

  /** A step in a lecturer's words, rather than as a call. */
  private static String plain(String step) {
    return step.replaceFirst(" start\\(0, (.*)\\)", " proposes $1").replace(" for instance 0", "");
  }

  // ---- keys ----

  /** The action of a key, or null. */
  @Nullable Runnable press(KeyEvent key) {
    if (key.isShortcutDown()) {
      return switch (key.getCode()) {
        case Z -> branches::undo;
        case Y -> branches::redo;
        case S -> branches::save;
        default -> null;
      };
    }
    int digit = Keys.digit(key);
    if (digit > 0) {
      return () -> offered.getOrDefault(digit, () -> {}).run();
    }
    return switch (key.getCode()) {
      case DELETE, BACK_SPACE ->
          () -> asked().flatMap(message -> message.end(Kind.DROP)).ifPresent(branches::play);
      case TAB -> () -> next(key.isShiftDown() ? -1 : 1);
      case ENTER, A -> key.getTarget() instanceof ButtonBase ? null : branches::deliverAll;
      case J -> branches.isByHand() ? branches::passToNextTimeout : null;
      case S -> branches.isByHand() ? branches.tools::ask : null;
      default -> null;
    };
  }

  /** Asks about the next message under way, or about the one before. */
  void next(int by) {
    // The first press leaves the prepared steps.
    int step = branches.isPrepared() && !decides ? 0 : by;
    decides = true;
    asked()
        .map(
            message ->
                Math.floorMod(moment.waiting().indexOf(message) + step, moment.waiting().size()))
        .ifPresent(place -> asked = moment.waiting().get(place).message());
    branches.moved();
  }
}
