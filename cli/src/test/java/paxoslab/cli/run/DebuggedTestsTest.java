package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;
import paxoslab.cli.Main;
import paxoslab.cli.common.Lab;
import paxoslab.report.QuietPeer;
import paxoslab.report.Tiny;
import paxoslab.runner.RunOptions;
import paxoslab.solution.SolutionFinder;

/** Counts a debugger's stops in {@code start}, which each run of these tests calls once. */
@Tag("ci")
@Timeout(120)
class DebuggedTestsTest {
  private static final String CORRECT_MAX = "Math.max(max, seq)";

  @TempDir private Path root;

  /** Starts JUnit as an editor does. */
  static final class Editor {
    private Editor() {}

    public static void main(String[] arguments) {
      EngineTestKit.engine("junit-jupiter").selectors(selectClass(Tiny.class)).execute();
      System.exit(0);
    }
  }

  @Test
  void commandRunsAFailingSeedOnce() throws Exception {
    writePeer("seq + 1");

    assertThat(stops(Main.class, "test", "--only", "A01", "--seed", "1")).hasSize(1);
    assertThat(root.resolve("target/lab/A01-1.jsonl")).exists();
    assertThat(output()).containsPattern("Total .*\\R.*debugger");
    assertThat(output()).containsIgnoringWhitespaces(RunOptions.DEBUGGER_NOTICE);
  }

  @Test
  void junitRunsEachFailingSeedOnce() throws Exception {
    writePeer("seq + 1");

    assertThat(stops(Editor.class)).hasSize(2);
    assertThat(root.resolve("target/lab/T02-1.jsonl")).exists();
    assertThat(output()).containsIgnoringWhitespaces(RunOptions.DEBUGGER_NOTICE);
  }

  @Test
  void junitRunsEachPassingSeedOnce() throws Exception {
    writePeer(CORRECT_MAX);

    assertThat(stops(Editor.class)).hasSize(2);
    assertThat(output()).containsPattern("Total .* 5 / 5\\R.*debugger");
  }

  private void writePeer(String max) throws IOException {
    new Lab(root).solution(SolutionFinder.SKELETON_SOURCES, QuietPeer.with(CORRECT_MAX, max));
  }

  private String output() throws IOException {
    return Files.readString(root.resolve("output.txt"));
  }

  private List<String> stops(Class<?> program, String... arguments) throws Exception {
    ListeningConnector connector =
        Bootstrap.virtualMachineManager().listeningConnectors().stream()
            .filter(candidate -> candidate.name().equals("com.sun.jdi.SocketListen"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> settings = connector.defaultArguments();
    settings.get("localAddress").setValue("127.0.0.1");
    settings.get("timeout").setValue("60000");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-agentlib:jdwp=transport=dt_socket,address=" + connector.startListening(settings),
                "-XX:TieredStopAtLevel=1",
                "-Dlab.root=" + root,
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("output.txt").toFile())
            .start();
    try {
      VirtualMachine vm = connector.accept(settings);
      return DebuggedReplayTest.stops(vm, "paxoslab.student.PaxosPeer", 0, "start");
    } finally {
      connector.stopListening(settings);
      process.destroyForcibly().waitFor();
    }
  }
}
