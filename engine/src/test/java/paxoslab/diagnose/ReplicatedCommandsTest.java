package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.api.SeqArgs;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceReader;
import paxoslab.wire.Brief;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

class ReplicatedCommandsTest {
  @Test
  void proposalOfAGroupIsShownAsItsCommand() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("labs/shards/gallery/append-twice.jsonl");
    Trace trace = TraceReader.read(file).trace();
    ReplicatedCommands commands = new ReplicatedCommands(trace);

    assertThat(RunIndex.eventsOfType(trace.events(), Start.class))
        .map(start -> commands.value(start.value()))
        .contains("c0's append(a, \"1\")")
        .noneMatch(shown -> shown.startsWith("["));
  }

  @Test
  void batchIsShownAsItsFirstCommandAndTheNumberOfOthers() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("labs/kv/gallery/old-value.jsonl");
    ReplicatedCommands commands = new ReplicatedCommands(TraceReader.read(file).trace());
    Value.Field lines = new Value.Field("word", new Value.Text("Get(1)\nGet(2)\nGet(3)"));
    Value.Struct write = new Value.Struct("WriteArgs", List.of(lines));
    Send ofServer = new Send(0, 0, 0, 0, 1, new SeqArgs(0, 0), 0, null);

    assertThat(commands.value(Encoder.encode(List.of("s0 5.1", 7, 8)))).isEqualTo("7 and 1 more");
    assertThat(Brief.of(commands.request(ofServer, write))).contains("Get(1) and 2 more");
  }
}
