package paxoslab.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A thread that the system refuses blames nobody's memory. */
class ThreadRefusedTest {
  @Test
  void onlyAnErrorFromStartingAThreadIsARefusal() {
    OutOfMemoryError error = new OutOfMemoryError("unable to create native thread");
    assertThat(ThreadRefusedException.isRefusal(error)).isFalse();

    int nativeMethod = -2;
    error.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement("java.lang.Thread", "start0", null, nativeMethod)
        });
    assertThat(ThreadRefusedException.isRefusal(error)).isTrue();
  }
}
