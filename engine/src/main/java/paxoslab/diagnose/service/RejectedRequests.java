package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import paxoslab.diagnose.StoreText;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/**
 * A server's requests of one type that get only rejections. The rejections may be correct, so this
 * blames neither side.
 *
 * @param replies all replies since the last one that was not a rejection
 */
record RejectedRequests(String type, List<Reply> replies) {
  /** A few rejections are part of any election. */
  private static final int FEWEST = 10;

  /** Finds the request type with the most consecutive rejections, of those rejected recently. */
  static Optional<RejectedRequests> of(
      List<TraceEvent> events, int server, Predicate<TraceEvent> recent) {
    Map<Integer, String> types = new HashMap<>();
    Map<String, List<Reply>> rejections = new TreeMap<>();
    for (TraceEvent event : events) {
      if (event instanceof Send send && send.from() == server) {
        types.put(send.rpc(), Messages.name(send.msg()));
      } else if (event instanceof Reply reply) {
        String type = types.get(reply.rpc());
        if (type != null && StoreText.isRefusal(reply.msg())) {
          rejections.computeIfAbsent(type, any -> new ArrayList<>()).add(reply);
        } else if (type != null) {
          rejections.remove(type);
        }
      }
    }
    return rejections.entrySet().stream()
        .map(entry -> new RejectedRequests(entry.getKey(), entry.getValue()))
        .filter(all -> all.replies.size() >= FEWEST)
        .filter(all -> recent.test(all.replies.get(all.replies.size() - 1)))
        .max(Comparator.comparingInt(all -> all.replies.size()));
  }

  String text(String server) {
    return String.format(
        Locale.ROOT,
        "the last %,d replies to %s's %s requests were all rejections",
        replies.size(),
        server,
        type);
  }

  String headline(String server) {
    return String.format(
        Locale.ROOT,
        "%s's %s requests were rejected %,d times in a row",
        server,
        type,
        replies.size());
  }

  /** The last rejection before an event. */
  Optional<Reply> before(TraceEvent event) {
    return replies.stream()
        .filter(reply -> reply.id() < event.id())
        .reduce((older, newer) -> newer);
  }
}
