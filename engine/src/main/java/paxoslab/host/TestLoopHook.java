package paxoslab.host;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a run check each loop iteration of a test that the user wrote, so that it can end an endless
 * loop. The test method runs on the runner's thread, but its network rules run on the threads of a
 * {@link CarrierPool}, so all of these threads share one hook.
 */
public final class TestLoopHook {
  private static final ThreadLocal<TestLoopHook> CURRENT =
      ThreadLocal.withInitial(TestLoopHook::new);

  /**
   * The reference is weak because a node's tasks can reach this hook through their threads. With a
   * strong one, the node would seem to retain the whole run.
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
   * Sets or removes the check for this thread and the pool's threads. The check throws to end a
   * loop. The caller must keep a strong reference to it.
   */
  public void set(@Nullable Runnable next) {
    attach();
    check = new WeakReference<>(next);
  }

  void attach() {
    CURRENT.set(this);
  }
}
