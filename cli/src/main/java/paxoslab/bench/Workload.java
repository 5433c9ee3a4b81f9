package paxoslab.bench;

import java.io.IOException;
import java.util.List;

/**
 * A benchmark from another module. {@code lab bench} finds it with {@link java.util.ServiceLoader},
 * and runs it after its own.
 */
public interface Workload {
  /** The name of the measurement, as it completes the sentence "measuring ...". */
  String name();

  /** Runs the benchmark; if {@code quick}, without its slowest parts. */
  List<Figure> measure(boolean quick) throws IOException;
}
