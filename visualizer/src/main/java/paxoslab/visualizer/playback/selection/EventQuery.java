package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoublePredicate;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;

/**
 * A search for events. All terms must hold:
 *
 * <ul>
 *   <li>{@code peer:p2}: it happens at p2, or comes from there
 *   <li>{@code kind:send}: its kind as in a trace, or what a message is: {@code prepare}, {@code
 *       accept}, {@code choose}, {@code done} for requests and all that follows from them, {@code
 *       promise}, {@code accepted} and {@code reject} for replies
 *   <li>{@code kind:get}, {@code kind:put}, {@code kind:append}: a client's operation, and all that
 *       clients and servers say of it; {@code client:c1} and {@code key:k}: whose, and on which key
 *   <li>{@code n>=20}, {@code seq=3}, {@code t<4.5}: its ballot, its instance, its time in virtual
 *       milliseconds; with {@code = != < <= > >=}
 *   <li>{@code dropped}: a message ends here without arriving
 *   <li>{@code finding}: a rule is seen to be broken here
 *   <li>any other word: its sentence contains it, in whatever case
 * </ul>
 *
 * <pre>{@code
 * EventQuery query = EventQuery.parse("peer:p2 kind:promise n>=20", timeline);
 * int next = query.next(playhead.index());
 * }</pre>
 */
public record EventQuery(Timeline timeline, BitSet found) {
  private static final Pattern COMPARISON =
      Pattern.compile("(n|seq|t)(>=|<=|!=|=|>|<)(\\d+(?:\\.\\d+)?)");
  private static final Pattern LOOKS_LIKE_ONE = Pattern.compile("(n|seq|t)[<>=!].*");

  /**
   * Runs a query. An empty query matches nothing.
   *
   * @throws IllegalArgumentException naming the invalid term and the valid alternatives
   */
  public static EventQuery parse(String text, Timeline timeline) {
    EventQuery query = new EventQuery(timeline, new BitSet());
    IntPredicate wanted =
        Stream.of(text.strip().split("\\s+")).map(query::term).reduce(i -> true, IntPredicate::and);
    for (int i = 0; i < timeline.size() && !text.isBlank(); i++) {
      query.found.set(i, wanted.test(i));
    }
    return query;
  }

  /** The indexes of the matching events, ascending. */
  public List<Integer> matches() {
    return found.stream().boxed().toList();
  }

  /** The first match after an index, or else the first of all; -1 if there is none. */
  public int next(int index) {
    int next = found.nextSetBit(Math.max(0, index + 1));
    return next >= 0 ? next : found.nextSetBit(0);
  }

  /** The last match before an index, or else the last of all; -1 if there is none. */
  public int previous(int index) {
    int previous = index <= 0 ? -1 : found.previousSetBit(index - 1);
    return previous >= 0 ? previous : found.length() - 1;
  }

  private IntPredicate term(String term) {
    String lower = term.toLowerCase(Locale.ROOT);
    Matcher comparison = COMPARISON.matcher(lower);
    if (comparison.matches()) {
      return number(comparison);
    } else if (LOOKS_LIKE_ONE.matcher(lower).matches()) {
      throw new IllegalArgumentException(
          term + ": write n, seq or t, then =, <, >= …, then a number");
    }
    String name = term.substring(term.indexOf(':') + 1);
    return switch (lower.replaceFirst("(?s):.*", ":")) {
      case "peer:" -> peer(name);
      case "kind:" -> kind(name.toLowerCase(Locale.ROOT));
      case "client:" -> client(name);
      case "key:" -> operation(o -> o.key().equals(name));
      case "dropped" -> i -> timeline.event(i) instanceof TraceEvent.Drop;
      case "finding" -> timeline.findingIndexes()::contains;
      default -> i -> new Captions(timeline).at(i).toLowerCase(Locale.ROOT).contains(lower);
    };
  }

  private IntPredicate peer(String name) {
    int lane = lane("peer", name, timeline.laneNames());
    IntPredicate there = i -> i >= 0 && timeline.lane(i) == lane;
    return there.or(i -> there.test(timeline.sent(i)));
  }

  private IntPredicate client(String name) {
    List<String> clients = new ArrayList<>(timeline.laneNames());
    timeline.peerLanes().forEach(peer -> clients.remove(timeline.laneName(peer)));
    int lane = lane("client", name, clients);
    return operation(o -> o.client() == lane);
  }

  /** The lane with this name, which must be in {@code known}. */
  private int lane(String term, String name, List<String> known) {
    if (!known.contains(name)) {
      String all = known.isEmpty() ? "no " + term + "s" : String.join(", ", known);
      throw new IllegalArgumentException("%s:%s: this run has %s".formatted(term, name, all));
    }
    return timeline.laneNames().indexOf(name);
  }

  private IntPredicate operation(Predicate<ClientOperation> wanted) {
    return i -> Operations.of(timeline).at(i).filter(wanted).isPresent();
  }

  private IntPredicate kind(String kind) {
    return switch (kind) {
      case "get", "put", "append" ->
          operation(o -> o.op().equals(kind))
              .and(i -> !Operations.of(timeline).concernsInstance(i));
      case "prepare" -> request(Phase.PREPARE);
      case "accept" -> request(Phase.ACCEPT);
      case "choose" -> request(Phase.DECIDE);
      case "done" -> request(Phase.FORGET);
      case "promise" -> reply(answer -> answer instanceof PrepareReply && Replies.isOk(answer));
      case "accepted" -> reply(answer -> answer instanceof AcceptReply && Replies.isOk(answer));
      case "reject" -> reply(answer -> !Replies.isOk(answer));
      default -> type(kind);
    };
  }

  /** Events of one type, by its name in a trace. */
  private IntPredicate type(String kind) {
    for (Class<?> type : TraceEvent.class.getPermittedSubclasses()) {
      if (type.getSimpleName().replaceAll("(?<=[a-z])(?=[A-Z])", "-").equalsIgnoreCase(kind)) {
        return i -> type.isInstance(timeline.event(i));
      }
    }
    throw new IllegalArgumentException(
        "kind:%s: there is no such kind; try send, deliver, drop, prepare, promise or reject"
            .formatted(kind));
  }

  private IntPredicate request(Phase phase) {
    return i -> timeline.matter().asked(i) instanceof Record request && Phase.of(request) == phase;
  }

  private IntPredicate reply(Predicate<Record> wanted) {
    return i -> Optional.ofNullable(timeline.matter().answer(i)).filter(wanted).isPresent();
  }

  private IntPredicate number(Matcher term) {
    double wanted = Double.parseDouble(term.group(3));
    // An operator lists the relations that it allows.
    String allowed = term.group(2).replace("!=", "<>");
    DoublePredicate holds = is -> allowed.contains(relation(is, wanted));
    IntToDoubleFunction number =
        switch (term.group(1)) {
          case "n" -> timeline.matter()::ballot;
          case "seq" -> timeline.matter()::instance;
          default -> i -> timeline.time(i) / 1_000.0;
        };
    return i -> number.applyAsDouble(i) >= 0 && holds.test(number.applyAsDouble(i));
  }

  private static String relation(double left, double right) {
    if (left < right) {
      return "<";
    }
    return left > right ? ">" : "=";
  }
}
