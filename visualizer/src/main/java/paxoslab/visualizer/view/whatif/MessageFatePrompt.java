package paxoslab.visualizer.view.whatif;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.InFlight;
import paxoslab.visualizer.branch.Moment;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.KeyEvents;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Holds the state of the question "What happens to this message?", and handles the user's answers
 * and keys. An answer is a <i>fate</i>: the message arrives, is lost, is late, comes twice or
 * arrives sooner. Choosing a fate creates a new {@link Branch} of the run.
 *
 * <p>Whenever the branch or its playhead changes, {@link #at} selects an in-flight message and
 * refills the screen. At the end of a branch of a recorded run, {@link OutcomeScreen} shows what
 * the choice led to. Everywhere else, {@link QuestionScreen} asks for the next move. That includes
 * all of a manual run, in which the user decides about every message.
 */
final class MessageFatePrompt {
  /** The icon of each fate, in the order of {@link Change.Kind}. */
  private static final List<Icon> FATE_ICONS =
      List.of(Icon.ARRIVES, Icon.CLOSE, Icon.LATE, Icon.TWICE, Icon.SOONER);

  private final Branches controller;
  private final OutcomeScreen outcomeScreen;
  private final CompareView view;

  /** The actions of the options on screen, by the name of their shortcut key. */
  final Map<String, Runnable> offered = new HashMap<>();

  /** The messages whose fate can be chosen at the playhead. */
  Moment moment = Moment.NOTHING;

  /** The id of the event that sent the selected message. */
  private int selectedMessageId = TraceEvent.NONE;

  /** True if the user has picked a message in this branch, instead of following the suggestion. */
  private boolean selectedByUser;

  /** The branch of the last update, used to detect a switch of branches. */
  private @Nullable Branch lastBranch;

  /** The choice whose outcome is on screen; null while a question is. */
  private @Nullable Change displayedChoice;

  /**
   * True while the baseline is shown: the run without the user's choice or, if the peers ignore a
   * rule, the correct cluster.
   */
  boolean compares;

  /** True if the branch that is being computed should open with its baseline shown. */
  private boolean nextBranchShowsBaseline;

  MessageFatePrompt(Branches controller, CompareView view) {
    this.controller = controller;
    this.view = view;
    this.outcomeScreen = new OutcomeScreen(this, controller, new WeakHashMap<>());
  }

  /** Updates the screen for the session's branch, at the run's current event. */
  void at(WhatIfSession session, RunScreen run) {
    Branch branch = session.shown();
    boolean isNewBranch = branch != lastBranch;
    if (isNewBranch) {
      lastBranch = branch;
      selectedByUser = false;
      compares = nextBranchShowsBaseline;
      nextBranchShowsBaseline = false;
    }

    boolean isAtEnd = run.index() >= branch.lastStep();
    // A manual run can be continued only from its end.
    moment = session.isManual() && !isAtEnd ? Moment.NOTHING : branch.at(run.index());
    if (!moment.waiting().isEmpty() && (isNewBranch || asked().isEmpty())) {
      selectedMessageId = new QuestionPicker(session).bestMessage(moment.waiting()).message();
    }

    offered.clear();
    displayedChoice = isAtEnd && !session.isManual() ? branch.change() : null;
    if (displayedChoice != null) {
      outcomeScreen.show(branch, displayedChoice, compares);
      controller.tools.show(branch, moment, /* askedMessage= */ null);
    } else {
      new QuestionScreen(this, controller, session, run).show();
    }
    controller.tools.legend.paint(view.lower::legend);
  }

  void showBaseline() {
    compares = true;
    controller.moved();
  }

  void hideBaseline() {
    compares = false;
    controller.moved();
  }

  void chooseFate(Change fate) {
    if (fate.isUnchanged()) {
      asked().ifPresent(this::showRecordedOutcome);
    } else {
      controller.advance(fate);
    }
  }

  /**
   * Shows the outcome of the fate that a message already had. An outcome is described by contrast
   * with another run, so this computes a branch with a different fate, and then shows that branch's
   * baseline.
   */
  private void showRecordedOutcome(InFlight message) {
    nextBranchShowsBaseline = true;
    controller.advance(message.contrast());
  }

  /** Creates the box of an option, and binds its shortcut key until the next update. */
  HBox offer(String key, String text, Runnable action) {
    offered.put(key, action);
    HBox box = Boxes.choice("key " + key, text, action, "open", "keyed");
    // Move the key behind the text, because in front it would look like an event's number.
    box.getChildren().get(0).toFront();
    return box;
  }

  /** Creates the option for one fate of a message. */
  HBox answer(Branch branch, Change fate, Runnable action) {
    return Boxes.withIcon(
        offer(fate.key(), branch.answer(fate), action), FATE_ICONS.get(fate.kind().ordinal()));
  }

  /** Returns the selected message, if it is in flight at the playhead. */
  Optional<InFlight> asked() {
    return moment.waiting().stream()
        .filter(message -> message.message() == selectedMessageId)
        .findFirst();
  }

  boolean isSelectedByUser() {
    return selectedByUser;
  }

  // ---- keys ----

  /** The action of a key, or null. */
  @Nullable Runnable press(KeyEvent key) {
    if (KeyEvents.hasControl(key)) {
      return switch (key.getCode()) {
        case Z -> controller::undo;
        case S -> controller.saver::askAndSave;
        default -> null;
      };
    }
    int digit = KeyEvents.digit(key);
    if (digit > 0) {
      return () -> offered.getOrDefault("" + digit, () -> {}).run();
    }
    return switch (key.getCode()) {
      case LEFT -> controller.isByHand() ? null : () -> move(BACKWARDS);
      case RIGHT -> controller.isByHand() ? null : () -> move(FORWARDS);
      case TAB -> {
        MoveDirection direction = key.isShiftDown() ? BACKWARDS : FORWARDS;
        yield displayedChoice == null ? () -> cycleSelection(direction) : this::further;
      }
      case ENTER -> key.getTarget() instanceof ButtonBase ? null : this::deliverAll;
      case J -> controller.isByHand() ? controller::passToNextTimeout : null;
      case S -> controller.isByHand() ? controller.tools::ask : null;
      default -> offered.get(key.getCode().getName());
    };
  }

  /**
   * In a manual run, delivers all messages of the selected message's ballot, except delayed ones.
   */
  void deliverAll() {
    Branch branch = controller.now().shown();
    List<InFlight> messages =
        moment.waiting().stream()
            .filter(message -> message.ballot() == asked().orElseThrow().ballot())
            .filter(message -> message.due() == 0)
            .toList();
    if (branch.isManual() && !messages.isEmpty()) {
      controller.advance(Change.together(branch, messages));
    }
  }

  /**
   * Moves the playhead to an earlier or later message. If an outcome is shown, first undoes its
   * choice.
   */
  void move(MoveDirection direction) {
    if (displayedChoice != null) {
      controller.undo();
    }
    WhatIfHost window = controller.window;
    Optional<Integer> index =
        new QuestionPicker(controller.now())
            .adjacentChoicePoint(window.run().index(), direction, selectedMessageId);
    if (index.isEmpty()) {
      window.say(
          direction.isForwards() ? "There is no later message." : "There is no earlier message.");
      return;
    }
    window.clearNotice();
    selectedMessageId = TraceEvent.NONE;
    window.goTo(index.get());
  }

  /**
   * Leaves an outcome to ask about a later message. The choice is kept if its own branch is shown,
   * was not prerecorded, and has a message in flight after that choice.
   */
  void further() {
    if (!compares && !controller.now().shown().isPrerecorded()) {
      controller.window.goTo(controller.now().back() + 1);
    }
    if (compares || moment.waiting().isEmpty()) {
      move(FORWARDS);
    }
  }

  /** Asks about a message that the user has picked. */
  void about(InFlight message) {
    selectedByUser = true;
    selectedMessageId = message.message();
    controller.moved();
    controller.window.focus();
  }

  /**
   * Selects the next or previous of the messages that are in flight, without moving the playhead.
   */
  private void cycleSelection(MoveDirection direction) {
    // While a prepared step is offered, the first press only asks about the selected message.
    boolean offersPreparedStep = controller.now().upcoming().isPresent() && !selectedByUser;
    int offset = offersPreparedStep ? 0 : direction.sign();
    List<InFlight> inFlight = moment.waiting();
    Optional<Integer> newIndex = asked().map(message -> inFlight.indexOf(message) + offset);
    newIndex.ifPresent(index -> about(inFlight.get(Math.floorMod(index, inFlight.size()))));
  }
}
