package paxoslab.bundle.source;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import paxoslab.solution.Javac;

/** The syntax tree of a Java source, which need not compile. */
public record ParsedSource(CompilationUnitTree unit, Trees trees) {
  public static ParsedSource of(String text) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new IOException("this Java has no compiler; use a JDK, 25 or newer");
    }
    JavaFileObject source =
        new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
          }
        };
    try (JavaFileManager libraries = Javac.borrowFileManager(compiler)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null, libraries, _ -> {}, List.of("-proc:none"), null, List.of(source));
      Trees trees = Trees.instance(task);
      return new ParsedSource(task.parse().iterator().next(), trees);
    }
  }
}
