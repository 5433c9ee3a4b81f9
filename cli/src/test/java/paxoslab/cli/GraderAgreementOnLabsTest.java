package paxoslab.cli;

import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;

class GraderAgreementOnLabsTest extends GraderAgreement {
  static Stream<Arguments> seededBugs() {
    return Labs.names(PROJECT).stream()
        .flatMap(name ->
            FaultsCommand.known(Assignment.of(name, PROJECT), PROJECT).stream()
                .map(bug -> caseOf(name, bug)));
  }
}
