package paxoslab.history;

import java.util.function.LongConsumer;

/** The configurations that several linearizability searches may examine together. */
public final class ConfigurationBudget {
  private final long size;
  private final LongConsumer meter;
  private long spent;

  ConfigurationBudget(long size, LongConsumer meter) {
    this.size = size;
    this.meter = meter;
  }

  void spend(long configurations) {
    spent += configurations;
    meter.accept(configurations);
  }

  boolean isSpent() {
    return spent >= size;
  }
}
