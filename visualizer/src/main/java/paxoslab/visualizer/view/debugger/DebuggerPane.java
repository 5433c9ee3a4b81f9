package paxoslab.visualizer.view.debugger;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.Applied;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.Position;
import paxoslab.debug.Step;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;
import paxoslab.wire.Place;

/**
 * Shows the selected event's node from inside: the lines that it ran, and its variables. It records
 * nothing until {@link #moved} is called.
 */
public final class DebuggerPane extends SplitPane {
  /** Finds a run's code. */
  @FunctionalInterface
  public interface Opener {
    Debugger open(Trace trace) throws DebugException;
  }

  private final Opener opener;
  private final Executor background;
  private final IntConsumer goToIndex;
  private final LanesView lanes;

  private final LineList lines = new LineList(this::goTo);
  private final TaskList tasks = new TaskList(this::showLines);
  private final OutputList output = new OutputList(this::goTo);
  private final VariableList variables = new VariableList(this::showLines, this::follow);
  private final Tabs tabs = new Tabs(this::moved);
  private final ToggleButton linesTab = tabs.add("Lines", lines);
  private final ToggleButton tasksTab = tabs.add("Waiting tasks", tasks);
  private final ToggleButton outputTab = tabs.add("Output", output);
  private final MenuButton files = new MenuButton();
  private final MenuButton nodes = Styles.styled(new MenuButton(), "strong");
  private final Label about = Styles.label("", "quiet");
  private final Label hint = Styles.label("", "quiet");
  private final Label notices = Styles.text("", "notices");
  private final Button failing =
      link("Failing step", "Go to the step that the report names", this::toFailingStep);
  private final Button restore =
      link("Restore", "Go to where this node restarted or restored its state", this::toRestore);
  private final Button applied =
      link("Where applied", "Go to where a server applied this operation", this::toApplied);
  private final Button sender = link("Sender", "Go to where this message was sent", this::toSender);
  private final Button previous =
      Styles.button(Icon.BACK, "", "This node's previous step", () -> toStep(false));
  private final Button next =
      Styles.button(Icon.NEXT, "", "This node's next step", () -> toStep(true));
  private final BorderPane left = new BorderPane();

  private RunScreen run = RunScreen.NONE;
  private DebugSession session;
  private Position at = new Position(0, -1, null);

  /** The playhead's index for which the user chose {@link #at}; else that follows the playhead. */
  private int chosenAt = -1;

  /** The file that the user reads in full; null while the step's excerpts are shown. */
  private @Nullable String file;

  private @Nullable Watch watch;

  /** Holding these keeps the session from dropping them. */
  private List<NodeRecording> inView = List.of();

  /** The response to the user's last request, shown until the playhead moves. */
  private String reply = "";

  /**
   * A pane without a run.
   *
   * @param goToIndex moves the playhead
   * @param lanes gets the values of the variable that the user follows
   */
  public DebuggerPane(Opener opener, Executor background, IntConsumer goToIndex, LanesView lanes) {
    this.opener = opener;
    this.background = background;
    this.goToIndex = goToIndex;
    this.lanes = lanes;
    this.session = newSession();
    TextMeasure measure = CanvasPainter.measure();
    lanes.overlay(
        (layout, frame) ->
            watch == null || getScene() == null
                ? layout.drawing().marks()
                : watch.marks(run.timeline(), layout, frame, measure));
    files.setAccessibleText("Files of this solution");
    files.setOnShowing(e -> fillFiles());
    nodes.setAccessibleText("The node whose lines and variables are shown");
    Stream.of(files, nodes).forEach(menu -> menu.setMinWidth(USE_PREF_SIZE));
    HBox head =
        new HBox(
            linesTab,
            tasksTab,
            outputTab,
            files,
            about,
            Styles.space(),
            failing,
            restore,
            applied,
            sender,
            previous,
            next);
    left.setTop(Styles.styled(head, "debugger-head"));
    left.setBottom(notices);
    notices.setTooltip(new Tooltip());
    BorderPane right = new BorderPane(variables);
    right.setTop(Styles.styled(new HBox(nodes, hint), "debugger-head"));
    Stream.of(left, right, this).forEach(pane -> pane.setMinSize(0, 0));
    getItems().addAll(left, right);
    setDividerPosition(0, 0.66);
    // A split pane gives both sides the same number of pixels, which starves the narrower one.
    widthProperty()
        .addListener(
            (o, was, is) -> {
              double share = getDividerPositions()[0];
              Platform.runLater(() -> setDividerPosition(0, share));
            });
    getStyleClass().add("debugger");
  }

  private static Button link(String text, String name, Runnable action) {
    return Styles.button(null, text, name, action, "link");
  }

  private DebugSession newSession() {
    RunScreen own = run;
    return new DebugSession(
        () -> opener.open(own.timeline().trace()),
        background,
        () -> {
          if (run == own && getScene() != null) {
            moved();
          }
        });
  }

  public void show(RunScreen newRun) {
    run = newRun;
    session = newSession();
    Optional<Finding> failure = run.timeline().trace().failure();
    at = new Position(Math.max(0, failure.map(Finding::peer).orElse(0)), -1, null);
    chosenAt = -1;
    file = null;
    watch = null;
    inView = List.of();
    reply = "";
    output.show(run.timeline());
    outputTab.setText(output.count() == 0 ? "Output" : "Output (" + output.count() + ")");
    tabs.keep(false);
    nodes.getItems().clear();
    for (int node = 0; node < run.timeline().laneNames().size(); node++) {
      int chosen = node;
      nodes
          .getItems()
          .add(
              Styles.plainItem(
                  run.timeline().laneName(node),
                  () -> goTo(new Position(chosen, at.event(), null))));
    }
  }

  /** True if the run printed anything, which the pane can show without its code. */
  public boolean hasOutput() {
    return output.count() > 0;
  }

  // ---- showing ----

  /** Shows the playhead's event, as far as it is recorded; the rest follows by itself. */
  public void moved() {
    if (run.timeline().size() == 0) {
      return;
    }
    TraceEvent event = run.timeline().event(run.index());
    tabs.suggest(related().isStalledAt(event) ? tasksTab : linesTab);
    if (chosenAt != run.index()) {
      chosenAt = -1;
      reply = event.id() == at.event() ? reply : "";
      at =
          related()
              .failingAt(event)
              .orElse(new Position(event.peer() >= 0 ? event.peer() : at.node(), event.id(), null));
    }
    NodeRecording node = session.recording(at.node()).orElse(null);
    inView = tasksTab.isSelected() ? allNodes() : Stream.ofNullable(node).toList();
    Step step =
        node == null
            ? null
            : node.stepWithLines(at.event()).filter(own -> !own.lines().isEmpty()).orElse(null);
    left.setCenter(tabs.selected());
    if (tasksTab.isSelected()) {
      tasks.show(run.timeline(), at.event(), inView, sources());
    } else if (outputTab.isSelected()) {
      output.moveTo(at.event());
    } else {
      showStep(node, step);
    }
    variables.show(at, node, watch, related().fieldsRead(at, step));
    showHeads(event, step);
    showNotices(node, step);
  }

  private List<NodeRecording> allNodes() {
    return IntStream.range(0, run.timeline().laneNames().size())
        .mapToObj(session::recording)
        .flatMap(Optional::stream)
        .toList();
  }

  private Map<String, List<String>> sources() {
    return session.debugger().map(Debugger::sources).orElse(run.code().files());
  }

  private void showStep(@Nullable NodeRecording node, @Nullable Step step) {
    Place blamed =
        related().isFailing(at, step)
            ? session.debugger().flatMap(Debugger::failingLine).orElse(null)
            : null;
    Position shown = at;
    String whole = file;
    if (step == null && (node != null || session.problem().isPresent()) && at.line() == null) {
      // Without a recording, the trace still knows the line that sent or printed something.
      Place own =
          run.code().changed()
              ? null
              : Place.of(run.timeline().event(run.index()).at()).orElse(null);
      shown = new Position(at.node(), at.event(), own);
      Place known = own != null ? own : blamed;
      whole = whole == null && known != null ? known.file() : whole;
    }
    List<TraceEvent.Log> printed = output.in(step == null ? List.of(at.event()) : step.events());
    lines.show(
        new LineList.Content(
            shown,
            sources(),
            whole,
            node == null ? null : node.recording(),
            step,
            blamed,
            printed));
    files.setText(Objects.requireNonNullElse(whole, "Files") + " ▾");
  }

  private void showHeads(TraceEvent event, @Nullable Step step) {
    String name = run.timeline().laneName(at.node());
    linesTab.setText("Lines that " + name + " ran");
    about.setText(step == null || !linesTab.isSelected() ? "" : when(step, event));
    nodes.setText(name + "'s variables ▾");
    if (watch == null) {
      hint.setText(variables.getItems().isEmpty() ? "" : "click one to follow it");
    } else {
      hint.setText("following " + watch.path() + " at " + run.timeline().laneName(watch.node()));
    }
    Styles.shown(files, linesTab.isSelected() && !sources().isEmpty());
    Styles.shown(failing, related().failing().isPresent() && !related().isFailing(at, step));
    Styles.shown(restore, related().restore().isPresent() && related().isFailing(at, step));
    boolean client = event.peer() == at.node() && run.timeline().isClient(at.node());
    Styles.shown(applied, client && session.problem().isEmpty());
    Styles.shown(sender, !client && related().sender(at).isPresent());
    previous.setDisable(related().adjacent(at, false).isEmpty());
    next.setDisable(related().adjacent(at, true).isEmpty());
  }

  private String when(Step step, TraceEvent playhead) {
    if (step.event() == Step.TWIN_CHECK) {
      return "in the separate check";
    } else if (step.event() == playhead.id() || step.events().contains(playhead.id())) {
      return "grey: didn't run";
    }
    return "last at " + (step.event() < 0 ? "the start" : Row.eventName(step.event()));
  }

  private void showNotices(@Nullable NodeRecording node, @Nullable Step step) {
    boolean complete = !tasksTab.isSelected() || inView.size() == run.timeline().laneNames().size();
    Status status = Status.of(session, run.timeline(), at, complete ? node : null, step);
    String text = (reply + " " + status.text()).strip();
    // Without lines, the reason takes their place.
    boolean instead = linesTab.isSelected() && lines.getItems().isEmpty();
    lines.setPlaceholder(instead ? Styles.text(text, "second", "instead") : null);
    notices.setText(text);
    notices.getTooltip().setText(text);
    notices.setWrapText(!status.routine());
    Styles.shown(notices, !text.isEmpty() && !instead);
  }

  private void fillFiles() {
    files.getItems().setAll(Styles.item("Only the lines of this step", () -> open(null)));
    sources()
        .keySet()
        .forEach(name -> files.getItems().add(Styles.plainItem(name, () -> open(name))));
  }

  private void open(@Nullable String name) {
    file = name;
    moved();
  }

  // ---- going somewhere ----

  private void goTo(Position position) {
    at = position;
    tabs.keep(true);
    reply = "";
    file = file == null || position.line() == null ? file : position.line().file();
    chosenAt = Math.max(0, run.timeline().indexAtOrBefore(position.event()));
    goToIndex.accept(chosenAt);
  }

  private void showLines(Position position) {
    linesTab.setSelected(true);
    goTo(position);
  }

  private RelatedSteps related() {
    return new RelatedSteps(run.timeline(), session);
  }

  private void toFailingStep() {
    related().failing().ifPresent(this::showLines);
  }

  private void toRestore() {
    related().restore().ifPresent(this::showLines);
  }

  private void toSender() {
    related().sender(at).ifPresent(this::showLines);
  }

  private void toStep(boolean forwards) {
    related().adjacent(at, forwards).ifPresent(this::goTo);
  }

  private void toApplied() {
    Position from = at;
    DebugSession asked = session;
    reply = "Looking for the server that applied this operation …";
    asked
        .debugger()
        .ifPresent(
            debugger ->
                asked.run(
                    () -> debugger.applied(from.event()),
                    found -> {
                      if (session == asked && at.equals(from)) {
                        showApplied(found.orElse(null));
                      }
                    }));
    moved();
  }

  private void showApplied(@Nullable Applied found) {
    if (found == null) {
      reply = "No server applied this operation.";
      return;
    }
    showLines(new Position(found.node(), found.event(), found.place()));
    reply = found.exact() ? "" : "This step was matched by the operation's values.";
  }

  /** Follows a variable of the node in view; none if the path is empty. */
  private void follow(String path) {
    DebugSession asked = session;
    Optional<NodeRecording> node = asked.recording(at.node());
    if (path.isEmpty() || node.isEmpty()) {
      watch = null;
      lanes.repaint();
      moved();
      return;
    }
    asked.run(
        () -> Watch.of(node.get().recording(), path),
        made -> {
          watch = session == asked ? made : watch;
          lanes.repaint();
        });
  }
}
