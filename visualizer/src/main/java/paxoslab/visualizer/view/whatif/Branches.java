package paxoslab.visualizer.view.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.LiveRun;
import paxoslab.explore.LiveStep;
import paxoslab.report.Shell;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.widgets.BackgroundRunner;
import paxoslab.visualizer.view.widgets.KeyEvents;
import paxoslab.visualizer.view.widgets.SaveDialog;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Controls the modes in which the user chooses how a run continues: what-if on a recorded run, and
 * manual runs of new peers.
 */
public final class Branches {
  /** The default solution for manual runs. */
  public static final String USUAL = "skeleton";

  private final Opener opener;
  final WhatIfHost window;
  final WhatIfToolbar tools = new WhatIfToolbar(this);
  final CompareView view = new CompareView(tools);
  final MessageFatePrompt prompt = new MessageFatePrompt(this, view);
  final BackgroundRunner runner;

  /** The open run's session; null until the user starts a what-if. */
  private @Nullable WhatIfSession session;

  /** The last manual session, which is kept while the user looks at something else. */
  private @Nullable WhatIfSession manualSession;

  /** The index at which the user left the recorded run, and will return to it. */
  private int left;

  /** The manual run that was saved last. */
  private @Nullable Branch saved;

  /** Finds solutions, and prepares their runs for branching. */
  @FunctionalInterface
  public interface Opener {
    /** Prepares a recorded run for branching. */
    WhatIf open(Trace trace) throws NoWhatIfException, IOException;

    /** Starts a manual run of a solution, named as for {@link SolutionFinder#find}. */
    default WhatIf begin(String solution, int peers) throws NoWhatIfException {
      return WhatIf.begin(SolutionFinder.find(solution, ProjectRoot.ofProcess()), peers);
    }
  }

  public Branches(Opener opener, WhatIfHost window) {
    this.opener = opener;
    this.window = window;
    this.runner = new BackgroundRunner("branches", window::progress, window::say);
  }

  /** The screen of what-ifs and manual runs. */
  public Node screen() {
    return view;
  }

  /** Doubles the step width, or halves it if negative. Zero resets it. */
  public void zoom(int by) {
    view.zoom(by);
  }

  /** Redraws the screen, whose size is a share of 1920 by 1080. */
  public void redraw(double share) {
    view.headline.forClass(share);
  }

  /** True while a what-if or a manual run is on screen. */
  public boolean isOn() {
    return session != null && window.screen() == view;
  }

  public boolean isByHand() {
    return session != null && session.isManual();
  }

  /** True once the shown run differs from the recording. */
  public boolean hasChosen() {
    return session != null && (session.isManual() || session.shown().number() > 0);
  }

  /** The current session, which must exist. */
  WhatIfSession now() {
    return Objects.requireNonNull(session);
  }

  // ---- starting, leaving and resuming ----

  /** The available solutions by display name, the most useful first. */
  public static Map<String, String> solutions() {
    Map<String, String> solutions = new LinkedHashMap<>();
    if (Files.isDirectory(ProjectRoot.ofProcess().resolve(SolutionFinder.REFERENCE_SOURCES))) {
      solutions.put("the reference", "reference");
    }
    solutions.put("your code", USUAL);
    return solutions;
  }

  /** Discards the branches when another trace is opened. The manual session is kept. */
  public void opened() {
    session = null;
    runner.forget();
  }

  /** Starts a what-if at the current event, or leaves it. */
  public void toggle() {
    if (session != null && isOn() && !session.isManual()) {
      WhatIfSession original = session.showing(session.tree().original());
      switchTo(original, left);
      window.back();
    } else if (isOn()) {
      window.back();
    } else if (session != null) {
      left = window.run().index();
      show(session, session.shown(), session.isManual() ? left : lastChoice(session));
    } else if (window.watches() && runner.work.isDone()) {
      open();
    }
  }

  /** Returns to the diagram, if a what-if or a manual run is on screen. */
  public void leave() {
    if (isOn()) {
      toggle();
    }
  }

  /** The player of a what-if, given the recorded run's steps and player. */
  public Playback playback(Steps recorded, Playback diagram) {
    return new WhatIfPlayback(this, recorded, diagram);
  }

  /** Takes all choices back, and asks about a message near an event of the recorded run. */
  void askNear(int index) {
    WhatIfSession original = now().showing(now().tree().original());
    show(original, original.shown(), original.lastChoice(index, false));
  }

  private void open() {
    Timeline run = window.recorded().timeline();
    left = window.run().index();
    runner.submit("What if: replaying the run …", () -> treeOf(run), tree -> ready(tree, null));
  }

  /** The run's code allows any choice, and without it there may be recorded ones. */
  private WhatIf treeOf(Timeline run) throws NoWhatIfException, IOException {
    try {
      return opener.open(run.trace());
    } catch (NoWhatIfException e) {
      return RecordedWhatIfs.of(run).tree().orElseThrow(() -> e);
    }
  }

  /**
   * Shows a new session. A manual run continues from its end, and a recorded one near the playhead.
   */
  private void ready(WhatIf tree, @Nullable TwoClusters two) {
    Branch first = tree.original();
    List<NamedMessage> named =
        first.isManual() ? List.of() : NamedMessage.in(window.recorded().timeline(), first);
    WhatIfSession begun = new WhatIfSession(tree, two, first, named);
    show(begun, first, first.isManual() ? first.lastStep() : lastChoice(begun));
    window.say("");
  }

  private int lastChoice(WhatIfSession in) {
    return in.lastChoice(window.run().index(), window.isAtStop());
  }

  public void begin(String solution, int peers) {
    String wait = "Creating " + peers + " peers of " + solution + " …";
    runner.submit(wait, () -> opener.begin(solution, peers), live -> ready(live, null));
  }

  /** Creates two clusters that get the same schedule: one lacks a rule, the other keeps it. */
  public void without(String rule) {
    Path root = ProjectRoot.ofProcess();
    runner.submit(
        "Creating two clusters, one without " + rule + " …",
        () -> new TwoClusters(DisabledRule.find(rule, root), root),
        two -> ready(two.live(), two));
  }

  /** Resumes a manual run; false if none has been started. */
  public boolean resume(boolean atStart) {
    Header recorded = window.recorded().timeline().trace().header();
    if (!atStart && recorded.scenario().equals(LiveRun.SCENARIO)) {
      if (!isOn()) {
        toggle();
      }
    } else if (manualSession != null) {
      show(manualSession, manualSession.shown(), manualSession.shown().lastStep());
    } else {
      return false;
    }
    return true;
  }

  /** Saves the last manual run; false if it has no unsaved steps. */
  public boolean keep(Path file) throws IOException {
    if (manualSession == null
        || manualSession.shown().number() == 0
        || manualSession.shown() == saved) {
      return false;
    }
    TraceWriter.write(file, manualSession.shown().trace());
    return true;
  }

  private void show(WhatIfSession of, Branch run, int at) {
    WhatIfSession now = of.showing(run);
    manualSession = now.isManual() ? now : manualSession;
    switchTo(now, at);
    view.show(window.run(), now.above(window.recorded().timeline()));
    window.put(view);
  }

  /** Opens a session's run on the same screen, because JavaFX would restyle all of a new one. */
  private void switchTo(WhatIfSession next, int at) {
    session = null; // Suppress prompts during the switch.
    window.show(next.shown(), at, next.isManual());
    session = next;
  }

  /** Shows the choices at the current event. */
  public void moved() {
    if (session != null && isOn()) {
      prompt.at(session, window.run());
    }
  }

  /** Queues a key's action after the running job; false if the key has none here. */
  public boolean press(KeyEvent key) {
    // A user who knows the question may answer before it is shown.
    Runnable early = KeyEvents.digit(key) > 0 && !runner.work.isDone() ? () -> press(key) : null;
    Runnable action = isOn() ? prompt.press(key) : early;
    if (action != null) {
      runner.whenIdle(action);
    }
    return action != null;
  }

  // ---- steps ----

  /** Continues the shown run with a move, in the background. */
  private void advance(Function<WhatIfSession, Optional<Branch>> move) {
    WhatIfSession from = now();
    Runnable idle =
        () -> window.say("Nothing is due: no timer runs, and nobody waits for a reply.");
    Consumer<Branch> showNext = next -> show(from, next, next.lastStep());
    runner.submit("", () -> move.apply(from), run -> run.ifPresentOrElse(showNext, idle));
  }

  void advance(Change change) {
    advance(from -> Optional.of(from.tree().branchFrom(from.shown(), change)));
  }

  /** Replaces the last choice with another. */
  void instead(Change change) {
    advance(from -> from.shown().parent().map(before -> from.tree().branchFrom(before, change)));
  }

  void advance(LiveStep step) {
    advance(from -> Optional.of(from.tree().branchFrom(from.shown(), step)));
  }

  void passToNextTimeout() {
    advance(from -> from.tree().passToNext(from.shown()));
  }

  /** Executes the next prepared step, or undoes the last one; false if none is prepared. */
  public boolean walk(boolean forwards) {
    TwoClusters two = session == null ? null : session.two();
    if (isOn() && !isByHand()) {
      // A presenter's remote leads back to the lecture, or to the question.
      runner.whenIdle(forwards ? this::toggle : this::undo);
      return true;
    } else if (two == null || !isOn()) {
      return false;
    }
    runner.whenIdle(() -> walk(two, forwards));
    return true;
  }

  private void walk(TwoClusters two, boolean forwards) {
    boolean ends = now().upcoming().isEmpty() || now().shown().trace().failure().isPresent();
    if (forwards ? ends : prompt.compares) {
      prompt.compare(forwards);
    } else if (forwards) {
      advance(from -> two.next(from.shown()));
    } else {
      undo();
    }
  }

  void restart() {
    show(now(), now().tree().original(), 0);
  }

  void undo() {
    Runnable asksAgain = () -> window.goTo(isByHand() ? 0 : lastChoice(now()));
    now().shown().parent().ifPresentOrElse(before -> show(now(), before, now().back()), asksAgain);
  }

  /** The menu of further commands, and of the runs so far. */
  List<MenuItem> offered() {
    WhatIfSession now = now();
    boolean simulated = now.shown().number() > 0 && !now.shown().isPrerecorded();
    List<MenuItem> items = new ArrayList<>();
    if (now.isManual()) {
      items.add(Styles.item("Start any value or instance (S)", tools::ask));
      items.add(Styles.item("Let time pass (J)", this::passToNextTimeout));
      items.addAll(tools.network(now.shown(), prompt.asked()));
    } else if (simulated && !prompt.compares) {
      items.add(Styles.item("Keep this choice, and make another (Tab)", prompt::further));
    }
    if (simulated) {
      items.add(Styles.item("Save this run (Ctrl+S)", this::save));
    }
    items.add(new SeparatorMenuItem());
    for (Branch run : now.tree().tree()) {
      String line = "  ".repeat(run.depth()) + run.title();
      items.add(Styles.plainItem(line, () -> show(now, run, run.lastStep())));
    }
    return items;
  }

  void save() {
    Branch run = now().shown();
    if (run.number() > 0 && !run.isPrerecorded()) {
      Header header = run.trace().header();
      String name = header.scenario() + "-" + header.seed() + "-" + run.number();
      SaveDialog.ask(view, "Save this run", name + ".jsonl").ifPresent(this::save);
    }
  }

  void save(Path file) {
    if (!file.toString().matches(".*\\.jsonl(\\.gz)?")) {
      window.say("can't save " + file + ": use a name that ends in .jsonl or .jsonl.gz");
      return;
    }
    try {
      TraceWriter.write(file, now().shown().trace());
      saved = now().shown();
      window.say("saved " + file + "; " + Shell.ofProcess().launcher() + " replay reruns it");
    } catch (IOException e) {
      window.say("can't save " + file + ": " + FileErrors.inWords(e));
    }
  }
}
