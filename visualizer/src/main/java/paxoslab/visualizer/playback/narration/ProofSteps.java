package paxoslab.visualizer.playback.narration;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import paxoslab.diagnose.LineLabel;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.Operations;

/**
 * Picks the few events that prove a violation, groups them into proof steps, and captions them. The
 * key events ({@link Finding#marks}) are the evidence events that a reader must see.
 */
record ProofSteps(Finding finding, Timeline timeline) {
  /**
   * Evidence without key events is shown in full only up to this size, because more would crowd the
   * diagram.
   */
  private static final int MAX_UNMARKED = 6;

  /** Maximum number of earlier proof steps that get a caption when the violation supplies none. */
  private static final int MAX_BOXED_MARKS = 2;

  private static final int MAX_VALUE_LENGTH = 24;

  /** The indexes of the events to show, grouped by diagram column. Each group is one proof step. */
  List<List<Integer>> all() {
    TreeSet<Integer> events = new TreeSet<>();
    ids().stream().map(timeline::indexOf).filter(i -> i >= 0).forEach(events::add);
    LectureStops.naming(finding, timeline)
        .ifPresent(note -> events.addAll(LectureStops.marks(note, timeline)));
    return List.copyOf(
        events.stream()
            .collect(Collectors.groupingBy(timeline::column, TreeMap::new, Collectors.toList()))
            .values());
  }

  /** The captions by event index. Key -1 holds a reason that belongs to no step. */
  TreeMap<Integer, String> captions() {
    FindingText text = new FindingText(finding, timeline);
    TreeMap<Integer, String> words = new TreeMap<>();
    for (Finding.Step step : finding.steps()) {
      words.merge(
          timeline.indexOf(step.event()), text.forDiagram(step.text()), "%s. %s"::formatted);
    }
    text.clauses().forEach(words::putIfAbsent);
    return words.isEmpty() ? fromMarks(text.reason()) : words;
  }

  /**
   * Makes captions for a violation that supplies none: one for each of its last key events, and its
   * message at the event that detects it.
   */
  private TreeMap<Integer, String> fromMarks(String reason) {
    // Don't blame a missing event on the node that happened to act last.
    boolean expected = finding.rule().equals(Rules.LESSON.id()) || finding.facts().waited() > 0;
    boolean missing = isLivenessViolation(finding) || (expected && finding.evidence().isEmpty());
    int shows = missing || isAtOtherNode() ? -1 : timeline.indexOf(finding.at());
    TreeMap<Integer, String> words = new TreeMap<>();
    Predicate<List<Integer>> counts =
        step ->
            missing
                ? step.stream().anyMatch(this::isCall)
                : isMarked(step) || countsWithoutMarks(step);
    int last = isAtOtherNode() ? timeline.indexOf(finding.at()) : shows;
    Predicate<List<Integer>> earlier = step -> !step.contains(last);
    var marked = all().stream().filter(counts.and(earlier)).toList();
    for (List<Integer> step :
        marked.subList(Math.max(0, marked.size() - MAX_BOXED_MARKS), marked.size())) {
      int index = step.get(missing ? 0 : step.size() - 1);
      words.put(index, caption(index));
    }
    if (shows >= 0 && failsAfterResult(shows)) {
      words.put(shows, finding.text());
    } else if (shows >= 0 && (reason.isEmpty() || isDetectedAfter(shows))) {
      words.put(shows, caption(shows));
      words.put(-1, reason);
    } else {
      words.put(shows, reason);
    }
    words.remove(-1, "");
    return words;
  }

  /**
   * True if the run failed later, so that the violation's message might not yet be true at an
   * event.
   */
  private boolean isDetectedAfter(int index) {
    boolean ofResult =
        finding.kind() == Finding.Kind.WRONG_ANSWER || finding.kind() == Finding.Kind.REPEATED;
    boolean later =
        finding.facts().waited() > 0 || timeline.time(timeline.size() - 1) > timeline.time(index);
    return later && !ofResult && timeline.trace().failure().filter(finding::equals).isPresent();
  }

  /**
   * True if a task failed after this result of an unrelated call. A failing status(), min() or
   * max() has no event itself.
   */
  private boolean failsAfterResult(int index) {
    return LineLabel.isOfTask(finding)
        && timeline.event(index) instanceof TraceEvent.Result result
        && !result.isStores();
  }

  /** True if a node's violation is attached to the latest event of a different node. */
  private boolean isAtOtherNode() {
    int at = timeline.indexOf(finding.at());
    return at >= 0
        && finding.peer() >= 0
        && timeline.lane(at) != finding.peer()
        && (!finding.evidence().contains(finding.at()) || finding.evidence().size() == 1);
  }

  /**
   * True if the violation has no key events and this step isn't a request that later evidence
   * replies to.
   */
  private boolean countsWithoutMarks(List<Integer> step) {
    int last = step.get(step.size() - 1);
    boolean answered =
        finding.evidence().stream()
            .map(timeline::indexOf)
            .anyMatch(i -> i > last && timeline.matter().sentAt(i) == last);
    return finding.marks().isEmpty() && !answered;
  }

  private boolean isCall(int index) {
    return timeline.event(index) instanceof TraceEvent.Call;
  }

  private String caption(int index) {
    Optional<ClientOperation> asked =
        Operations.of(timeline).at(index).filter(one -> one.call() == index);
    return asked
        .map(one -> timeline.laneName(one.client()) + " calls " + one.text(MAX_VALUE_LENGTH))
        .orElseGet(
            () -> new FindingText(finding, timeline).forDiagram(new Captions(timeline).at(index)));
  }

  private boolean isMarked(List<Integer> step) {
    return !(timeline.event(step.get(0)) instanceof TraceEvent.DeliverReply)
        && step.stream().anyMatch(i -> finding.marks().contains(timeline.event(i).id()));
  }

  /**
   * The ids of the events to show: the violation's key events (or all its evidence, if that is
   * short and has none), its steps, the event that detects it unless it concerns liveness, the last
   * evidence event at the reported source line, and each reply's request.
   */
  private Set<Integer> ids() {
    boolean showsAllEvidence =
        finding.marks().isEmpty() && finding.evidence().size() <= MAX_UNMARKED;
    Set<Integer> ids = new HashSet<>(showsAllEvidence ? finding.evidence() : finding.marks());
    if (!isLivenessViolation(finding)) {
      ids.add(finding.at());
    }
    finding.steps().forEach(step -> ids.add(step.event()));
    List<TraceEvent> proof =
        finding.evidence().stream().flatMap(id -> timeline.run().event(id).stream()).toList();
    proof.stream()
        .filter(event -> event.at() != null && event.at().equals(finding.where()))
        .reduce((earlier, later) -> later)
        .ifPresent(blamed -> ids.add(blamed.id()));
    if (finding.rule().equals(LabRules.ONCE.id())
        && finding.evidence().size() <= 2 * MAX_UNMARKED) {
      // Each reply shows the effect of its request.
      RunIndex.all(proof, TraceEvent.Reply.class).forEach(answer -> ids.add(answer.id()));
    }
    for (int id : List.copyOf(ids)) {
      if (timeline.run().event(id).orElse(null) instanceof TraceEvent.Reply reply) {
        ids.add(reply.cause());
      }
    }
    return ids;
  }

  /**
   * True for a liveness violation, which is shown by the stalled operation, not by the last event.
   */
  private static boolean isLivenessViolation(Finding finding) {
    return finding.kind() == Finding.Kind.PROGRESS && !finding.evidence().isEmpty();
  }
}
