package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import paxoslab.config.ProjectRoot;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;

/** A way to wait by waking every 10 ms. It can replace the sleeps of any solution's servers. */
enum PollingStyle {
  /** One endless loop compares all of its server's deadlines with the clock. */
  LOOP_COMPARES_DEADLINES,
  /** One endless loop counts ticks, and nothing reads the clock. */
  LOOP_COUNTS_TICKS,
  /** Each waiting task compares its own deadline with the clock. */
  EACH_TASK_POLLS;

  private static final Path POLLING_ENV =
      ProjectRoot.ofProcess().resolve("tests/src/test/polling/PollingEnv.java");
  private static final Pattern CONSTRUCTOR =
      Pattern.compile("( \\w+(?:Peer|Server)\\([^)]*Env) env([^)]*\\) \\{)(?!\\s*this\\()");

  Solution compile(Sources sources) throws IOException {
    Map<String, String> files = applyTo(sources.files(), sources.packageName());
    return SolutionCompiler.compile(sources.with(name(), files));
  }

  /** The source files by name, with constructors that wrap their {@code Env}. */
  Map<String, String> applyTo(Map<String, String> files, String packageName) throws IOException {
    String wrapping = "$1 plain$2 Env env = new PollingEnv(plain, PollingEnv.Mode." + this + ");";
    Map<String, String> edited = new TreeMap<>(files);
    edited.replaceAll((_, text) -> CONSTRUCTOR.matcher(text).replaceAll(wrapping));
    assertThat(edited).isNotEqualTo(files);
    edited.put(
        POLLING_ENV.getFileName().toString(),
        Files.readString(POLLING_ENV).replace(SolutionCompiler.STUDENT_PACKAGE, packageName));
    return edited;
  }
}
