package paxoslab.guard;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The static hooks that a student's classes call when they are instrumented for the debugger. They
 * forward to the node's {@link Tracer}. Each node's class loader defines its own copy of this
 * class, as it does of {@link Guard}.
 */
public final class Traced {
  private Traced() {}

  public static void enterUntraced() {
    tracer().enterUntraced();
  }

  public static void enter(@Nullable Object self, int site) {
    tracer().enter(self, site);
  }

  public static void line(int site) {
    tracer().line(site);
  }

  public static void leave() {
    tracer().leave();
  }

  public static void local(@Nullable Object value, int name) {
    tracer().local(value, name);
  }

  public static void read(
      @Nullable Object value, @Nullable Object owner, int name, boolean passedOn) {
    tracer().read(value, owner, name, passedOn);
  }

  public static void wrote(@Nullable Object target) {
    tracer().wrote(target);
  }

  public static void derived(@Nullable Object view, Object collection) {
    tracer().derived(view, collection);
  }

  public static void constructing(Object root) {
    tracer().constructing(root);
  }

  private static Tracer tracer() {
    return Objects.requireNonNull(Guard.runtime().tracer(), "traced classes run with a tracer");
  }
}
