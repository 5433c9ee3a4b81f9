package paxoslab.docs;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import paxoslab.lab.HarnessCompiler;
import paxoslab.lab.Labs;
import paxoslab.solution.Javac;

/** Compiles the Java of a page: whole files as they stand, fragments inside a peer's class. */
final class Snippets {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern TYPE =
      Pattern.compile("(?m)^(?:public |final |abstract )*(?:class|interface|record|enum) (\\w+)");

  /** What a fragment in a handout can take for granted. */
  private static final String AROUND =
      """
      package paxoslab.student;
      import static paxoslab.graded.Durations.seconds;
      import java.time.*;
      import java.util.*;
      import java.util.concurrent.*;
      import java.util.function.*;
      import paxoslab.api.*;
      import paxoslab.junit.*;
      class Snippet {
        List<String> peers; int me; Env env; int seq; int n; Object value;
        String address; Request<?> request;
      """;

  private Snippets() {}

  /** Why a block does not compile; empty if it does. */
  static Optional<String> problem(String code) {
    if (PACKAGE.matcher(code).find() || code.startsWith("import ")) {
      Map<String, String> files = apiOfLabs(code);
      files.put(nameOf(code), code);
      return problem(files);
    }
    Optional<String> asMembers = problem(Map.of("Snippet", AROUND + code + "}\n"));
    return asMembers.filter(problem ->
        problem(Map.of("Snippet", AROUND + "void run() {\n" + code + "}\n}\n")).isPresent());
  }

  /** The messages of a lab that the code imports. */
  private static Map<String, String> apiOfLabs(String code) {
    Map<String, String> files = new LinkedHashMap<>();
    for (String lab : Labs.names(PagesTest.ROOT)) {
      if (code.contains("import " + lab + ".api.")) {
        Path api = PagesTest.ROOT.resolve(Labs.FOLDER).resolve(lab).resolve("api");
        for (Path file : HarnessCompiler.sources(api)) {
          files.put(lab + ".api." + file.getFileName().toString().replace(".java", ""), read(file));
        }
      }
    }
    return files;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static Optional<String> problem(Map<String, String> sources) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
    List<String> options = Javac.options();
    List<JavaFileObject> files = new ArrayList<>();
    sources.forEach((name, text) -> files.add(new Source(name, text)));
    try (JavaFileManager manager = discardingOutput(Javac.borrowFileManager(compiler))) {
      boolean compiled = compiler.getTask(null, manager, found, options, null, files).call();
      return compiled ? Optional.empty() : Optional.of(inWords(found));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static String inWords(DiagnosticCollector<JavaFileObject> found) {
    return found.getDiagnostics().stream()
        .filter(d -> d.getKind() == Diagnostic.Kind.ERROR)
        .map(d -> "line " + d.getLineNumber() + ": " + d.getMessage(Locale.ROOT))
        .collect(Collectors.joining("\n"));
  }

  private static String nameOf(String code) {
    Matcher inPackage = PACKAGE.matcher(code);
    Matcher type = TYPE.matcher(code);
    if (!type.find()) {
      throw new AssertionError("no type in:\n" + code);
    }
    return (inPackage.find() ? inPackage.group(1) + "." : "") + type.group(1);
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String name, String text) {
      super(URI.create("string:///" + name.replace('.', '/') + ".java"), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  private static JavaFileManager discardingOutput(JavaFileManager standard) {
    return new ForwardingJavaFileManager<>(standard) {
      @Override
      public JavaFileObject getJavaFileForOutput(
          Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        URI uri = URI.create("bytes:///" + name.replace('.', '/') + ".class");
        return new SimpleJavaFileObject(uri, kind) {
          @Override
          public OutputStream openOutputStream() {
            return OutputStream.nullOutputStream();
          }
        };
      }
    };
  }
}
