package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.FindingText;

/**
 * What the diagram of a what-if shows, in the visualizer and on a page.
 *
 * @param last the index of the last event that has happened
 */
public record WhatIfDiagram(int last, Content.WhatIf content) {
  /** In a manual run, the columns that a ballot takes until all peers have learned its value. */
  private static final double BALLOT = 6.5;

  /** A lecture up to the moment at which a message's fate is chosen. */
  public static WhatIfDiagram question(Timeline run, NamedMessage named) {
    WhatIfLayout.Choice open = new WhatIfLayout.Choice(true, false, List.of());
    return upTo(run, named.moment(), run.indexOf(named.message().message()), open, 0, false);
  }

  /**
   * A run up to an event.
   *
   * @param message the send index of the message whose fate is or was chosen
   * @param steps the number of steps of a manual run that fit
   * @param showsViolation true if the headline reports a violation
   */
  public static WhatIfDiagram upTo(
      Timeline timeline,
      int index,
      int message,
      WhatIfLayout.Choice choice,
      int steps,
      boolean showsViolation) {
    boolean byHand = choice.manual();
    WhatIfEvents excerpt = new WhatIfEvents(timeline, message, timeline.size(), RunSummary.NONE);
    Set<Integer> proof = Set.copyOf(Evidence.of(timeline).steps().values());
    // Keep the steps of a student's violation visible during the question.
    boolean own = !byHand && LectureStops.of(timeline).notes().isEmpty();
    List<Integer> past = proof.stream().sorted().filter(i -> own && i <= index).toList();
    BitSet all = byHand ? manualRunEvents(timeline) : excerpt.before(index, past);
    BitSet kept = all.get(0, index + 1);
    Columns columns = new Columns(timeline, kept, proof, choice);
    Axis axis = byHand ? columns.last(steps) : columns.axis();
    double place = timeline.size() == 0 ? 0 : axis.at(index);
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
    return new WhatIfDiagram(index, new Content.WhatIf(kept, proves ? null : past, strip));
  }

  /** The run that a change leads to ({@code is}), or the one {@code before} it ({@code was}). */
  public static WhatIfDiagram outcome(
      Timeline was, Timeline is, Change change, WhatIfOutcome outcome, boolean before) {
    int message = is.indexOf(change.message());
    int first = FirstDifference.of(was, is).index();
    WhatIfEvents own = new WhatIfEvents(is, message, first, outcome.after());
    WhatIfEvents their =
        new WhatIfEvents(was, message < first ? message : -1, first, outcome.before());
    WhatIfEvents shown = before ? their : own;
    boolean clients = own.needsClients() || their.needsClients();
    BitSet events = shown.around(clients);
    // Both runs begin with the same events, unless an invariant's proof selects them.
    int shared = Selection.of(shown.run()).steps().isPresent() ? 0 : first;
    events.or((before ? own : their).around(clients).get(0, shared));
    Axis axis = new Columns(shown.run(), events, Set.copyOf(shown.numberedEvents()), null).axis();
    WhatIfLayout.Steps stepHints =
        shown.steps(their.run(), before ? Change.Kind.DELIVER : change.kind());
    axis = axis.until(axis.length() + (stepHints.fate() == WhatIfLayout.Fate.LAST ? 1 : 0));
    WhatIfLayout strip =
        new WhatIfLayout(axis, 0, shown.message(), null, fork(is, first), stepHints);
    Content.WhatIf content = new Content.WhatIf(events, shown.numberedEvents(), strip);
    return new WhatIfDiagram(shown.last(events), content);
  }

  /**
   * The events drawn in a manual run: all messages, except that a vote after the majority is a
   * stub.
   */
  public static BitSet manualRunEvents(Timeline timeline) {
    BitSet all = Selection.of(timeline).all();
    all.or(timeline.arrows().events(arrow -> !arrow.loopback()));
    var heard = timeline.arrows().stream().filter(reply -> reply.isHeard() && !reply.rejected());
    heard.filter(yes -> Round.isSurplusReply(timeline, yes)).forEach(yes -> all.clear(yes.end()));
    return all;
  }

  /** The index of the first event of the step in which two runs diverge. */
  public static int fork(Timeline run, int divergence) {
    return run.firstOfStep(Math.min(divergence, run.size() - 1));
  }
}
