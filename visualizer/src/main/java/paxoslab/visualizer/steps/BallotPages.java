package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.util.BinarySearch;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.layout.Axis;
import paxoslab.visualizer.drawing.layout.BallotAxis;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Gap;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.PageRows;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.state.ForgettingTracker;

/**
 * The pages of a Paxos instance. A page takes steps of one chapter while their boxes fit a slide at
 * full size, and is laid out as a whole, so nothing moves. The next page begins with the ballots
 * that are still open, as far as it has room for them, after the earlier votes that still hold.
 */
final class BallotPages implements Pages {

  /** The share of a page that may repeat the previous one. */
  private static final double MAX_OVERLAP = 0.7;

  /** The number of a page's first steps for whose ballots it reaches back. */
  private static final int LOOKAHEAD = 4;

  /** Each omission has a label, which needs room. */
  private static final int MAX_GAPS = 3;

  private final Timeline run;
  private final ReplayPart chapter;
  private final List<ActionGroup> steps;

  /** The events whose boxes and symbols stay. */
  private final NavigableSet<Integer> symbols = new TreeSet<>();

  private final Map<Integer, Integer> firstSendByBallot = new HashMap<>();
  private final NavigableMap<Integer, Page> pagesByFirstStep = new TreeMap<>();
  private final Memo<List<Object>, Axis> axes = new Memo<>();

  /** The steps from {@code firstStep} to before {@code endStep}, drawn from an event on. */
  private record Page(int firstStep, int endStep, int firstEvent) {}

  BallotPages(Timeline run, ReplayPart chapter) {
    this.run = run;
    this.chapter = chapter;
    this.steps = chapter.steps();
    for (ActionGroup step : steps) {
      symbols.addAll(step.layer().points());
      step.claims().forEach(claim -> claim.votes().forEach(this::addSymbols));
    }
    for (Arrow message : chapter.messages()) {
      Stream.of(message.start(), message.end())
          .flatMap(index -> Votes.of(run).boxesOf(index).stream())
          .filter(box -> box.isUnknown() || (box.inferred() && box.place() == message.start()))
          .forEach(this::addSymbols);
      Vote vote =
          Votes.of(run)
              .shownBy(message.kind() == Arrow.Kind.REPLY ? message.start() : message.end());
      if (vote != null) {
        addSymbols(vote);
      }
      if (message.phase().isVoting()) {
        firstSendByBallot.merge(run.matter().ballot(message.start()), message.start(), Math::min);
      }
    }
    pagesByFirstStep.put(0, fill(0, 0));
  }

  /** Adds a vote with the grants that explain it, which may belong to omitted ballots. */
  private void addSymbols(Vote vote) {
    symbols.add(vote.place());
    if (!vote.inferred()) {
      symbols.add(vote.index());
    }
    reasons(vote).forEach(grant -> symbols.add(grant.place()));
  }

  /** The promise that causes a rejection, or the acceptance that a promise reports. */
  private Stream<Vote> reasons(Vote vote) {
    int last = vote.granted() ? vote.place() - 1 : vote.place();
    return Votes.of(run).grantsInForce(vote.instance(), vote.acceptor(), last).stream()
        .filter(
            grant -> !vote.granted() || (grant.isAcceptance() && vote.phase() == Phase.PREPARE));
  }

  /** The acceptors' last votes on earlier pages, and those that this one names or answers. */
  private List<Vote> carried(Page page) {
    int before = page.firstEvent - 1;
    List<Vote> votes = new ArrayList<>();
    if (run.peerLanes().stream()
        .anyMatch(lane -> chapter.instance() >= ForgettingTracker.of(run).min(before, lane))) {
      run.peerLanes()
          .forEach(
              lane -> votes.addAll(Votes.of(run).boxesInForce(chapter.instance(), lane, before)));
    }
    Stream<Vote> replying =
        symbols
            .subSet(before, false, Math.max(before, chapter.indexBefore(page.endStep)), true)
            .stream()
            .flatMap(index -> Stream.ofNullable(Votes.of(run).at(index)));
    Stream.concat(claimedVotes(page), replying)
        .filter(vote -> vote.place() <= before)
        .flatMap(vote -> Stream.concat(reasons(vote), Stream.of(vote)))
        .forEach(votes::add);
    return votes.stream().distinct().sorted(Vote.BY_PLACE).toList();
  }

  private Stream<Vote> claimedVotes(Page page) {
    return steps.subList(page.firstStep, page.endStep).stream()
        .flatMap(step -> step.claims().stream())
        .flatMap(claim -> claim.votes().stream());
  }

  /** The first event that a step's caption needs on the time axis. */
  private int firstClaimedEvent(int number) {
    ActionGroup step = steps.get(number);
    return Stream.concat(
            step.layer().points().stream(),
            step.claims().stream().flatMap(claim -> claim.events().stream()))
        .reduce(step.index(), Math::min);
  }

  /** Only a single step can be too wide for an open layout. */
  private Axis layOut(BitSet events, List<Gap> gaps, Page page) {
    List<Vote> carried = carried(page);
    BallotAxis open = BallotAxis.open(events, gaps, page.firstEvent, carried, run);
    return open.width() <= BallotAxis.PAGE_WIDTH
        ? open.page()
        : BallotAxis.squeezed(events, gaps, page.firstEvent, carried, run).page();
  }

  private Page pageOf(int number) {
    Page last = pagesByFirstStep.lastEntry().getValue();
    while (last.endStep <= number && last.endStep < steps.size()) {
      last = fill(last.endStep, firstEventAfter(last));
      pagesByFirstStep.put(last.firstStep, last);
    }
    return pagesByFirstStep.floorEntry(number).getValue();
  }

  private Page fill(int firstStep, int firstEvent) {
    int end = Math.min(firstStep + 1, steps.size());
    while (end < steps.size()
        && RunChapters.of(run)
            .spanAround(steps.get(firstStep).index())
            .contains(steps.get(end).index())
        && firstClaimedEvent(end) >= firstEvent
        && fits(new Page(firstStep, end + 1, firstEvent), 1)) {
      end++;
    }
    return new Page(firstStep, end, firstEvent);
  }

  private int firstEventAfter(Page previous) {
    int firstStep = previous.endStep;
    int turn = Math.min(chapter.indexBefore(firstStep) + 1, firstClaimedEvent(firstStep));
    NavigableSet<Integer> candidates = new TreeSet<>();
    for (ActionGroup step :
        steps.subList(firstStep, Math.min(steps.size(), firstStep + LOOKAHEAD))) {
      if (step.last().kind() == Action.Kind.PHASE) {
        int send = step.last().firstEvent();
        candidates.add(send);
        candidates.add(firstSendByBallot.getOrDefault(run.matter().ballot(send), send));
      }
    }
    // With the same beginning, the next page would look like the previous one with moved boxes.
    for (int send : candidates.headSet(turn)) {
      double share = send == steps.get(firstStep).last().firstEvent() ? 1 : MAX_OVERLAP;
      // What is left of the page's line would seem to be earlier than the rest of its instant.
      int first = BinarySearch.firstIndex(send, index -> run.time(index) >= run.time(send));
      if (first != previous.firstEvent && fits(new Page(firstStep, firstStep + 1, first), share)) {
        return first;
      }
    }
    return run.firstOfStep(turn);
  }

  private boolean fits(Page page, double share) {
    BitSet events = events(page);
    List<Gap> gaps = gaps(page, events);
    return gaps.size() <= MAX_GAPS
        && BallotAxis.open(events, gaps, page.firstEvent, carried(page), run).width()
            <= share * BallotAxis.PAGE_WIDTH;
  }

  /** The events that any step of a page draws. */
  private BitSet events(Page page) {
    BitSet events = new BitSet();
    // The step of a start also shows the own promise that follows it.
    int last = chapter.indexBefore(page.endStep);
    last = last >= 0 && run.event(last) instanceof TraceEvent.Call ? run.lastOfStep(last) : last;
    symbols.subSet(page.firstEvent, last + 1).forEach(events::set);
    for (ActionGroup step : steps.subList(page.firstStep, page.endStep)) {
      events.or(step.layer().events().get(0, step.index() + 1));
    }

    events.clear(0, page.firstEvent);
    return events;
  }

  /** The last page also counts what is omitted after the last step. */
  private List<Gap> gaps(Page page, BitSet events) {
    BitSet bounds = (BitSet) events.clone();
    bounds.set(run.size());
    int end = page.endStep == steps.size() ? run.size() : chapter.indexBefore(page.endStep);
    return Gap.of(chapter.omitted().subMap(page.firstEvent, end).values(), bounds);
  }

  @Override
  public Content.Replay diagram(int number, int index, Layer current, int instance) {
    Page page = pageOf(number);
    int firstEvent = Math.min(index, page.firstEvent);
    Layer onPage =
        new Layer(
            current.arrows().stream()
                .filter(message -> !message.endsBefore(firstEvent) && !message.isOfClient(run))
                .toList(),
            current.points().stream().filter(point -> point >= firstEvent).toList(),
            current.votes());
    BitSet placed = events(page);
    placed.or(onPage.eventsFrom(firstEvent).get(0, index + 1));
    List<Gap> gaps = gaps(page, placed);
    Page shown = new Page(page.firstStep, page.endStep, firstEvent);
    int revealed = index >= chapter.indexBefore(steps.size()) ? run.size() : index;
    return new Content.Replay(
        axes.get(List.of(placed, shown), () -> layOut(placed, gaps, shown)),
        new PageRows(run.peerLanes(), /* sharingClients= */ List.of(), /* hasGroupLanes= */ false),
        /* log= */ null,
        firstEvent,
        gaps.stream().filter(gap -> gap.after() <= revealed).toList(),
        new Layer(
            List.of(), symbols.subSet(firstEvent, index + 1).stream().filter(placed::get).toList()),
        onPage,
        Map.of(),
        instance);
  }
}
