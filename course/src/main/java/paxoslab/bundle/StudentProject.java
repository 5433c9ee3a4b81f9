package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.util.Resources;

/**
 * Generates the Maven and editor configuration of the student's folder: one module, whose
 * dependencies are the jars in {@code lib}. Versions and options match the staff's build.
 */
final class StudentProject {
  static final String POM = "pom.xml";

  private static final String NAME = "paxos-lab";
  private static final Pattern VERSION =
      Pattern.compile("<artifactId>" + NAME + "</artifactId>\\s*<version>([\\w.-]+)</version>");
  private static final Pattern JVM_ARGUMENTS =
      Pattern.compile("<lab\\.jvmArguments>([^<]*)</lab\\.jvmArguments>");
  private static final Pattern JUNIT_VERSION = Pattern.compile("<junit\\.version>([^<]+)<");
  private static final Pattern PLACEHOLDER = Pattern.compile("@([\\w-]+)@");
  private static final Pattern JAR = Pattern.compile("(.+?)-(\\d[\\w.]*)\\.jar");

  /**
   * The project's own jars. Maven warns about their system scope, but with any other scope it would
   * cache a copy, and keep using it after an update. So {@link #LOG_LEVELS} hides the warning.
   */
  private static final List<String> OWN_JARS = List.of("lab-api", "lab-harness");

  private static final String OWN_DEPENDENCY =
      """
          <dependency>
            <groupId>paxoslab</groupId>
            <artifactId>%s</artifactId>
            <version>%s</version>
            <scope>system</scope>
            <systemPath>%s</systemPath>
          </dependency>
      """;

  /**
   * Log levels for the files in {@code .mvn}. Surefire would list every failed test and print a
   * second total before the report.
   */
  private static final Map<String, String> LOG_LEVELS =
      Map.of(
          ".mvn/maven.config",
          logLevelOptions("org.apache.maven.graph.DefaultGraphBuilder=error"),
          ".mvn/jvm.config",
          logLevelOptions(
              "org.apache.maven.project.collector.DefaultProjectsSelector=error",
              "org.apache.maven.plugin.surefire=off",
              "org.apache.maven.plugins.resources=warn",
              "org.apache.maven.shared.filtering=warn",
              "org.codehaus.mojo.exec=error",
              "org.codehaus.mojo.buildhelper=warn"));

  /** IntelliJ IDEA omits system-scoped jars when it starts a program, unless this option is set. */
  private static final String INTELLIJ_OPTION =
      "\n    <option name=\"INCLUDE_PROVIDED_SCOPE\" value=\"true\" />";

  /**
   * Eclipse omits system-scoped jars too, unless the launch file names them. Eclipse and VS Code
   * rewrite launch files on import, so this text already has their layout: sorted by key, and
   * indented by four. {@code $0} stands for the line around which it is inserted.
   */
  private static final String ECLIPSE_CLASSPATH =
      """
          <listAttribute key="org.eclipse.jdt.launching.CLASSPATH">
              <listEntry value="&lt;?xml version=&quot;1.0&quot; encoding=&quot;UTF-8&quot;?&gt;&#10;&lt;runtimeClasspathEntry containerPath=&quot;org.eclipse.jdt.launching.JRE_CONTAINER&quot; javaProject=&quot;paxos-lab&quot; path=&quot;1&quot; type=&quot;4&quot;/&gt;&#10;"/>
              <listEntry value="&lt;?xml version=&quot;1.0&quot; encoding=&quot;UTF-8&quot;?&gt;&#10;&lt;runtimeClasspathEntry internalArchive=&quot;/paxos-lab/%s&quot; path=&quot;3&quot; type=&quot;2&quot;/&gt;&#10;"/>
          </listAttribute>
      $0    <booleanAttribute key="org.eclipse.jdt.launching.DEFAULT_CLASSPATH" value="false"/>
      """;

  private final String staffPom;
  private final LabJars jars;
  private final Optional<String> labTestsJar;
  private final ExcludedLabFiles untaught;

  StudentProject(
      byte[] staffPom, LabJars jars, Optional<String> labTestsJar, ExcludedLabFiles untaught) {
    this.labTestsJar = labTestsJar;
    this.staffPom = new String(staffPom, StandardCharsets.UTF_8);
    this.jars = jars;
    this.untaught = untaught;
  }

  /** Sets each level for Maven 4 and for Maven 3. Maven 4 warns if it finds only the old name. */
  private static String logLevelOptions(String... levels) {
    return Stream.of(levels)
        .map("-Dmaven.logger.log.%s\n-Dorg.slf4j.simpleLogger.log.%1$s\n"::formatted)
        .collect(Collectors.joining());
  }

  /** The project's version, such as {@code 0.1.0}; empty if its pom has none. */
  static Optional<String> version(byte[] pom) {
    return firstGroup(VERSION, new String(pom, StandardCharsets.UTF_8));
  }

  private static Optional<String> firstGroup(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
  }

  /** Converts a file of the staff's tree to the student's version. */
  byte[] adapt(String path, byte[] content) throws IOException {
    String text = new String(content, StandardCharsets.UTF_8);
    String adapted;
    if (path.equals(POM)) {
      adapted = fillTemplate(Resources.text(StudentProject.class, "student/pom.xml"));
    } else if (path.equals(Changelog.NAME)) {
      adapted = Changelog.forStudents(FileTexts.decode(content));
    } else if (path.equals("tests/README.md")) {
      adapted = FileTexts.decode(content).replace("](src/main/java/", "](java/");
    } else if (TestSources.isOriginal(path)) {
      return TestSources.withoutExcludedTests(content, untaught);
    } else if (LOG_LEVELS.containsKey(path)) {
      // The student's project is a single module, so a parallel build is useless.
      adapted = text.replace("-T2\n", "").stripTrailing() + "\n" + LOG_LEVELS.get(path);
    } else if (path.endsWith(".launch")) {
      adapted =
          text.replace("${project_loc:cli}/..", "${project_loc:" + NAME + "}")
              .replace("value=\"cli\"", "value=\"" + NAME + "\"")
              .replaceFirst(
                  ".*\\.CLASSPATH_PROVIDER.*\\n", ECLIPSE_CLASSPATH.formatted(harnessJar()));
    } else if (path.startsWith(".idea/")) {
      String module = "<module name=\"" + NAME + "\" />";
      boolean launchesProgram = text.contains("type=\"Application\"");
      adapted =
          text.replace(
              "<module name=\"cli\" />", module + (launchesProgram ? INTELLIJ_OPTION : ""));
    } else if (path.equals(".vscode/launch.json")) {
      String jar = "\"classPaths\": [\"${workspaceFolder}/" + harnessJar() + "\"]";
      adapted =
          text.replace("\"cli\"", "\"" + NAME + "\"")
              .replace("\"mainClass\"", jar + ",\n      \"mainClass\"");
    } else {
      return content;
    }
    return adapted.getBytes(StandardCharsets.UTF_8);
  }

  private String harnessJar() {
    return jars.find("lab-harness-\\d[\\w.]*\\.jar").orElse("lib");
  }

  /**
   * Replaces the placeholders in the pom's template. An unknown name stands for the version of that
   * plugin or library in the staff's pom.
   */
  private String fillTemplate(String template) throws IOException {
    Map<String, Function<String, Optional<String>>> resolvers =
        Map.of(
            "version", _ -> firstGroup(VERSION, staffPom),
            "junit", _ -> firstGroup(JUNIT_VERSION, staffPom),
            "jvmArguments", _ -> firstGroup(JVM_ARGUMENTS, staffPom),
            "jars", _ -> Optional.of(LabJars.LIB + jars.folder()),
            "dependencies", _ -> Optional.of(dependencies()));
    StringBuilder filled = new StringBuilder();
    Matcher placeholder = PLACEHOLDER.matcher(template);
    while (placeholder.find()) {
      String name = placeholder.group(1);
      String value =
          resolvers
              .getOrDefault(name, this::pluginVersion)
              .apply(name)
              .orElseThrow(() -> new IOException("pom.xml has no " + name + "; put it back"));
      placeholder.appendReplacement(filled, Matcher.quoteReplacement(value));
    }
    return placeholder.appendTail(filled).toString();
  }

  private Optional<String> pluginVersion(String name) {
    String version = "<artifactId>" + name + "</artifactId>\\s*<version>([^<]+)</version>";
    return firstGroup(Pattern.compile(version), staffPom);
  }

  private String dependencies() {
    StringBuilder xml = new StringBuilder();
    for (String path : jars.files().keySet()) {
      String file = path.substring(path.lastIndexOf('/') + 1);
      Matcher jar = JAR.matcher(file);
      if (jar.matches() && OWN_JARS.contains(jar.group(1))) {
        xml.append(OWN_DEPENDENCY.formatted(jar.group(1), jar.group(2), "${lab.jars}/" + file));
      }
    }
    labTestsJar.ifPresent(path ->
        xml.append(
            OWN_DEPENDENCY.formatted(
                "lab-tests", "${project.version}", "${project.basedir}/" + path)));
    return xml.toString();
  }
}
