package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.runner.SeedRun;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabReply;
import paxoslab.wire.RecordLabels;

/** A view's number doesn't show what is wrong with the view. */
@Tag("ci")
class ViewLabelsTest {
  private static final String VIEW = "return new PingReply(view);";

  @TempDir private Path folder;

  @Test
  void theRowOfAPingNamesBothServersOfTheView() throws IOException {
    String with = firstReply("return new PingReply(new View(1, \"b0\", \"\"));");
    String without = firstReply("return new PingReply(new View(1, \"\", \"b0\"));");

    assertThat(with).contains("primary \"b0\"", "no backup");
    assertThat(without).contains("no primary", "backup \"b0\"");
  }

  private String firstReply(String code) throws IOException {
    SeedRun run = FaultyRun.mutated(folder, "backup", "ViewServer.java", VIEW, code, "V03");
    return RunIndex.eventsOfType(run.trace().events(), TraceEvent.Reply.class)
        .map(reply -> ((LabReply) reply.msg()).body())
        .filter(body -> body.type().endsWith("PingReply"))
        .findFirst()
        .flatMap(RecordLabels::reportLabel)
        .orElseThrow();
  }
}
