package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;

/**
 * Computes each server's store from the gap-free prefix of instances that its peer has learned. The
 * trace doesn't show whether the server has applied them.
 */
public final class ServerStores {
  private final Timeline timeline;
  private final List<Known> learned = new ArrayList<>();

  /** The writes that a client has seen take effect each time that they were chosen. */
  private final Set<ClientOperation> repeated = new HashSet<>();

  /** The operations chosen in an instance, and the event at which a server knows of them. */
  private record Known(
      int lane,
      int instance,
      @Nullable Object value,
      List<RequestedOperation> operations,
      int at) {}

  public static ServerStores of(Timeline timeline) {
    return timeline.cached(ServerStores.class, () -> new ServerStores(timeline));
  }

  private ServerStores(Timeline timeline) {
    this.timeline = timeline;
    for (Finding finding : timeline.trace().findings()) {
      Operations.of(timeline).all().stream()
          .filter(one -> finding.rule().equals(StoreRules.KV_ONCE.id()) && !one.isRead())
          .filter(one -> finding.evidence().contains(timeline.event(one.call()).id()))
          .forEach(repeated::add);
    }
    Set<List<Integer>> known = new HashSet<>();
    int end = Operations.of(timeline).all().isEmpty() ? 0 : timeline.size();
    for (int i = 0; i < end; i++) {
      LearnedDecision fact = LearnedDecision.at(timeline, i).orElse(null);
      if (fact != null && known.add(List.of(fact.lane(), fact.instance()))) {
        List<RequestedOperation> operations = Operations.of(timeline).ofValue(fact.value());
        learned.add(
            new Known(
                fact.lane(), fact.instance(), fact.value(), operations, fact.since(timeline, i)));
      }
    }
    learned.sort(Comparator.comparingInt(Known::instance));
  }

  /** The indexes of the events at which a server learns a decision, with their messages. */
  public BitSet changes() {
    BitSet changes = new BitSet();
    for (Known known : learned) {
      changes.set(known.at());
      // A peer that reports a decision may have learned it from a message.
      int cause = timeline.cause(known.at());
      int shown =
          cause >= 0 && LearnedDecision.at(timeline, cause).isPresent() ? cause : known.at();
      int sent = timeline.sent(shown);
      changes.set(shown);
      changes.set(sent < 0 ? shown : sent);
    }
    return changes;
  }

  /**
   * For an operation executed more than once, the index at which a server first learns each
   * instance that holds it; otherwise empty.
   */
  public List<Integer> repeated(ClientOperation operation) {
    if (!repeated.contains(operation)) {
      return List.of();
    }
    Map<Integer, Integer> first = new TreeMap<>();
    learned.stream()
        .filter(known -> known.operations().stream().anyMatch(a -> a.operation() == operation))
        .forEach(known -> first.merge(known.instance(), known.at(), Math::min));
    return first.size() > 1 ? List.copyOf(first.values()) : List.of();
  }

  /** Abbreviates a long value to the text that was written twice, with an ellipsis for the rest. */
  public String abbreviate(String value) {
    return repeated.stream()
        .map(ClientOperation::written)
        .filter(text -> !text.isEmpty() && value.contains(text))
        .findFirst()
        .map(Pattern::quote)
        .map(text -> Pattern.compile("(" + text + ")|((?!" + text + ")[^\"])+"))
        .map(parts -> parts.matcher(value).replaceAll(part -> part.group(1) == null ? "…" : "$1"))
        .orElse(value);
  }

  /** A server's value in quotes. A long one is cut to its end, or to the text written twice. */
  public String quoted(String value, int limit) {
    String shown = value.length() > limit ? abbreviate(value) : value;
    return Wording.quotedEnd(shown, shown.equals(value) ? limit : shown.length());
  }

  /** The clients' operations in the order of their first instances, each as it was proposed. */
  Map<ClientOperation, ClientOperation> logged() {
    Map<ClientOperation, ClientOperation> logged = new LinkedHashMap<>();
    for (Known known : learned) {
      for (RequestedOperation asked : known.operations()) {
        logged.putIfAbsent(asked.operation(), asked.asProposedIn(known.value()));
      }
    }
    return logged;
  }

  /** The value of each key by a server's log, right after an event. */
  public Map<String, String> at(int index, int lane) {
    Map<String, String> store = new LinkedHashMap<>();
    Set<RequestedOperation.Id> done = new HashSet<>();
    int next = 0;
    for (Known known : learned) {
      if (known.lane() == lane && known.instance() == next && known.at() <= index) {
        next++;
        known.operations().stream()
            .filter(asked -> done.add(asked.id()) || repeated.contains(asked.operation()))
            .map(asked -> asked.asProposedIn(known.value()))
            .filter(one -> !one.isRead())
            .forEach(one -> store.put(one.key(), one.after(store.getOrDefault(one.key(), ""))));
      }
    }
    return store;
  }
}
