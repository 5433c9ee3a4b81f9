package paxoslab.visualizer.playback.narration;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TruncatedTrace;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * One captioned part of the proof of a violation. In time order, they explain how the bug happened.
 */
public sealed interface ProofPoint {
  /** The event to which the point leads the reader. */
  int index();

  String caption();

  /**
   * A step of the run, or a choice of a lecture's question.
   *
   * @param number the number in the diagram, from 1
   * @param index the step's last event
   */
  record Numbered(int number, int index, String caption) implements ProofPoint {}

  /**
   * An explanation that isn't a step of the run, and has no mark in the diagram.
   *
   * @param index the event at which the violation shows
   */
  record Reason(int index, String caption) implements ProofPoint {
    private static final int MAX_ABRIDGED_LENGTH = 150;

    /** The first sentence, and as many more as an audience can read at a glance. */
    Reason abridged() {
      int end =
          caption.length() <= MAX_ABRIDGED_LENGTH
              ? -1
              : Math.max(caption.indexOf(". "), caption.lastIndexOf(". ", MAX_ABRIDGED_LENGTH));
      return end < 0 ? this : new Reason(index, caption.substring(0, end));
    }
  }

  /** The steps of a violation, in time order and therefore in number order. */
  static List<Numbered> stepsOf(Finding finding, Timeline timeline) {
    Evidence proof = Evidence.of(finding, timeline);
    List<Numbered> steps = new ArrayList<>();
    proof
        .steps()
        .forEach((number, index) ->
            steps.add(
                new Numbered(
                    number,
                    index,
                    caption(index, proof.captions().get(number), finding, timeline))));
    return steps;
  }

  /** The steps of a violation, followed by its reasons. */
  static List<ProofPoint> listFor(Finding finding, Timeline timeline) {
    List<ProofPoint> points = new ArrayList<>(stepsOf(finding, timeline));
    Evidence.of(finding, timeline)
        .reason()
        .ifPresent(reason -> points.add(new Reason(timeline.eventOf(finding), reason)));
    // Without this, a student takes the end of the diagram for the end of the run.
    if (timeline.cached(TruncatedTrace.class, () -> TruncatedTrace.isTruncated(timeline.trace()))) {
      String format = "The trace is full after %,d events, so the diagram ends there";
      String text = String.format(Locale.ROOT, format, timeline.size());
      points.add(new Reason(timeline.eventOf(finding), text));
    }
    return points;
  }

  /**
   * The step that caused the violation: the first one at or after the event at which the blamed
   * source line ran, or else the last one. Null if there are no steps.
   */
  static @Nullable ProofPoint cause(List<ProofPoint> points, Finding finding, Timeline run) {
    int lineEvent = new EventLines(run).blamedEvent(finding);
    return points.stream()
        .filter(point ->
            lineEvent >= 0
                && point instanceof Numbered
                && run.column(point.index()) >= run.column(lineEvent))
        .findFirst()
        .orElse(points.isEmpty() ? null : points.getLast());
  }

  /**
   * A test for whether the step at an event index is drawn as wrong, in red. In a lecture, every
   * step is. If the violation blames a particular step, only the cause and the last step are.
   * Otherwise all steps from the cause on are, except crashes and restarts.
   */
  static Predicate<Integer> wrongStepFilter(Finding finding, Timeline run) {
    List<ProofPoint> points = listFor(finding, run);
    ProofPoint cause = cause(points, finding, run);
    boolean isLecture = !LectureStops.of(run).notes().isEmpty();
    if (cause != null && !isLecture && finding.blamed().isPresent()) {
      // A server may behave correctly between a known cause and its effect.
      int lastStepStart = run.firstOfStep(points.getLast().index());
      return index -> index >= lastStepStart || run.column(index) == run.column(cause.index());
    }
    int from = cause == null || isLecture ? 0 : run.firstOfStep(cause.index());
    return index ->
        index >= from
            && (isLecture || index >= run.size() || !Origins.isCrashOrRestart(run.event(index)));
  }

  /** The caption of a step. A step that chooses a value names the members of the majority. */
  private static String caption(
      int index, @Nullable String suppliedCaption, Finding finding, Timeline run) {
    if (finding.violates(Rules.ONE_CHOICE)
        && LectureStops.noteExplaining(finding, run).isEmpty()
        && Votes.of(run).choosers(index).isPresent()
        && run.matter().requestMessage(index) instanceof AcceptArgs accept) {
      int maxValueLength = 24;
      return "%s accepted %s at ballot %d"
          .formatted(
              Votes.of(run).choosers(index).orElseThrow(),
              ValueLabel.format(accept.v(), maxValueLength, run),
              accept.n());
    }
    return suppliedCaption != null ? suppliedCaption : new Captions(run).at(index);
  }
}
