package paxoslab.diagnose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Header;
import paxoslab.trace.Header.Node;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.Trace;

class TraceIndexTest {
  @Test
  void partitionNamesTheNodesThatAreInNoGroup() {
    List<Node> nodes =
        Stream.of("s0", "s1", "s2", "s3", "c0", "c1")
            .map(name -> new Node(name, name.startsWith("s") ? Node.SERVER : Node.CLIENT))
            .toList();
    Header header =
        new Header(
            "K01",
            "t",
            1,
            Map.of(),
            nodes,
            null,
            null,
            1,
            Header.SIMULATED,
            Header.Omitted.NOTHING,
            List.of());
    TraceIndex index = new TraceIndex(new Trace(header, List.of(), List.of(), List.of()));

    assertThat(index.partition(NetworkCut.parse("0 1 4 | 2 3 5")))
        .endsWith(": s0 s1 c0 | s2 s3 c1");
    assertThat(index.partition(NetworkCut.parse("| 0 2 4")))
        .endsWith(": s0 s2 c0 | s1 | s3, except for c1");
    assertThat(index.partition(NetworkCut.parse("0 > 1"))).isEqualTo("s0 can no longer reach s1");
  }
}
