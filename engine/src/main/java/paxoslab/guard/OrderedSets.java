package paxoslab.guard;

import static java.util.Objects.requireNonNull;

import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Replaces the static methods of {@link Set}, whose iteration order differs in each JVM. These sets
 * keep the order of their arguments, and throw the same exceptions. Each overload is needed,
 * because a method reference can be redirected only to a method with the same descriptor.
 */
public final class OrderedSets {
  private OrderedSets() {}

  public static <E> HashSet<E> newHashSet(int elements) {
    return LinkedHashSet.newLinkedHashSet(elements);
  }

  public static <E> Set<E> of(E e1, E e2) {
    return distinct(Arrays.asList(e1, e2));
  }

  public static <E> Set<E> of(E e1, E e2, E e3) {
    return distinct(Arrays.asList(e1, e2, e3));
  }

  public static <E> Set<E> of(E e1, E e2, E e3, E e4) {
    return distinct(Arrays.asList(e1, e2, e3, e4));
  }

  public static <E> Set<E> of(E e1, E e2, E e3, E e4, E e5) {
    return distinct(Arrays.asList(e1, e2, e3, e4, e5));
  }

  public static <E> Set<E> of(E e1, E e2, E e3, E e4, E e5, E e6) {
    return distinct(Arrays.asList(e1, e2, e3, e4, e5, e6));
  }

  public static <E> Set<E> of(E e1, E e2, E e3, E e4, E e5, E e6, E e7) {
    return distinct(Arrays.asList(e1, e2, e3, e4, e5, e6, e7));
  }

  public static <E> Set<E> of(E e1, E e2, E e3, E e4, E e5, E e6, E e7, E e8) {
    return distinct(Arrays.asList(e1, e2, e3, e4, e5, e6, e7, e8));
  }

  public static <E> Set<E> of(E e1, E e2, E e3, E e4, E e5, E e6, E e7, E e8, E e9) {
    return distinct(Arrays.asList(e1, e2, e3, e4, e5, e6, e7, e8, e9));
  }

  public static <E> Set<E> of(E e1, E e2, E e3, E e4, E e5, E e6, E e7, E e8, E e9, E e10) {
    return distinct(Arrays.asList(e1, e2, e3, e4, e5, e6, e7, e8, e9, e10));
  }

  public static <E> Set<E> of(E[] elements) {
    return distinct(Arrays.asList(elements));
  }

  public static <E> Set<E> copyOf(Collection<? extends E> elements) {
    Set<E> copy = new LinkedHashSet<>();
    for (E element : elements) {
      copy.add(requireNonNull(element));
    }
    return unmodifiable(copy);
  }

  private static <E> Set<E> distinct(Collection<E> elements) {
    Set<E> set = new LinkedHashSet<>();
    for (E element : elements) {
      if (!set.add(requireNonNull(element))) {
        throw new IllegalArgumentException("duplicate element: " + element);
      }
    }
    return unmodifiable(set);
  }

  /** Unlike a plain unmodifiable view, this one rejects a search for null. */
  private static <E> Set<E> unmodifiable(Set<E> set) {
    return Collections.unmodifiableSet(
        new AbstractSet<E>() {
          @Override
          public boolean contains(Object element) {
            return set.contains(requireNonNull(element));
          }

          @Override
          public Iterator<E> iterator() {
            return set.iterator();
          }

          @Override
          public int size() {
            return set.size();
          }
        });
  }
}
