package paxoslab.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;

/** Formats compile errors as javac prints them, with the source line and a caret. */
public final class CompileErrorText {
  /** More would push the first error, which often causes the others, off a small screen. */
  private static final int MOST_ERRORS = 4;

  private static final int MOST_DETAILS = 2;
  private static final int LONGEST_QUOTED = 200;

  private CompileErrorText() {}

  /**
   * The first errors and the number of all; each line begins with a line feed.
   *
   * @param name gives the name to show for a file
   */
  public static String of(
      DiagnosticCollector<JavaFileObject> found, Function<JavaFileObject, String> name) {
    List<Diagnostic<? extends JavaFileObject>> errors =
        found.getDiagnostics().stream().filter(d -> d.getKind() == Diagnostic.Kind.ERROR).toList();
    StringBuilder text = new StringBuilder();
    for (Diagnostic<? extends JavaFileObject> error :
        errors.subList(0, Math.min(MOST_ERRORS, errors.size()))) {
      List<String> message = error.getMessage(Locale.ROOT).lines().toList();
      JavaFileObject file = error.getSource();
      text.append('\n');
      if (file != null) {
        text.append(name.apply(file)).append(':').append(error.getLineNumber()).append(": ");
      }
      text.append("error: ").append(message.get(0)).append(quoted(error));
      int details = SolutionCompiler.isLaterJava(error) ? 0 : MOST_DETAILS;
      message.stream().skip(1).limit(details).forEach(line -> text.append('\n').append(line));
    }
    return text + "\n" + errors.size() + (errors.size() == 1 ? " error" : " errors");
  }

  private static String quoted(Diagnostic<? extends JavaFileObject> error) {
    if (error.getSource() == null || error.getPosition() == Diagnostic.NOPOS) {
      return "";
    }
    String source;
    try {
      source = error.getSource().getCharContent(true).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int at = (int) Math.min(error.getPosition(), source.length());
    int start = Math.max(source.lastIndexOf('\n', at - 1), source.lastIndexOf('\r', at - 1)) + 1;
    String line = source.substring(start).lines().findFirst().orElse("");
    if (line.isBlank() || line.length() > LONGEST_QUOTED) {
      return "";
    }
    // Tabs stay, so that the caret is in place however wide they are.
    String margin = source.substring(start, at).replaceAll("[^\\t]", " ");
    return "\n" + line.replaceAll("[\\p{Cc}&&[^\\t]]", " ") + "\n" + margin + "^";
  }
}
