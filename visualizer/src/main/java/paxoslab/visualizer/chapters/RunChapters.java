package paxoslab.visualizer.chapters;

import java.util.List;
import java.util.Optional;
import paxoslab.visualizer.playback.Timeline;

/** The chapters of a run. Every event is in exactly one, unless the run is too short for any. */
public final class RunChapters {
  /** A run of up to this many events has about as few steps as a long one has chapters. */
  static final int MAX_SHORT_RUN_EVENTS = 200;

  private final Timeline run;
  private final List<FaultPeriod> faults;
  private final List<Chapter> chapters;

  /** The chapters are the same whether or not the run is unfolded. */
  public static RunChapters of(Timeline run) {
    return run.folded().cached(RunChapters.class, () -> new RunChapters(run.folded()));
  }

  private RunChapters(Timeline run) {
    this.run = run;
    this.faults = FaultPeriod.allOf(run);
    this.chapters =
        run.size() <= MAX_SHORT_RUN_EVENTS
            ? List.of()
            : new ChapterDivider(run, StateChangeFinder.find(run, faults)).divide();
  }

  /** The chapters in time order; none for a short run. */
  public List<Chapter> all() {
    return chapters;
  }

  public ChapterText text(Chapter chapter) {
    return run.cached(
        List.of(ChapterText.class, chapter.number()),
        () -> ChapterText.of(chapter, chapters, run, faults));
  }

  public boolean isEmpty() {
    return chapters.isEmpty();
  }

  /** The chapter of an event; empty for a short run. */
  public Optional<Chapter> containing(int event) {
    return chapters.stream().filter(chapter -> chapter.span().contains(event)).findFirst();
  }

  /** The events of the chapter that holds an event; all events of a short run. */
  public EventSpan spanAround(int event) {
    return containing(run.nearestEvent(event))
        .map(Chapter::span)
        .orElseGet(() -> new EventSpan(0, run.size() - 1));
  }
}
