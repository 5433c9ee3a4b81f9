package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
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
 * The rows and the log's columns of a chapter's pages. The servers that act in the chapter have the
 * same rows on all pages.
 *
 * <p>A slide has room for only a few clients and positions of the log. If a chapter has more, a
 * page keeps those of the page before, unless its steps need others. It then takes those that are
 * needed soonest, so that they change as seldom as possible. The other clients share one row.
 */
final class ChapterLayout {
  /** More rows are too low for their labels. */
  private static final int MAX_ROWS = 8;

  private static final int MIN_CLIENT_ROWS = 2;
  private static final int MAX_CLIENT_ROWS = 3;

  /** The number of steps after a page's first whose needs count. */
  private static final int LOOKAHEAD = 60;

  /** The clients that have their own rows on a page, from the top, and the log's positions. */
  record Subjects(List<Integer> clients, List<Integer> positions) {
    static final Subjects NONE = new Subjects(List.of(), List.of());
  }

  private final Timeline run;
  private final List<ActionGroup> steps;
  private final Set<Integer> servers = new TreeSet<>();
  private final List<Integer> actingClients;
  private final int ownClientRows;
  private final int logLength;

  /**
   * Lays out a chapter.
   *
   * @param firstEvent the first event that its pages cover
   * @param drawn all that its pages draw
   */
  ChapterLayout(Timeline run, List<ActionGroup> steps, int firstEvent, Layer drawn) {
    this.run = run;
    this.steps = steps;
    int lastEvent = steps.isEmpty() ? run.size() - 1 : steps.getLast().index();
    servers.addAll(drawn.lanes(run));
    if (!GroupLanes.areUsed(run)) {
      // A server's log also changes by messages that aren't drawn.
      IntStream.rangeClosed(firstEvent, lastEvent).map(run::lane).forEach(servers::add);
    }
    servers.retainAll(run.peerLanes());
    if (servers.isEmpty()) {
      servers.addAll(run.peerLanes());
    }
    this.actingClients = steps.stream().flatMap(this::clients).distinct().sorted().toList();
    int serverRows = serverRows(servers, GroupLanes.areUsed(run)).size();
    int room = Math.clamp(MAX_ROWS - serverRows - 1, MIN_CLIENT_ROWS, MAX_CLIENT_ROWS);
    // Without any other client, the shared row is free for one more.
    this.ownClientRows =
        Math.min(actingClients.size(), allClients().size() == room + 1 ? room + 1 : room);
    this.logLength = hasLog() ? logLength(lastEvent) : 0;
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

  private Stream<Integer> clients(ActionGroup step) {
    return step.layer().lanes(run).stream().filter(run::isClient);
  }

  /** The position that a step's caption is mainly about, if any. Of a range, it is the last. */
  private Stream<Integer> position(ActionGroup step) {
    if (!hasLog()) {
      return Stream.empty();
    }
    int instance = step.subjectInstance(run);
    List<Integer> named = NamedPositions.ofStep(run, step.index(), instance, step.layer());
    int last = 0;
    while (instance < 0 && last + 1 < named.size() && named.get(last + 1) == named.get(last) + 1) {
      last++;
    }
    return named.stream().skip(last).limit(1);
  }

  /** True if one page has room for what the steps from {@code first} to before {@code end} need. */
  boolean fits(int first, int end) {
    List<ActionGroup> page = steps.subList(first, end);
    return page.stream().flatMap(this::clients).distinct().count() <= ownClientRows
        && page.stream().flatMap(this::position).distinct().count() <= LogColumns.MAX_POSITIONS;
  }

  /** The subjects of the page with the steps from {@code first} to before {@code end}. */
  Subjects subjects(int first, int end, Subjects previous) {
    return new Subjects(
        ownClients(first, end, previous.clients()), positions(first, end, previous.positions()));
  }

  private Stream<ActionGroup> upcoming(int first) {
    return steps.subList(first, Math.min(steps.size(), first + LOOKAHEAD)).stream();
  }

  private List<Integer> ownClients(int first, int end, List<Integer> previous) {
    if (first > 0
        && steps.subList(first, end).stream().flatMap(this::clients).allMatch(previous::contains)) {
      return previous;
    }
    Stream<Integer> spares = Stream.concat(previous.stream(), actingClients.stream());
    return keepingRows(
        previous,
        Stream.concat(upcoming(first).flatMap(this::clients), spares)
            .distinct()
            .limit(ownClientRows)
            .toList());
  }

  /** Consecutive positions, if they can include those of the page's steps. */
  private List<Integer> positions(int first, int end, List<Integer> previous) {
    NavigableSet<Integer> needed =
        new TreeSet<>(steps.subList(first, end).stream().flatMap(this::position).toList());
    if (!hasLog() || steps.isEmpty() || (first > 0 && previous.containsAll(needed))) {
      return previous;
    } else if (needed.isEmpty()) {
      needed.add(Math.max(0, logLength(steps.get(first).index()) - 1));
    }
    // A position that no log ever has gets a column only if a message names it.
    int limit = Math.max(Protocol.of(run).longestLog(), needed.last() + 1);
    int count = Math.min(limit, LogColumns.MAX_POSITIONS);
    List<Integer> later = upcoming(first).flatMap(this::position).toList();
    if (needed.last() - needed.first() >= count) {
      return later.stream().distinct().limit(count).toList();
    }
    int best = Math.max(0, needed.last() - count + 1);
    for (int start = best + 1; start <= Math.min(needed.first(), limit - count); start++) {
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
