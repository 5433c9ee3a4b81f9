package paxoslab.visualizer.view.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.LiveRun;
import paxoslab.explore.LiveStep;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.branch.InFlightMessage;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.widgets.BackgroundRunner;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.MoveDirection;
import paxoslab.visualizer.view.widgets.ZoomCommand;

/**
 * Controls the what-if screen, on which the user decides how a run continues. It has three modes:
 *
 * <ul>
 *   <li>In a <i>what-if</i>, the user changes the fate of a message in a recorded run, for example
 *       by dropping it, and sees how the run then ends.
 *   <li>In a <i>manual run</i>, the user starts new Paxos peers and decides about every message.
 *   <li>A manual run with {@link TwoClusters} gives the same messages to correct peers and to peers
 *       that ignore a rule. It has a prepared schedule that leads the latter to a violation.
 * </ul>
 *
 * <p>Each decision is simulated in the background, and adds a {@link Branch} to a tree of runs
 * whose root has number 0. Undoing it shows the parent again. A {@link WhatIfSession} holds the
 * tree and the shown branch, and {@link MessageFatePrompt} asks for the next decision.
 */
public final class WhatIfController {
  /** The default solution for manual runs, which is the student's own code. */
  public static final String DEFAULT_SOLUTION = "skeleton";

  private final WhatIfFactory factory;
  final WhatIfHost window;
  final WhatIfToolbar toolbar = new WhatIfToolbar(this);
  final CompareView view = new CompareView(toolbar);
  final MessageFatePrompt prompt = new MessageFatePrompt(this);
  final BranchSaver saver = new BranchSaver(this);
  final BackgroundRunner runner;

  /** The open run's session; null until the user starts a what-if. */
  private @Nullable WhatIfSession session;

  /** The last manual session, which is kept while the user looks at something else. */
  private @Nullable WhatIfSession lastManualSession;

  /** The event index at which the user left the recorded run, and will return to it. */
  private int returnIndex;

  /** Finds solutions, and prepares their runs for branching. */
  @FunctionalInterface
  public interface WhatIfFactory {
    /** Prepares a recorded run for branching. */
    WhatIf open(Trace trace) throws NoWhatIfException, IOException;

    /** Starts a manual run of a solution, named as for {@link SolutionFinder#find}. */
    default WhatIf begin(String solution, int peers) throws NoWhatIfException {
      return WhatIf.startManualRun(
          SolutionFinder.find(solution, SourceScope.CONSENSUS, ProjectRoot.ofProcess()), peers);
    }
  }

  public WhatIfController(WhatIfFactory factory, WhatIfHost window) {
    this.factory = factory;
    this.window = window;
    this.runner = new BackgroundRunner("branches", window::showProgress, window::showNotice);
  }

  /** The screen of what-ifs and manual runs. */
  public Node screen() {
    return view;
  }

  public void zoom(ZoomCommand command) {
    view.lowerDiagram.zoom(command);
  }

  /** Scales the headline, given the screen's size as a fraction of 1920 by 1080. */
  public void setScreenScale(double screenScale) {
    view.headline.setSlideScale(screenScale);
  }

  /** True while a what-if or a manual run is on screen. */
  public boolean isShown() {
    return session != null && window.screen() == view;
  }

  public boolean isManual() {
    return session != null && session.isManual();
  }

  /** True if the shown run results from the user's decisions, rather than being the recording. */
  public boolean hasChosen() {
    return session != null && (session.isManual() || session.shownBranch().number() > 0);
  }

  /** The current session, which must exist. */
  WhatIfSession session() {
    return Objects.requireNonNull(session);
  }

  // ---- starting, leaving and resuming ----

  /**
   * Maps the display name of each available solution to its id. The reference, if present, comes
   * first.
   */
  public static Map<String, String> solutions() {
    Map<String, String> solutions = new LinkedHashMap<>();
    if (Files.isDirectory(ProjectRoot.ofProcess().resolve(SolutionFinder.REFERENCE_SOURCES))) {
      solutions.put("the reference", "reference");
    }
    solutions.put("your code", DEFAULT_SOLUTION);
    return solutions;
  }

  /** Discards the branches when another trace is opened. The manual session is kept. */
  public void onRunOpened() {
    session = null;
    runner.discardAll();
  }

  /**
   * Enters the what-if screen at the current event, or leaves it. Leaving a what-if restores the
   * recorded run.
   */
  public void toggle() {
    if (isShown()) {
      if (!isManual()) {
        loadIntoWindow(session().withOriginal(), returnIndex);
      }
      window.showMainScreen();
    } else if (session != null) {
      rememberOrigin();
      enter(session, returnIndex);
    } else if (window.showsRun() && runner.currentJob.isDone()) {
      openRecordedRun();
    }
  }

  /** Returns to the diagram, if a what-if or a manual run is on screen. */
  public void leave() {
    if (isShown()) {
      toggle();
    }
  }

  /** Creates the playback controls of a what-if from those of the recorded run. */
  public Playback playback(Steps recordedSteps, Playback recordedPlayback) {
    return new WhatIfPlayback(this, recordedSteps, recordedPlayback);
  }

  /** Undoes all decisions, and asks about a message near an event of the recorded run. */
  void askNear(int index) {
    WhatIfSession original = session().withOriginal();
    int choicePoint =
        new QuestionPicker(original).choicePointNear(index, /* atLectureStop= */ false);
    show(original, choicePoint);
  }

  private void rememberOrigin() {
    returnIndex = window.run().index();
    view.drawsRing = window.showsLectureOnRing();
  }

  private void openRecordedRun() {
    Timeline run = window.recorded().timeline();
    rememberOrigin();
    runner.submit("What if: replaying the run …", () -> createTree(run), this::startSession);
  }

  /**
   * Prepares a run for branching. If its code can't be run, falls back on branches that were
   * recorded in advance.
   */
  private WhatIf createTree(Timeline run) throws NoWhatIfException, IOException {
    try {
      return factory.open(run.trace());
    } catch (NoWhatIfException e) {
      return RecordedWhatIfs.of(run).tree().orElseThrow(() -> e);
    }
  }

  private void startSession(WhatIf tree) {
    startSession(tree, /* clusters= */ null);
  }

  /**
   * Shows a new session. A manual run continues from its end, and a recorded one near the playhead.
   */
  private void startSession(WhatIf tree, @Nullable TwoClusters clusters) {
    Branch original = tree.original();
    List<NamedMessage> suggestedMessages =
        original.isManual()
            ? List.of()
            : NamedMessage.allIn(window.recorded().timeline(), original);
    window.showNotice("");
    enter(new WhatIfSession(tree, clusters, original, suggestedMessages), original.lastStep());
  }

  /** Shows a manual run at an event, or a what-if at its first question. */
  private void enter(WhatIfSession target, int manualIndex) {
    if (target.isManual()) {
      show(target, manualIndex);
    } else {
      askFirstQuestion(target);
    }
  }

  /** Asks about the current step's message, or one nearby. */
  private void askFirstQuestion(WhatIfSession target) {
    QuestionPicker picker = new QuestionPicker(target);
    Optional<InFlightMessage> ofStep = picker.messageOfStep(window.eventsOfStep(), returnIndex);
    int choicePoint =
        ofStep
            .map(message -> message.fates().getFirst().lastSharedEvent())
            .orElseGet(() -> choicePointNearPlayhead(target));
    show(target, choicePoint);
    ofStep.ifPresentOrElse(
        prompt::askAbout,
        () -> picker.stallNotice(choicePoint, returnIndex).ifPresent(window::showNotice));
  }

  private int choicePointNearPlayhead(WhatIfSession target) {
    return new QuestionPicker(target)
        .choicePointNear(window.run().index(), window.isAtLectureStop());
  }

  public void startManualRun(String solution, int peers) {
    String progressText = "Creating " + peers + " peers of " + solution + " …";
    runner.submit(progressText, () -> factory.begin(solution, peers), this::startSession);
  }

  /** Starts a manual run of two clusters, one of which ignores the rule with the given id. */
  public void startWithoutRule(String rule) {
    Path root = ProjectRoot.ofProcess();
    runner.submit(
        "Creating two clusters, one without " + rule + " …",
        () -> new TwoClusters(DisabledRule.find(rule, root), root),
        clusters -> startSession(clusters.buggyCluster(), clusters));
  }

  /** Resumes the open trace if it is a saved manual run; false if it is not. */
  public boolean resumeSavedManualRun() {
    Header recorded = window.recorded().timeline().trace().header();
    if (!recorded.scenario().equals(LiveRun.SCENARIO)) {
      return false;
    }
    if (!isShown()) {
      toggle();
    }
    return true;
  }

  /** Returns to the last manual session; false if there is none. */
  public boolean resumeLastManualRun() {
    if (lastManualSession == null) {
      return false;
    }
    showBranch(lastManualSession, lastManualSession.shownBranch());
    return true;
  }

  /** Saves the last manual run; false if it has no unsaved steps. */
  public boolean saveUnsavedManualRun(Path file) throws IOException {
    if (lastManualSession == null || !saver.hasUnsavedChoices(lastManualSession.shownBranch())) {
      return false;
    }
    TraceWriter.write(file, lastManualSession.shownBranch().trace());
    return true;
  }

  /** Makes a session current, and shows its branch at an event index. */
  private void show(WhatIfSession current, int index) {
    if (current.isManual()) {
      lastManualSession = current;
      view.drawsRing = false;
    }
    loadIntoWindow(current, index);
    view.setRuns(window.run(), current.baseline(window.recorded().timeline()));
    window.switchTo(view);
  }

  /** Makes a session's branch the window's open run, without switching screens. */
  private void loadIntoWindow(WhatIfSession next, int index) {
    session = null; // Ignore the window's update requests while it loads the run.
    window.show(next.shownBranch(), index, next.isManual());
    session = next;
  }

  /** Shows the choices at the current event. */
  public void update() {
    if (session != null && isShown()) {
      prompt.update(session, window.run());
    }
  }

  /** Queues a key's action after the running job; false if the key has none here. */
  public boolean handleKey(KeyEvent key) {
    Optional<Runnable> action = actionForKey(key);
    action.ifPresent(runner::whenIdle);
    return action.isPresent();
  }

  private Optional<Runnable> actionForKey(KeyEvent key) {
    if (isShown()) {
      return Optional.ofNullable(prompt.actionForKey(key));
    }
    // If the user answers while the what-if is still loading, retry the key afterwards.
    boolean isEarlyAnswer = KeyPresses.digit(key) > 0 && !runner.currentJob.isDone();
    return isEarlyAnswer ? Optional.of(() -> handleKey(key)) : Optional.empty();
  }

  // ---- making and undoing decisions ----

  /**
   * Computes the next branch in the background, and shows its end. {@code move} returns empty if
   * nothing can happen.
   */
  private void advance(Function<WhatIfSession, Optional<Branch>> move) {
    WhatIfSession current = session();
    Runnable reportIdle =
        () -> window.showNotice("Nothing is due: no timer runs, and nobody waits for a reply.");
    Consumer<Branch> showNext = next -> showBranch(current, next);
    runner.submit(() -> move.apply(current), next -> next.ifPresentOrElse(showNext, reportIdle));
  }

  void advance(WhatIfChange change) {
    advance(current -> Optional.of(current.tree().branchFrom(current.shownBranch(), change)));
  }

  /** Replaces the last choice with another. */
  void replaceLastChoice(WhatIfChange change) {
    advance(current ->
        current.shownBranch().parent().map(parent -> current.tree().branchFrom(parent, change)));
  }

  void advance(LiveStep step) {
    advance(current -> Optional.of(current.tree().branchFrom(current.shownBranch(), step)));
  }

  void passToNextTimeout() {
    advance(current -> current.tree().waitForNextEvent(current.shownBranch()));
  }

  /**
   * Handles Page Down or Page Up, and returns false if they have no special meaning now. In a
   * what-if, they leave it or undo the last decision. With two clusters, they follow the prepared
   * schedule.
   */
  public boolean turnPage(MoveDirection direction) {
    if (!isShown()) {
      return false;
    }
    if (!isManual()) {
      runner.whenIdle(direction.isForwards() ? this::toggle : this::undo);
      return true;
    }
    TwoClusters clusters = session().twoClusters();
    if (clusters == null) {
      return false;
    }
    runner.whenIdle(
        direction.isForwards() ? () -> nextPreparedStep(clusters) : this::previousPreparedStep);
    return true;
  }

  /**
   * Executes the next prepared step. After the last one, shows the correct cluster for comparison.
   */
  private void nextPreparedStep(TwoClusters clusters) {
    if (session().nextPreparedStep().isEmpty()
        || session().shownBranch().trace().failure().isPresent()) {
      prompt.showBaseline(true);
    } else {
      advance(current -> clusters.takeScheduledStep(current.shownBranch()));
    }
  }

  private void previousPreparedStep() {
    if (prompt.showsBaseline) {
      prompt.showBaseline(false);
    } else {
      undo();
    }
  }

  void restart() {
    show(session().withOriginal(), /* index= */ 0);
  }

  /**
   * Undoes the last decision. If there is none, goes back to an event at which the user can make
   * one.
   */
  void undo() {
    Optional<Branch> parent = session().shownBranch().parent();
    if (parent.isPresent()) {
      show(session().withBranch(parent.get()), session().lastChoiceIndex());
    } else {
      window.goTo(isManual() ? 0 : choicePointNearPlayhead(session()));
    }
  }

  /** Shows the end of any branch of a session. */
  void showBranch(WhatIfSession target, Branch branch) {
    show(target.withBranch(branch), branch.lastStep());
  }
}
