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
import paxoslab.cli.common.FileTrouble;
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
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WithoutRule;
import paxoslab.visualizer.view.run.RunScreen;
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
  final HandTools tools = new HandTools(this);
  final CompareView view = new CompareView(tools);
  final MessageFatePrompt asking = new MessageFatePrompt(this, view);
  final BackgroundRunner playing;

  /** The open run's session; null until the user starts a what-if. */
  private @Nullable Session session;

  /** The last manual session, which is kept while the user looks at something else. */
  private @Nullable Session byHand;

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
    this.playing = new BackgroundRunner("branches", window::progress, window::say);
  }

  /** The screen of what-ifs, manual runs and comparisons. */
  public Node screen() {
    return view;
  }

  /** Shows the open run below another recorded one, from where they differ. */
  public void compare(RunScreen open, RunScreen other) {
    opened();
    view.compare(open, other);
    window.put(view);
  }

  /** Doubles the step width, or halves it if negative. Zero resets it. */
  public void zoom(int by) {
    view.zoom(by);
  }

  /** Redraws the screen, whose size is a share of 1920 by 1080. */
  public void redraw(double share) {
    view.headline.forClass(share);
    view.moved();
  }

  /** True while a what-if or a manual run is on screen. */
  public boolean isOn() {
    return session != null && window.screen() == view;
  }

  public boolean isByHand() {
    return session != null && session.isByHand();
  }

  /** True once the shown run differs from the recording. */
  public boolean hasChosen() {
    return session != null && (session.isByHand() || session.shown().number() > 0);
  }

  /** The current session, which must exist. */
  Session now() {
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
    playing.forget();
  }

  /**
   * True if a run can be branched. A lab's gallery runs name no solution, so they need the
   * reference.
   */
  public static boolean canPlay(Header header) {
    return header.lab().isEmpty()
        || header.solution() != null
        || SolutionFinder.hasDurable(ProjectRoot.ofProcess());
  }

  /** Starts a what-if at the current event, or leaves it. */
  public void toggle() {
    if (session != null && isOn() && !session.isByHand()) {
      Session original = session.showing(session.tree().original());
      switchTo(original, left);
      window.back();
    } else if (isOn()) {
      window.back();
    } else if (session != null) {
      left = window.run().index();
      show(session, session.shown(), session.isByHand() ? left : lastChoice(session));
    } else if (window.watches() && playing.work.isDone()) {
      open();
    }
  }

  private void open() {
    Trace trace = window.recorded().timeline().trace();
    left = window.run().index();
    playing.play(
        "What if: replaying the run …", () -> opener.open(trace), tree -> ready(tree, null));
  }

  /**
   * Shows a new session. A manual run continues from its end, and a recorded one near the playhead.
   */
  private void ready(WhatIf tree, @Nullable TwoClusters two) {
    Branch first = tree.original();
    Session begun = new Session(tree, two, first);
    show(begun, first, first.isByHand() ? first.lastStep() : lastChoice(begun));
    window.say("");
  }

  private int lastChoice(Session in) {
    return in.lastChoice(window.run().index(), window.isAtStop());
  }

  public void begin(String solution, int peers) {
    String wait = "Creating " + peers + " peers of " + solution + " …";
    playing.play(wait, () -> opener.begin(solution, peers), live -> ready(live, null));
  }

  /** Creates two clusters that get the same schedule: one lacks a rule, the other keeps it. */
  public void without(String rule) {
    Path root = ProjectRoot.ofProcess();
    playing.play(
        "Creating two clusters, one without " + rule + " …",
        () -> new TwoClusters(WithoutRule.find(rule, root), root),
        two -> ready(two.live(), two));
  }

  /** Resumes a manual run; false if none has been started. */
  public boolean resume(boolean atStart) {
    Header recorded = window.recorded().timeline().trace().header();
    if (!atStart && recorded.scenario().equals(LiveRun.SCENARIO)) {
      if (!isOn()) {
        toggle();
      }
    } else if (byHand != null) {
      show(byHand, byHand.shown(), byHand.shown().lastStep());
    } else {
      return false;
    }
    return true;
  }

  /** Saves the last manual run; false if it has no unsaved steps. */
  public boolean keep(Path file) throws IOException {
    if (byHand == null || byHand.shown().number() == 0 || byHand.shown() == saved) {
      return false;
    }
    TraceWriter.write(file, byHand.shown().trace());
    return true;
  }

  private void show(Session of, Branch run, int at) {
    Session now = of.showing(run);
    byHand = now.isByHand() ? now : byHand;
    switchTo(now, at);
    view.show(window.run(), now.above(window.recorded().timeline()), false);
    window.put(view);
  }

  /** Opens a session's run on the same screen, because JavaFX would restyle all of a new one. */
  private void switchTo(Session next, int at) {
    session = null; // Suppress prompts during the switch.
    window.show(next.shown(), at, next.isByHand());
    session = next;
  }

  /** Shows the choices at the current event. */
  public void moved() {
    if (session != null && isOn()) {
      asking.at(session, window.run());
    }
  }

  /** Queues a key's action after the running job; false if the key has none here. */
  public boolean press(KeyEvent key) {
    // A user who knows the question may answer before it is shown.
    Runnable early = KeyEvents.digit(key) > 0 && !playing.work.isDone() ? () -> press(key) : null;
    Runnable action = isOn() ? asking.press(key) : early;
    if (action != null) {
      playing.inTurn(action);
    }
    return action != null;
  }

  // ---- steps ----

  /** Continues the shown run with a move, in the background. */
  private void play(Function<Session, Optional<Branch>> move) {
    Session from = now();
    Runnable idle =
        () -> window.say("Nothing is due: no timer runs, and nobody waits for a reply.");
    Consumer<Branch> played = next -> show(from, next, next.lastStep());
    playing.play("", () -> move.apply(from), run -> run.ifPresentOrElse(played, idle));
  }

  void play(Change change) {
    play(from -> Optional.of(from.tree().play(from.shown(), change)));
  }

  /** Replaces the last choice with another. */
  void instead(Change change) {
    play(from -> from.shown().parent().map(before -> from.tree().play(before, change)));
  }

  void play(LiveStep step) {
    play(from -> Optional.of(from.tree().play(from.shown(), step)));
  }

  void passToNextTimeout() {
    play(from -> from.tree().passToNext(from.shown()));
  }

  /** Executes the next prepared step, or undoes the last one; false if none is prepared. */
  public boolean walk(boolean forwards) {
    TwoClusters two = session == null ? null : session.two();
    if (isOn() && !isByHand()) {
      // A presenter's remote leads back to the lecture, or to the question.
      playing.inTurn(forwards ? this::toggle : this::undo);
      return true;
    } else if (two == null || !isOn()) {
      return false;
    }
    playing.inTurn(() -> walk(two, forwards));
    return true;
  }

  private void walk(TwoClusters two, boolean forwards) {
    boolean ends = now().upcoming().isEmpty() || now().shown().trace().failure().isPresent();
    if (forwards ? ends : asking.compares) {
      asking.compare(forwards);
    } else if (forwards) {
      play(from -> two.next(from.shown()));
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
    Session now = now();
    List<MenuItem> items = new ArrayList<>();
    if (now.isByHand()) {
      items.add(Styles.item("Start any value or instance (S)", tools::ask));
      items.add(Styles.item("Let time pass (J)", this::passToNextTimeout));
      items.addAll(tools.network(now.shown(), asking.asked()));
    } else if (now.shown().number() > 0 && !asking.compares) {
      items.add(Styles.item("Keep this choice, and make another (Tab)", asking::further));
    }
    if (now.shown().number() > 0) {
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
    if (run.number() > 0) {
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
      window.say("can't save " + file + ": " + FileTrouble.inWords(e));
    }
  }
}
