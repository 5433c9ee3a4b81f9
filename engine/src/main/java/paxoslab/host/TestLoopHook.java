package paxoslab.host;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a run check each loop iteration of a test that the user wrote. The test method has the
 * runner's thread, but its network rules run on carriers, so all threads of a pool share one hook.
 */
public final class TestLoopHook {
  private static final ThreadLocal<TestLoopHook> CURRENT =
      ThreadLocal.withInitial(TestLoopHook::new);

  /**
   * Weak, or a node would seem to retain the whole run, through its task's carrier and this hook.
   */
  private volatile WeakReference<@Nullable Runnable> check = new WeakReference<>(null);

  TestLoopHook() {}

  /** Called by rewritten tests. */
  public static void iterate() {
    Runnable current = CURRENT.get().check.get();
    if (current != null) {
      current.run();
    }
  }

  /**
   * Sets or removes the check for this thread and the pool's carriers. It throws to end a loop. The
   * caller must keep it reachable.
   */
  public void set(@Nullable Runnable next) {
    attach();
    check = new WeakReference<>(next);
  }

  void attach() {
    CURRENT.set(this);
  }
}
