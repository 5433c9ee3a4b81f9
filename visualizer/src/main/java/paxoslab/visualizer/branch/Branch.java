package paxoslab.visualizer.branch;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.Selection;

/** A run of the tree: the one that was recorded, or one that parts from another by a change. */
public final class Branch {
  private final int number;
  private final @Nullable Branch parent;
  private final @Nullable Change change;
  private final Timeline timeline;
  private final MessageChoices offers;
  private @Nullable BitSet needed;

  /** One that parts from its parent by a change; both are null for the recorded one. */
  Branch(int number, @Nullable Branch parent, @Nullable Change change, Trace trace) {
    this.number = number;
    this.parent = parent;
    this.change = change;
    this.timeline = new Timeline(trace);
    this.offers = new MessageChoices(timeline);
  }

  /** 0 for the run that was recorded; the others count in the order in which they were played. */
  public int number() {
    return number;
  }

  /** The run that it parts from; empty for the one that was recorded. */
  public Optional<Branch> parent() {
    return Optional.ofNullable(parent);
  }

  /** The message that a change of this run is about. */
  public InFlight message(Change one) {
    Stream<InFlight> waiting = at(one.after()).waiting().stream();
    return waiting.filter(its -> its.message() == one.message()).findFirst().orElseThrow();
  }

  /** One of its ends as an answer to the question about it. */
  public String answer(Change end) {
    String same = number == 0 ? ", as it ran" : ", as before";
    boolean heard =
        timeline.arrows().leaving(timeline.indexOf(end.message())).anyMatch(Arrow::isHeard);
    boolean plain = end.kind() == Change.Kind.DELIVER && (!heard || message(end).ends().size() > 4);
    return !end.asItRan() ? "It " + end.fate() : plain ? unchanged() : "It " + end.fate() + same;
  }

  /** The answer that leaves it as it is, where there is no more to say, or no room for more. */
  String unchanged() {
    return number == 0 ? "As it ran" : "Before this choice";
  }

  /** The number of changes that lead to it from the run that was recorded. */
  public int depth() {
    return parent == null ? 0 : parent.depth() + 1;
  }

  /** The change in words, such as {@code drop accept 4 "a" from p1 to p0}. */
  public String title() {
    return change != null ? change.text() : isByHand() ? "nothing has happened" : "as it ran";
  }

  /** The change by which it parts from another run; null for the one that was recorded. */
  public @Nullable Change change() {
    return change;
  }

  public Timeline timeline() {
    return timeline;
  }

  public Trace trace() {
    return timeline.trace();
  }

  /** True for a run that began with new peers, and of which somebody decides all. */
  public boolean isByHand() {
    return trace().header().scenario().equals(LiveRun.SCENARIO);
  }

  /** The index of the last event that is a step for somebody who watches. */
  public int lastStep() {
    int last = Math.max(0, timeline.size() - 1);
    while (last > 0 && !timeline.isStep(last)) {
      last--;
    }
    return last;
  }

  /** The choices after the step to which an event belongs; in a run by hand, at its end. */
  public Moment at(int index) {
    return isByHand() ? offers.hand(LiveRun.now(trace())) : offers.at(index);
  }

  /**
   * True if a message leads to the rule that the run breaks, or else to what its servers achieve:
   * that teaches more than what anybody is told of it.
   */
  public boolean needs(InFlight message) {
    if (needed == null) {
      List<Integer> all =
          Protocol.of(timeline).milestones(0).stream().map(Milestone::index).toList();
      List<Integer> own =
          all.stream().filter(i -> !(timeline.event(i) instanceof TraceEvent.Result)).toList();
      Set<Integer> proof = Evidence.of(timeline).numbers().keySet();
      needed =
          Selection.of(timeline).withReplies(!proof.isEmpty() ? proof : own.isEmpty() ? all : own);
    }
    boolean inner = !timeline.isClient(message.from()) && !timeline.isClient(message.to());
    int sent = timeline.indexOf(message.message());
    BitSet led = needed;
    return (inner || timeline.peerLanes().size() == 1)
        && timeline.arrows().leaving(sent).anyMatch(a -> a.isHeard() && led.get(a.end()));
  }

  /** The indexes of the events at which messages leave that somebody put off, the last first. */
  public List<Integer> delayed() {
    return Stream.iterate(this, run -> run.change != null, run -> run.parent().orElseThrow())
        .flatMap(run -> Stream.ofNullable(run.change))
        .filter(one -> one.kind() == Change.Kind.DELAY)
        .map(one -> timeline.indexOf(one.message()))
        .toList();
  }
}
