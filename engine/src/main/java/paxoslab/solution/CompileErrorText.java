package paxoslab.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;

/** Formats compile errors as javac prints them, with the source line and a caret. */
public final class CompileErrorText {
  /** More errors would push the first one, which often causes the others, off a small screen. */
  private static final int MAX_ERRORS = 4;

  private static final int MAX_DETAIL_LINES = 2;
  private static final int MAX_QUOTED_LINE_LENGTH = 200;

  private CompileErrorText() {}

  /**
   * Formats the first few errors, followed by the total count. Each line is preceded by a line
   * feed.
   *
   * @param displayName gives the name to show for a file
   */
  public static String format(
      DiagnosticCollector<JavaFileObject> diagnostics,
      Function<JavaFileObject, String> displayName) {
    List<Diagnostic<? extends JavaFileObject>> errors =
        diagnostics.getDiagnostics().stream()
            .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
            .toList();
    StringBuilder text = new StringBuilder();
    for (Diagnostic<? extends JavaFileObject> error :
        errors.subList(0, Math.min(MAX_ERRORS, errors.size()))) {
      List<String> message = error.getMessage(Locale.ROOT).lines().toList();
      JavaFileObject file = error.getSource();
      text.append('\n');
      if (file != null) {
        text.append(displayName.apply(file)).append(':').append(error.getLineNumber()).append(": ");
      }
      text.append("error: ").append(message.getFirst()).append(quoteSourceLine(error));
      int detailLines = SolutionCompiler.isLaterJava(error) ? 0 : MAX_DETAIL_LINES;
      message.stream().skip(1).limit(detailLines).forEach(line -> text.append('\n').append(line));
    }
    return text + "\n" + errors.size() + (errors.size() == 1 ? " error" : " errors");
  }

  /**
   * Returns an error's source line and a caret below it, or an empty string if the line is unknown,
   * blank or too long.
   */
  private static String quoteSourceLine(Diagnostic<? extends JavaFileObject> error) {
    if (error.getSource() == null || error.getPosition() == Diagnostic.NOPOS) {
      return "";
    }
    String source;
    try {
      source = error.getSource().getCharContent(true).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    int position = (int) Math.min(error.getPosition(), source.length());
    int lineStart =
        Math.max(source.lastIndexOf('\n', position - 1), source.lastIndexOf('\r', position - 1))
            + 1;
    String line = source.substring(lineStart).lines().findFirst().orElse("");
    if (line.isBlank() || line.length() > MAX_QUOTED_LINE_LENGTH) {
      return "";
    }
    // Tabs stay, so that the caret is in place however wide they are.
    String margin = source.substring(lineStart, position).replaceAll("[^\\t]", " ");
    return "\n" + line.replaceAll("[\\p{Cc}&&[^\\t]]", " ") + "\n" + margin + "^";
  }

  /** An error's place and the first lines of its message; only one if it needs a newer Java. */
  public static String oneLine(
      Diagnostic<? extends JavaFileObject> error,
      long maxLines,
      Function<JavaFileObject, String> fileName) {
    String message =
        error
            .getMessage(Locale.ROOT)
            .lines()
            .limit(SolutionCompiler.isLaterJava(error) ? 1 : maxLines)
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .collect(Collectors.joining("; "));
    return error.getSource() == null
        ? message
        : fileName.apply(error.getSource()) + ":" + error.getLineNumber() + ": " + message;
  }
}
