package paxoslab.diagnose.resources;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import paxoslab.diagnose.Diagnosis;
import paxoslab.trace.Facts.Budget;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.Messages;

/** Explains an exceeded budget: its messages or syncs by type and line, beside the limit. */
public final class Spending {
  private static final int MAX_ROWS = 8;
  private static final int MAX_STEPS = 3;

  /** What a budget counts. */
  public enum Resource {
    CALLS("calls", "made %s calls to each other"),
    REQUESTS("requests", "sent %s requests"),
    MESSAGES("messages", "sent %s messages"),
    CHARACTERS("characters", "sent %s characters"),
    SYNCS("syncs", "synced their disks %s times");

    private final String plural;
    private final String predicate;

    Resource(String plural, String predicate) {
      this.plural = plural;
      this.predicate = predicate;
    }

    /** How much a request, reply or sync counts. */
    public long amount(TraceEvent event) {
      if (this != CHARACTERS) {
        return 1;
      }
      return Messages.letters(event instanceof Send send ? send.msg() : ((Reply) event).msg());
    }
  }

  private final Header header;
  private final List<TraceEvent> events;
  private final RunIndex index;
  private final Resource resource;
  private final List<TraceEvent> counted;

  /** The events from the moment of the first counted one on. */
  private final List<TraceEvent> period;

  /** What the node was handling at each sync, by the sync's id. */
  private final Map<Integer, String> syncTypes = new HashMap<>();

  private Set<Integer> free = Set.of();

  /** Describes these requests, replies or syncs, which are in the order of the run. */
  public Spending(
      Header header,
      List<TraceEvent> events,
      Resource resource,
      List<? extends TraceEvent> counted) {
    this.header = header;
    this.events = events;
    this.index = new RunIndex(events);
    this.resource = resource;
    this.counted = List.copyOf(counted);
    int first = counted.isEmpty() ? events.size() : counted.getFirst().id();
    // A proposal precedes its first call, at the same virtual time.
    while (first > 0
        && first < events.size()
        && events.get(first - 1).t() == events.get(first).t()
        && !(events.get(first - 1) instanceof Return)) {
      first--;
    }
    this.period = events.subList(first, events.size());
    RunIndex.eventsOfType(this.counted, Disk.class)
        .forEach(sync -> syncTypes.put(sync.id(), typeOfSync(sync)));
  }

  /** Subtracts the calls with these ids, which repeat a done number. */
  public Spending withFreeDoneNumbers(Set<Integer> ids) {
    free = ids;
    return this;
  }

  /**
   * Returns the violation with its table. Its own text, if any, follows the explanation.
   *
   * @param used the amount that exceeds the limit; it includes calls that the simulator skipped
   * @param limitUnits the instances or operations that the limit is for; 0 for those of the run
   */
  public Finding explain(Finding violation, long used, long limit, int limitUnits) {
    // A type that several lines send must not hide behind the one line of another type.
    List<List<TraceEvent>> groups = new ArrayList<>();
    List<List<TraceEvent>> types = largestFirst(counted, this::typeOf, this::cost);
    for (List<TraceEvent> ofType : types) {
      groups.addAll(largestFirst(ofType, event -> String.valueOf(event.at()), this::cost));
    }
    int units = hasClients() ? operations() : instances();
    String unit = hasClients() ? "operation" : "instance";
    Budget budget =
        new Budget(
            resource.plural,
            unit,
            units,
            limit,
            limitUnits == 0 ? units : limitUnits,
            rows(groups, used));

    Account account = new Account();
    String amount = Account.format("%s%,d", used == cost(counted) ? "" : "about ", used);
    String spent = spenders() + " " + resource.predicate.formatted(amount);
    account.say("%s%s, but the limit is %,d", spent, describePeriod(budget), limit);
    Finding explained;
    if (groups.isEmpty()) {
      explained = account.applyTo(violation, violation.peer(), null);
    } else {
      TraceEvent example = last(groups.getFirst());
      account.say(
          "%,d of the %s are for %s", cost(types.getFirst()), resource.plural, typeOf(example));
      long repeats = budget.rows().stream().mapToLong(Budget.Row::repeats).sum() - free.size();
      if (repeats > 1) {
        account.say("In all, %,d repeat an earlier request", repeats);
      }
      showLargest(account, groups);
      explained =
          account.applyTo(violation, example.peer(), example.at()).at(example.id(), example.peer());
    }
    Finding exceeded =
        explained
            .followedBy(free.isEmpty() ? "" : "Repeated done numbers are not counted")
            .followedBy(violation.text())
            .with(violation.facts().withBudget(budget))
            .headed(
                Account.format("%s, but the limit is %,d", spent, limit),
                Account.format("Too many %s: %s, limit %,d", resource.plural, amount, limit));
    if (resource != Resource.CALLS || !header.lab().isEmpty()) {
      return exceeded;
    }
    return ExtraProposals.detect(period, budget, header)
        .map(cause -> withCause(exceeded, cause))
        .orElse(exceeded);
  }

  /** Puts the cause of an exceeded budget first. Its events replace the examples of the table. */
  public static Finding withCause(Finding exceeded, Diagnosis cause) {
    String text = Sentence.of(cause.text()).followedBy(exceeded.text()).withFullStop();
    Finding explained = Account.withCause(exceeded.saying(text).shownBy(List.of(), null), cause);
    return cause.headline() == null ? explained : explained.headed(cause.headline());
  }

  /** Groups events by a key. Of two groups of equal size, the one that ends later comes first. */
  static <T extends TraceEvent> List<List<T>> largestFirst(
      List<T> events, Function<T, String> key, ToLongFunction<T> size) {
    return events.stream().collect(Collectors.groupingBy(key)).values().stream()
        .sorted(
            Comparator.<List<T>>comparingLong(group -> group.stream().mapToLong(size).sum())
                .thenComparingInt(group -> last(group).id())
                .reversed())
        .toList();
  }

  private static <T> T last(List<T> list) {
    return list.getLast();
  }

  private long cost(TraceEvent event) {
    return free.contains(event.id()) ? 0 : resource.amount(event);
  }

  private long cost(List<TraceEvent> group) {
    return group.stream().mapToLong(this::cost).sum();
  }

  private long amount(List<TraceEvent> group) {
    return group.stream().mapToLong(resource::amount).sum();
  }

  private List<Budget.Row> rows(List<List<TraceEvent>> groups, long used) {
    Set<Integer> repeated = resource == Resource.CHARACTERS ? Set.of() : repeatedRequests();
    List<Budget.Row> rows = new ArrayList<>();
    for (List<TraceEvent> group : groups.subList(0, Math.min(groups.size(), MAX_ROWS))) {
      long repeats = group.stream().filter(event -> repeated.contains(event.id())).count();
      rows.add(
          new Budget.Row(typeOf(group.getFirst()), group.getFirst().at(), amount(group), repeats));
    }
    long unlisted = groups.stream().skip(MAX_ROWS).mapToLong(this::amount).sum();
    rows.add(new Budget.Row("other lines", null, unlisted, 0));
    rows.add(new Budget.Row("estimated for a busy loop", null, used - cost(counted), 0));
    rows.add(new Budget.Row("repeated done numbers are free", null, -free.size(), 0));
    rows.removeIf(row -> row.amount() == 0);
    return rows;
  }

  private Set<Integer> repeatedRequests() {
    Set<List<Object>> sent = new HashSet<>();
    Set<Integer> repeated = new HashSet<>();
    for (TraceEvent event : events) {
      if (event instanceof Send send && !sent.add(List.of(send.from(), send.to(), send.msg()))) {
        repeated.add(send.id());
      }
    }
    return repeated;
  }

  /**
   * Shows one event of each of the first groups' types, leading up to the last event of the first.
   */
  private void showLargest(Account account, List<List<TraceEvent>> groups) {
    int end = last(groups.getFirst()).id();
    Set<String> shownTypes = new HashSet<>();
    for (List<TraceEvent> group : groups.subList(0, Math.min(groups.size(), MAX_STEPS))) {
      String type = typeOf(group.getFirst());
      if (!shownTypes.add(type)) {
        continue;
      }
      // A type has a group for each line that causes it.
      long cost =
          groups.stream()
              .filter(other -> typeOf(other.getFirst()).equals(type))
              .mapToLong(this::cost)
              .sum();
      TraceEvent example =
          group.stream()
              .filter(event -> event.id() <= end)
              .reduce(group.getFirst(), (_, later) -> later);
      String label = Account.format("%s: %,d of the %s", type, cost, resource.plural);
      String text =
          Account.format("%,d of the %s are for %s, as here", cost, resource.plural, type);
      account.show(example, text, label, example.at());
    }
  }

  private String typeOf(TraceEvent event) {
    if (event instanceof Send send) {
      return Account.typeOf(send);
    }
    return event instanceof Reply reply
        ? Messages.name(reply.msg())
        : Objects.requireNonNull(syncTypes.get(event.id()));
  }

  private String typeOfSync(Disk sync) {
    TraceEvent cause = index.event(sync.cause()).orElse(null);
    if (cause instanceof Disk synced) {
      return syncTypes.getOrDefault(synced.cause(), "an earlier sync"); // The task syncs again.
    } else if (cause instanceof Call call) {
      return switch (call) {
        case Invoke invoke -> invoke.op();
        case Start _ -> "start";
        case Done _ -> "done";
      };
    } else if (cause == null || cause instanceof Restart) {
      return "the constructor";
    }
    String prefix = cause instanceof Deliver ? "" : "the outcome of ";
    return index.request(cause).map(send -> prefix + Account.typeOf(send)).orElse("a timer");
  }

  private boolean hasClients() {
    return header.nodes().size() > header.peers() || !header.lab().isEmpty();
  }

  private String spenders() {
    if (resource != Resource.CALLS && resource != Resource.SYNCS) {
      return "The nodes";
    }
    return header.lab().isEmpty() ? "The peers" : "The servers";
  }

  private int operations() {
    return (int) RunIndex.eventsOfType(period, Return.class).count();
  }

  private int instances() {
    return (int)
        RunIndex.eventsOfType(period, Send.class)
            .mapToInt(NodeHistory::instanceOf)
            .filter(seq -> seq != TraceEvent.NONE)
            .distinct()
            .count();
  }

  private String describePeriod(Budget budget) {
    if (budget.units() > 0) {
      return " for " + Phrases.count(budget.units(), budget.unit());
    } else if (period.isEmpty()) {
      return "";
    }
    return " in %s without any %s"
        .formatted(VirtualTime.format(last(period).t() - period.getFirst().t()), budget.unit());
  }
}
