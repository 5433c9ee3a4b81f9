package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import paxoslab.config.ProjectRoot;

/** What Maven and editors find in a student's folder, made of this project's own files. */
class StudentProjectTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final String HARNESS = "lib/lab-1/lab-harness-0.1.0.jar";

  private static StudentProject project() throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (String jar :
        List.of("lab-api-0.1.0", "lab-harness-0.1.0", "junit-jupiter-5.14.4", "gson-2.15.0")) {
      files.put("lib/lab-1/" + jar + ".jar", new byte[0]);
    }
    return new StudentProject(
        Files.readAllBytes(ROOT.resolve("pom.xml")),
        new LabJars("lab-1", files, new TreeMap<>()),
        Optional.empty(),
        ExcludedLabFiles.NOTHING);
  }

  private static String fitted(String path) throws IOException {
    byte[] content = project().adapt(path, Files.readAllBytes(ROOT.resolve(path)));
    return new String(content, StandardCharsets.UTF_8);
  }

  private static Document xml(String path) throws Exception {
    byte[] content = fitted(path).getBytes(StandardCharsets.UTF_8);
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(content));
  }

  @Test
  void pomNamesTheJarsThatStudentsAndJUnitNeed() throws Exception {
    NodeList paths = xml("pom.xml").getElementsByTagName("systemPath");

    assertThat(paths.getLength()).isEqualTo(2);
    assertThat(paths.item(0).getTextContent()).isEqualTo("${lab.jars}/lab-api-0.1.0.jar");
    assertThat(fitted("pom.xml"))
        .contains("<lab.jars>${project.basedir}/lib/lab-1</lab.jars>")
        .contains("<artifactId>junit-jupiter</artifactId>", "<junit.version>6.")
        .contains("<version>3.7.0</version>")
        .contains("--add-opens java.base/java.util=ALL-UNNAMED")
        .doesNotContainPattern("@[\\w-]+@");
  }

  @Test
  void mavenWarningAboutSystemScopeIsSuppressed() throws IOException {
    assertThat(fitted(".mvn/maven.config")).startsWith("-ntp\n-D").contains("DefaultGraphBuilder");
    assertThat(fitted(".mvn/jvm.config")).contains("\n-Dmaven.logger.log.");
  }

  @ParameterizedTest
  @ValueSource(strings = {".mvn/maven.config", ".mvn/jvm.config"})
  void maven4FindsEachLogLevelUnderItsOwnName(String file) throws IOException {
    List<String> lines = fitted(file).lines().toList();

    assertThat(lines.stream().map(line -> line.replace("org.slf4j.simpleLogger", "maven.logger")))
        .isSubsetOf(lines);
  }

  /** Otherwise, importing the project would rewrite the files. */
  @ParameterizedTest
  @ValueSource(strings = {"all-lessons", "one-lesson", "replay-a-trace"})
  void launchFilesHaveTheLayoutThatEclipseSaves(String name) throws IOException {
    String path = "lab-skeleton/eclipse/Lab-" + name + ".launch";
    for (String text : List.of(fitted(path), Files.readString(ROOT.resolve(path)))) {
      assertThat(text).contains("CLASSPATH_PROVIDER", "SOURCE_PATH_PROVIDER");
      assertThat(text.lines().filter(line -> line.contains(" key=")).toList())
          .allMatch(line -> line.startsWith("    <"))
          .map(line -> line.split("\"", -1)[1])
          .isSorted();
    }
  }

  @Test
  void editorsStartTheLabFromItsJars() throws Exception {
    String idea = fitted(".idea/runConfigurations/One_stage.xml");
    assertThat(idea).contains("<module name=\"paxos-lab\" />", "INCLUDE_PROVIDED_SCOPE");
    assertThat(fitted(".vscode/launch.json"))
        .contains("\"projectName\": \"paxos-lab\"", "${workspaceFolder}/" + HARNESS)
        .doesNotContain("\"cli\"");

    Document eclipse = xml("lab-skeleton/eclipse/Lab-all-lessons.launch");
    NodeList entries = eclipse.getElementsByTagName("listEntry");
    Element last = (Element) entries.item(entries.getLength() - 1);
    assertThat(last.getAttribute("value")).contains("internalArchive=\"/paxos-lab/" + HARNESS);
    assertThat(fitted("lab-skeleton/eclipse/Lab-all-lessons.launch"))
        .doesNotContain("\"cli\"", ":cli");
  }
}
