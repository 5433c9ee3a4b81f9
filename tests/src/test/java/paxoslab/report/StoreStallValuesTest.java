package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.RunOptions;
import paxoslab.store.Part;
import paxoslab.trace.SeenValues;
import paxoslab.trace.SeenValues.Reading;

/** A stall of a store on the student's own Paxos shows the values of the layer that it is about. */
@Tag("ci")
class StoreStallValuesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @TempDir private Path sources;

  @BeforeEach
  void copyBuggyStore() throws IOException {
    FileUtils.copyDirectory(
        ROOT.resolve("tests/src/test/buggy/b-table-keeps-first-operation").toFile(),
        sources.toFile());
    Files.copy(
        ROOT.resolve("tests/src/test/peers/callbacks/PaxosPeer.java"),
        sources.resolve("PaxosPeer.java"));
  }

  private void edit(String file, String text, String replacement) throws IOException {
    String source = Files.readString(sources.resolve(file));
    assertThat(source).contains(text);
    Files.writeString(sources.resolve(file), source.replace(text, replacement));
  }

  private SeenValues valuesIn(String testId) {
    List<LessonMethod> tests = LessonMethod.named(testId, Part.B.lessons());
    Grader grader =
        new Grader(Part.B.solution(sources.toString(), ROOT), new RunOptions(1, null, false));
    return grader
        .grade(tests, GradingListener.SILENT)
        .mistakes()
        .getFirst()
        .finding()
        .facts()
        .seen();
  }

  private static Reading keyReading(SeenValues values) {
    return values.readings().stream().filter(Reading::isKey).findFirst().orElseThrow();
  }

  @Test
  void handlerThatGaveUpShowsTheExitThatItNeverTook() {
    SeenValues values = valuesIn("K01");

    assertThat(values.readings()).allMatch(seen -> seen.line().toString().startsWith("KvServer"));
    assertThat(keyReading(values).text()).contains("last.opId() = 1", "op.opId() = 2");
  }

  @Test
  void serverThatLeavesAHoleShowsItsOwnLoop() throws IOException {
    edit("KvServer.java", "table.putIfAbsent", "table.put");
    edit("KvServer.java", "start(next, Op.noop())", "start(paxos.max(), Op.noop())");

    SeenValues values = valuesIn("O01");

    assertThat(values.readings()).allMatch(seen -> seen.line().toString().startsWith("KvServer"));
    assertThat(keyReading(values).text()).contains("PENDING");
  }

  @Test
  void paxosThatNeverForgetsShowsItsOwnLines() throws IOException {
    edit("KvServer.java", "table.putIfAbsent", "table.put");
    edit("PaxosPeer.java", "doneOf.size() == peers.size()", "doneOf.size() > peers.size()");

    assertThat(keyReading(valuesIn("O01")).line()).asString().startsWith("PaxosPeer");
  }
}
