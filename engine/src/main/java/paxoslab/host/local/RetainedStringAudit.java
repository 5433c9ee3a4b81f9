package paxoslab.host.local;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;

/**
 * Finds strings that a server of any lab should have discarded. A search of its fields finds every
 * equal string, also a copy. The variables of a waiting task can't be searched, so weak references
 * show whether the strings that messages brought are still alive.
 */
final class RetainedStringAudit {
  /** A string in a message. {@code text} is the test's copy, which doesn't keep it alive. */
  private record Received(String text, int input, WeakReference<Object> value) {}

  private final NodeExecutor node;
  private final ReferencePath.FieldLineFinder lineFinder;
  private final List<Received> received = new ArrayList<>();
  private final Map<String, String> followed = new HashMap<>();

  RetainedStringAudit(NodeExecutor node, ReferencePath.FieldLineFinder lineFinder) {
    this.node = node;
    this.lineFinder = lineFinder;
  }

  /** Sets the strings to look for. */
  void follow(List<String> texts) {
    followed.clear();
    texts.forEach(text -> followed.put(text, text));
    received.clear();
  }

  /** Tracks the followed strings in a request or reply that the server is about to receive. */
  void received(Object message) {
    if (!followed.isEmpty()) {
      ReferencePath.forEachObject(
          List.of(message),
          part -> {
            String text = part instanceof String ? followed.get(part) : null;
            if (text != null) {
              received.add(new Received(text, node.input, new WeakReference<>(part)));
            }
          });
    }
  }

  private boolean isFollowed(Object object) {
    return object instanceof String && followed.containsKey(object);
  }

  /**
   * A followed string that the server still holds; empty if there is none.
   *
   * @param roots the student's objects on this server
   * @param inTasks false to search only the fields
   */
  Optional<Effect.Holds> findRetained(List<Object> roots, boolean inTasks) {
    ReferencePath path =
        ReferencePath.find(node.withStaticRoots(roots), this::isFollowed).orElse(null);
    if (path != null) {
      Object text = path.object();
      return Optional.of(new Effect.Holds(-1, text.toString(), inputOf(text), -1, 0, holder(path)));
    } else if (!inTasks) {
      return Optional.empty();
    } else if (firstUncollected().isPresent()) {
      node.stage.collectGarbage();
    }
    return firstUncollected()
        .map(held -> new Effect.Holds(-1, held.text(), held.input(), -1, 0, holder(held, roots)));
  }

  private Effect.@Nullable Holder holder(Received held, List<Object> roots) {
    return ReferencePath.findBehindViews(node.withStaticRoots(roots), held.value()::refersTo)
        .map(this::holder)
        .orElse(null);
  }

  private Effect.Holder holder(ReferencePath path) {
    return path.holder(node.code, lineFinder, /* preferAdding= */ false, /* inPeer= */ false);
  }

  /** The input that brought this very string, or else the first with an equal one, or else -1. */
  private int inputOf(Object text) {
    return received.stream()
        .filter(candidate -> candidate.value().refersTo(text))
        .findFirst()
        .or(() -> received.stream().filter(candidate -> candidate.text().equals(text)).findFirst())
        .map(Received::input)
        .orElse(-1);
  }

  private Optional<Received> firstUncollected() {
    return received.stream().filter(candidate -> !candidate.value().refersTo(null)).findFirst();
  }
}
