package paxoslab.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example in a package's documentation is code that compiles. */
class PackageExamplesTest {
  private static final Pattern EXAMPLE =
      Pattern.compile("<pre>\\{@code\\n(.*?)\\n \\* }</pre>", Pattern.DOTALL);

  /** What an example takes for granted. */
  private static final String GIVEN =
      """
      Path root;
      CarrierPool pool;
      Solution solution;
      Map<String, String> sources;
      RunOptions options;
      HostFactory hosts;
      LocalHost host;
      paxoslab.host.node.StudentObjects studentObjects;
      World world;
      Trace trace;
      Finding finding;
      Shrinker.Experiment experiment;
      RunResult failing;
      EventBudget budget;
      GradingListener listener;
      GradingSettings settings;
      ResultFolder results;
      CourseRubric rubric;
      List<Grade> grades;
      List<Operation> operations;
      BallotBook book;
      List<Finding> findings;
      Debugger debugger;
      NodeInput nodeInput;
      Header header;
      List<TraceEvent> events;
      RunIndex run;
      FailedRun failed;
      int instance;
      int client;
      StalledNodes nodes;
      List<List<WaitingTask>> tasksBefore;
      List<List<WaitingTask>> tasksNow;
      List<String> names;
      boolean decided;
      long now;
      String json;
      ReplayableTest test;
      LessonMethod lesson;
      ScriptPlayer player;
      WaitCondition condition;
      Supervisor supervisor;
      SwarmWorkload workload;
      SwarmRandom random;
      List<List<Integer>> groups;
      List<Integer> crashing;
      """;

  private record Source(String name, String code) {}

  @Test
  void examplesCompile(@TempDir Path classes) throws IOException {
    List<JavaFileObject> files = new ArrayList<>();
    // The visualizer's examples include commands.
    List<SourcePackage> packages =
        SourcePackage.all().stream()
            .filter(sourcePackage -> !sourcePackage.module().equals("visualizer"))
            .toList();
    for (SourcePackage sourcePackage : packages) {
      Matcher example = EXAMPLE.matcher(sourcePackage.info());
      if (example.find()) {
        files.add(file(source(sourcePackage.name(), example.group(1), packages)));
      }
    }
    assertThat(files).hasSizeGreaterThan(20);
    DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
    List<String> options = List.of("-proc:none", "-nowarn", "-d", classes.toString());
    ToolProvider.getSystemJavaCompiler().getTask(null, null, problems, options, null, files).call();
    assertThat(problems.getDiagnostics())
        .filteredOn(problem -> problem.getKind() == javax.tools.Diagnostic.Kind.ERROR)
        .isEmpty();
  }

  private static Source source(String name, String example, List<SourcePackage> packages) {
    String code = example.replaceAll("(?m)^ \\* ?", "");
    String imports =
        Stream.concat(packages.stream().map(SourcePackage::name), Stream.of("api"))
            .map("import paxoslab.%s.*;\n"::formatted)
            .collect(Collectors.joining());
    String body =
        code.startsWith("@") ? code : "void example() throws Exception {\n%s\n}".formatted(code);
    return new Source(
        name,
        """
        package paxoslab.%s;
        import static org.assertj.core.api.Assertions.assertThat;
        import java.nio.file.*;
        import java.time.*;
        import java.util.*;
        %s
        class Example {
          %s
          %s
        }
        """
            .formatted(name, imports, GIVEN, body));
  }

  private static JavaFileObject file(Source source) {
    URI uri = URI.create("string:///paxoslab/" + source.name() + "/Example.java");
    return new SimpleJavaFileObject(uri, JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return source.code();
      }
    };
  }
}
