package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.faults.FaultTrial;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

class GraderAgreementOnPaxosTest extends GraderAgreement {
  static Stream<Arguments> seededBugs() {
    return FaultsCommand.known(Part.A, PROJECT).stream().map(bug -> caseOf(bug.part(), bug));
  }

  @Test
  void bugThatDependsOnAStringsContentLosesItsPointsInBoth() throws IOException {
    Map<String, String> sources =
        new TreeMap<>(
            FaultTrial.student(Assignment.of("A", PROJECT).sources("reference", PROJECT).files()));
    sources.compute(
        "Learner.java",
        (_, text) ->
            text.replace("chosen = v;", "chosen = v instanceof String s ? s.stripTrailing() : v;"));
    Path peer = FaultsCommand.write(output.resolve("ada"), sources);
    List<String> selection = List.of("--only", "A09");

    Verdict tested = tested(selection, "--solution", peer.toString());

    assertThat(tested).isEqualTo(new Verdict(Map.of("A09", 0), true));
    assertThat(graded("A", selection, peer)).isEqualTo(tested);
  }
}
