package paxoslab.host.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.solution.bytecode.RecordMethods;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/** A frame names the method that contains its line. */
class StudentCodeTest {
  @ParameterizedTest
  @CsvSource({
    "start, PaxosPeer.Slot.start",
    "lambda$start$0, PaxosPeer.Slot.start",
    "<init>, the constructor of PaxosPeer.Slot",
    "lambda$new$12, the constructor of PaxosPeer.Slot",
    "<clinit>, the static initializer of PaxosPeer.Slot",
    "lambda$static$0, the static initializer of PaxosPeer.Slot",
    "lambda$0, PaxosPeer.Slot.lambda$0", // Eclipse's compiler doesn't tell the method.
  })
  void frameNamesTheEnclosingSourceMethod(String compiled, String shown) {
    StackTraceElement frame =
        new StackTraceElement("paxoslab.student.PaxosPeer$Slot", compiled, "PaxosPeer.java", 41);
    assertThat(StudentCode.describe(frame)).hasToString(shown + ", PaxosPeer.java:41");
  }

  /** A record's implicit method has the line -1 while the guard counts its call. */
  @ParameterizedTest
  @ValueSource(ints = {-1, RecordMethods.GENERATED_LINE})
  void frameWithoutALineIsSkipped(int noLine) {
    StackTraceElement[] stack = {
      new StackTraceElement("a.Server$Node", "toString", "Server.java", noLine),
      new StackTraceElement("a.Server", "add", "Server.java", 21)
    };

    assertThat(new StudentCode("a.", "a.", null, "api").frames(stack))
        .containsExactly(new Location.InMethod("Server.add", new Place("Server.java", 21)));
  }

  @ParameterizedTest
  @CsvSource({
    "Server$1, Server",
    "Server$12$1, Server",
    "Server$1Local, Server.Local",
    "Server$12Local, Server.Local",
    "Server2$Slot3$1, Server2.Slot3",
  })
  void frameOmitsCompilerGeneratedClassNumbers(String compiled, String shown) {
    StackTraceElement frame = new StackTraceElement("a." + compiled, "apply", "Server.java", 4);
    assertThat(StudentCode.describe(frame)).hasToString(shown + ".apply, Server.java:4");
  }
}
