package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceReader;

class ReplicatedCommandsTest {
  @Test
  void proposalOfAGroupIsShownAsItsCommand() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("labs/shards/gallery/append-twice.jsonl");
    Trace trace = TraceReader.read(file).trace();
    ReplicatedCommands commands = new ReplicatedCommands(trace);

    assertThat(RunIndex.all(trace.events(), Call.class).filter(call -> call.op().equals("start")))
        .map(start -> commands.value(start.value()))
        .contains("c0's append(a, \"1\")")
        .noneMatch(shown -> shown.startsWith("["));
  }
}
