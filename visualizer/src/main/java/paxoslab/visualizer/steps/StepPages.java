package paxoslab.visualizer.steps;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import paxoslab.trace.TraceEvent;
import paxoslab.util.BinarySearch;
import paxoslab.visualizer.chapters.EventSpan;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.PageAxis;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;

/**
 * Gives each step of a {@link ReplayPart} its own page, which has only the step and its {@link
 * StepCauses}. Every arrow begins where its message was sent. All pages of a chapter have its
 * {@link ChapterLayout}.
 */
final class StepPages implements Pages {
  private final Timeline run;
  private final ReplayPart part;
  private final List<ActionGroup> steps;
  private final BitSet faults = new BitSet();
  private final BitSet notes;

  /** The layouts of the chapters, by their first step. */
  private final Memo<Integer, ChapterLayout> layouts = new Memo<>();

  private final Memo<List<Object>, Axis> axes = new Memo<>();

  StepPages(Timeline run, ReplayPart part) {
    this.run = run;
    this.part = part;
    this.steps = part.steps();
    this.notes = run.where(TraceEvent.Caption.class::isInstance);
    steps.stream()
        .flatMap(step -> step.layer().points().stream())
        .filter(point -> NodeActions.isFault(run.event(point)))
        .forEach(faults::set);
  }

  private int firstStepFrom(int event) {
    return BinarySearch.firstIndex(steps.size(), step -> steps.get(step).index() >= event);
  }

  @Override
  public Content.Replay diagram(int number, int index, Layer current, int instance) {
    ActionGroup step = number < steps.size() ? steps.get(number) : null;
    EventSpan span = RunChapters.of(run).spanAround(step == null ? 0 : step.index());
    int first = Math.min(number, firstStepFrom(span.first()));
    ChapterLayout layout =
        layouts.get(
            first,
            () ->
                new ChapterLayout(
                    run,
                    steps.subList(first, firstStepFrom(span.last() + 1)),
                    part.indexBefore(first) + 1));
    ChapterLayout.Subjects subjects = layout.subjects(number - first);
    // A single event is shown on the page of the step that follows it.
    Layer picture = layout.picture(number - first).and(new StepCauses(run).addTo(current, index));
    int last = step == null ? index : Math.max(index, step.index());
    int before = Math.min(index, part.indexBefore(number));
    Layer page =
        withFaults(withinRows(picture, subjects.clients(), current), last)
            .and(lastNote(before, last));
    BitSet placed = page.events();
    if (run.size() > 0) {
      placed.set(index);
    }
    return new Content.Replay(
        axes.get(
            List.of(placed, last),
            () -> PageAxis.layOut(placed, last, Evidence.of(run).events(), run)),
        layout.rows(subjects, page),
        layout.logColumns(subjects),
        Math.max(0, placed.nextSetBit(0)),
        Gap.of(part.omitted().subMap(before, false, index, true).values(), placed),
        new Layer(
            page.arrows().stream().filter(arrow -> arrow.start() <= index).toList(),
            page.points().stream().filter(point -> point <= index).toList()),
        current,
        proofNumbers(page, index),
        instance);
  }

  /** The test's last note after one event and up to another, if there is one. */
  private Layer lastNote(int after, int last) {
    int note = notes.previousSetBit(last);
    return note > after ? new Layer(List.of(), List.of(note)) : Layer.EMPTY;
  }

  /** Leaves out the causes that involve a client without its own row. */
  private Layer withinRows(Layer picture, List<Integer> clients, Layer current) {
    IntPredicate hasRow = lane -> !run.isClient(lane) || clients.contains(lane);
    return new Layer(
        picture.arrows().stream()
            .filter(arrow ->
                current.arrows().contains(arrow)
                    || (hasRow.test(arrow.from()) && hasRow.test(arrow.to())))
            .toList(),
        picture.points());
  }

  /** Adds the faults between a picture's first event and the given one. */
  private Layer withFaults(Layer picture, int last) {
    int first = picture.events().nextSetBit(0);
    if (first < 0 || last < first) {
      return picture;
    }
    List<Integer> meanwhile =
        faults.get(first, last).stream().mapToObj(offset -> first + offset).toList();
    return picture.and(new Layer(List.of(), meanwhile));
  }

  private Map<Integer, Integer> proofNumbers(Layer page, int index) {
    Map<Integer, Integer> numbers = new LinkedHashMap<>();
    for (int point : page.points()) {
      int number = firstStepFrom(point);
      if (point <= index && number < steps.size()) {
        steps.get(number).evidence().stream()
            .filter(proof -> proof.index() == point)
            .forEach(proof -> numbers.put(point, proof.number()));
      }
    }
    return numbers;
  }
}
