package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.host.GoodPeer;
import paxoslab.lab.Labs;

@Tag("slow")
class SeveralLabsTest {
  @Test
  void testsOfTwoLabsShareOneReportThatNamesTheirSources(@TempDir Path root) throws IOException {
    Path project = ProjectRoot.ofProcess();
    try (Stream<Path> files = Files.walk(project.resolve("labs/counter"))) {
      Files.createDirectory(root.resolve("labs"));
      for (Path file : files.toList()) {
        Files.copy(file, root.resolve(project.relativize(file)));
      }
    }
    Lab lab = new Lab(root);
    Map<String, String> sources =
        Labs.find("counter", root).referenceInStudentPackage(root).files();
    sources =
        new HashMap<>(
            FaultFile.read(root.resolve("labs/counter/faults/client-asks-once.fault"))
                .apply(sources));
    sources.put("PaxosPeer.java", GoodPeer.source());
    String solution = lab.solution("ada", sources).toString();

    assertThat(lab.run("test", "--only", "Z03,A01", "--seed", "1", "--solution", solution)).isOne();
    assertThat(lab.out()).contains("1 of 2");
    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).contains("Z03", "labs/counter/CounterLessons.java:");

    // An error in one lab doesn't stop the other.
    sources.merge("CounterClient.java", "class {", String::concat);
    solution = lab.solution("broken", sources).toString();
    assertThat(lab.run("test", "--only", "Z03,A01", "--solution", solution)).isEqualTo(2);
    assertThat(lab.out()).containsPattern("ok +A01");
    assertThat(lab.err()).contains("Z03", "CounterClient.java:");
  }
}
