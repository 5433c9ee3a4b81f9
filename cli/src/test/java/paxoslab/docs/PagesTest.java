package paxoslab.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Part;

/** What the pages show can be done. */
@Tag("slow")
class PagesTest {
  static final Path ROOT = ProjectRoot.ofProcess();

  private static final String COMMAND = "(\\./lab|mvn)( .*)?";
  private static final Commands COMMANDS = new Commands(ROOT);

  /** All pages at the top and in docs. */
  static Stream<String> pages() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(Stream.concat(top, docs), Stream.of(ROOT.resolve("tests/README.md")))
          .map(file -> ROOT.relativize(file).toString().replace('\\', '/'))
          .filter(name -> name.endsWith(".md"))
          .sorted()
          .toList()
          .stream();
    }
  }

  /** The same with the handouts and galleries of labs. */
  static Stream<String> linking() throws IOException {
    Stream<String> labs =
        Labs.names(ROOT).stream()
            .flatMap(lab ->
                Stream.of("labs/" + lab + "/handout.md", "labs/" + lab + "/gallery/README.md"))
            .filter(name -> Files.exists(ROOT.resolve(name)));
    return Stream.concat(pages(), labs);
  }

  /** The pages that are read from the beginning. */
  static Stream<String> guides() {
    return Stream.of("README.md", "handout.md", "CONTRIBUTING.md", "docs/architecture.md");
  }

  private static Markdown page(String name) {
    return Markdown.read(ROOT.resolve(name));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyCommandExists(String name) {
    Markdown page = page(name);
    for (Markdown.Block block : page.blocks()) {
      commands(block)
          .forEach(l -> assertThat(COMMANDS.problem(l)).as(block.place() + ": " + l).isEmpty());
    }
    for (String span : page.spans()) {
      if (span.matches(COMMAND)) {
        assertThat(COMMANDS.problemOfMention(span)).as(name + ": " + span).isEmpty();
      }
    }
  }

  /** A script with a shebang says which shell it is for; all other commands are for any. */
  @ParameterizedTest
  @MethodSource("linking")
  void everyCommandWorksInBashPowerShellAndCmd(String name) {
    Markdown page = page(name);
    Stream<String> typed =
        page.blocks().stream()
            .filter(block -> !block.text().startsWith("#!"))
            .flatMap(
                block -> block.language().equals("sh") ? block.text().lines() : commands(block));
    Stream<String> mentioned = page.spans().stream().filter(span -> span.matches(COMMAND));

    assertThat(Stream.concat(typed, mentioned).filter(line -> !line.startsWith("#")))
        .allSatisfy(line -> assertThat(Portability.problem(line)).as(line).isEmpty());
  }

  @Test
  void commandForOneShellOnlyIsNoticed() {
    List<String> wrong =
        List.of(
            "mvn test -Dlab.seed=3",
            "mvn test '-Dtest=A'",
            "mvn test # all tests",
            "./lab test # rule -> line",
            "./lab update ~/lab.zip",
            "./lab test \\",
            "LAB_CPU=any ./lab test",
            "./lab test --solution \"$HOME\"");
    assertThat(wrong).allSatisfy(line -> assertThat(Portability.problem(line)).isPresent());
  }

  /**
   * All lines of a shell's block. Of one that says no language those that begin as commands do, up
   * to the words that explain them.
   */
  private static Stream<String> commands(Markdown.Block block) {
    return switch (block.language()) {
      case "sh" -> block.text().replace("\\\n", " ").lines();
      case "" ->
          block
              .text()
              .lines()
              .map(line -> line.replaceFirst("^\\$ ", "").replaceFirst("  .*", ""))
              .filter(line -> line.matches(COMMAND));
      default -> Stream.of();
    };
  }

  @ParameterizedTest
  @MethodSource("pages")
  void allJavaCompiles(String name) {
    for (Markdown.Block block : page(name).blocks("java")) {
      assertThat(Snippets.problem(block.text())).as(block.place()).isEmpty();
    }
  }

  /** What is in a language that no test knows is read by none. */
  @ParameterizedTest
  @MethodSource("guides")
  void everyBlockIsInAKnownLanguage(String name) {
    Set<String> languages = Set.of("", "java", "sh", "json", "xml", "text", "mermaid");
    for (Markdown.Block block : page(name).blocks()) {
      assertThat(languages).as(block.place()).contains(block.language());
    }
  }

  @ParameterizedTest
  @MethodSource("linking")
  void everyLinkLeadsSomewhere(String name) {
    // The first pages of what is handed out lie at the top there.
    boolean first = name.startsWith("docs/templates/");
    Path folder = first ? ROOT : ROOT.resolve(name).getParent();
    for (String link : page(name).links()) {
      assertThat(folder.resolve(link)).as(name).exists();
      assertThat(link).as("%s should link to a gallery's section", name).doesNotEndWith(".jsonl");
    }
  }

  @ParameterizedTest
  @MethodSource("linking")
  void everyLinkToASectionFindsItsHeading(String name) {
    Path file = ROOT.resolve(name);
    Path folder = name.startsWith("docs/templates/") ? ROOT : file.getParent();
    for (String link : page(name).sectionLinks()) {
      String[] parts = link.split("#");
      Markdown target = Markdown.read(parts[0].isEmpty() ? file : folder.resolve(parts[0]));
      assertThat(target.anchors()).as(name + ": " + link).contains(parts[1]);
    }
  }

  static Stream<String> citingTheHandout() throws IOException {
    return pages().filter(name -> name.equals("handout.md") || name.startsWith("docs/student/"));
  }

  @ParameterizedTest
  @MethodSource("citingTheHandout")
  void everySectionNumberIsALink(String name) throws IOException {
    String outsideLinks =
        Files.readString(ROOT.resolve(name)).replaceAll("(?s)```.*?```|\\[[^]]*]\\([^)]*\\)", "");
    assertThat(outsideLinks).doesNotContainPattern("(§|[Ss]ections? )\\d(?! of Leslie Lamport)");
  }

  @Test
  void theTableOfSourcesLinksEachPaxosTestUnderItsLetter() throws IOException {
    List<String> rows = Files.readAllLines(ROOT.resolve("tests/README.md"));
    for (Part part : Part.values()) {
      for (LessonMethod test : part.lessons()) {
        String file = test.method().getDeclaringClass().getName().replace('.', '/') + ".java";
        assertThat(rows)
            .as(test.id())
            .anyMatch(row -> row.startsWith("| " + test.id().charAt(0)) && row.contains(file));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "shards"})
  void invariantsCiteHeadingsOfTheirHandout(String name) throws IOException {
    InstalledLab lab = Labs.find(name, ROOT);
    List<String> lines = Files.readAllLines(lab.folder().resolve("handout.md"));
    assertThat(lab.taughtLaws())
        .isNotEmpty()
        .allSatisfy(law ->
            assertThat(lines)
                .as(law.id())
                .contains(law.source().replaceFirst("^handout, \"(.*)\".*", "## $1")));
  }

  @Test
  void settingsInTheHandoutAreJson() {
    for (Markdown.Block block : page("handout.md").blocks("json")) {
      assertDoesNotThrow(() -> JsonParser.parseString(block.text()), block.place());
    }
  }

  @Test
  void commandThatDoesNotExistIsNoticed() {
    List<String> wrong =
        List.of(
            "./lab tset",
            "./lab test --onyl A01",
            "./lab test --seeds many",
            "./lab replay",
            "./lab view x.jsonl --to y.png",
            "./lab export x.jsonl",
            "LAB_NO=1 ./lab test",
            "./lab tset > x",
            "mvn tets",
            "mvn test -Dlab.seds=3",
            "mvn test -Pstudents",
            "mvn test -pl test",
            "make");
    assertThat(wrong).allSatisfy(line -> assertThat(COMMANDS.problem(line)).isPresent());
  }

  @Test
  void commandThatExistsPasses() {
    List<String> right =
        List.of(
            "",
            "# a comment",
            "./lab test --only A01,B --seeds 100   # and why",
            "LAB_JAVA_ARGS=\"-ea -Dx=y\" ./lab replay target/lab/B03-4.jsonl",
            "./lab view target/lab/B03-4.jsonl --at 11 --present",
            "LAB_SECRET_SEED=\"$(cat secret.txt)\" ./lab grade \"in/$N\" --out r > \"log$N\"",
            "./lab export x.jsonl --to y.png",
            "mvn -o -q test -Dlab.trace=target/lab/B03-4.jsonl",
            "mvn test -pl tests -am -Pci -Dtest=PagesTest");
    assertThat(right).allSatisfy(line -> assertThat(COMMANDS.problem(line)).isEmpty());
  }

  @Test
  void javaThatDoesNotCompileIsNoticed() {
    assertThat(Snippets.problem("env.await(peers)")).isPresent();
    assertThat(Snippets.problem("env.slep(Duration.ZERO);")).isPresent();
    assertThat(Snippets.problem("env.sleep(Duration.ZERO);")).isEmpty();
    assertThat(Snippets.problem("int half() { return peers.size() / 2; }")).isEmpty();
  }
}
