package paxoslab.host;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;

/**
 * Forces a full garbage collection, for checks of which objects are still reachable. {@link
 * System#gc} alone isn't enough: Java 17 drops the request while another thread's native code works
 * on an array, for example to read a jar. A weak reference can't detect that, because a young
 * collection follows.
 */
final class FullCollection {
  /** The full collectors that drop requests: the serial and the parallel one. */
  private static final Set<String> UNRELIABLE_COLLECTORS =
      Set.of("MarkSweepCompact", "PS MarkSweep");

  private FullCollection() {}

  static void run() {
    run(System::gc);
  }

  /**
   * Repeats the request until the whole heap was collected, unless Java is configured to ignore it.
   */
  static void run(Runnable request) {
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      if (UNRELIABLE_COLLECTORS.contains(collector.getName())) {
        long before = collector.getCollectionCount();
        do {
          request.run();
        } while (collector.getCollectionCount() == before && !isDisabled());
        return;
      }
    }
    request.run();
  }

  private static boolean isDisabled() {
    HotSpotDiagnosticMXBean java =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return Boolean.parseBoolean(java.getVMOption("DisableExplicitGC").getValue());
  }
}
