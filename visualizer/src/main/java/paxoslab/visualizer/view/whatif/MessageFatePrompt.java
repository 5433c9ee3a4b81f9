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
import paxoslab.visualizer.branch.InFlightMessage;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfOptions;
import paxoslab.visualizer.view.run.BoxPane;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Holds the state of the question "What happens to this message?", and handles the user's answers
 * and keys. An answer is a <i>fate</i>: the message arrives, is lost, is late, comes twice or
 * arrives sooner. Choosing a fate creates a new {@link Branch} of the run.
 *
 * <p>Whenever the branch or its playhead changes, {@link #update} selects an in-flight message and
 * refills the screen. At the end of a branch of a recorded run, {@link OutcomeScreen} shows what
 * the choice led to. Everywhere else, {@link QuestionScreen} asks for the next move. That includes
 * all of a manual run, in which the user decides about every message.
 */
final class MessageFatePrompt {
  /** The icon of each fate, in the order of {@link WhatIfChange.Kind}. */
  private static final List<Icon> FATE_ICONS =
      List.of(Icon.ARRIVES, Icon.CLOSE, Icon.LATE, Icon.TWICE, Icon.SOONER);

  private final WhatIfController controller;
  private final OutcomeScreen outcomeScreen;

  /** The actions of the options on screen, by the name of their shortcut key. */
  final Map<String, Runnable> actionsByKey = new HashMap<>();

  /** The messages whose fate can be chosen at the playhead. */
  WhatIfOptions choices = WhatIfOptions.NOTHING;

  /** The id of the event that sent the selected message. */
  private int selectedMessageId = TraceEvent.NONE;

  /** True if the user has picked a message in this branch, instead of following the suggestion. */
  private boolean selectedByUser;

  /** The branch of the last update, used to detect a switch of branches. */
  private @Nullable Branch lastBranch;

  /** The choice whose outcome is on screen; null while a question is. */
  private @Nullable WhatIfChange displayedChoice;

  /**
   * True while the baseline is shown: the run without the user's choice or, if the peers ignore a
   * rule, the correct cluster.
   */
  boolean showsBaseline;

  /** True if the branch that is being computed should open with its baseline shown. */
  private boolean nextBranchShowsBaseline;

  MessageFatePrompt(WhatIfController controller) {
    this.controller = controller;

    this.outcomeScreen = new OutcomeScreen(this, controller, new WeakHashMap<>());
  }

  /** Updates the screen for the session's branch, at the run's current event. */
  void update(WhatIfSession session, OpenRun run) {
    Branch branch = session.shownBranch();
    boolean isNewBranch = branch != lastBranch;
    if (isNewBranch) {
      lastBranch = branch;
      selectedByUser = false;
      showsBaseline = nextBranchShowsBaseline;
      nextBranchShowsBaseline = false;
    }

    boolean isAtEnd = run.index() >= branch.lastStep();
    // A manual run can be continued only from its end.
    choices =
        session.isManual() && !isAtEnd ? WhatIfOptions.NOTHING : branch.optionsAt(run.index());
    if (!choices.waiting().isEmpty() && (isNewBranch || selectedMessage().isEmpty())) {
      selectedMessageId = new QuestionPicker(session).bestMessage(choices.waiting()).sendId();
    }

    actionsByKey.clear();
    displayedChoice = isAtEnd && !session.isManual() ? branch.change() : null;
    if (displayedChoice != null) {
      outcomeScreen.show(branch, displayedChoice, showsBaseline);
      controller.toolbar.show(branch, choices, /* askedMessage= */ null);
    } else {
      new QuestionScreen(controller, session, run).show();
    }
    controller.toolbar.legend.setPainter(controller.view::legend);
  }

  void showBaseline(boolean shown) {
    showsBaseline = shown;
    controller.update();
  }

  void chooseFate(WhatIfChange fate) {
    if (fate.isUnchanged()) {
      selectedMessage().ifPresent(this::showRecordedOutcome);
    } else {
      controller.advance(fate);
    }
  }

  /**
   * Shows the outcome of the fate that a message already had. An outcome is described by contrast
   * with another run, so this computes a branch with a different fate, and then shows that branch's
   * baseline.
   */
  private void showRecordedOutcome(InFlightMessage message) {
    nextBranchShowsBaseline = true;
    controller.advance(message.contrastingFate());
  }

  /** Creates the box of an option, and binds its shortcut key until the next update. */
  HBox optionBox(String key, String text, Runnable action) {
    actionsByKey.put(key, action);
    HBox box = BoxPane.choiceBox("key " + key, text, action, "open", "keyed");
    // Move the key behind the text, because in front it would look like an event's number.
    box.getChildren().getFirst().toFront();
    return box;
  }

  /** Creates the option for one fate of a message. */
  HBox fateBox(Branch branch, WhatIfChange fate, Runnable action) {
    return BoxPane.withIcon(
        optionBox(fate.shortcutKey(), branch.fateLabel(fate), action),
        FATE_ICONS.get(fate.kind().ordinal()));
  }

  /** Returns the selected message, if it is in flight at the playhead. */
  Optional<InFlightMessage> selectedMessage() {
    return choices.waiting().stream()
        .filter(message -> message.sendId() == selectedMessageId)
        .findFirst();
  }

  boolean isSelectedByUser() {
    return selectedByUser;
  }

  // ---- keys ----

  /** The action of a key, or null. */
  @Nullable Runnable actionForKey(KeyEvent key) {
    if (KeyPresses.hasControl(key)) {
      return switch (key.getCode()) {
        case Z -> controller::undo;
        case S -> controller.saver::askAndSave;
        default -> null;
      };
    }
    int digit = KeyPresses.digit(key);
    if (digit > 0) {
      return () -> actionsByKey.getOrDefault("" + digit, () -> {}).run();
    }
    return switch (key.getCode()) {
      case LEFT -> controller.isManual() ? null : () -> goToAdjacentMessage(BACKWARDS);
      case RIGHT -> controller.isManual() ? null : () -> goToAdjacentMessage(FORWARDS);
      case TAB -> {
        MoveDirection direction = key.isShiftDown() ? BACKWARDS : FORWARDS;
        yield displayedChoice == null ? () -> cycleSelection(direction) : this::askNextQuestion;
      }
      case ENTER -> key.getTarget() instanceof ButtonBase ? null : this::deliverAll;
      case J -> controller.isManual() ? controller::passToNextTimeout : null;
      case S -> controller.isManual() ? controller.toolbar::openCallForm : null;
      default -> actionsByKey.get(key.getCode().getName());
    };
  }

  /**
   * In a manual run, delivers all messages of the selected message's ballot, except delayed ones.
   */
  void deliverAll() {
    Branch branch = controller.session().shownBranch();
    List<InFlightMessage> messages =
        choices.waiting().stream()
            .filter(message -> message.ballot() == selectedMessage().orElseThrow().ballot())
            .filter(message -> message.delayedUntil() == 0)
            .toList();
    if (branch.isManual() && !messages.isEmpty()) {
      controller.advance(WhatIfChange.deliverAll(branch, messages));
    }
  }

  /**
   * Moves the playhead to an earlier or later message. If an outcome is shown, first undoes its
   * choice.
   */
  void goToAdjacentMessage(MoveDirection direction) {
    if (displayedChoice != null) {
      controller.undo();
    }
    WhatIfHost window = controller.window;
    Optional<Integer> index =
        new QuestionPicker(controller.session())
            .adjacentChoicePoint(window.run().index(), direction, selectedMessageId);
    if (index.isEmpty()) {
      window.showNotice(
          direction.isForwards() ? "There is no later message." : "There is no earlier message.");
      return;
    }
    window.showNotice("");
    selectedMessageId = TraceEvent.NONE;
    window.goTo(index.get());
  }

  /**
   * Leaves an outcome to ask about a later message. The choice is kept if its own branch is shown,
   * was not prerecorded, and has a message in flight after that choice.
   */
  void askNextQuestion() {
    if (!showsBaseline && !controller.session().shownBranch().isPrerecorded()) {
      // This calls update, which lists the messages that are in flight after the choice.
      controller.window.goTo(controller.session().lastChoiceIndex() + 1);
    }
    if (showsBaseline || choices.waiting().isEmpty()) {
      goToAdjacentMessage(FORWARDS);
    }
  }

  /** Asks about a message that the user has picked. */
  void askAbout(InFlightMessage message) {
    selectedByUser = true;
    selectedMessageId = message.sendId();
    controller.update();
    controller.window.focus();
  }

  /**
   * Selects the next or previous of the messages that are in flight, without moving the playhead.
   */
  private void cycleSelection(MoveDirection direction) {
    // While a prepared step is offered, the first press only asks about the selected message.
    boolean offersPreparedStep =
        controller.session().nextPreparedStep().isPresent() && !selectedByUser;
    int offset = offersPreparedStep ? 0 : direction.sign();
    List<InFlightMessage> inFlight = choices.waiting();
    Optional<Integer> newIndex =
        selectedMessage().map(message -> inFlight.indexOf(message) + offset);
    newIndex.ifPresent(index -> askAbout(inFlight.get(Math.floorMod(index, inFlight.size()))));
  }
}
