package paxoslab.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.TreeUpdate.Fate;
import paxoslab.bundle.source.LibrarySources;
import paxoslab.config.ProjectRoot;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Part;

class TestSourcesTest {
  private static final String ORIGINAL = "tests/src/main/java/paxoslab/graded/ALessons.java";
  private static final String COPY = "tests/java/paxoslab/graded/ALessons.java";

  @TempDir private Path folder;

  @Test
  void leavingOutATestRemovesItsBodyAndMovesNoLine() throws IOException {
    for (LessonMethod test : Part.all()) {
      String path =
          TestSources.pathOf(test.method().getDeclaringClass())
              .replace("tests/", "tests/src/main/");
      byte[] source = Files.readAllBytes(ProjectRoot.ofProcess().resolve(path));
      assertThat(StudentTree.holds(path)).as(path).isTrue();
      assertThat(TestSources.withoutExcludedTests(source, ExcludedLabFiles.NOTHING))
          .isEqualTo(source);

      byte[] fitted =
          TestSources.withoutExcludedTests(
              source, ExcludedLabFiles.NOTHING.withTests(List.of(test.id())));

      assertThat(new String(fitted, UTF_8))
          .hasLineCount((int) new String(source, UTF_8).lines().count())
          .doesNotContain('"' + test.title() + '"')
          .containsOnlyOnce("throw new AssertionError(\"your course")
          .containsPattern(test.method().getName() + "\\([^;]*?\\) \\{\\s+throw .*;\\s+}");
    }
  }

  @Test
  void studentsHaveTheSourceOfEveryClassThatAGradedTestUses() throws IOException {
    Path root = ProjectRoot.ofProcess();
    Map<String, byte[]> library = new TreeMap<>(JarKind.HARNESS.sources(root));
    library.putAll(JarKind.API.sources(root));
    Set<String> readable = new TreeSet<>(LibrarySources.select(library).keySet());
    List<String> tests =
        library.keySet().stream()
            .filter(path -> StudentTree.holds("tests/src/main/java/" + path))
            .toList();
    tests.forEach(path -> readable.add(LibrarySources.FOLDER + path));

    for (String path : tests) {
      String classFile = "/" + path.replace(".java", ".class");
      try (InputStream in = Part.class.getResourceAsStream(classFile)) {
        String constants = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(Pattern.compile("paxoslab(/[a-z]+)+/[A-Z]\\w*").matcher(constants).results())
            .as(path)
            .extracting(type -> LibrarySources.FOLDER + type.group() + ".java")
            .isSubsetOf(readable);
      }
    }
  }

  @Test
  void theScriptedPeersAreOnlyOutlined() throws IOException {
    Map<String, byte[]> sources = JarKind.HARNESS.sources(ProjectRoot.ofProcess());

    LibrarySources.withholdSolutions(sources);

    assertThat(new String(sources.get("paxoslab/graded/HonestPeers.java"), UTF_8))
        .containsSubsequence("Scripted peers", "class HonestPeers {", "playRareOrders();", "}")
        .doesNotContain("PrepareReply", "private ");
  }

  private Path unpackedBundle(String name) throws IOException {
    StaffTree staff = StaffTree.in(folder.resolve("staff"));
    staff.put(ORIGINAL, "class ALessons {}\n");
    for (var file : staff.bundled(Map.of(), ExcludedLabFiles.NOTHING).entrySet()) {
      ZipFile.write(folder.resolve(name).resolve(file.getKey()), file.getValue(), true);
    }
    return folder.resolve(name);
  }

  @Test
  void updateFromTheSameBundleRestoresOnlyEditedTests() throws IOException {
    Path tree = unpackedBundle("mine");
    Files.writeString(tree.resolve(COPY), "class ALessons {}\r\n");
    assertThat(TestSources.edited(tree)).isEmpty();
    Files.writeString(tree.resolve(COPY), "edited");
    Files.writeString(tree.resolve("pom.xml"), "edited");
    assertThat(TestSources.edited(tree)).containsExactly(COPY);

    TreeUpdate update = TreeUpdate.planUpdate(Optional.of(unpackedBundle("again")), tree);
    update.apply();

    assertThat(update.paths(Fate.EDIT_REPLACED)).containsExactly(COPY);
    assertThat(TestSources.edited(tree)).isEmpty();
    assertThat(tree.resolve("pom.xml")).hasContent("edited");
  }

  @Test
  void studentsJUnitTestsAreCopiedFromAnOlderTree() throws IOException {
    Path old = unpackedBundle("old");
    ZipFile.write(old.resolve("src/test/java/MyTest.java"), new byte[] {1}, false);

    assertThat(TreeUpdate.planCopyFrom(old, unpackedBundle("new")).paths(Fate.ADDED))
        .containsExactly("src/test/java/MyTest.java");
  }
}
