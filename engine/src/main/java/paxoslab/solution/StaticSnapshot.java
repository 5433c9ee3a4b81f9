package paxoslab.solution;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.bytecode.ValueTypes;

/**
 * Records every field and array element that the static fields of an initialized class reach. If
 * none of them has changed, the class is as good as a freshly loaded one. It runs no student code.
 */
final class StaticSnapshot {
  /** The JDK's maps keep their views in these fields, which a read may set. */
  private static final Set<String> CACHED_VIEWS =
      Set.of("keySet", "values", "entrySet", "navigableKeySet", "descendingMap");

  /** For each field and element: whether it still has its first value. */
  private final List<BooleanSupplier> checks = new ArrayList<>();

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Object> pending = new ArrayDeque<>();

  /** True if the JDK hides a field, which might change unseen. */
  private boolean isIncomplete;

  StaticSnapshot(Class<?> type) {
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())) {
        addField(/* owner= */ null, field);
      }
    }
    while (!pending.isEmpty() && !isIncomplete) {
      addContents(pending.remove());
    }
  }

  boolean isUnchanged() {
    return !isIncomplete && checks.stream().allMatch(BooleanSupplier::getAsBoolean);
  }

  private void addContents(Object owner) {
    Class<?> type = owner.getClass();
    if (type.isArray()) {
      for (int i = 0; i < Array.getLength(owner); i++) {
        int index = i;
        add(() -> Array.get(owner, index), type.getComponentType());
      }
      return;
    }
    for (; type != null && type != Enum.class; type = type.getSuperclass()) {
      boolean isOfJdk = type.getModule().isNamed();
      for (Field field : type.getDeclaredFields()) {
        int modifiers = field.getModifiers();
        boolean isCachedView =
            isOfJdk && Modifier.isTransient(modifiers) && CACHED_VIEWS.contains(field.getName());
        if (!Modifier.isStatic(modifiers) && !isCachedView) {
          addField(owner, field);
        }
      }
    }
  }

  private void addField(@Nullable Object owner, Field field) {
    if (field.trySetAccessible()) {
      add(() -> read(owner, field), field.getType());
    } else {
      isIncomplete = true;
    }
  }

  private void add(Supplier<@Nullable Object> place, Class<?> declaredType) {
    Object value = place.get();
    if (value != null && declaredType.isPrimitive()) {
      checks.add(() -> value.equals(place.get()));
      return;
    }
    checks.add(() -> value == place.get());
    if (value != null && !isJdkValue(value) && seen.add(value)) {
      pending.add(value);
    }
  }

  private static boolean isJdkValue(Object value) {
    Class<?> type = value.getClass();
    return !type.isArray()
        && type.getModule().isNamed()
        && (value instanceof Enum<?> || ValueTypes.isJdkValue(type.getName().replace('.', '/')));
  }

  private static @Nullable Object read(@Nullable Object owner, Field field) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the field was made accessible: " + field, e);
    }
  }
}
