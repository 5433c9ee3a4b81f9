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
  private static final Pattern PLACE = Pattern.compile("line (\\d+) column (\\d+)");

  private final String file;

  /** The position of each object and field, by JSON path. */
  private final Map<String, Place> places = new HashMap<>();

  private final List<Problem> problems = new ArrayList<>();

  private record Place(int line, int column) {
    /**
     * Parses the line and column in a Gson message. Gson is one character ahead, so this subtracts
     * one column.
     */
    static Place in(@Nullable String text) {
      Matcher position = PLACE.matcher(String.valueOf(text));
      return position.find()
          ? new Place(
              Integer.parseInt(position.group(1)),
              Math.max(1, Integer.parseInt(position.group(2)) - 1))
          : new Place(1, 1);
    }
  }

  private record Problem(Place place, String text) {}

  JsonSource(String file) {
    this.file = file;
  }

  /** Parses the text, which may contain comments; throws if it is not JSON. */
  JsonElement parse(String text) {
    JsonReader json = new LocatingReader(text);
    json.setStrictness(Strictness.LENIENT);
    try {
      JsonElement all = JsonParser.parseReader(json);
      if (json.peek() != JsonToken.END_DOCUMENT) {
        problem(Place.in(json.toString()), "something follows the end; remove it");
      }
      return all;
    } catch (JsonParseException | IOException e) {
      String what =
          e instanceof EOFException || e.getCause() instanceof EOFException
              ? "the file ends too early; a brace or bracket is missing"
              : "this is not JSON; look for a comma or quote before it";
      problem(Place.in(e.getMessage()), what);
      throw new IllegalArgumentException(message(), e);
    }
  }

  /** Records an error at a JSON path, or at the nearest enclosing one that the file has. */
  void problem(String path, String text) {
    problem(place(path), text);
  }

  private void problem(Place place, String text) {
    problems.add(new Problem(place, text));
  }

  int line(String path) {
    return place(path).line;
  }

  private Place place(String of) {
    Place known = places.get(of);
    if (known != null) {
      return known;
    }
    int end = Math.max(of.lastIndexOf('.'), of.lastIndexOf('['));
    return end < 0 ? new Place(1, 1) : place(of.substring(0, end));
  }

  /** Throws an {@link IllegalArgumentException} that lists the errors, if there are any. */
  void throwIfInvalid() {
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(message());
    }
  }

  private String message() {
    int more = problems.size() - MAX_PROBLEMS;
    return problems.stream()
        .sorted(
            Comparator.comparingInt((Problem p) -> p.place.line)
                .thenComparingInt(p -> p.place.column))
        .limit(MAX_PROBLEMS)
        .map(p -> "%s:%d:%d: %s".formatted(file, p.place.line, p.place.column, p.text))
        .collect(
            joining("\n", "", more > 0 ? "\n%s: and %d more errors".formatted(file, more) : ""));
  }

  /** Records where objects and fields begin, and reports duplicate fields. */
  private final class LocatingReader extends JsonReader {
    LocatingReader(String text) {
      super(new StringReader(text));
    }

    /** The position of the next object or name. */
    private Place next() throws IOException {
      var unused = peek();
      return Place.in(toString());
    }

    @Override
    public void beginObject() throws IOException {
      places.putIfAbsent(getPath(), next());
      super.beginObject();
    }

    @Override
    public String nextName() throws IOException {
      Place place = next();
      String name = super.nextName();
      if (places.putIfAbsent(getPath(), place) != null) {
        problem(place, name + " appears twice; remove one");
      }
      return name;
    }
  }
}
