package paxoslab.visualizer.view.whatif;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Finding;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.branch.InFlight;
import paxoslab.visualizer.branch.ManualRunCaptions;
import paxoslab.visualizer.branch.Moment;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.whatif.CompareView.Texts;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.KeyEvents;

/** Asks the user for the fate of one in-flight message, and shows the outcome. */
final class MessageFatePrompt {
  private static final String OPENING =
      "Page Down shows what goes wrong, and then compares that with peers that keep the rule.";
  private static final String OTHERS = "The keys ← and → lead to earlier and later messages.";
  private static final String NO_CHOICE = "Nothing can be chosen here. " + OTHERS;
  private static final String CHOOSE = "Choose, and the same code runs on from here. " + OTHERS;

  /** The first shortcut digit of the ballot cards. Lower digits select a message's fate. */
  private static final int CARDS = 5;

  private final Branches branches;
  private final OutcomeScreen outcome;
  private final CompareView view;

  /** The actions of the boxes, by their keys. */
  final Map<String, Runnable> offered = new HashMap<>();

  Moment moment = Moment.NOTHING;

  /** The id of the message that the user is being asked about. */
  private int asked = TraceEvent.NONE;

  private @Nullable Branch of;

  /** The choice whose outcome is shown; null on other screens. */
  private @Nullable Change outcomeOf;

  /** True if the user wants to choose, although a next step is prepared. */
  private boolean decides;

  /** True while the user views the run with the rule, or the run without their choice. */
  boolean compares;

  /** True from when the user picks the recorded fate until that outcome is shown. */
  private boolean unchanged;

  MessageFatePrompt(Branches branches, CompareView view) {
    this.branches = branches;
    this.view = view;
    this.outcome = new OutcomeScreen(this, branches, new WeakHashMap<>());
  }

  /** Shows the choices at the run's current event. */
  void at(WhatIfSession now, RunScreen run) {
    Branch shown = now.shown();
    boolean end = run.index() >= shown.lastStep();
    moment = now.isManual() && !end ? Moment.NOTHING : shown.at(run.index());
    if (!moment.waiting().isEmpty() && (of != shown || asked().isEmpty())) {
      asked = now.first(moment.waiting()).message();
    }
    decides &= of == shown;
    compares = of == shown ? compares : unchanged;
    unchanged &= of == shown;
    of = shown;
    offered.clear();
    outcomeOf = end && !now.isManual() ? shown.change() : null;
    if (outcomeOf != null) {
      outcome.show(shown, outcomeOf, compares);
      branches.tools.show(shown, moment, null);
      branches.tools.legend.paint(view.lower::legend);
      return;
    }

    Finding violation = end ? shown.trace().failure().orElse(null) : null;
    String next = decides || violation != null ? "" : now.upcoming();
    // In a manual run, don't ask about a reply that changes nothing, or about a delayed message.
    boolean over = now.isManual() && ManualRunCaptions.isOver(run.timeline());
    Predicate<InFlight> due = one -> decides || !now.isManual() || (one.isUrgent() && !over);
    InFlight message = next.isEmpty() ? asked().filter(due).orElse(null) : null;
    Texts words = texts(now, run, message, violation);
    boolean both = !words.lower().equals(RunSummary.NONE);
    BallotCards cards = new BallotCards(branches, shown, message);
    List<Node> boxes = new ArrayList<>();
    if (message != null) {
      for (Change change : message.fates()) {
        boxes.add(answer(shown, change, () -> choose(change)));
      }
    } else if (!next.isEmpty()) {
      String step = Objects.requireNonNull(now.two()).progress(shown) + ": " + next;
      boxes.add(Boxes.choice("▸", step + " (Page Down)", () -> branches.walk(true), "open"));
    } else if (now.two() != null && both && !compares) {
      String step = "Next: the same messages, for peers that keep the rule (Page Down)";
      boxes.add(Boxes.choice("▸", step, () -> branches.walk(true), "open"));
    } else if (violation != null && !both) {
      Slide slide = Slide.of(run.timeline(), run.index(), Optional.of(violation));
      boxes.addAll(Boxes.of(slide, run, false, branches.window::goTo, answer -> {}));
    } else if (end && violation == null && now.isManual()) {
      boxes.addAll(idleOffers(shown, cards, over));
    }
    // A violation in only one of two clusters doesn't end the run.
    boolean shows = words.lower().hasViolation() || (message == null && isFirstViolation(now));
    Finding wrong = shows ? shown.trace().findings().get(0) : violation;
    view.showTexts(words, wrong, boxes);
    if (now.isManual() && shown.number() > 0) {
      view.headline.leadWithDetail(
          now.two() == null && ManualRunCaptions.turningPoint(shown).isPresent(),
          ManualRunCaptions.chooses(shown));
      view.steps.show(both ? List.of() : cards.all(CARDS));
    }
    if (over && end && violation == null && now.two() == null && message == null) {
      view.headline.stress("", true);
    }
    branches.tools.show(shown, moment, message);
    int decided = shown.change() == null ? TraceEvent.NONE : shown.change().message();
    // A prepared step shows its message like one that is asked about.
    boolean ahead = message != null || asked().filter(one -> one.has(next)).isPresent();
    draw(shown, run.timeline().indexOf(ahead ? asked : decided), ahead, both);
  }

  /** The boxes of a manual run that has no message to ask about. */
  private List<Node> idleOffers(Branch shown, BallotCards cards, boolean over) {
    // Use letter keys, so that repeatedly pressing the deliver digit stops here.
    Node idle =
        over
            ? offer("R", "Start again", branches::restart)
            : offer("J", "Let time pass, until a peer times out", branches::passToNextTimeout);
    List<Node> boxes = new ArrayList<>(shown.number() == 0 ? cards.all(1) : List.of(idle));
    if (over) {
      String text = "Two values need a violated rule: switch one off";
      DisabledRule.all(ProjectRoot.ofProcess()).stream()
          .findFirst()
          .ifPresent(one -> boxes.add(offer("B", text, () -> branches.without(one.rule()))));
    }
    return boxes;
  }

  /** Shows the run to compare with, or leaves it. */
  void compare(boolean on) {
    compares = on;
    branches.moved();
  }

  /** True if the last step is the first violation of the cluster without the rule. */
  private static boolean isFirstViolation(WhatIfSession now) {
    Predicate<Branch> kept = run -> run.trace().findings().isEmpty();
    boolean first = now.shown().parent().filter(kept).isPresent();
    return now.two() != null && first && !kept.test(now.shown());
  }

  private void draw(Branch shown, int sent, boolean ahead, boolean both) {
    WhatIfLayout.Choice choice = new WhatIfLayout.Choice(ahead, shown.isManual(), shown.delayed());
    if (both) {
      view.drawClusters(choice);
    } else {
      view.draw(sent, choice);
    }
    branches.tools.legend.paint(view.lower::legend);
  }

  private void choose(Change change) {
    if (change.isUnchanged()) {
      asked().ifPresent(this::showUnchanged);
    } else {
      branches.advance(change);
    }
  }

  /**
   * Shows the recorded outcome. A summary needs a run to contrast with, so one is computed but not
   * shown.
   */
  private void showUnchanged(InFlight message) {
    unchanged = true;
    branches.advance(message.contrast());
  }

  /** A box that runs an action on a click or on its key. */
  HBox offer(String key, String words, Runnable action) {
    offered.put(key, action);
    HBox box = Boxes.choice("key " + key, words, action, "open", "keyed");
    box.getChildren().get(0).toFront(); // A leading key would read as a step's number.
    return box;
  }

  /** The box for one fate of a message, with the symbol that the diagram uses for it. */
  HBox answer(Branch run, Change end, Runnable action) {
    List<Icon> signs = List.of(Icon.ARRIVES, Icon.CLOSE, Icon.LATE, Icon.TWICE, Icon.SOONER);
    return Boxes.withIcon(
        offer(end.key(), run.answer(end), action), signs.get(end.kind().ordinal()));
  }

  /** The message that the user is being asked about. */
  Optional<InFlight> asked() {
    return moment.waiting().stream().filter(message -> message.message() == asked).findFirst();
  }

  // ---- text ----

  private Texts texts(
      WhatIfSession now, RunScreen run, @Nullable InFlight message, @Nullable Finding violation) {
    Branch shown = now.shown();
    TwoClusters two = now.two();
    boolean end = run.index() >= shown.lastStep();
    String question = message == null ? "" : message.question();
    String verdict = violation == null ? "" : Evidence.of(violation, run.timeline()).verdict();
    boolean over = violation != null || now.upcoming().isEmpty();
    if (two != null
        && two.haveDiverged(shown)
        && message == null
        && (over || isFirstViolation(now))) {
      return divergenceTexts(two, shown, over);
    } else if (two != null && shown.number() == 0) {
      return new Texts(Sentence.of(two.rule()).words(), OPENING);
    } else if (two != null) {
      String captions = ManualRunCaptions.lastStepResult(shown);
      return new Texts(message == null ? captions : question, two.rule());
    } else if (now.isManual()) {
      String detail = String.join(" ", moment.fixed());
      ManualRunCaptions captions = ManualRunCaptions.of(shown, question);
      String heading = verdict;
      if (violation == null) {
        heading = end ? captions.heading() : run.caption();
      }
      return new Texts(heading, (captions.detail() + " " + detail).strip());
    }
    if (message == null) {
      return new Texts(violation == null ? run.caption() : "As it ran: " + verdict, NO_CHOICE);
    }
    if (shown.isPrerecorded()) {
      return new Texts(
          question, RecordedWhatIfs.INVITATION + (now.named().size() > 1 ? " " + OTHERS : ""));
    }
    String stays = "Your choice to " + shown.title() + " stays; Ctrl+Z takes it back.";
    return new Texts(question, shown.number() > 0 ? stays : CHOOSE);
  }

  /** The texts once the clusters with and without a rule have diverged. */
  private Texts divergenceTexts(TwoClusters two, Branch shown, boolean over) {
    RunSummary without = two.without(shown);
    String heading;
    if (!without.hasViolation()) {
      heading = "The clusters do different things";
    } else if (compares) {
      heading = without.verdict() + ", but only without the rule";
    } else {
      heading = "Without the rule, " + without.verdict().toLowerCase(Locale.ROOT);
    }
    if (!over) {
      // Until the prepared steps are over, a class follows one diagram.
      return new Texts(heading, two.rule());
    }
    return new Texts(heading, two.rule(), compares ? two.with(shown) : RunSummary.NONE, without);
  }

  // ---- keys ----

  /** The action of a key, or null. */
  @Nullable Runnable press(KeyEvent key) {
    if (KeyEvents.hasControl(key)) {
      return switch (key.getCode()) {
        case Z -> branches::undo;
        case S -> branches::save;
        default -> null;
      };
    }
    int digit = KeyEvents.digit(key);
    if (digit > 0) {
      return () -> offered.getOrDefault("" + digit, () -> {}).run();
    }
    return switch (key.getCode()) {
      case LEFT -> branches.isByHand() ? null : () -> move(-1);
      case RIGHT -> branches.isByHand() ? null : () -> move(1);
      case TAB -> {
        int direction = key.isShiftDown() ? -1 : 1;
        yield outcomeOf == null ? () -> next(direction) : this::further;
      }
      case ENTER -> key.getTarget() instanceof ButtonBase ? null : this::deliverAll;
      case J -> branches.isByHand() ? branches::passToNextTimeout : null;
      case S -> branches.isByHand() ? branches.tools::ask : null;
      default -> offered.get(key.getCode().getName());
    };
  }

  /** In a manual run, delivers all undelayed messages of the prompted message's ballot. */
  void deliverAll() {
    Branch run = branches.now().shown();
    Predicate<InFlight> own = one -> asked().orElseThrow().ballot() == one.ballot();
    List<InFlight> due = moment.waiting().stream().filter(own.and(one -> one.due() == 0)).toList();
    if (run.isManual() && !due.isEmpty()) {
      branches.advance(Change.together(run, due));
    }
  }

  /** Goes to an earlier or later in-flight message. From an outcome, it first undoes the choice. */
  void move(int by) {
    if (outcomeOf != null) {
      branches.undo();
    }
    Optional<Integer> next = branches.now().other(branches.window.run().index(), by, asked);
    String none = by < 0 ? "There is no earlier message." : "There is no later message.";
    branches.window.say(next.isPresent() ? "" : none);
    asked = next.isPresent() ? TraceEvent.NONE : asked;
    next.ifPresent(branches.window::goTo);
  }

  /** Asks about the next message of the run that a choice has led to. */
  void further() {
    if (!compares && !branches.now().shown().isPrerecorded()) {
      branches.window.goTo(branches.now().back() + 1);
    }
    if (compares || moment.waiting().isEmpty()) {
      move(1);
    }
  }

  void about(InFlight message) {
    decides = true;
    asked = message.message();
    branches.moved();
    branches.window.focus();
  }

  /** Asks about the next or previous in-flight message. */
  void next(int by) {
    // The first press leaves the prepared steps.
    int step = !branches.now().upcoming().isEmpty() && !decides ? 0 : by;
    List<InFlight> waiting = moment.waiting();
    Optional<Integer> place = asked().map(message -> waiting.indexOf(message) + step);
    place.ifPresent(next -> about(waiting.get(Math.floorMod(next, waiting.size()))));
  }
}
