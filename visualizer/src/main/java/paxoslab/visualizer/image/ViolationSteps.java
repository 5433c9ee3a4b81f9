package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerStores;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.wire.LabRequest;

/**
 * Reduces a failing run to a few steps that explain its violation. A step is either a client
 * operation, from request to result, or an event at a server, with the message or replies that
 * caused it. If there are too many steps, those that only lead up to the evidence are dropped
 * first.
 */
final class ViolationSteps {
  /** Fewer steps explain no more than a single sentence. */
  static final int MIN_STEPS = 3;

  private static final int MAX_STEPS = 5;

  private final Timeline timeline;
  private final Finding finding;
  private final StepSentences sentences;

  /** The steps, by the index of their main event. */
  private final TreeMap<Integer, Frame> frames = new TreeMap<>();

  /**
   * One step of the explanation.
   *
   * @param index the index of its main event
   * @param before what led to it, without a full stop; may be empty
   * @param sentence what happens, without a full stop
   * @param arrows the messages that its diagram shows
   * @param proves true if it is evidence, false if it only leads up to evidence
   */
  record Frame(int index, String before, String sentence, List<Arrow> arrows, boolean proves) {
    /** True if this step shows the event with the given index. */
    boolean shows(int event) {
      return event == index
          || arrows.stream().anyMatch(arrow -> arrow.start() == event || arrow.end() == event);
    }

    String text() {
      return (before.isEmpty() ? "" : before + ". ") + sentence;
    }

    Frame after(String cause) {
      String all = before.isEmpty() || cause.isEmpty() ? cause + before : cause + ". " + before;
      return new Frame(index, all, sentence, arrows, proves);
    }
  }

  ViolationSteps(Finding finding, Timeline timeline) {
    this.timeline = timeline;
    this.finding = finding;
    this.sentences = new StepSentences(timeline, finding);
    int violationIndex = Math.max(0, timeline.indexOf(finding.at()));
    Map<Integer, String> clauses = FindingText.told(timeline, violationIndex);
    if (!clauses.containsKey(violationIndex)) {
      Set<Integer> proof = new TreeSet<>(Evidence.marked(finding, timeline));
      Selection.operations(timeline, proof.isEmpty() ? Set.of(violationIndex) : proof).stream()
          .filter(one -> !one.isPending() || finding.kind() == Finding.Kind.PROGRESS)
          .forEach(one -> operation(one, proof, violationIndex));
      // A request whose reply is another step appears in that step.
      Predicate<Integer> answered =
          i -> timeline.answer(i).stream().anyMatch(r -> proof.contains(timeline.indexOf(r.id())));
      proof.removeIf(i -> isShown(i) || answered.test(i));
      proof.forEach(i -> event(i, true));
      finding.marks().stream()
          .map(timeline::indexOf)
          .filter(
              i ->
                  Round.atArrival(i, timeline, finding.marks())
                      .filter(round -> round.request().msg() instanceof LabRequest)
                      .isPresent())
          .max(Integer::compare)
          .filter(i -> !isShown(i))
          .ifPresent(i -> event(i, true));
      if (frames.isEmpty()) {
        event(violationIndex, true);
      }
      changes(violationIndex);
      ShardHistory.of(timeline)
          .ifPresent(parts -> moves(new ShardCaptions(timeline, parts), violationIndex));
      crashes(violationIndex);
    }
    // If the violation captions its events, use those captions.
    clauses.forEach((i, caption) -> put(i, "", caption, around(i), true));
    if (finding.law() != null
        && !finding.steps().isEmpty()
        && ShardHistory.of(timeline).isEmpty()) {
      ProofPoint.of(finding, timeline).stream()
          .filter(step -> step.number() > 0)
          .forEach(this::adopt);
    }
    frames().stream().filter(any -> frames.size() < MAX_STEPS).forEach(this::lead);
    shorten();
    leaders();
  }

  /** The steps in run order. The last one is the violation. */
  List<Frame> frames() {
    return List.copyOf(frames.values());
  }

  private void put(int index, String before, String caption, List<Arrow> arrows, boolean proves) {
    frames.put(index, new Frame(index, before, caption, arrows, proves));
  }

  /** Gives an invariant's step the same caption as in the visualizer. */
  private void adopt(ProofPoint step) {
    int index = step.index();
    Frame found = frames.getOrDefault(index, new Frame(index, "", "", around(index), true));
    put(index, found.before(), step.caption(), found.arrows(), true);
  }

  private boolean isShown(int event) {
    return frames.values().stream().anyMatch(frame -> frame.shows(event))
        || (timeline.event(event) instanceof TraceEvent.Call call && call.isStores());
  }

  /** The messages that leave or arrive at an event, and the one that is handled there. */
  private List<Arrow> around(int index) {
    int handled = timeline.cause(index);
    return timeline.arrows().stream()
        .filter(a -> a.start() == index || a.end() == index || (handled >= 0 && a.end() == handled))
        .toList();
  }

  // ---- the two kinds of steps ----

  /** Adds a step for a client operation, with its last request and the reply. */
  private void operation(ClientOperation one, Set<Integer> proof, int violationIndex) {
    int end = one.isPending() ? violationIndex : one.result();
    Stream<Arrow> all = Operations.of(timeline).messages(one).stream();
    List<Arrow> tries = all.filter(a -> a.from() == one.client() && a.start() <= end).toList();
    List<Arrow> shown = tries.subList(Math.max(0, tries.size() - 1), tries.size());
    if (!one.isPending() && timeline.cause(end) >= 0) {
      List<Arrow> answer = timeline.arrows().ending(timeline.cause(end)).toList();
      Predicate<Arrow> answered =
          a -> answer.stream().anyMatch(r -> timeline.cause(r.start()) == a.end());
      shown = Stream.concat(tries.stream().filter(answered).limit(1), answer.stream()).toList();
    }
    boolean proves =
        proof.contains(one.result()) || proof.contains(one.call()) || end == violationIndex;
    int server = tries.isEmpty() ? -1 : tries.get(tries.size() - 1).to();
    put(
        end,
        sentences.describeRequest(one, tries, server),
        sentences.describeResult(one, end),
        shown,
        proves);
    ServerStores.of(timeline).repeated(one).forEach(i -> event(i, true));
  }

  /**
   * Adds a step for an event at a server, with the message that it handles or all replies that it
   * acts on.
   */
  private void event(int index, boolean proves) {
    List<Arrow> arrows = new ArrayList<>(around(index));
    Round.atArrival(timeline.cause(index), timeline, finding.marks()).stream()
        .flatMap(round -> round.yes().stream())
        .filter(answer -> !arrows.contains(answer))
        .forEach(arrows::add);
    put(index, sentences.before(index), sentences.of(index, arrows), arrows, proves);
  }

  // ---- steps that lead up to the evidence ----

  /** Adds the replies that made a server send a step's request. */
  private void lead(Frame step) {
    int handled = timeline.cause(step.index());
    boolean counts = Round.atArrival(handled, timeline, finding.marks()).isPresent();
    int request = timeline.matter().sentAt(counts ? handled : step.index());
    int asked =
        request >= 0 && timeline.phase(request) != Phase.STORE ? timeline.cause(request) : -1;
    if (Round.atArrival(asked, timeline, finding.marks()).isPresent() && !isShown(asked)) {
      event(asked, false);
    }
  }

  /** Adds the other operations that changed the clients' object meanwhile. */
  private void changes(int violationIndex) {
    ObjectHistory.of(timeline).values().stream()
        .filter(held -> held.from() > frames.firstKey() && held.from() < violationIndex)
        .map(ObjectHistory.Held::by)
        .filter(Objects::nonNull)
        .filter(one -> !one.isPending() && !isShown(one.result()))
        .forEach(one -> operation(one, Set.of(), violationIndex));
  }

  /** Adds the changes to the violation's object between client operations. */
  private void moves(ShardCaptions parts, int violationIndex) {
    for (Map.Entry<Integer, ShardCaptions.Step> move :
        parts.steps().headMap(violationIndex, true).entrySet()) {
      int i = move.getKey();
      ShardCaptions.Step step = move.getValue();
      List<Arrow> sent = timeline.arrows().leaving(step.sent()).toList();
      Frame shown = frames.getOrDefault(i, new Frame(i, "", step.caption(), sent, false));
      String before = shown.before().isEmpty() ? step.caption() : shown.before();
      Frame wrong = new Frame(i, before, step.wrong(), shown.arrows(), true);
      frames.put(i, step.wrong().isEmpty() ? shown : wrong);
    }
  }

  /** Adds a restart, which explains why a peer may have lost state. */
  private void crashes(int violationIndex) {
    IntStream.range(frames.firstKey(), violationIndex)
        .filter(i -> timeline.event(i) instanceof TraceEvent.Restart)
        .filter(i -> timeline.lane(i) == finding.peer())
        .filter(any -> frames.keySet().stream().map(timeline::event).noneMatch(Origins::isCrash))
        .forEach(i -> event(i, false));
  }

  /** Drops surplus steps, those that aren't evidence first. The violation's step always stays. */
  private void shorten() {
    for (boolean proves : new boolean[] {false, true}) {
      List.copyOf(frames.headMap(frames.lastKey()).values()).stream()
          .filter(frame -> frame.proves() == proves)
          .limit(Math.max(0, frames.size() - MAX_STEPS))
          .forEach(frame -> frames.remove(frame.index()));
    }
  }

  /** Mentions each leader change in the next evidence step. */
  private void leaders() {
    Stream<Integer> begins = Roles.of(timeline).begins(timeline).boxed();
    begins
        .filter(i -> i > frames.firstKey() && i <= frames.lastKey())
        .collect(Collectors.toMap(this::proof, sentences::leads, (a, b) -> b))
        .forEach((i, leads) -> frames.computeIfPresent(i, (any, frame) -> frame.after(leads)));
  }

  /** The index of the first evidence step at or after an event. */
  private int proof(int index) {
    Predicate<Frame> stops = frame -> frame.proves() || frame.index() == frames.lastKey();
    return frames.tailMap(index).values().stream().filter(stops).findFirst().orElseThrow().index();
  }
}
