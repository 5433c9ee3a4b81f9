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
import paxoslab.trace.EventKinds;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * The result of a search in a run's events. A query consists of terms separated by spaces, and an
 * event must match all of them:
 *
 * <ul>
 *   <li>{@code peer:p2} matches events at p2, and events of messages that p2 sent.
 *   <li>{@code kind:send} matches an event type, by its name in a trace file.
 *   <li>{@code kind:prepare}, {@code accept}, {@code choose} and {@code done} match all events of
 *       such a request and of its reply. {@code kind:promise}, {@code accepted} and {@code reject}
 *       match only replies.
 *   <li>{@code kind:get}, {@code put} and {@code append} match the call, requests, replies and
 *       result of such a client operation.
 *   <li>{@code client:c1} and {@code key:k} match the events of the operations by that client or on
 *       that key.
 *   <li>{@code n>=20}, {@code seq=3} and {@code t<4.5} compare the ballot, the instance, and the
 *       time in virtual milliseconds. The operators are {@code = != < <= > >=}.
 *   <li>{@code dropped} matches the loss of a message.
 *   <li>{@code finding} matches an event at which a violation is detected.
 *   <li>Any other word matches if the event's caption contains it, ignoring case.
 * </ul>
 *
 * <pre>{@code
 * EventQuery query = EventQuery.parse("peer:p2 kind:promise n>=20", timeline);
 * int next = query.next(playhead.index());
 * }</pre>
 *
 * @param found the indexes of the matching events
 */
public record EventQuery(Timeline timeline, BitSet found) {
  private static final Pattern COMPARISON =
      Pattern.compile("(n|seq|t)(>=|<=|!=|=|>|<)(\\d+(?:\\.\\d+)?)");
  private static final Pattern COMPARISON_PREFIX = Pattern.compile("(n|seq|t)[<>=!].*");

  /**
   * Runs a query. An empty query matches nothing.
   *
   * @throws IllegalArgumentException naming the invalid term and the valid alternatives
   */
  public static EventQuery parse(String text, Timeline timeline) {
    EventQuery query = new EventQuery(timeline, new BitSet());
    IntPredicate wanted =
        Stream.of(text.strip().split("\\s+"))
            .map(query::parseTerm)
            .reduce(_ -> true, IntPredicate::and);
    for (int i = 0; i < timeline.size() && !text.isBlank(); i++) {
      query.found.set(i, wanted.test(i));
    }
    return query;
  }

  /** The indexes of the matching events, ascending. */
  public List<Integer> matches() {
    return found.stream().boxed().toList();
  }

  /** The first match after an index, wrapping around at the end; -1 if nothing matches. */
  public int next(int index) {
    int next = found.nextSetBit(Math.max(0, index + 1));
    return next >= 0 ? next : found.nextSetBit(0);
  }

  /** The last match before an index, wrapping around at the start; -1 if nothing matches. */
  public int previous(int index) {
    int previous = index <= 0 ? -1 : found.previousSetBit(index - 1);
    return previous >= 0 ? previous : found.length() - 1;
  }

  private IntPredicate parseTerm(String term) {
    String lower = term.toLowerCase(Locale.ROOT);
    Matcher comparison = COMPARISON.matcher(lower);
    if (comparison.matches()) {
      return comparisonFilter(comparison);
    } else if (COMPARISON_PREFIX.matcher(lower).matches()) {
      throw new IllegalArgumentException(
          term + ": write n, seq or t, then =, <, >= …, then a number");
    }
    String argument = term.substring(term.indexOf(':') + 1);
    // Switch on the prefix up to the colon, or on the whole term if it has no colon.
    return switch (lower.replaceFirst("(?s):.*", ":")) {
      case "peer:" -> peerFilter(argument);
      case "kind:" -> kindFilter(argument.toLowerCase(Locale.ROOT));
      case "client:" -> clientFilter(argument);
      case "key:" -> operationFilter(operation -> operation.key().equals(argument));
      case "dropped" -> i -> timeline.event(i) instanceof TraceEvent.Drop;
      case "finding" -> timeline.findingIndexes()::contains;
      default -> i -> new Captions(timeline).at(i).toLowerCase(Locale.ROOT).contains(lower);
    };
  }

  private IntPredicate peerFilter(String name) {
    int lane = requireLane("peer", name, timeline.laneNames());
    IntPredicate isAtPeer = i -> i >= 0 && timeline.lane(i) == lane;
    return isAtPeer.or(i -> isAtPeer.test(timeline.sent(i)));
  }

  private IntPredicate clientFilter(String name) {
    List<String> clients = new ArrayList<>(timeline.laneNames());
    timeline.peerLanes().forEach(peer -> clients.remove(timeline.laneName(peer)));
    int lane = requireLane("client", name, clients);
    return operationFilter(operation -> operation.client() == lane);
  }

  /** The lane with this name, which must be in {@code known}. */
  private int requireLane(String term, String name, List<String> known) {
    if (!known.contains(name)) {
      String all = known.isEmpty() ? "no " + term + "s" : String.join(", ", known);
      throw new IllegalArgumentException("%s:%s: this run has %s".formatted(term, name, all));
    }
    return timeline.laneNames().indexOf(name);
  }

  private IntPredicate operationFilter(Predicate<TimelineOperation> wanted) {
    return i -> Operations.of(timeline).at(i).filter(wanted).isPresent();
  }

  private IntPredicate kindFilter(String kind) {
    return switch (kind) {
      case "get", "put", "append" ->
          operationFilter(operation -> operation.op().equals(kind))
              .and(i -> !Operations.of(timeline).concernsInstance(i));
      case "prepare" -> requestFilter(Phase.PREPARE);
      case "accept" -> requestFilter(Phase.ACCEPT);
      case "choose" -> requestFilter(Phase.DECIDE);
      case "done" -> requestFilter(Phase.FORGET);
      case "promise" -> replyFilter(reply -> reply instanceof PrepareReply && Replies.isOk(reply));
      case "accepted" -> replyFilter(reply -> reply instanceof AcceptReply && Replies.isOk(reply));
      case "reject" -> replyFilter(reply -> !Replies.isOk(reply));
      default -> eventTypeFilter(kind);
    };
  }

  /** Matches one event type. Its name in a trace is hyphenated, as in {@code deliver-reply}. */
  private IntPredicate eventTypeFilter(String kind) {
    if (EventKinds.names().contains(kind)) {
      return i -> EventKinds.nameOf(timeline.event(i)).equals(kind);
    }
    throw new IllegalArgumentException(
        "kind:%s: there is no such kind; try send, deliver, drop, prepare, promise or reject"
            .formatted(kind));
  }

  private IntPredicate requestFilter(Phase phase) {
    return i ->
        timeline.matter().requestMessage(i) instanceof Record request && Phase.of(request) == phase;
  }

  private IntPredicate replyFilter(Predicate<Record> wanted) {
    return i -> Optional.ofNullable(timeline.matter().replyMessage(i)).filter(wanted).isPresent();
  }

  private IntPredicate comparisonFilter(Matcher term) {
    double wanted = Double.parseDouble(term.group(3));
    // Each character of the operator is a relation that it allows: "<=" allows "<" and "=".
    String allowed = term.group(2).replace("!=", "<>");
    DoublePredicate holds = actual -> allowed.contains(relation(actual, wanted));
    IntToDoubleFunction property =
        switch (term.group(1)) {
          case "n" -> timeline.matter()::ballot;
          case "seq" -> timeline.matter()::instance;
          default -> i -> timeline.time(i) / 1_000.0;
        };
    // An event without a ballot or instance has -1, and never matches.
    return i -> property.applyAsDouble(i) >= 0 && holds.test(property.applyAsDouble(i));
  }

  private static String relation(double left, double right) {
    if (left < right) {
      return "<";
    }
    return left > right ? ">" : "=";
  }
}
