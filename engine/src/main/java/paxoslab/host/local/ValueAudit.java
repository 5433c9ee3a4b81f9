package paxoslab.host.local;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AppendArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.KvService;
import paxoslab.api.Paxos;
import paxoslab.api.PrepareReply;
import paxoslab.api.PutArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.wire.Messages;

/**
 * Finds values of forgotten instances that a peer still holds. Each value that the host hands to
 * the peer is an object of its own, so a weak reference to it tells whether the peer let it go.
 */
final class ValueAudit {
  /** Shorter texts of a store are not followed: they may be anywhere, for good reasons. */
  private static final int LONG_TEXT = 10_000;

  private record Handed(int seq, WeakReference<Object> value) {}

  /**
   * A value that a peer still holds without need.
   *
   * @param where the student's line that took it again, or that should have let go of it; or null
   */
  record Held(String text, @Nullable String where) {}

  /** A message about a forgotten instance, and the line that sent or answered it. */
  private record Late(String message, @Nullable String at) {}

  private final List<Handed> handed = new ArrayList<>();
  private final List<WeakReference<String>> texts = new ArrayList<>();

  /** The keys of a store that clients have written. */
  private final Set<String> keys = new HashSet<>();

  /** For each forgotten instance the latest message before which no field held its value. */
  private final Map<Integer, Late> returned = new HashMap<>();

  private final Runnable collector;
  private final ReferencePath.FieldLineFinder keepers;
  private boolean watching;

  /** An audit of one peer. */
  ValueAudit(Runnable collector, ReferencePath.FieldLineFinder keepers) {
    this.collector = collector;
    this.keepers = keepers;
  }

  void begin() {
    watching = true;
  }

  void handed(int seq, @Nullable Object value) {
    if (watching && (value instanceof String || value instanceof Record || value instanceof List)) {
      handed.add(new Handed(seq, new WeakReference<>(value)));
      followTexts(value);
    }
  }

  void handed(Object request) {
    if (!watching) {
      return;
    }
    if (request instanceof PutArgs p) {
      keys.add(p.key());
      followTexts(p.value());
    } else if (request instanceof AppendArgs a) {
      keys.add(a.key());
      followTexts(a.value());
    } else if (request instanceof AcceptArgs a) {
      handed(a.seq(), a.v());
    } else if (request instanceof ChooseArgs c) {
      handed(c.seq(), c.v());
    }
  }

  void handedIn(Object reply, int seq) {
    if (reply instanceof PrepareReply p && p.va() != null) {
      handed(seq, p.va());
    }
  }

  /** True if the peer has forgotten an instance, and let go of its value. */
  boolean hasLetGo(Request<?> request, Supplier<Paxos> peer, int min) {
    // News of done has no value that could come back.
    int seq = request instanceof SeqArgs ? -1 : Messages.seq(request);
    return watching && seq >= 0 && seq < min && !isHeldByFields(seq, peer.get());
  }

  /**
   * Records that a peer which had let go of an instance's value got a message about it: if the peer
   * holds the value later, this message brought it back.
   */
  void late(int seq, String message, @Nullable String at) {
    returned.put(seq, new Late(message, at));
  }

  private boolean isHeldByFields(int seq, Object peer) {
    Set<Object> values = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Handed h : handed) {
      Object value = h.seq() == seq ? h.value().get() : null;
      if (value != null) {
        values.add(value);
      }
    }
    return !values.isEmpty() && ReferencePath.find(List.of(peer), values::contains).isPresent();
  }

  private void followTexts(@Nullable Object value) {
    if (value instanceof String text && text.length() >= LONG_TEXT) {
      texts.add(new WeakReference<>(text));
    } else if (value instanceof List<?> items) {
      items.forEach(this::followTexts);
    } else if (value instanceof Record record) {
      for (Field field : record.getClass().getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          followTexts(ReferencePath.read(field, record));
        }
      }
    }
  }

  /**
   * Names a value that a node still holds without need, with the path to it; empty if there is
   * none.
   *
   * @param waiting the lines at which tasks wait: one of these may hold what no field leads to
   */
  Optional<Held> held(String name, Paxos peer, @Nullable Object server, List<String> waiting) {
    return server != null
        ? heldText(name, List.of(server, peer))
        : heldValue(name, peer, peer.min(), waiting);
  }

  /** A server may keep data that it derives from its operations, but none of their long texts. */
  private Optional<Held> heldText(String name, List<Object> roots) {
    collectUnlessGone(texts.stream());
    for (WeakReference<String> reference : texts) {
      String text = reference.get();
      if (text != null) {
        ReferencePath path = path(roots, text);
        String held =
            String.format(
                Locale.ROOT,
                "%s still holds a value of %,d characters, although a later put to its key has"
                    + " completed, and its client has had later replies: %s",
                name,
                text.length(),
                words(path));
        return Optional.of(new Held(held, isKeptByServer(path) ? keeper(path, null) : null));
      }
    }
    texts.clear();
    return Optional.empty();
  }

  /**
   * True if code of the server's own keeps a text for too long. One that its store holds under a
   * key may only lack the next put, and its peer's instances wait for a call of done.
   */
  private boolean isKeptByServer(@Nullable ReferencePath path) {
    if (path == null
        || keys.stream().anyMatch(key -> path.edge().endsWith(ReferencePath.describeLookup(key)))) {
      return false;
    }
    ReferencePath first = path;
    while (first.from() != null) {
      first = first.from();
    }
    return first.object() instanceof KvService;
  }

  private Optional<Held> heldValue(String name, Object peer, int min, List<String> waiting) {
    collectUnlessGone(handed.stream().filter(h -> h.seq() < min).map(Handed::value));
    for (Handed h : handed) {
      Object value = h.seq() < min ? h.value().get() : null;
      if (value != null) {
        ReferencePath path = path(List.of(peer), value);
        Late late = returned.get(h.seq());
        // The late message may be the first that brought the value to this peer. Only fields were
        // searched before it: a task may have held the value all along.
        String holds =
            late == null || path == null
                ? name + " holds the value of instance " + h.seq()
                : "since a late %s, %s holds the value of instance %d"
                    .formatted(late.message(), name, h.seq());
        String text = "%s, though its min() is %d: %s".formatted(holds, min, words(path));
        String line = path == null && waiting.size() == 1 ? waiting.get(0) : keeper(path, late);
        return Optional.of(new Held(text, line != null || late == null ? line : late.at()));
      }
    }
    handed.removeIf(h -> h.seq() < min);
    return Optional.empty();
  }

  /** A full collection is slow, and the one for another peer has usually cleared these too. */
  private void collectUnlessGone(Stream<? extends WeakReference<?>> references) {
    if (references.anyMatch(reference -> !reference.refersTo(null))) {
      collector.run();
    }
  }

  /** The shortest path to a value; null if there is none. */
  private static @Nullable ReferencePath path(List<Object> roots, Object value) {
    return ReferencePath.find(roots, object -> object == value).orElse(null);
  }

  /** The line that should have let go, or that took the value again after a late message. */
  private @Nullable String keeper(@Nullable ReferencePath path, @Nullable Late late) {
    return path == null ? null : path.line(keepers, late != null);
  }

  private static String words(@Nullable ReferencePath path) {
    return path == null
        ? "by a waiting task, a callback or a timer, because it is not reachable from the peer's"
            + " fields"
        : path.describe();
  }
}
