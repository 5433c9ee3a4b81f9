package paxoslab.host.local;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AppendArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Paxos;
import paxoslab.api.PrepareReply;
import paxoslab.api.PutArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.host.Effect;
import paxoslab.wire.Messages;

/**
 * Finds values of forgotten instances that a peer still holds. Each value that the host hands to
 * the peer is an object of its own, so a weak reference to it tells whether the peer let it go.
 */
final class ValueAudit {
  /** Shorter texts of a store are not followed: they may be anywhere, for good reasons. */
  private static final int LONG_TEXT = 10_000;

  private record Handed(int seq, int input, WeakReference<Object> value) {}

  private final List<Handed> handed = new ArrayList<>();
  private final List<Handed> texts = new ArrayList<>();

  /** The keys of a store that clients have written. */
  private final Set<String> keys = new HashSet<>();

  /** For each forgotten instance the latest input before which no field held its value. */
  private final Map<Integer, Integer> returned = new HashMap<>();

  private final NodeExecutor node;
  private final ReferencePath.FieldLineFinder keepers;
  private boolean watching;

  /** An audit of one peer. */
  ValueAudit(NodeExecutor node, ReferencePath.FieldLineFinder keepers) {
    this.node = node;
    this.keepers = keepers;
  }

  void begin() {
    watching = true;
  }

  void handed(int seq, @Nullable Object value) {
    // All empty lists are one object, which is never collected.
    boolean isOwnObject =
        value instanceof String
            || value instanceof Record
            || (value instanceof List<?> items && !items.isEmpty());
    if (watching && isOwnObject) {
      handed.add(new Handed(seq, node.input, new WeakReference<>(value)));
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
  void late(int seq, int input) {
    returned.put(seq, input);
  }

  private boolean isHeldByFields(int seq, Object peer) {
    Set<Object> values = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Handed h : handed) {
      Object value = h.seq() == seq ? h.value().get() : null;
      if (value != null) {
        values.add(value);
      }
    }
    return !values.isEmpty() && findInFields(List.of(peer), values::contains).isPresent();
  }

  private Optional<ReferencePath> findInFields(List<Object> objects, Predicate<Object> wanted) {
    return ReferencePath.findBehindViews(node.withStaticRoots(objects), wanted);
  }

  private void followTexts(@Nullable Object value) {
    if (value instanceof String text && text.length() >= LONG_TEXT) {
      texts.add(new Handed(-1, node.input, new WeakReference<>(text)));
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

  /** Finds a value that a node still holds without need. */
  Optional<Effect.Holds> held(Paxos peer, @Nullable Object server) {
    return server != null ? heldText(server, peer) : heldValue(peer, peer.min());
  }

  /** A server may keep data that it derives from its operations, but none of their long texts. */
  private Optional<Effect.Holds> heldText(Object server, Paxos peer) {
    Map<Handed, Object> held = uncollected(texts);
    if (held.isEmpty()) {
      texts.clear();
      return Optional.empty();
    }
    Handed first = held.keySet().iterator().next();
    Object text = held.values().iterator().next();
    Effect.Holder holder =
        findInFields(List.of(server, peer), object -> object == text)
            .map(this::holderOfText)
            .orElse(null);
    int others = Set.copyOf(held.values()).size() - 1;
    return Optional.of(new Effect.Holds(-1, text.toString(), first.input(), -1, others, holder));
  }

  /** A text that the store holds under a key may only lack the next put, so it gets no line. */
  private Effect.Holder holderOfText(ReferencePath path) {
    boolean isUnderKey =
        keys.stream().anyMatch(key -> path.edge().endsWith(ReferencePath.describeLookup(key)));
    ReferencePath.FieldLineFinder lines =
        isUnderKey ? (owner, field, adding) -> Optional.empty() : keepers;
    return path.holder(node.code, lines, /* preferAdding= */ false, path.root() instanceof Paxos);
  }

  private Optional<Effect.Holds> heldValue(Paxos peer, int min) {
    Map<Handed, Object> held = uncollected(handed.stream().filter(h -> h.seq() < min).toList());
    if (held.isEmpty()) {
      handed.removeIf(h -> h.seq() < min);
      return Optional.empty();
    }
    Handed first = held.keySet().iterator().next();
    Object value = held.values().iterator().next();
    int lateInput = returned.getOrDefault(first.seq(), -1);
    Effect.Holder holder =
        findInFields(List.of(peer), object -> object == value)
            .map(path -> path.holder(node.code, keepers, lateInput >= 0, /* inPeer= */ true))
            .orElse(null);
    int others = (int) held.keySet().stream().mapToInt(Handed::seq).distinct().count() - 1;
    // Only fields were searched before the late message: a task may have held the value all along.
    return Optional.of(
        new Effect.Holds(
            first.seq(), "", first.input(), holder == null ? -1 : lateInput, others, holder));
  }

  /** The values that survive a collection, oldest first. */
  private Map<Handed, Object> uncollected(List<Handed> candidates) {
    // A full collection is slow, and the one for another peer has usually cleared these too.
    if (candidates.stream().anyMatch(candidate -> !candidate.value().refersTo(null))) {
      node.stage.collectGarbage();
    }
    Map<Handed, Object> alive = new LinkedHashMap<>();
    for (Handed candidate : candidates) {
      Object value = candidate.value().get();
      if (value != null) {
        alive.put(candidate, value);
      }
    }
    return alive;
  }
}
