package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.drawing.layout.LogColumns;
import paxoslab.visualizer.drawing.layout.PageRows;
import paxoslab.visualizer.drawing.logs.NamedPositions;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The rows and the log's columns of a chapter's steps. The servers that act in the chapter have the
 * same rows in all steps, and so have its clients if a slide has room for them. Otherwise, only the
 * client that a step is about has its own row, and the others share one.
 *
 * <p>A slide has room for only a few positions of the log. A step keeps those of the step before,
 * unless it needs another. It then takes those that serve the most steps after it.
 */
final class ChapterLayout {
  /** More rows are too low for their labels. */
  private static final int MAX_ROWS = 9;

  /** The number of steps whose needs count when the log's columns change. */
  private static final int LOOKAHEAD = 60;

  /** The clients that have their own rows in a step, from the top, and the log's positions. */
  record Subjects(List<Integer> clients, List<Integer> positions) {}

  private final Timeline run;
  private final List<ActionGroup> steps;

  /** Each step's arrows and symbols, with its causes. */
  private final List<Layer> pictures;

  private final Set<Integer> servers = new TreeSet<>();
  private final List<Integer> actingClients;
  private final int ownClientRows;
  private final int logLength;

  /** The subjects of the first steps, which are chosen on request. */
  private final List<Subjects> subjects = new ArrayList<>();

  /**
   * Lays out a chapter.
   *
   * @param firstEvent the first event that its steps cover
   */
  ChapterLayout(Timeline run, List<ActionGroup> steps, int firstEvent) {
    this.run = run;
    this.steps = steps;
    this.pictures =
        steps.stream().map(step -> new StepCauses(run).addTo(step.layer(), step.index())).toList();
    int lastEvent = steps.isEmpty() ? run.size() - 1 : steps.getLast().index();
    pictures.forEach(picture -> servers.addAll(picture.lanes(run)));
    if (!GroupLanes.areUsed(run)) {
      // A server's log also changes by messages that aren't drawn.
      IntStream.rangeClosed(firstEvent, lastEvent).map(run::lane).forEach(servers::add);
    }
    servers.retainAll(run.peerLanes());
    if (servers.isEmpty()) {
      servers.addAll(run.peerLanes());
    }
    List<Integer> acting = pictures.stream().flatMap(this::clients).distinct().sorted().toList();
    // A single idle client has a row anyway, and so stays in its place among the others.
    this.actingClients = allClients().size() == acting.size() + 1 ? allClients() : acting;
    int sharedRows = allClients().size() > actingClients.size() ? 1 : 0;
    int rows =
        serverRows(servers, GroupLanes.areUsed(run)).size() + actingClients.size() + sharedRows;
    this.ownClientRows =
        rows <= MAX_ROWS
            ? actingClients.size()
            : steps.stream()
                .mapToInt(step -> (int) clients(step.layer()).count())
                .reduce(1, Math::max);
    this.logLength = hasLog() ? logLength(lastEvent) : 0;
  }

  /** A step with its causes. The steps count from the chapter's first; it may have none. */
  Layer picture(int step) {
    return step < pictures.size() ? pictures.get(step) : Layer.EMPTY;
  }

  /** The length of the longest log after an event. */
  private int logLength(int index) {
    return run.peerLanes().stream()
        .mapToInt(server -> Protocol.of(run).logLength(index, server))
        .max()
        .orElse(0);
  }

  /** The clients that do anything in the run. */
  private List<Integer> allClients() {
    return run.cached(
        ChapterLayout.class,
        () ->
            IntStream.range(0, run.size())
                .map(run::lane)
                .distinct()
                .filter(run::isClient)
                .sorted()
                .boxed()
                .toList());
  }

  private boolean hasLog() {
    return Protocol.of(run).hasLogBesideLanes() && !GroupLanes.areUsed(run);
  }

  private Stream<Integer> clients(Layer layer) {
    return layer.lanes(run).stream().filter(run::isClient);
  }

  /** The consecutive positions that a step is mainly about, or else its causes; ascending. */
  private List<Integer> namedPositions(int number) {
    ActionGroup step = steps.get(number);
    int instance = step.subjectInstance(run);
    List<Integer> named = NamedPositions.ofStep(run, step.index(), instance, step.layer());
    if (named.isEmpty()) {
      named = NamedPositions.ofStep(run, step.index(), instance, pictures.get(number));
    }
    int end = Math.min(1, named.size());
    while (instance < 0 && end < named.size() && named.get(end) == named.get(end - 1) + 1) {
      end++;
    }
    return named.subList(Math.max(0, end - LogColumns.MAX_POSITIONS), end);
  }

  Subjects subjects(int step) {
    Subjects previous =
        subjects.isEmpty() ? new Subjects(List.of(), List.of()) : subjects.getLast();
    for (int next = subjects.size(); next <= step && next < steps.size(); next++) {
      previous =
          new Subjects(ownClients(next, previous.clients()), positions(next, previous.positions()));
      subjects.add(previous);
    }
    return step < subjects.size() ? subjects.get(step) : previous;
  }

  private List<Integer> ownClients(int step, List<Integer> previous) {
    return keepingRows(
        previous,
        Stream.of(
                clients(steps.get(step).layer()),
                clients(pictures.get(step)),
                previous.stream(),
                actingClients.stream())
            .flatMap(clients -> clients)
            .distinct()
            .limit(ownClientRows)
            .toList());
  }

  private List<Integer> positions(int step, List<Integer> previous) {
    if (!hasLog()) {
      return previous;
    }
    List<Integer> needed = namedPositions(step);
    if (step > 0 && (needed.isEmpty() || previous.contains(needed.getLast()))) {
      return previous;
    } else if (needed.isEmpty()) {
      needed = List.of(Math.max(0, logLength(steps.get(step).index()) - 1));
    }
    // A position that no log ever has gets a column only if a message names it.
    int limit = Math.max(Protocol.of(run).longestLog(), needed.getLast() + 1);
    int count = Math.min(limit, LogColumns.MAX_POSITIONS);
    List<Integer> later =
        IntStream.range(step, Math.min(steps.size(), step + LOOKAHEAD))
            .mapToObj(this::namedPositions)
            .filter(named -> !named.isEmpty())
            .map(List::getLast)
            .toList();
    int best = Math.max(0, needed.getLast() - count + 1);
    for (int start = best + 1; start <= Math.min(needed.getFirst(), limit - count); start++) {
      best = stepsServed(start, later) > stepsServed(best, later) ? start : best;
    }
    return IntStream.range(best, best + count).boxed().toList();
  }

  /** How many of the next positions lie in the columns from {@code start} on, until one doesn't. */
  private static long stepsServed(int start, List<Integer> later) {
    return later.stream()
        .takeWhile(position -> start <= position && position < start + LogColumns.MAX_POSITIONS)
        .count();
  }

  /** Puts the new clients into the rows of those that leave. */
  private static List<Integer> keepingRows(List<Integer> previous, List<Integer> clients) {
    List<Integer> newcomers =
        new ArrayList<>(
            clients.stream().filter(client -> !previous.contains(client)).sorted().toList());
    List<Integer> rows = new ArrayList<>();
    previous.forEach(
        client -> rows.add(clients.contains(client) ? client : newcomers.removeFirst()));
    rows.addAll(newcomers);
    return rows;
  }

  /**
   * The rows of a page. Each group has one, unless the page draws what happens within a group.
   *
   * @param drawn what the page draws, which may be a single event that no step has
   */
  PageRows rows(Subjects subjects, Layer drawn) {
    boolean hasGroupLanes =
        GroupLanes.areUsed(run)
            && drawn.events().stream().noneMatch(index -> GroupLanes.isInternal(index, run));
    Set<Integer> nodes = new TreeSet<>(servers);
    nodes.addAll(drawn.lanes(run));
    List<Integer> lanes = new ArrayList<>(serverRows(nodes, hasGroupLanes));
    lanes.addAll(subjects.clients());
    Set<Integer> others = new LinkedHashSet<>(allClients());
    nodes.stream().filter(run::isClient).forEach(others::add);
    subjects.clients().forEach(others::remove);
    others.stream().findFirst().ifPresent(lanes::add);
    return new PageRows(lanes, others.size() > 1 ? List.copyOf(others) : List.of(), hasGroupLanes);
  }

  private List<Integer> serverRows(Collection<Integer> nodes, boolean hasGroupLanes) {
    return nodes.stream()
        .filter(node -> !run.isClient(node))
        .map(server -> hasGroupLanes ? GroupLanes.laneOf(server, run) : server)
        .distinct()
        .toList();
  }

  LogColumns logColumns(Subjects subjects) {
    return new LogColumns(subjects.positions(), logLength);
  }
}
