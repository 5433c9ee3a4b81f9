package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.solution.SolutionException;

class SandboxPolicyTest {
  @TempDir private Path root;

  private String folder(String path) throws IOException {
    Files.createDirectories(root.resolve(path).normalize());
    return root.resolve(path).toString();
  }

  private boolean runsInThisJvm(String solution, String base) {
    return SandboxPolicy.of(root).place(solution, base) instanceof Placement.ThisJvm;
  }

  @ParameterizedTest
  @CsvSource({
    "lab-skeleton/src/main/java/paxoslab/student, true",
    "labs/raft/reference, true",
    "tests/src/test/peers/textbook, true",
    "target/lab/faults/a-bug, true",
    "target/lab/demo/broken, true",
    "submissions/ada, false",
    "labs-handed-in/ada, false",
    "tests/ada, false",
    "labs/../submissions/ada, false",
    "target/lab/ada, false",
    "., false"
  })
  void onlyTheProjectsFoldersHoldItsOwnCode(String path, boolean isOwn) throws IOException {
    folder("labs");
    assertThat(runsInThisJvm(folder(path), null)).isEqualTo(isOwn);
  }

  @Test
  void foreignBaseMakesTheWholeSolutionForeign() throws IOException {
    assertThat(runsInThisJvm("skeleton", "reference")).isTrue();
    assertThat(runsInThisJvm("skeleton", folder("ada"))).isFalse();
  }

  @Test
  void durableIsAnOrdinaryPathWithoutTheStaffsSources() throws IOException {
    assertThat(runsInThisJvm("durable", null)).isFalse();
    folder("reference-solution/src/durable/java/paxoslab/reference");
    assertThat(runsInThisJvm("durable", null)).isTrue();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
  void linkOutOfTheProjectIsForeign() throws IOException {
    Path link = Path.of(folder("labs")).resolve("ada");
    Files.createSymbolicLink(link, Path.of(folder("submissions/ada")));
    assertThat(runsInThisJvm(link.toString(), null)).isFalse();
  }

  @Test
  void optionLetsForeignCodeRunInThisJvm() throws IOException {
    String ada = folder("ada");
    assertThatThrownBy(() -> SandboxPolicy.of(root).requireTrusted(ada, null, "a live run"))
        .isInstanceOf(SolutionException.class)
        .hasMessageContainingAll(ada, SandboxPolicy.OPTION);

    SandboxPolicy waived = new SandboxPolicy(root, /* isWaived= */ true);
    waived.requireTrusted(ada, null, "a live run");
    assertThat(waived.place(ada, null)).isSameAs(Placement.THIS_JVM);
    assertThat(waived.trust(ada, null)).isEqualTo(SandboxPolicy.Trust.WAIVED);
    assertThat(waived.trust("skeleton", null)).isEqualTo(SandboxPolicy.Trust.OWN);
  }
}
