package paxoslab.guard;

import org.jspecify.annotations.Nullable;

/** The host's control over one peer's copy of {@link Guard}. */
public interface GuardControl {
  /** Connects the peer's guard with its host; null disconnects. */
  void connect(@Nullable GuardRuntime runtime);

  /** Sets how many loop iterations and method calls may follow. */
  void refuel(long iterations);

  /** The loop iterations and method calls since the last call of this method. */
  long takeSteps();

  /** Sets what the code that follows does otherwise, or null. */
  void probe(@Nullable Probe probe);

  /** Sets whether conditions and answers count: not those of a peer that its server asks. */
  void count(boolean decisions);

  /** Sets the step that is taken otherwise from now on. */
  void change(int step);

  /** From now on the host learns of each step that is taken for the first time. */
  void survey();

  int depth();

  void depth(int depth);

  /** True if a static initializer runs, or has thrown, so that its class is lost for this peer. */
  boolean isInitializing();

  /** Learns of each static initializer that returns. */
  interface InitializerListener {
    /**
     * Called as the initializer's last step.
     *
     * @param isUnusual true if an initializer has printed, or if a probe or a changed step has
     *     altered one, so that a later run would miss its output or inherit the change
     */
    void initialized(Class<?> type, boolean isUnusual);
  }

  /** Sets the listener for all later runs. */
  void watchInitializers(InitializerListener listener);

  /** The line of the latest call of Env ({@code PaxosPeer.java:88}), or null; forgets it. */
  @Nullable String takeLine();

  /** As {@link #takeLine}, but keeps the line. */
  @Nullable String peekLine();

  /**
   * The same for a call with this request; if the student's code passed it on to a method that only
   * sends, the line that made it.
   */
  @Nullable String takeLineOf(Object request);

  /** The line of the current print, or null if it is indirect; forgets it. */
  @Nullable String takePrintLine();

  /** The line of the return by which the current handler ended, or null; forgets it. */
  @Nullable String takeReturnLine();

  /** The line at which status, min or max returned last, or null; forgets it. */
  @Nullable String takeAnswerLine();
}
