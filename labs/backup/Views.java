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

/** The views that each server knows, because the view service has told it of them. */
final class Views {
  /** A view, and when a server learned or told of it. */
  record Known(View view, Moment since) {
    /** The step at which a bank server is told of the view. */
    Moment told() {
      return step("is told of");
    }

    /** The step at which the view service tells of it. */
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

  /** By server: the view in its latest answer, if it knew a later one by then. */
  private final Map<String, Known> late = new HashMap<>();

  /** Follows what servers learn while the law judges a run. */
  static Views learnedIn(Law law) {
    Views views = new Views();
    law.receivesAnswer(PingArgs.class, (now, ping, answer) -> views.add(now, answer.view()))
        .receivesAnswer(ViewArgs.class, (now, asked, answer) -> views.add(now, answer.view()));
    return views;
  }

  /** Notes a view if it is later than all that the node knows; says whether it was. */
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

  /** The older view that a late answer has just told a node. */
  Optional<Known> late(String node) {
    return Optional.ofNullable(late.get(node));
  }

  /** The latest of a node's views that passes a test. */
  Optional<Known> latest(String node, Predicate<Known> test) {
    return all.getOrDefault(node, List.of()).stream().filter(test).reduce((old, next) -> next);
  }
}
