package paxoslab.config;

import static java.util.stream.Collectors.joining;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the text of a {@link JsonFile}, and collects its errors with their lines and columns. */
final class JsonSource {
  private static final int MAX_PROBLEMS = 20;

  /** Gson exposes positions only in its messages. */
  private static final Pattern POSITION = Pattern.compile("line (\\d+) column (\\d+)");

  private static final String COMMENT = "(?://|#)[^\\r\\n]*+|(?s:/\\*.*?\\*/)";

  /** Matches a comma before a closing brace, and the strings and comments that may hold one. */
  private static final Pattern TRAILING_COMMA =
      Pattern.compile(
          "\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|"
              + COMMENT
              + "|,(?=(?:\\s++|"
              + COMMENT
              + ")*+})");

  private final String file;

  /** The position of each object and field, by JSON path. */
  private final Map<String, Position> positions = new HashMap<>();

  private final List<Problem> problems = new ArrayList<>();

  private record Position(int line, int column) {
    /**
     * Parses the line and column in a Gson message. Gson is one character ahead, so this subtracts
     * one column.
     */
    static Position parse(@Nullable String text) {
      Matcher matcher = POSITION.matcher(String.valueOf(text));
      return matcher.find()
          ? new Position(
              Integer.parseInt(matcher.group(1)),
              Math.max(1, Integer.parseInt(matcher.group(2)) - 1))
          : new Position(1, 1);
    }
  }

  private record Problem(Position position, String text) {}

  JsonSource(String file) {
    this.file = file;
  }

  /** Parses the text, which may contain comments; throws if it is not JSON. */
  JsonElement parse(String text) {
    JsonReader json = new LocatingReader(withoutTrailingCommas(text));
    json.setStrictness(Strictness.LENIENT);
    try {
      JsonElement root = JsonParser.parseReader(json);
      if (json.peek() != JsonToken.END_DOCUMENT) {
        addProblem(Position.parse(json.toString()), "something follows the end; remove it");
      }
      return root;
    } catch (JsonParseException | IOException e) {
      String message =
          e instanceof EOFException || e.getCause() instanceof EOFException
              ? "the file ends too early; a brace or bracket is missing"
              : "this is not JSON; look for a comma or quote before it";
      addProblem(Position.parse(e.getMessage()), message);
      throw new IllegalArgumentException(message(), e);
    }
  }

  /**
   * Gson allows a trailing comma only in a list. A space in its place keeps the errors' columns.
   */
  private static String withoutTrailingCommas(String text) {
    return TRAILING_COMMA.matcher(text).replaceAll(match -> match.group().equals(",") ? " " : "$0");
  }

  /** Records an error at a JSON path, or at the nearest enclosing one that the file has. */
  void addProblem(String path, String text) {
    addProblem(positionOf(path), text);
  }

  private void addProblem(Position position, String text) {
    // A caller may read a field twice.
    Problem problem = new Problem(position, text);
    if (!problems.contains(problem)) {
      problems.add(problem);
    }
  }

  int line(String path) {
    return positionOf(path).line;
  }

  private Position positionOf(String path) {
    Position known = positions.get(path);
    if (known != null) {
      return known;
    }
    int end = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
    return end < 0 ? new Position(1, 1) : positionOf(path.substring(0, end));
  }

  /** Throws an {@link IllegalArgumentException} that lists the errors, if there are any. */
  void throwIfInvalid() {
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(message());
    }
  }

  private String message() {
    int omitted = problems.size() - MAX_PROBLEMS;
    return problems.stream()
        .sorted(
            Comparator.comparingInt((Problem problem) -> problem.position.line)
                .thenComparingInt(problem -> problem.position.column))
        .limit(MAX_PROBLEMS)
        .map(problem ->
            "%s:%d:%d: %s"
                .formatted(file, problem.position.line, problem.position.column, problem.text))
        .collect(
            joining(
                "\n", "", omitted > 0 ? "\n%s: and %d more errors".formatted(file, omitted) : ""));
  }

  /** Records where objects and fields begin, and reports duplicate fields. */
  private final class LocatingReader extends JsonReader {
    LocatingReader(String text) {
      super(new StringReader(text));
    }

    /** The position of the next object or name. */
    private Position nextPosition() throws IOException {
      var unused = peek();
      return Position.parse(toString());
    }

    @Override
    public void beginObject() throws IOException {
      positions.putIfAbsent(getPath(), nextPosition());
      super.beginObject();
    }

    @Override
    public String nextName() throws IOException {
      Position position = nextPosition();
      String name = super.nextName();
      if (positions.putIfAbsent(getPath(), position) != null) {
        addProblem(position, name + " appears twice; remove one");
      }
      return name;
    }
  }
}
