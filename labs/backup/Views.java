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

/** Tracks the views that each server has learned from the view service. */
final class Views {
  /** A view, and the moment at which a server learned or announced it. */
  record Known(View view, Moment since) {
    /** The report's step in which a bank server learns the view. */
    Moment learnedStep() {
      return step("is told of");
    }

    /** The report's step in which the view service announces the view. */
    Moment announced() {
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

  private final Map<String, List<Known>> all = new HashMap<>();

  /** By server: the view in the last reply that it got, if it already knew a later one. */
  private final Map<String, Known> late = new HashMap<>();

  /** Adds handlers to an invariant that record the views which servers learn. */
  static Views learnedIn(Law law) {
    Views views = new Views();
    law.receivesAnswer(PingArgs.class, (now, ping, answer) -> views.add(now, answer.view()))
        .receivesAnswer(ViewArgs.class, (now, asked, answer) -> views.add(now, answer.view()));
    return views;
  }

  /** Records a view if it is later than any that the node knows, and returns whether it was. */
  boolean add(Moment now, View view) {
    boolean later = latest(now.node(), its -> its.view().number() >= view.number()).isEmpty();
    if (later) {
      all.computeIfAbsent(now.node(), any -> new ArrayList<>()).add(new Known(view, now));
    }
    if (latest(now.node(), its -> its.view().number() > view.number()).isPresent()) {
      late.put(now.node(), new Known(view, now));
    } else {
      late.remove(now.node());
    }
    return later;
  }

  /** The stale view in the last reply that a node got, if any. */
  Optional<Known> late(String node) {
    return Optional.ofNullable(late.get(node));
  }

  /** The latest of a node's views that matches a predicate. */
  Optional<Known> latest(String node, Predicate<Known> test) {
    return all.getOrDefault(node, List.of()).stream().filter(test).reduce((old, next) -> next);
  }
}
