package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.playback.state.Acceptors;

/** The steps that events supply: the start, what happens, and any violation with its line. */
final class ReplaySteps implements Steps {
  /** The captions of a long run repeat, so its first ones stand for all. */
  private static final int MEASURED = 20;

  private final Timeline run;
  private final List<ActionGroup> groups;
  private final StepPages pages;

  /** The violation's diagram that the steps reveal; null if they are drawn on pages. */
  private final @Nullable FailureStory story;

  /** The event before the first step; -1 if the first event of the run is still hidden. */
  private final int start;

  private final List<Step> ending = new ArrayList<>();
  private final NavigableMap<Integer, Integer> instances = new TreeMap<>();

  ReplaySteps(Timeline run, List<Action> actions, RunSources code) {
    this(run, InstanceOrder.of(actions, run), null, code);
  }

  ReplaySteps(Timeline run, FailureStory story, RunSources code) {
    this(run, story.steps(), story, code);
  }

  private ReplaySteps(
      Timeline run, List<ActionGroup> groups, @Nullable FailureStory story, RunSources code) {
    this.story = story;
    this.run = run;
    this.groups = groups;
    this.pages = new StepPages(run, groups);
    for (int i = 0; i < groups.size(); i++) {
      if (groups.get(i).instance() != instance(i)) {
        instances.put(i + 1, groups.get(i).instance());
      }
    }
    if (run.size() > 0) {
      Findings.main(run.trace()).ifPresent(violation -> addEnding(violation, code));
    }
    this.start =
        groups.isEmpty() || story == null ? 0 : groups.get(0).actions().get(0).firstEvent() - 1;
  }

  private Step verdict(Finding violation) {
    int index = run.indexOf(violation);
    List<Integer> evidence = List.copyOf(Evidence.of(violation, run).steps().values());
    Slide verdict = Slide.of(run, index, Optional.of(violation));
    return new Step(index, index, evidence, verdict, Content.Run.PROOF, null);
  }

  private void addEnding(Finding violation, RunSources code) {
    Step verdict = verdict(violation);
    ending.add(verdict);
    code.bugLines()
        .forEach(
            (file, lines) -> {
              Slide text =
                  new Slide(
                      "Lines that the seeded bug adds or changes in " + file,
                      Slide.Kind.STATEMENT,
                      violation,
                      List.of(),
                      0);
              ending.add(
                  new Step(
                      verdict.index(),
                      verdict.index(),
                      verdict.events(),
                      text,
                      Content.Run.PROOF,
                      lines));
            });
    Blame blame = Blame.of(violation, run, code).orElse(null);

    // A class may be watching, so the reference solution's code is never shown.
    if (blame != null
        && code.isStudents()
        && !blame.changed()
        && code.text(blame.first()).isPresent()) {
      Slide text =
          new Slide(
              verdict.text().sentence() + ". " + blame.tag() + " " + blame.place(),
              Slide.Kind.STATEMENT,
              violation,
              List.of(),
              0);
      ending.add(
          new Step(
              verdict.index(),
              verdict.index(),
              verdict.events(),
              text,
              Content.Run.PROOF,
              Snippet.around(code, blame)));
    }
  }

  @Override
  public int size() {
    return 1 + groups.size() + ending.size();
  }

  @Override
  public int index(int number) {
    if (number == 0) {
      return Math.max(0, start);
    }
    return number <= groups.size() ? groups.get(number - 1).index() : ending.get(0).index();
  }

  @Override
  public Step get(int number) {
    if (number == 0) {
      return first();
    } else if (number > groups.size()) {
      return ending.get(number - 1 - groups.size());
    }
    ActionGroup group = groups.get(number - 1);
    String caption = new StepCaptions(run).of(group, index(number - 1));
    if (number == size() - 1) {
      caption += ". The trace ends without a violation.";
    }
    if (story == null) {
      return step(
          group.index(),
          Slide.of(caption),
          pages.diagram(number - 1, group.index(), group.layer(), group.subject(run)));
    }
    List<ProofPoint> evidence =
        groups.subList(0, number).stream().flatMap(earlier -> earlier.evidence().stream()).toList();
    Slide text = new Slide(caption, Slide.Kind.STATEMENT, null, evidence, 0);
    return step(group.index(), text, story.diagram(story.lastRevealed(number - 1), group.layer()));
  }

  private Step first() {
    if (run.size() == 0) {
      return new Step(0, 0, List.of(), Slide.of(new Captions(run).at(0)), Content.Run.WHOLE, null);
    }
    int instance =
        groups.stream()
            .mapToInt(group -> group.last().instance(run))
            .filter(seq -> seq >= 0)
            .findFirst()
            .orElse(-1);
    Slide text = Slide.of(new StepCaptions(run).start(index(0), instance));
    return step(
        index(0),
        text,
        story == null
            ? pages.diagram(0, start, Layer.EMPTY, instance)
            : story.diagram(start, Layer.EMPTY));
  }

  private static Step step(int index, Slide text, Content.Stepwise diagram) {
    List<Integer> events =
        diagram.current().events().stream().filter(event -> event <= index).boxed().toList();
    return new Step(index, index, events, text, diagram, null);
  }

  @Override
  public Step atEvent(int index) {
    return Evidence.about(run, index)
        .filter(found -> run.indexOf(found) == index)
        .map(this::verdict)
        .orElseGet(() -> single(index, false));
  }

  @Override
  public Step quizAt(int index) {
    return single(index, true);
  }

  private Step single(int index, boolean asks) {
    if (run.size() == 0) {
      return first();
    }
    Action event = Action.ofEvent(index, run);
    int group = Math.min(groups.size(), Math.max(0, following(index) - 1));
    Content.Stepwise diagram =
        story != null && story.shows(event)
            ? story.diagram(index, event.layer())
            : pages.diagram(group, index, event.layer(), event.instance(run));
    return step(index, Slide.of(new Captions(run).at(index)), asks ? diagram.asking() : diagram);
  }

  @Override
  public int following(int index) {
    int instance = instances.isEmpty() ? -1 : Acceptors.of(run).instance(index);
    int nearest = size();
    for (int number = 0; number < size(); number++) {
      if (index(number) < index) {
        continue;
      }
      if (instances.isEmpty() || (instance >= 0 && instance(number) == instance)) {
        return number;
      }
      if (nearest == size() || index(number) < index(nearest)) {
        nearest = number;
      }
    }
    return nearest;
  }

  @Override
  public OptionalInt landing(int index) {
    if (!ending.isEmpty() && index == ending.get(0).index()) {
      return OptionalInt.of(groups.size() + 1);
    }
    return index == 0 && start <= 0 ? OptionalInt.of(0) : OptionalInt.empty();
  }

  @Override
  public NavigableMap<Integer, Integer> instances() {
    return instances;
  }

  @Override
  public List<Slide> tallestTexts() {
    int last = story == null ? Math.min(groups.size(), MEASURED) : groups.size() + 1;
    return IntStream.rangeClosed(0, last).mapToObj(number -> get(number).text()).toList();
  }
}
