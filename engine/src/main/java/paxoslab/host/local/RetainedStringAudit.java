package paxoslab.host.local;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.wire.Brief;

/**
 * Finds strings that a server of any lab should have discarded. A search of its fields finds every
 * equal string, also a copy. The variables of a waiting task can't be searched, so weak references
 * show whether the strings that messages brought are still alive.
 */
final class RetainedStringAudit {
  private static final int MAX_QUOTE_LENGTH = 40;

  private final Runnable garbageCollector;
  private final ReferencePath.FieldLineFinder lineFinder;
  private final List<WeakReference<Object>> received = new ArrayList<>();
  private Set<String> followed = Set.of();

  RetainedStringAudit(Runnable garbageCollector, ReferencePath.FieldLineFinder lineFinder) {
    this.garbageCollector = garbageCollector;
    this.lineFinder = lineFinder;
  }

  /** Sets the strings to look for. */
  void follow(List<String> texts) {
    followed = Set.copyOf(texts);
    received.clear();
  }

  /** Tracks the followed strings in a request or reply that the server is about to receive. */
  void received(Object message) {
    if (!followed.isEmpty()) {
      // No object ends this search, so it visits every part of the message.
      var unused =
          ReferencePath.find(
              List.of(message),
              part -> {
                if (isFollowed(part)) {
                  received.add(new WeakReference<>(part));
                }
                return false;
              });
    }
  }

  private boolean isFollowed(Object object) {
    return object instanceof String && followed.contains(object);
  }

  /**
   * A followed string that the server still holds; empty if there is none.
   *
   * @param roots the student's objects on this server
   * @param tasks null to search only the fields
   */
  Optional<Effect.Holds> findRetained(List<Object> roots, @Nullable TaskQueue tasks) {
    Optional<ReferencePath> path = ReferencePath.find(roots, this::isFollowed);
    if (path.isPresent()) {
      String text = quoted(path.get().object()) + " in memory: " + path.get().describe();
      return Optional.of(
          new Effect.Holds(text, path.get().line(lineFinder, /* preferAdding= */ false)));
    } else if (tasks == null) {
      return Optional.empty();
    } else if (firstUncollected().isPresent()) {
      garbageCollector.run();
    }
    List<String> waiting = tasks.waitingAt();
    return firstUncollected()
        .map(text -> quoted(text) + " in a waiting task, a callback or a timer")
        .map(text -> text + tasks.waitingLines())
        .map(text -> new Effect.Holds(text, waiting.size() == 1 ? waiting.get(0) : null));
  }

  private Optional<Object> firstUncollected() {
    return received.stream().map(WeakReference::get).filter(Objects::nonNull).findFirst();
  }

  private static String quoted(Object text) {
    return '"' + Brief.fit(Brief.escaped(text.toString()), MAX_QUOTE_LENGTH) + '"';
  }
}
