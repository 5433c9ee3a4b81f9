package paxoslab.junit;

/** The level of the build, from which a test with many cases decides how many to run. */
public final class TestLevel {
  /** True with {@code -Pci} and {@code -Pnightly}. */
  public static final boolean CI = Boolean.getBoolean("lab.ci");

  /** True with {@code -Pnightly}, which has time for every solution, test and seed. */
  public static final boolean NIGHTLY = Boolean.getBoolean("lab.nightly");

  private TestLevel() {}
}
