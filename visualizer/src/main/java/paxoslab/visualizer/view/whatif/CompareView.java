package paxoslab.visualizer.view.whatif;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.ManualRunCaptions;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Columns;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The screen for a what-if or manual run, or for two recorded runs or two clusters, one above the
 * other.
 */
final class CompareView extends BorderPane {
  /**
   * The font size beside the diagrams: its minimum, and its maximum increase per pixel of width.
   */
  private static final int SMALLEST = 11;

  private static final double LARGER = 1 / 120.0;

  /** The summaries take this fraction of the width. */
  private static final double WORDS = 0.3;

  /** In a manual run, the columns that a ballot takes until all peers have learned its value. */
  private static final double BALLOT = 6.5;

  final HeadlinePane headline = new HeadlinePane();
  private final RunSummaryView above = new RunSummaryView();
  private final RunSummaryView below = new RunSummaryView();
  private final VBox summaries = new VBox(above, below);
  final LanesView upper = new LanesView();
  final LanesView lower = new LanesView();
  final Boxes steps = Styles.styled(new Boxes(), "steps");
  private final VBox runs = new VBox(upper, lower, steps);

  /** True if the headline reports a violation. */
  private boolean showsViolation;

  Texts texts = new Texts("", "");

  /** The run that is open, and the one above it; null unless the two differ. */
  private RunScreen run = RunScreen.NONE;

  private @Nullable RunScreen other;

  private FirstDifference divergence = new FirstDifference(0, "", "");

  /** True if both runs were recorded, and step together. */
  private boolean together;

  /** The headline, and a summary of each run. The upper run is hidden if it has no summary. */
  record Texts(String heading, String detail, RunSummary upper, RunSummary lower) {
    Texts(String heading, String detail) {
      this(heading, detail, RunSummary.NONE, RunSummary.NONE);
    }
  }

  /** Creates an empty screen, with the tools at the bottom. */
  CompareView(Node tools) {
    getStyleClass().add("compare");
    setTop(headline);
    setLeft(summaries);
    setCenter(runs);
    setBottom(tools);
    steps.styleProperty().bind(headline.styleProperty());
    summaries.prefWidthProperty().bind(widthProperty().multiply(WORDS));
    for (Region half : List.of(above, below, upper, lower)) {
      half.setMinSize(0, 0);
      half.setPrefHeight(0);
      VBox.setVgrow(half, Priority.ALWAYS);
    }
    runs.layoutBoundsProperty().addListener((o, was, is) -> fit());
  }

  @Override
  public void requestFocus() {
    lower.requestFocus();
  }

  /** Gives the summaries the largest font that fits. */
  private void fit() {
    if (!summaries.isVisible()) {
      return;
    }
    double high = runs.getHeight() / (above.isVisible() ? 2 : 1);
    double wide = WORDS * getWidth();
    int size = SMALLEST + (int) (getWidth() * LARGER);
    do {
      summaries.setStyle("-fx-font-size: " + size + "px;");
      summaries.applyCss();
    } while (--size >= SMALLEST && Math.max(above.heightFor(wide), below.heightFor(wide)) > high);
  }

  /** The run above the open one, or the open run itself if they are the same. */
  RunScreen compared() {
    return other == null ? run : other;
  }

  /** Shows the open run below another recorded one, from where they diverge. */
  void compare(RunScreen open, RunScreen recorded) {
    show(open, recorded, true);
    Texts words = new Texts("Both runs are the same from beginning to end", "");
    if (other != null) {
      run.playhead().seek(divergence.index());
      boolean ends = divergence.index() >= run.timeline().size();
      String where =
          ends
              ? "the end of the lower one"
              : "event " + run.timeline().event(divergence.index()).id();
      RunSummary theirs = summaryOf(recorded, divergence.left());
      words =
          new Texts(
              "The runs diverge at " + where, "", theirs, summaryOf(open, divergence.right()));
    }
    showTexts(words, null, List.of());
  }

  private static RunSummary summaryOf(RunScreen of, String there) {
    Header header = of.timeline().trace().header();
    return RunSummary.of(RunTitles.withId(header) + ", seed " + header.seed(), there);
  }

  /** Shows the run that is open, and above it the run to compare it with, if that differs. */
  void show(RunScreen open, @Nullable RunScreen compared, boolean recorded) {
    run = open;
    together = recorded;
    divergence =
        FirstDifference.of((compared == null ? open : compared).timeline(), open.timeline());
    other = divergence.same() ? null : compared;
    Styles.shown(getBottom(), !recorded);
  }

  /** Shows the headline and summaries, with boxes for the choices or the proof steps. */
  void showTexts(Texts words, @Nullable Finding broken, List<Node> boxes) {
    texts = words;
    this.showsViolation = broken != null;
    headline.say(
        new Slide(words.heading(), Slide.Kind.STATEMENT, broken, List.of(), 0), words.detail());
    headline.boxes.show(boxes);
    steps.show(List.of());
    Styles.toggle(this, "result", false);
    above.show(words.upper());
    below.show(words.lower());
    Styles.shown(summaries, !words.lower().equals(RunSummary.NONE));
    Styles.shown(above, other != null && !words.upper().equals(RunSummary.NONE));
    Styles.toggle(runs, "two", summaries.isVisible());
    Styles.shown(upper, above.isVisible());
    fit();
  }

  /** Draws two recorded runs after the open one has moved. */
  void moved() {
    if (!together) {
      return;
    }
    BitSet kept = Selection.of(run.timeline()).all();
    BitSet others = Selection.of(compared().timeline()).all();
    // Until they diverge, both runs show the same events.
    kept.or(others.get(0, divergence.index()));
    others.or(kept.get(0, divergence.index()));
    Axis own = Axis.of(run.timeline(), kept, Set.of());
    Axis its = Axis.of(compared().timeline(), others, Set.of());
    double length = Math.max(own.length(), its.length());
    double place = run.timeline().size() == 0 ? 0 : own.at(run.index());
    int shown = run.playhead().atEnd() ? others.length() : its.firstFrom(Math.nextUp(place));
    Content ours = new Content.Comparison(kept, own.until(length), place);
    lower.strip(run, run.index(), ours);
    Content theirs = new Content.Comparison(others, its.until(length), place);
    upper.strip(compared(), Math.max(0, shown - 1), theirs);
  }

  /**
   * Draws the open run alone, up to the playhead.
   *
   * @param message the send index of the message whose fate is or was chosen
   */
  void draw(int message, WhatIfLayout.Choice choice) {
    boolean byHand = choice.manual();
    Timeline timeline = run.timeline();
    WhatIfEvents excerpt = new WhatIfEvents(timeline, message, timeline.size(), RunSummary.NONE);
    Set<Integer> proof = Set.copyOf(Evidence.of(timeline).steps().values());
    // Keep the steps of a student's violation visible during the question.
    boolean own = !byHand && LectureStops.of(timeline).notes().isEmpty();
    List<Integer> past = proof.stream().sorted().filter(i -> own && i <= run.index()).toList();
    BitSet all = byHand ? manualRunEvents(timeline) : excerpt.before(run.index(), past);
    BitSet kept = all.get(0, run.index() + 1);
    int steps = getScene().getWidth() < LanesView.HAND ? 12 : 14;
    Columns columns = new Columns(timeline, kept, proof, choice);
    Axis axis = byHand ? columns.last(steps) : columns.axis();
    double place = timeline.size() == 0 ? 0 : axis.at(run.index());
    double free = place;
    if (choice.asks()) {
      // After a long run, the question still needs room for its label.
      double least = byHand ? 0 : Math.min(1.6, place / 6);
      double ahead = timeline.arrows().leaving(message).findFirst().map(columns::ahead).orElse(0.0);
      if (byHand && axis.at(message) + 2 < place) {
        ahead += 1; // It overtakes those just sent.
      }
      // After a violation, an older message waits until it has passed the violation's symbol.
      boolean waits = showsViolation && axis.at(message) < place;
      place = Math.max(place + ahead, axis.at(message) + (waits ? BALLOT / 2 : least));
      free = Math.max(place + (byHand ? 1 : 0.5), free + 1.5 + 1.5 * least);
    }
    double length = Math.max(byHand ? BALLOT : axis.length(), free);

    // Numbers in the diagram need captions that explain them.
    boolean proves = showsViolation || (timeline.trace().failure().isPresent() && !choice.asks());

    Map<Integer, String> words = own ? FindingText.told(timeline, timeline.size()) : Map.of();
    Map<Integer, String> turns = ManualRunCaptions.turningPoints(timeline);
    var red = Findings.main(timeline.trace()).map(f -> ProofPoint.wrong(f, timeline));
    Set<Integer> wrong = Set.copyOf(past.stream().filter(red.orElse(i -> true)).toList());
    var stepHints = new WhatIfLayout.Steps(wrong, words, turns);
    WhatIfLayout strip =
        new WhatIfLayout(axis.until(length), place, message, choice, -1, stepHints);
    lower.strip(run, run.index(), new Content.WhatIf(kept, proves ? null : past, strip));
  }

  /**
   * The events drawn in a manual run: all messages, except that a vote after the majority is a
   * stub.
   */
  private static BitSet manualRunEvents(Timeline timeline) {
    BitSet all = Selection.of(timeline).all();
    all.or(timeline.arrows().events(arrow -> !arrow.loopback()));
    var heard = timeline.arrows().stream().filter(reply -> reply.isHeard() && !reply.rejected());
    heard.filter(yes -> Round.isSurplusReply(timeline, yes)).forEach(yes -> all.clear(yes.end()));
    return all;
  }

  /** Draws two clusters that get the same messages, each with its captioned steps. */
  void drawClusters(WhatIfLayout.Choice choice) {
    Axis own = axis(run.timeline(), texts.lower(), texts.upper(), choice);
    Axis its = axis(compared().timeline(), texts.upper(), texts.lower(), choice);
    double length = Math.max(own.length(), its.length());
    drawCluster(lower, run, texts.lower(), own.until(length), choice);
    drawCluster(upper, compared(), texts.upper(), its.until(length), choice);
  }

  private void drawCluster(
      LanesView in, RunScreen of, RunSummary summary, Axis axis, WhatIfLayout.Choice choice) {
    WhatIfLayout.Steps steps = new WhatIfLayout.Steps(summary.wrong(), Map.of(), Map.of());

    in.strip(
        of,
        of.timeline().size() - 1,
        new Content.WhatIf(
            manualRunEvents(of.timeline()),
            summary.events(),
            new WhatIfLayout(axis, 0, -1, choice, fork(), steps)));
  }

  /**
   * Draws the run that a what-if choice leads to, or the run without it, with its steps.
   *
   * @param message the send index of the chosen message; else -1
   */
  void drawOutcome(int message, Change.Kind choice, WhatIfOutcome outcome, boolean before) {
    int first = divergence.index();
    WhatIfEvents own = new WhatIfEvents(run.timeline(), message, first, outcome.after());
    WhatIfEvents their =
        new WhatIfEvents(
            compared().timeline(), message < first ? message : -1, first, outcome.before());
    WhatIfEvents shown = before ? their : own;
    boolean clients = own.needsClients() || their.needsClients();
    BitSet events = shown.around(clients);
    // Both runs begin with the same events, unless an invariant's proof selects them.
    int shared = Selection.of(shown.run()).steps().isPresent() ? 0 : first;
    events.or((before ? own : their).around(clients).get(0, shared));
    Axis axis = new Columns(shown.run(), events, Set.copyOf(shown.numberedEvents()), null).axis();
    WhatIfLayout.Steps stepHints = shown.steps(their.run(), before ? Change.Kind.DELIVER : choice);
    axis = axis.until(axis.length() + (stepHints.fate() == WhatIfLayout.Fate.LAST ? 1 : 0));
    WhatIfLayout strip = new WhatIfLayout(axis, 0, shown.message(), null, fork(), stepHints);
    Content content = new Content.WhatIf(events, shown.numberedEvents(), strip);
    lower.strip(before ? compared() : run, shown.last(events), content);
    steps.show(Boxes.of(shown.summary()));
    Styles.toggle(this, "result", true);
  }

  /** The index of the first event of the step in which the two runs diverge. */
  private int fork() {
    return run.timeline().firstOfStep(Math.min(divergence.index(), run.timeline().size() - 1));
  }

  /**
   * A cluster's axis, with room for its own numbers and, before the divergence, for the other's.
   */
  private Axis axis(Timeline of, RunSummary summary, RunSummary other, WhatIfLayout.Choice choice) {
    Set<Integer> marked = new HashSet<>(summary.events());
    other.events().stream().filter(index -> index < divergence.index()).forEach(marked::add);
    return new Columns(of, manualRunEvents(of), marked, choice).axis();
  }

  /** Zooms both runs, so that they keep the same columns. */
  void zoom(int by) {
    lower.zoom(by);
    upper.zoomTo(lower.frame().zoom());
  }
}
