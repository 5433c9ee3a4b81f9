package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;

/** The solution that a live cluster runs if the user names none. */
class LiveSessionTest {
  private static final String PEER =
      """
      package paxoslab.student;

      public final class PaxosPeer {
        public int max() {
          %s
        }

        public int min() {
          throw new UnsupportedOperationException("not implemented yet: min");
        }
      }
      """;

  private static final String UNTOUCHED =
      PEER.formatted("throw new UnsupportedOperationException(\"not implemented yet: max\");");

  private static final String PARTLY_WRITTEN = PEER.formatted("return -1;");

  @TempDir Path root;

  @Test
  void checkoutRunsTheReferenceWhileTheStubIsUntouched() throws IOException {
    addReference();
    assertThat(defaultSolutionWith(UNTOUCHED)).isEqualTo("reference");
  }

  @Test
  void checkoutRunsTheStubOnceOneMethodIsWritten() throws IOException {
    addReference();
    assertThat(defaultSolutionWith(PARTLY_WRITTEN)).isEqualTo("skeleton");
  }

  @Test
  void studentsTreeAlwaysRunsTheirCode() throws IOException {
    assertThat(defaultSolutionWith(UNTOUCHED)).isEqualTo("skeleton");
    assertThat(defaultSolutionWith(PARTLY_WRITTEN)).isEqualTo("skeleton");
  }

  private void addReference() throws IOException {
    Files.createDirectories(root.resolve("reference-solution/src/durable/java/paxoslab/reference"));
  }

  private String defaultSolutionWith(String peer) throws IOException {
    Path sources = Files.createDirectories(root.resolve(SolutionFinder.SKELETON_SOURCES));
    Files.writeString(sources.resolve("PaxosPeer.java"), peer);
    return LiveSession.defaultSolution(Assignment.of("A", root), root);
  }
}
