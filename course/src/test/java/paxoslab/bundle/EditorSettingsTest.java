package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import paxoslab.config.ProjectRoot;

/** The run configurations of editors name what exists, and give Java the options of the build. */
class EditorSettingsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  /** One configuration: what an editor would start. */
  private record Launch(String mainClass, String module, String options) {}

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }

  /** The options that verdicts depend on: the stack, the agent, and the opened packages. */
  private static List<String> needed(String options) {
    return Pattern.compile(
            "(-Xss\\w+|-XX:MaxJavaStack\\S+|-XX:\\+EnableDynamicAgentLoading|java\\.base/\\S+?=ALL-UNNAMED)")
        .matcher(options)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private static List<String> neededByTheBuild() throws IOException {
    Pattern property = Pattern.compile("<lab.jvmArguments>(.*)</lab.jvmArguments>");
    MatchResult first = property.matcher(read("pom.xml")).results().findFirst().orElseThrow();
    assertThat(needed(first.group(1))).isNotEmpty();
    return needed(first.group(1));
  }

  private static void assertStarts(String name, Launch launch) throws IOException {
    String source = "/src/main/java/" + launch.mainClass.replace('.', '/') + ".java";
    assertThat(List.of("cli", "tests"))
        .as(name)
        .anyMatch(module -> Files.exists(ROOT.resolve(module + source)));
    assertThat(launch.module).as(name).isEqualTo("cli");
    assertThat(needed(launch.options)).as(name).isEqualTo(neededByTheBuild());
  }

  @Test
  void vsCodeStartsTheCommandLineOrAttachesToIt() throws IOException {
    JsonObject file = JsonParser.parseString(read(".vscode/launch.json")).getAsJsonObject();
    JsonArray launches = file.getAsJsonArray("configurations");
    assertThat(launches).hasSizeGreaterThan(2);
    List<String> attachedTo = new ArrayList<>();
    for (JsonElement element : launches) {
      JsonObject launch = element.getAsJsonObject();
      if (launch.get("request").getAsString().equals("attach")) {
        attachedTo.add(launch.get("hostName").getAsString() + ":" + launch.get("port"));
        continue;
      }
      assertStarts(
          launch.get("name").getAsString(),
          new Launch(
              launch.get("mainClass").getAsString(),
              launch.get("projectName").getAsString(),
              String.join(" ", words(launch.getAsJsonArray("vmArgs")))));
      assertThat(launch.get("cwd").getAsString()).isEqualTo("${workspaceFolder}");
    }
    assertThat(attachedTo).containsExactly("127.0.0.1:5005");
  }

  @Test
  void vsCodeGivesTheStudentsOwnTestsTheOptionsOfTheBuild() throws IOException {
    JsonObject settings = JsonParser.parseString(read(".vscode/settings.json")).getAsJsonObject();
    JsonArray options = settings.getAsJsonObject("java.test.config").getAsJsonArray("vmArgs");
    assertThat(needed(String.join(" ", words(options)))).isEqualTo(neededByTheBuild());
  }

  private static List<String> words(JsonArray array) {
    List<String> words = new ArrayList<>();
    array.forEach(word -> words.add(word.getAsString()));
    return words;
  }

  @Test
  void intelliJStartsTheCommandLineOrALesson() throws Exception {
    List<Path> files = files(".idea/runConfigurations", ".xml");
    assertThat(files).hasSizeGreaterThan(4);
    for (Path file : files) {
      Map<String, String> options = attributes(file, "option", "name");
      assertThat(options).containsEntry("WORKING_DIRECTORY", "$PROJECT_DIR$");
      if (file.getFileName().toString().startsWith("_template")) {
        assertThat(needed(options.get("VM_PARAMETERS"))).isEqualTo(neededByTheBuild());
      } else {
        Element module = (Element) elements(file, "module").item(0);
        assertStarts(
            file.toString(),
            new Launch(
                options.get("MAIN_CLASS_NAME"),
                module.getAttribute("name"),
                options.get("VM_PARAMETERS")));
      }
    }
  }

  @Test
  void eclipseStartsTheCommandLine() throws Exception {
    List<Path> files = files("lab-skeleton/eclipse", ".launch");
    assertThat(files).hasSizeGreaterThan(2);
    for (Path file : files) {
      Map<String, String> options = attributes(file, "stringAttribute", "key");
      String prefix = "org.eclipse.jdt.launching.";
      assertStarts(
          file.toString(),
          new Launch(
              options.get(prefix + "MAIN_TYPE"),
              options.get(prefix + "PROJECT_ATTR"),
              options.get(prefix + "VM_ARGUMENTS")));
      assertThat(options).containsEntry(prefix + "WORKING_DIRECTORY", "${project_loc:cli}/..");
    }
  }

  private static List<Path> files(String directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(ROOT.resolve(directory))) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private static NodeList elements(Path file, String tag) throws Exception {
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(file.toFile())
        .getElementsByTagName(tag);
  }

  private static Map<String, String> attributes(Path file, String tag, String key)
      throws Exception {
    Map<String, String> values = new LinkedHashMap<>();
    NodeList elements = elements(file, tag);
    for (int i = 0; i < elements.getLength(); i++) {
      Element element = (Element) elements.item(i);
      values.put(element.getAttribute(key), element.getAttribute("value"));
    }
    return values;
  }
}
