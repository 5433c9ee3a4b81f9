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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.LearnedDecision;

/**
 * Collects the operations that the servers of a key-value store learn from Paxos. An {@code index}
 * is an event's position in the timeline, and a {@code lane} is a server's number.
 */
public final class ServerStores {
  private final Timeline timeline;
  private final List<LearnedInstance> learned = new ArrayList<>();

  /**
   * The writes that, according to a violation, weren't deduplicated. They apply whenever chosen.
   */
  private final Set<TimelineOperation> repeatedWrites = new HashSet<>();

  /** The operations chosen in an instance, and the event at which a server knows of them. */
  private record LearnedInstance(
      int instance, @Nullable Object value, List<RequestedOperation> operations, int at) {}

  public static ServerStores of(Timeline timeline) {
    return timeline.cached(ServerStores.class, () -> new ServerStores(timeline));
  }

  private ServerStores(Timeline timeline) {
    this.timeline = timeline;
    for (Finding finding : timeline.trace().findings()) {
      Operations.of(timeline).all().stream()
          .filter(operation -> finding.violates(StoreRules.KV_ONCE) && !operation.isRead())
          .filter(operation -> finding.evidence().contains(operation.call()))
          .forEach(repeatedWrites::add);
    }
    Set<List<Integer>> seen = new HashSet<>();
    int end = Operations.of(timeline).all().isEmpty() ? 0 : timeline.size();
    for (int i = 0; i < end; i++) {
      LearnedDecision decision = LearnedDecision.at(timeline, i).orElse(null);
      if (decision != null && seen.add(List.of(decision.lane(), decision.instance()))) {
        List<RequestedOperation> operations = Operations.of(timeline).encodedIn(decision.value());
        learned.add(
            new LearnedInstance(
                decision.instance(),
                decision.value(),
                operations,
                decision.firstReportIndex(timeline, i)));
      }
    }
    learned.sort(Comparator.comparingInt(LearnedInstance::instance));
  }

  /** The indexes of the events at which a server learns a decision, with their messages. */
  public BitSet changes() {
    BitSet changes = new BitSet();
    for (LearnedInstance entry : learned) {
      changes.set(entry.at());
      // A peer that reports a decision may have learned it from a message.
      int cause = timeline.cause(entry.at());
      int shown =
          cause >= 0 && LearnedDecision.at(timeline, cause).isPresent() ? cause : entry.at();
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
  public List<Integer> repeatedDecisions(TimelineOperation operation) {
    if (!repeatedWrites.contains(operation)) {
      return List.of();
    }
    Map<Integer, Integer> first = new TreeMap<>();
    learned.stream()
        .filter(entry ->
            entry.operations().stream().anyMatch(requested -> requested.operation() == operation))
        .forEach(entry -> first.merge(entry.instance(), entry.at(), Math::min));
    return first.size() > 1 ? List.copyOf(first.values()) : List.of();
  }

  /** Abbreviates a long value to the text that was written twice, with an ellipsis for the rest. */
  public String abbreviate(String value) {
    Stream<String> ofLab =
        timeline.trace().findings().stream()
            .filter(finding -> finding.kind() == Finding.Kind.REPEATED)
            .flatMap(finding -> finding.facts().values().stream());
    return Stream.concat(repeatedWrites.stream().map(TimelineOperation::written), ofLab)
        .filter(text -> !text.isEmpty() && value.contains(text))
        .findFirst()
        .map(Pattern::quote)
        .map(text -> Pattern.compile("(" + text + ")|((?!" + text + ")[^\"])+"))
        .map(parts -> parts.matcher(value).replaceAll(part -> part.group(1) == null ? "…" : "$1"))
        .orElse(value);
  }

  /** Maps each chosen operation, in log order, to the form in which its server proposed it. */
  Map<TimelineOperation, TimelineOperation> operationsInLogOrder() {
    Map<TimelineOperation, TimelineOperation> logged = new LinkedHashMap<>();
    for (LearnedInstance entry : learned) {
      for (RequestedOperation requested : entry.operations()) {
        logged.putIfAbsent(requested.operation(), requested.asProposedIn(entry.value()));
      }
    }
    return logged;
  }
}
