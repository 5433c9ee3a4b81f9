package backup;

import backup.api.PingArgs;
import backup.api.View;
import backup.api.ViewArgs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Tracks the views that each node knows: those that it has learned from the view service or, for
 * the view service itself, those that it has announced.
 */
final class KnownViews {
  /** A view, and the moment at which a server learned or announced it. */
  record Known(View view, Moment since) {
    /** The report's step in which a bank server learns the view. */
    Moment learnedStep() {
      return step("is told of");
    }

    /** The report's step in which the view service announces the view. */
    Moment announcedStep() {
      return step("announces");
    }

    private Moment step(String verb) {
      return since
          .step(
              "{p} %s view %d: %s is the primary, and %s is the backup",
              verb, view.number(), orNobody(view.primary()), orNobody(view.backup()))
          .label("backup: %s", orNobody(view.backup()));
    }

    private static String orNobody(String server) {
      return server.isEmpty() ? "nobody" : server;
    }
  }

  /** Each node's views, in ascending order of their numbers. */
  private final Map<String, List<Known>> viewsByNode = new HashMap<>();

  /** By server: the view in the last reply that it got, if it already knew a later one. */
  private final Map<String, Known> staleViews = new HashMap<>();

  /**
   * Returns a new tracker, and adds handlers to an invariant that record the views which nodes
   * learn.
   */
  static KnownViews trackedBy(Law law) {
    KnownViews views = new KnownViews();
    law.receivesAnswer(PingArgs.class, (now, _, reply) -> views.add(now, reply.view()))
        .receivesAnswer(ViewArgs.class, (now, _, reply) -> views.add(now, reply.view()));
    return views;
  }

  /** Records a view if it is later than any that the node knows, and returns whether it was. */
  boolean add(Moment now, View view) {
    boolean isNew = latest(now.node(), known -> known.view().number() >= view.number()).isEmpty();
    if (isNew) {
      viewsByNode.computeIfAbsent(now.node(), _ -> new ArrayList<>()).add(new Known(view, now));
    }
    if (latest(now.node(), known -> known.view().number() > view.number()).isPresent()) {
      staleViews.put(now.node(), new Known(view, now));
    } else {
      staleViews.remove(now.node());
    }
    return isNew;
  }

  /** The stale view in the last reply that a node got, if any. */
  Optional<Known> staleInLastReply(String node) {
    return Optional.ofNullable(staleViews.get(node));
  }

  /** The view with the highest number that a node knows. */
  Optional<Known> latest(String node) {
    return latest(node, _ -> true);
  }

  /** The latest of a node's views that matches a predicate. */
  Optional<Known> latest(String node, Predicate<Known> filter) {
    return viewsByNode.getOrDefault(node, List.of()).stream()
        .filter(filter)
        .reduce((_, next) -> next);
  }
}
