package paxoslab.child;

import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.api.Env;
import paxoslab.os.PathArguments;
import paxoslab.solution.CompileCache;

/** Builds the command line and environment of a child JVM, without the sandbox. */
final class ChildJvm {
  private ChildJvm() {}

  /** Runs {@link ChildMain}, with only the engine, the student API and ASM on its class path. */
  static List<String> command(ChildLimits limits) {
    return List.of(
        java().toString(),
        "-Xmx" + limits.heapMegabytes() + "m",
        // Most objects die young: a small young generation is collected often, and the same way
        // whatever the machine's size.
        "-Xms24m",
        "-Xmn16m",
        // A virtual thread has the default stack, which must hold the calls that the guard allows.
        "-Xss4m",
        "-XX:MaxDirectMemorySize=64m",
        "-XX:MaxMetaspaceSize=256m",
        "-XX:+UseSerialGC",
        // The JVM releases javac's memory immediately, not over four collections.
        "-XX:-ShrinkHeapInSteps",
        "-XX:TieredStopAtLevel=1",
        // A grading must fit into 100 threads, however many processors there are.
        "-XX:CICompilerCount=1",
        // A recursion inside the JDK would push the student's frames out of a stack trace.
        "-XX:MaxJavaStackTraceDepth=0",
        "-XX:-UsePerfData",
        // Standard output carries frames, so startup errors must go to standard error.
        "-XX:+DisplayVMOutputToStderr",
        "-XX:+DisableAttachMechanism",
        "-XX:-EnableDynamicAgentLoading",
        "-Xshare:auto",
        // Fix the locale and time zone, or a student's formatted text would depend on the grader's
        // settings.
        "-Duser.language=en",
        "-Duser.country=US",
        "-Duser.script=",
        "-Duser.variant=",
        "-Duser.timezone=UTC",
        "-Dfile.encoding=UTF-8",
        // Needed to search a peer's collections for values that it should have released.
        "--add-opens",
        "java.base/java.util=ALL-UNNAMED",
        "--add-opens",
        "java.base/java.util.concurrent=ALL-UNNAMED",
        "-cp",
        classPath().stream()
            .map(PathArguments::format)
            .collect(Collectors.joining(File.pathSeparator)),
        ChildMain.class.getName(),
        String.valueOf(limits.frameBytes()));
  }

  /** The child's whole environment. It inherits only the locale from the parent's. */
  static Map<String, String> environment(Map<String, String> parentEnvironment) {
    // Only one of the child's threads runs at a time, so they can share one heap of the C library.
    Map<String, String> variables = new HashMap<>(Map.of("MALLOC_ARENA_MAX", "1"));
    // The locale decides how Java reads file names: with another one, the child would not find a
    // class path that contains an umlaut.
    Stream.of("LC_ALL", "LC_CTYPE", "LANG")
        .map(name -> parentEnvironment.getOrDefault(name, ""))
        .filter(locale -> !locale.isEmpty())
        .findFirst()
        .ifPresent(locale -> variables.put("LC_ALL", locale));
    return variables;
  }

  private static Path java() {
    return javaHome().resolve("bin").resolve("java");
  }

  static Path javaHome() {
    return Path.of(System.getProperty("java.home"));
  }

  /** The directories and jars on the child's class path. */
  static Set<Path> classPath() {
    Set<Path> entries =
        new LinkedHashSet<>(
            List.of(CompileCache.location(ChildMain.class), CompileCache.location(Env.class)));
    entries.addAll(ChildLibraries.JARS);
    return entries;
  }
}
