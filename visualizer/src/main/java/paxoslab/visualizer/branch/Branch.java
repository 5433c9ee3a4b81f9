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

/**
 * A run in the what-if tree: the recorded run, or one that diverges from its parent by a change.
 */
public final class Branch {
  private final int number;
  private final @Nullable Branch parent;
  private final @Nullable Change change;
  private final Timeline timeline;
  private final MessageChoices offers;
  private @Nullable BitSet needed;

  /** The only messages whose fates are known, if the code is missing; else null. */
  private final @Nullable List<InFlight> recorded;

  /** Creates a branch. The parent and the change are null for the recorded run. */
  Branch(
      int number,
      @Nullable Branch parent,
      @Nullable Change change,
      Trace trace,
      @Nullable List<InFlight> recorded) {
    this.recorded = recorded;
    this.number = number;
    this.parent = parent;
    this.change = change;
    this.timeline = new Timeline(trace);
    this.offers = new MessageChoices(timeline);
  }

  /** 0 for the recorded run. Other branches are numbered in order of creation. */
  public int number() {
    return number;
  }

  /** The run that this one diverges from; empty for the recorded run. */
  public Optional<Branch> parent() {
    return Optional.ofNullable(parent);
  }

  /** The in-flight message that a change applies to. */
  public InFlight message(Change one) {
    Stream<InFlight> waiting = at(one.after()).waiting().stream();
    return waiting.filter(its -> its.message() == one.message()).findFirst().orElseThrow();
  }

  /** The label of one fate, as an answer to the question of what happens to the message. */
  public String answer(Change end) {
    String same = number == 0 ? ", as it ran" : ", as before";
    boolean heard =
        timeline.arrows().leaving(timeline.indexOf(end.message())).anyMatch(Arrow::isHeard);
    boolean plain =
        end.kind() == Change.Kind.DELIVER && (!heard || message(end).fates().size() > 4);
    if (!end.isUnchanged()) {
      return "It " + end.fate();
    }
    return plain ? unchanged() : "It " + end.fate() + same;
  }

  /** The label of the option that changes nothing, where there is no detail or no room for it. */
  String unchanged() {
    return number == 0 ? "As it ran" : "Before this choice";
  }

  /** The number of changes between the recorded run and this branch. */
  public int depth() {
    return parent == null ? 0 : parent.depth() + 1;
  }

  /** A description of the change, such as {@code drop accept 4 "a" from p1 to p0}. */
  public String title() {
    if (change != null) {
      return change.text();
    }
    return isManual() ? "nothing has happened" : "as it ran";
  }

  /** The change from the parent; null for the recorded run. */
  public @Nullable Change change() {
    return change;
  }

  public Timeline timeline() {
    return timeline;
  }

  public Trace trace() {
    return timeline.trace();
  }

  /**
   * True for a manual run, which starts with new peers and in which the user decides every step.
   */
  public boolean isManual() {
    return trace().header().scenario().equals(LiveRun.SCENARIO);
  }

  /** True if only the choices that were recorded in advance can be made. */
  public boolean isPrerecorded() {
    return recorded != null;
  }

  /** The index of the last event that playback treats as a step. */
  public int lastStep() {
    int last = Math.max(0, timeline.size() - 1);
    while (last > 0 && !timeline.isStep(last)) {
      last--;
    }
    return last;
  }

  /** The choices after an event's step; in a manual run, at its end. */
  public Moment at(int index) {
    if (recorded != null) {
      return new Moment(
          offers.at(index).waiting().stream().filter(recorded::contains).toList(), List.of());
    }
    return isManual() ? offers.atManualEnd(LiveRun.now(trace())) : offers.at(index);
  }

  /**
   * True if a message leads to the run's violation, or else to a milestone of its servers. Changing
   * such a message teaches more than changing one that only reports a result.
   */
  public boolean needs(InFlight message) {
    if (needed == null) {
      List<Integer> all =
          Protocol.of(timeline).milestones(0).stream().map(Milestone::index).toList();
      List<Integer> own =
          all.stream().filter(i -> !(timeline.event(i) instanceof TraceEvent.Result)).toList();
      Set<Integer> proof = Evidence.of(timeline).numbers().keySet();
      List<Integer> milestones = own.isEmpty() ? all : own;
      needed = Selection.of(timeline).withReplies(proof.isEmpty() ? milestones : proof);
    }
    boolean inner = !timeline.isClient(message.from()) && !timeline.isClient(message.to());
    int sent = timeline.indexOf(message.message());
    BitSet led = needed;
    return (inner || timeline.peerLanes().size() == 1)
        && timeline.arrows().leaving(sent).anyMatch(a -> a.isHeard() && led.get(a.end()));
  }

  /** The send indexes of the messages that the user delayed, latest change first. */
  public List<Integer> delayed() {
    return Stream.iterate(this, run -> run.change != null, run -> run.parent().orElseThrow())
        .flatMap(run -> Stream.ofNullable(run.change))
        .filter(one -> one.kind() == Change.Kind.DELAY)
        .map(one -> timeline.indexOf(one.message()))
        .toList();
  }
}
