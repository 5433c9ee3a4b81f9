package paxoslab.visualizer.view.debugger;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.AppliedOperation;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.Styles;
import paxoslab.wire.Place;

/**
 * The debugger, which shows what one node did at the playhead, the run's current event. Its left
 * side has tabs for the source lines that ran, the waiting tasks and the printed output. Its right
 * side lists the node's variables.
 *
 * <p>A <i>step</i> is the code that a node runs for one message, timer or call. The lines and
 * variables of all steps come from a <i>recording</i>, which {@link DebugSession} makes in the
 * background by replaying the node. {@link #update} shows whatever is available, and runs again
 * when more arrives. Nothing is recorded before its first call.
 */
public final class DebuggerPane extends SplitPane {
  /** Finds a run's code, and opens a debugger on it. */
  @FunctionalInterface
  public interface Opener {
    Debugger open(Trace trace) throws DebugException;
  }

  private final Opener opener;
  private final Executor background;
  private final IntConsumer goToEvent;
  private final LanesView diagram;

  private final LineList lineList = new LineList(this::goTo);
  private final TaskList taskList = new TaskList(this::showLines);
  private final OutputList outputList = new OutputList(this::goTo);
  private final VariableList variableList =
      new VariableList(this::showLines, this::watchVariable, this::stopWatching);
  private final DebuggerTabs tabs = new DebuggerTabs(this::update);
  private final ToggleButton linesTab = tabs.add("Lines", lineList);
  private final ToggleButton tasksTab = tabs.add("Waiting tasks", taskList);
  private final ToggleButton outputTab = tabs.add("Output", outputList);
  private final MenuButton fileMenu = new MenuButton();
  private final MenuButton nodeMenu = Styles.styled(new MenuButton(), "strong");
  private final Label stepLabel = Styles.label("", "quiet");
  private final Label watchLabel = Styles.label("", "quiet");
  private final Label statusLabel = Styles.wrappingLabel("", "notices");
  private final StepLinks links = new StepLinks(this);
  private final BorderPane leftPane = new BorderPane();

  private OpenRun run = OpenRun.NONE;
  private DebugSession session;

  /**
   * The node and event that are shown. They follow the playhead, unless the user has picked them in
   * this pane.
   */
  private Position position = startOf(/* node= */ 0);

  /** A position that the user has picked stays while the playhead is at this event. */
  private OptionalInt pinnedEvent = OptionalInt.empty();

  /** The file that the user reads in full; null while the step's excerpts are shown. */
  private @Nullable String openFile;

  /** The variable whose history is listed here and drawn in the diagram; null for none. */
  private @Nullable VariableWatch watch;

  /**
   * The recordings on screen. The session holds only soft references, so this also keeps them in
   * memory.
   */
  private List<NodeRecording> shownRecordings = List.of();

  /**
   * The progress or result of the "Where applied" link, shown until the playhead moves; null for
   * none.
   */
  private @Nullable String linkFeedback;

  /**
   * Creates a pane without a run.
   *
   * @param goToEvent moves the playhead
   * @param diagram the diagram on which the watched variable's values are drawn
   */
  public DebuggerPane(
      Opener opener, Executor background, IntConsumer goToEvent, LanesView diagram) {
    this.opener = opener;
    this.background = background;
    this.goToEvent = goToEvent;
    this.diagram = diagram;
    this.session = newSession();
    TextMeasure measure = CanvasPainter.measure();
    diagram.setOverlay((layout, frame) ->
        watch == null || getScene() == null
            ? layout.drawing().marks()
            : watch.marks(run.timeline(), layout, frame, measure));
    layOutControls();
  }

  private void layOutControls() {
    fileMenu.setAccessibleText("Files of this solution");
    fileMenu.setOnShowing(_ -> fillFileMenu());
    nodeMenu.setAccessibleText("The node whose lines and variables are shown");
    Stream.of(fileMenu, nodeMenu).forEach(menu -> menu.setMinWidth(USE_PREF_SIZE));
    HBox header = new HBox(linesTab, tasksTab, outputTab, fileMenu, stepLabel, Styles.spacer());
    header.getChildren().addAll(links.buttons());
    leftPane.setTop(Styles.styled(header, "debugger-head"));
    leftPane.setBottom(statusLabel);
    statusLabel.setTooltip(new Tooltip());
    BorderPane rightPane = new BorderPane(variableList);
    rightPane.setTop(Styles.styled(new HBox(nodeMenu, watchLabel), "debugger-head"));
    Stream.of(leftPane, rightPane, this).forEach(pane -> pane.setMinSize(0, 0));
    getItems().addAll(leftPane, rightPane);
    setDividerPosition(0, 0.66);
    // Keep the proportions. By default, resizing takes equally many pixels from each side.
    widthProperty()
        .addListener((_, _, _) -> {
          double dividerPosition = getDividerPositions()[0];
          Platform.runLater(() -> setDividerPosition(0, dividerPosition));
        });
    getStyleClass().add("debugger");
  }

  /** The position of a node before the run's first event. */
  private static Position startOf(int node) {
    return new Position(node, TraceEvent.NONE, /* line= */ null);
  }

  private DebugSession newSession() {
    OpenRun sessionRun = run;
    return new DebugSession(
        () -> opener.open(sessionRun.timeline().trace()),
        background,
        () -> {
          if (run == sessionRun && getScene() != null) {
            update();
          }
        });
  }

  /** Switches to another run, and forgets everything about the previous one. */
  public void show(OpenRun newRun) {
    run = newRun;
    session = newSession();
    Optional<Finding> failure = run.timeline().trace().failure();
    int initialNode = Math.max(0, failure.map(Finding::peer).orElse(0)); // The blamed one, if any.
    position = startOf(initialNode);
    pinnedEvent = OptionalInt.empty();
    openFile = null;
    watch = null;
    shownRecordings = List.of();
    linkFeedback = null;
    outputList.show(run.timeline());
    outputTab.setText(outputList.count() == 0 ? "Output" : "Output (" + outputList.count() + ")");
    tabs.setFollowsSuggestions(true);
    fillNodeMenu();
  }

  private void fillNodeMenu() {
    nodeMenu.getItems().clear();
    for (int node = 0; node < run.timeline().laneNames().size(); node++) {
      int nodeIndex = node;
      Runnable showNode = () -> goTo(new Position(nodeIndex, position.event(), /* line= */ null));
      nodeMenu.getItems().add(Styles.verbatimMenuItem(run.timeline().laneName(node), showNode));
    }
  }

  /** True if the run printed anything, which the pane can show without its code. */
  public boolean hasOutput() {
    return outputList.count() > 0;
  }

  // ---- showing ----

  /**
   * Updates the pane for the playhead's event, and requests the recordings that are still missing.
   */
  public void update() {
    if (run.timeline().size() == 0) {
      return;
    }
    TraceEvent event = run.timeline().event(run.index());
    tabs.suggest(relatedSteps().isStalledAt(event) ? tasksTab : linesTab);
    if (!pinnedEvent.equals(OptionalInt.of(run.index()))) {
      followPlayhead(event);
    }
    NodeRecording node = session.recording(position.node()).orElse(null);
    shownRecordings =
        tasksTab.isSelected() ? recordingsOfAllNodes() : Stream.ofNullable(node).toList();
    NodeStep step = node == null ? null : stepToShow(node).orElse(null);
    leftPane.setCenter(tabs.selected());
    if (tasksTab.isSelected()) {
      taskList.show(run.timeline(), position.event(), shownRecordings, sources());
    } else if (outputTab.isSelected()) {
      outputList.moveTo(position.event());
    } else {
      showStep(node, step);
    }
    variableList.show(position, node, watch, relatedSteps().fieldsRead(position, step));
    updateHeaders(event, step);
    updateStatus(node, step);
  }

  private Optional<NodeStep> stepToShow(NodeRecording node) {
    return node.stepWithLines(position.event()).filter(step -> !step.lines().isEmpty());
  }

  private void followPlayhead(TraceEvent event) {
    pinnedEvent = OptionalInt.empty();
    if (event.id() != position.event()) {
      linkFeedback = null;
    }
    int node = event.peer() >= 0 ? event.peer() : position.node();
    position =
        relatedSteps().failingAt(event).orElse(new Position(node, event.id(), /* line= */ null));
  }

  private List<NodeRecording> recordingsOfAllNodes() {
    return IntStream.range(0, run.timeline().laneNames().size())
        .mapToObj(session::recording)
        .flatMap(Optional::stream)
        .toList();
  }

  private Map<String, List<String>> sources() {
    return session.debugger().map(Debugger::sources).orElse(run.code().files());
  }

  private void showStep(@Nullable NodeRecording node, @Nullable NodeStep step) {
    Place blamedLine =
        relatedSteps().isFailing(position, step)
            ? session.debugger().flatMap(Debugger::failingLine).orElse(null)
            : null;
    Position shownPosition = position;
    String shownFile = openFile;
    boolean isDoneLoading = node != null || session.problem().isPresent();
    if (step == null && isDoneLoading && position.line() == null) {
      // No lines were recorded, so show the whole file of the event's line, or of the blamed line.
      Place eventLine = sourceLineInTrace();
      shownPosition = new Position(position.node(), position.event(), eventLine);
      Place knownLine = eventLine != null ? eventLine : blamedLine;
      if (shownFile == null && knownLine != null) {
        shownFile = knownLine.file();
      }
    }
    List<TraceEvent.Log> printed =
        outputList.printedAt(step == null ? List.of(position.event()) : step.events());
    Recording recording = node == null ? null : node.recording();
    lineList.show(
        new LineList.Content(
            shownPosition, sources(), shownFile, recording, step, blamedLine, printed));
    fileMenu.setText(Objects.requireNonNullElse(shownFile, "Files") + " ▾");
  }

  /**
   * Returns the line that the trace gives for the playhead's event; null if there is none, or the
   * code has changed since.
   */
  private @Nullable Place sourceLineInTrace() {
    return run.code().changed()
        ? null
        : Place.of(run.timeline().event(run.index()).at()).orElse(null);
  }

  private void updateHeaders(TraceEvent event, @Nullable NodeStep step) {
    String name = run.timeline().laneName(position.node());
    linesTab.setText("Lines that " + name + " ran");
    stepLabel.setText(step == null || !linesTab.isSelected() ? "" : describeStep(step, event));
    nodeMenu.setText(name + "'s variables ▾");
    if (watch == null) {
      watchLabel.setText(variableList.getItems().isEmpty() ? "" : "click one to follow it");
    } else {
      watchLabel.setText(
          "following " + watch.path() + " at " + run.timeline().laneName(watch.node()));
    }
    Styles.setShown(fileMenu, linesTab.isSelected() && !sources().isEmpty());
    links.update(relatedSteps(), position, step, event);
  }

  /** Says when the shown step ran or, if it is the playhead's own step, what grey lines mean. */
  private String describeStep(NodeStep step, TraceEvent playhead) {
    if (step.event() == NodeStep.TWIN_CHECK) {
      // A pseudo step after the run, which compares a state machine with a restored copy.
      return "in the separate check";
    } else if (step.event() == playhead.id() || step.events().contains(playhead.id())) {
      return "grey: didn't run";
    }
    return "last at " + (step.event() < 0 ? "the start" : Row.eventName(step.event()));
  }

  private void updateStatus(@Nullable NodeRecording node, @Nullable NodeStep step) {
    boolean hasAllRecordings =
        !tasksTab.isSelected() || shownRecordings.size() == run.timeline().laneNames().size();
    DebuggerStatus status =
        DebuggerStatus.of(session, run.timeline(), position, hasAllRecordings ? node : null, step);
    String text =
        linkFeedback == null ? status.text() : (linkFeedback + " " + status.text()).strip();
    boolean replacesLines = linesTab.isSelected() && lineList.getItems().isEmpty();
    lineList.setPlaceholder(replacesLines ? Styles.wrappingLabel(text, "second", "instead") : null);
    statusLabel.setText(text);
    statusLabel.getTooltip().setText(text);
    statusLabel.setWrapText(!status.routine());
    Styles.setShown(statusLabel, !text.isEmpty() && !replacesLines);
  }

  private void fillFileMenu() {
    fileMenu
        .getItems()
        .setAll(Styles.menuItem("Only the lines of this step", () -> showFile(/* name= */ null)));
    sources()
        .keySet()
        .forEach(
            name -> fileMenu.getItems().add(Styles.verbatimMenuItem(name, () -> showFile(name))));
  }

  private void showFile(@Nullable String name) {
    openFile = name;
    update();
  }

  // ---- navigation ----

  /** Shows a position that the user has picked, and moves the playhead to its event. */
  private void goTo(Position target) {
    position = target;
    tabs.setFollowsSuggestions(false);
    linkFeedback = null;
    if (openFile != null && target.line() != null) {
      openFile = target.line().file();
    }
    int event = run.timeline().nearestEvent(target.event());
    pinnedEvent = OptionalInt.of(event);
    goToEvent.accept(event);
  }

  private void showLines(Position target) {
    linesTab.setSelected(true);
    goTo(target);
  }

  private RelatedSteps relatedSteps() {
    return new RelatedSteps(run.timeline(), session);
  }

  void goToFailingStep() {
    relatedSteps().failing().ifPresent(this::showLines);
  }

  void goToRestore() {
    relatedSteps().restore().ifPresent(this::showLines);
  }

  void goToSender() {
    relatedSteps().sender(position).ifPresent(this::showLines);
  }

  void goToAdjacentStep(MoveDirection direction) {
    relatedSteps().adjacent(position, direction).ifPresent(this::goTo);
  }

  /**
   * Searches for the step in which a server applied the shown client operation, and goes there
   * unless the user has moved on.
   */
  void goToWhereApplied() {
    Position origin = position;
    DebugSession requestSession = session;
    linkFeedback = "Looking for the server that applied this operation …";
    Debugger debugger = session.debugger().orElse(null);
    if (debugger != null) {
      session.run(
          () -> debugger.findAppliedOperation(origin.event()),
          applied -> {
            if (session == requestSession && position.equals(origin)) {
              applied.ifPresentOrElse(
                  this::showApplied, () -> linkFeedback = "No server applied this operation.");
            }
          });
    }
    update();
  }

  private void showApplied(AppliedOperation applied) {
    showLines(new Position(applied.node(), applied.event(), applied.place()));
    linkFeedback = applied.exact() ? null : "This step was matched by the operation's values.";
  }

  private void watchVariable(String path) {
    DebugSession requestSession = session;
    Optional<NodeRecording> node = session.recording(position.node());
    if (node.isEmpty()) {
      stopWatching();
      return;
    }
    session.run(
        () -> VariableWatch.of(node.get().recording(), path),
        newWatch -> {
          if (session == requestSession) {
            watch = newWatch;
          }
          diagram.repaint();
        });
  }

  private void stopWatching() {
    watch = null;
    diagram.repaint();
    update();
  }
}
