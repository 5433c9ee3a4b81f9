package paxoslab.host.local;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.host.CarrierPool;
import paxoslab.host.Effect;
import paxoslab.host.node.NodeEnv;
import paxoslab.solution.Solution;
import paxoslab.wire.FieldLine;

/**
 * A chain of references from one of a node's own objects to an object that it keeps in memory.
 * Reports use it to show a student where a value that should have been released is still held, as
 * in {@code Server.log → ArrayList[3] → Entry.word}.
 *
 * <p>{@link #find} searches the objects by reflection. A path is a linked list that leads from the
 * found object back to the root.
 *
 * @param from the path to the object that refers to this one; null for a root
 * @param edge a description of that reference
 * @param field that reference, if it is a field
 */
record ReferencePath(
    Object object, @Nullable ReferencePath from, String edge, @Nullable Field field) {
  private static final int MAX_VISITED = 2_000_000;

  /** Finds the source line to report for a field that retains too much. */
  interface FieldLineFinder {
    /**
     * Returns a line that changes the collection in a field; empty if none is known.
     *
     * @param preferAdding true to prefer a line that adds to it, false to prefer one that removes
     *     from it
     */
    Optional<FieldLine> line(Class<?> owner, String field, boolean preferAdding);
  }

  /** The shortest path to a wanted object. A root that is a class stands for its static fields. */
  static Optional<ReferencePath> find(List<Object> roots, Predicate<Object> wanted) {
    return new Search(/* looksBehindViews= */ false).find(roots, wanted);
  }

  /** Visits each object that {@link #find} would search. */
  static void forEachObject(List<Object> roots, Consumer<Object> visitor) {
    Predicate<Object> neverFound =
        object -> {
          visitor.accept(object);
          return false;
        };
    var unused = find(roots, neverFound);
  }

  /** The size of a JDK map or collection; 0 for any other object, and for an outdated view. */
  static int elements(Object object) {
    if (!belongsToJdk(object.getClass())) {
      return 0;
    } else if (object instanceof Map<?, ?> map) {
      return map.size();
    }
    try {
      return object instanceof Collection<?> items ? items.size() : 0;
    } catch (ConcurrentModificationException _) {
      return 0; // A field may keep a subList that its code never reads again.
    }
  }

  /**
   * As {@link #find}, but it also searches the whole collection behind a view such as {@code
   * tailMap}. That needs {@code --add-opens}, so no verdict may depend on it.
   */
  static Optional<ReferencePath> findBehindViews(List<Object> roots, Predicate<Object> wanted) {
    return new Search(/* looksBehindViews= */ true).find(roots, wanted);
  }

  /**
   * Formats the path. If it passes through the simulator's replication code, only the rest is
   * shown.
   */
  private String describe() {
    ArrayDeque<String> edges = new ArrayDeque<>();
    for (ReferencePath step = this;
        step.from() != null && !step.isReplicationField();
        step = step.from()) {
      edges.push(step.edge());
    }
    return edges.isEmpty() ? edge : String.join(" → ", edges);
  }

  /** True for a field of the simulator's replication code, which is in NodeEnv's package. */
  private boolean isReplicationField() {
    return field != null
        && field.getDeclaringClass().getPackageName().equals(NodeEnv.class.getPackageName());
  }

  /**
   * Describes the last collection, map or array field on the path, or else the path's first field.
   *
   * @param preferAdding as in {@link FieldLineFinder#line}
   */
  Effect.Holder holder(
      StudentCode code, FieldLineFinder lineFinder, boolean preferAdding, boolean inPeer) {
    List<Field> fields = new ArrayList<>();
    for (ReferencePath step = this;
        step != null && !step.isReplicationField();
        step = step.from()) {
      Field link = step.field();
      if (link != null && !belongsToJdk(link.getDeclaringClass())) {
        fields.add(link);
      }
    }
    if (fields.isEmpty()
        || fields.stream().anyMatch(link -> code.isHidden(link.getDeclaringClass().getName()))) {
      return new Effect.Holder("", "", inPeer, null, false);
    }
    Field holder =
        fields.stream()
            .filter(ReferencePath::isContainer)
            // A record's list is usually part of the value, as in a batch of operations.
            .min(Comparator.comparing(link -> link.getDeclaringClass().isRecord()))
            .orElse(fields.getLast());
    Optional<FieldLine> change =
        lineFinder.line(holder.getDeclaringClass(), holder.getName(), preferAdding);
    return new Effect.Holder(
        simpleName(holder.getDeclaringClass()) + "." + holder.getName(),
        describe(),
        inPeer,
        change.map(FieldLine::line).orElse(null),
        change.filter(FieldLine::removes).isPresent());
  }

  private static boolean isContainer(Field field) {
    return isCollection(field) || field.getType().isArray();
  }

  private static boolean isCollection(Field field) {
    return Map.class.isAssignableFrom(field.getType())
        || Iterable.class.isAssignableFrom(field.getType());
  }

  Object root() {
    ReferencePath first = this;
    while (first.from() != null) {
      first = first.from();
    }
    return first.object();
  }

  /** Searches breadth first from the roots, because the shortest path is the easiest to read. */
  private static final class Search {
    private final ArrayDeque<ReferencePath> queue = new ArrayDeque<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private final boolean looksBehindViews;

    Search(boolean looksBehindViews) {
      this.looksBehindViews = looksBehindViews;
    }

    Optional<ReferencePath> find(List<Object> roots, Predicate<Object> wanted) {
      for (Object root : roots) {
        queue.add(
            new ReferencePath(
                root, /* from= */ null, simpleName(root.getClass()), /* field= */ null));
        seen.add(root);
      }
      while (!queue.isEmpty() && seen.size() < MAX_VISITED) {
        ReferencePath step = queue.poll();
        if (wanted.test(step.object)) {
          return Optional.of(step);
        }
        expand(step);
      }
      return Optional.empty();
    }

    private void expand(ReferencePath step) {
      Object object = step.object;
      if (object instanceof Class<?> type) {
        visitStaticFields(type, step);
      } else if (object instanceof Object[] array) {
        for (int i = 0; i < array.length; i++) {
          visit(array[i], step, "[" + i + "]");
        }
      } else if (!object.getClass().isArray()) {
        boolean isJdkContainer = belongsToJdk(object.getClass()) && visitContents(step);
        if (!isJdkContainer) {
          visitFields(step);
        } else if (looksBehindViews) {
          visitBackingCollections(step);
        }
      }
    }

    private void visitBackingCollections(ReferencePath step) {
      for (Class<?> type = step.object.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          // A map caches its own views in fields that aren't final.
          int modifiers = field.getModifiers();
          if (Modifier.isFinal(modifiers) && !Modifier.isStatic(modifiers) && isCollection(field)) {
            visit(read(field, step.object), step, "the collection behind that view");
          }
        }
      }
    }

    private void visitStaticFields(Class<?> type, ReferencePath step) {
      for (Field field : type.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
          visit(read(field, type), step, simpleName(type) + "." + field.getName(), field);
        }
      }
    }

    private void visitFields(ReferencePath step) {
      Object object = step.object;
      for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
            visit(
                read(field, object),
                step,
                simpleName(object.getClass()) + "." + field.getName(),
                field);
          }
        }
      }
    }

    /** Visits a JDK container's contents through its API; returns false if it is no container. */
    private boolean visitContents(ReferencePath step) {
      String name = simpleName(step.object.getClass());
      if (step.object instanceof Map<?, ?> map) {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          visit(entry.getKey(), step, name + ".keySet()");
          visit(entry.getValue(), step, name + describeLookup(entry.getKey()));
        }
      } else if (step.object instanceof Collection<?> items) {
        int index = 0;
        for (Object item : elements(items) == 0 ? List.of() : items) {
          visit(item, step, name + "[" + index++ + "]");
        }
      } else if (step.object instanceof Optional<?> optional) {
        visit(optional.orElse(null), step, name + ".get()");
      } else if (step.object instanceof AtomicReference<?> reference) {
        visit(reference.get(), step, name + ".get()");
      } else {
        return false;
      }
      return true;
    }

    private void visit(@Nullable Object next, ReferencePath from, String edge) {
      visit(next, from, edge, /* field= */ null);
    }

    private void visit(
        @Nullable Object next, ReferencePath from, String edge, @Nullable Field field) {
      if (next != null && !belongsToSimulator(next) && seen.add(next)) {
        queue.add(new ReferencePath(next, from, edge, field));
      }
    }
  }

  static String describeLookup(@Nullable Object key) {
    return ".get(" + formatKey(key) + ")";
  }

  /** Formats a key without calling a student's toString. */
  private static String formatKey(@Nullable Object key) {
    return key instanceof Number || key instanceof String ? key.toString() : "…";
  }

  private static boolean belongsToJdk(Class<?> type) {
    return type.getClassLoader() == null;
  }

  /** True for the simulator's objects, which hold values for their own reasons. */
  private static boolean belongsToSimulator(Object object) {
    return object instanceof NodeExecutor
        || object.getClass().getNestHost() == CarrierPool.class
        || object instanceof Class
        || object instanceof ClassLoader
        || object instanceof Thread
        || object instanceof NodeEnv
        || object instanceof PeerDisk
        || object instanceof Solution.LoadedPeer;
  }

  /** A field's content, or null where the JDK keeps it closed (an IDE run may lack --add-opens). */
  static @Nullable Object read(Field field, Object object) {
    try {
      field.setAccessible(true);
      return field.get(object);
    } catch (InaccessibleObjectException | IllegalAccessException _) {
      return null;
    }
  }

  private static String simpleName(Class<?> type) {
    // The simulator replaces HashMap and HashSet by linked ones, so show the student's name.
    String name = type.getName().replace("java.util.LinkedHash", "java.util.Hash");
    // A lambda's name ends in a number and an address, which differ from run to run.
    name = name.replaceFirst("\\$\\$Lambda.*", "\\$lambda");
    return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
  }
}
