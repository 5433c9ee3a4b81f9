package paxoslab.config;

import static java.util.stream.Collectors.toSet;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Hints;
import paxoslab.rules.RuleEntry;

/**
 * Reads a hand-written JSON file, such as {@code rubric.json}, field by field, and reports errors
 * with their positions.
 *
 * <pre>{@code
 * String due = JsonFile.read("rubric.json", text, top -> top.only(Set.of("due")).text("due"));
 * }</pre>
 */
public final class JsonFile {
  private static final int DEFAULT_MAX_INT = 1_000_000;

  /** The largest edit distance at which an unknown field counts as a misspelling of a known one. */
  private static final int MAX_EDIT_DISTANCE = 2;

  /** Any space, also the no-break and zero-width ones in text that was copied from a web page. */
  private static final String SPACE = "\\p{javaWhitespace}\\h\\u200B\\u2060\\uFEFF";

  private static final Pattern OUTER_SPACE = Pattern.compile("^[" + SPACE + "]+|[" + SPACE + "]+$");
  private static final Pattern SEPARATOR = Pattern.compile("[," + SPACE + "]+");

  private final JsonSource source;

  private JsonFile(String file) {
    this.source = new JsonSource(file);
  }

  /**
   * Reads a JSON file, which may contain comments.
   *
   * @param file its name, for messages
   * @param parser converts its fields to the result; invalid fields appear as missing
   * @throws IllegalArgumentException with a line for each of the first 20 errors: its position and
   *     the remedy
   */
  public static <T> T read(String file, String text, Function<Fields, T> parser) {
    JsonFile json = new JsonFile(file);
    T read = parser.apply(json.new Fields(json.source.parse(text), "$", "the file", null));
    json.source.throwIfInvalid();
    return read;
  }

  /** A value without the spaces around it. */
  public static String stripped(String text) {
    return OUTER_SPACE.matcher(text).replaceAll("");
  }

  /** The names in a string that separates them by spaces or commas. */
  public static List<String> words(String text) {
    return SEPARATOR.splitAsStream(text).filter(word -> !word.isEmpty()).toList();
  }

  /**
   * The fields of one object. A getter records an error for an invalid value. A getter of a single
   * value then returns null.
   */
  public final class Fields {
    private final JsonObject json;
    private final String path;
    private final String owner;
    private final @Nullable Fields general;

    private Fields(
        @Nullable JsonElement json, String path, String owner, @Nullable Fields general) {
      this.json = json instanceof JsonObject object ? object : new JsonObject();
      this.path = path;
      this.owner = owner;
      this.general = general;
      if (json != null && !json.isJsonObject()) {
        source.problem(path, owner + " is not an object, { … }");
      }
    }

    /** Returns these fields, with defaults for missing ones from a fallback object. */
    public Fields or(Fields other) {
      return new Fields(json, path, owner, other);
    }

    /** The object that has the field: this one, unless only the fallback has it. */
    private Fields holding(String name) {
      return json.has(name) || general == null || !general.has(name) ? this : general.holding(name);
    }

    /** A field's value; a field that is null counts as absent. */
    private @Nullable JsonElement get(String name) {
      JsonElement value = holding(name).json.get(name);
      return value instanceof JsonNull ? null : value;
    }

    /** Returns a list's elements, ignoring a trailing comma. */
    private static List<JsonElement> parts(JsonArray list) {
      int last = list.size() - 1;
      boolean ends = last < 0 || !list.get(last).isJsonNull();
      return ends ? list.asList() : list.asList().subList(0, last);
    }

    /** Records an error at a field, or at the object if it has no such field. */
    public void wrong(String name, String what) {
      source.problem(holding(name).path + "." + name, what);
    }

    /** The line of a field, or of the object if it has no such field. */
    public int line(String name) {
      return source.line(holding(name).path + "." + name);
    }

    /** Records an error for each field that isn't one of these, and returns this. */
    public Fields only(Set<String> known) {
      for (String name : json.keySet()) {
        if (!known.contains(name)) {
          List<String> all = known.stream().sorted().toList();
          String remedy =
              all.stream()
                  .min(Comparator.comparingInt(one -> Nearest.distance(one, name)))
                  .filter(one -> Nearest.distance(one, name) <= MAX_EDIT_DISTANCE)
                  .map(one -> "did you mean " + one + "?")
                  .orElse("there are " + String.join(", ", all));
          wrong(name, owner + " has no field " + name + "; " + remedy);
        }
      }
      return this;
    }

    /** Records an error for each of these fields that is missing, and returns this. */
    public Fields with(String... names) {
      Stream.of(names)
          .filter(name -> !has(name))
          .forEach(name -> wrong(name, owner + " has no " + name + "; add it"));
      return this;
    }

    /** True if the field exists and isn't null, even if its value is invalid. */
    public boolean has(String name) {
      return get(name) != null;
    }

    /** True if the field is explicitly null. */
    public boolean isNull(String name) {
      return holding(name).json.get(name) instanceof JsonNull;
    }

    /** The fallback object that {@link #or} has added. */
    public Optional<Fields> general() {
      return Optional.ofNullable(general);
    }

    /** The object in a field; one without fields if there is none. */
    public Fields object(String name) {
      return new Fields(get(name), holding(name).path + "." + name, name, null);
    }

    /**
     * The objects in a list.
     *
     * @param each a name for one element in messages, such as {@code a test}
     */
    public List<Fields> items(String name, String each) {
      List<Fields> items = new ArrayList<>();
      String all = holding(name).path + "." + name;
      if (get(name) instanceof JsonArray list) {
        parts(list)
            .forEach(i -> items.add(new Fields(i, all + "[" + items.size() + "]", each, null)));
      } else if (has(name)) {
        wrong(name, name + " is not a list, [ … ]");
      }
      return items;
    }

    /**
     * The objects in a list where a bare name is short for an object with only that name. Several
     * names may also share one string, separated by spaces or commas.
     *
     * @param key the field that holds the name
     */
    public List<Fields> named(String name, String key, String each) {
      JsonElement value = get(name);
      if (!(value instanceof JsonArray) && !(value instanceof JsonPrimitive)) {
        return items(name, each);
      }
      List<Fields> items = new ArrayList<>();
      List<JsonElement> all = value instanceof JsonArray list ? parts(list) : List.of(value);
      String place = holding(name).path + "." + name;
      for (int i = 0; i < all.size(); i++) {
        String at = value instanceof JsonArray ? place + "[" + i + "]" : place;
        if (all.get(i) instanceof JsonPrimitive names) {
          List<String> words = words(names.getAsString());
          // A blank string becomes a blank name, which is reported when it is read.
          for (String one : words.isEmpty() ? List.of("") : words) {
            JsonObject item = new JsonObject();
            item.addProperty(key, one);
            items.add(new Fields(item, at, each, null));
          }
        } else {
          items.add(new Fields(all.get(i), at, each, null));
        }
      }
      return items;
    }

    /**
     * Parses the value of a field.
     *
     * @param remedy how to correct an invalid value, such as {@code use true or false}
     * @param parser parses its text; returns empty if it is invalid
     */
    public <T> @Nullable T value(String name, String remedy, Function<String, Optional<T>> parser) {
      JsonElement value = get(name);
      return value == null ? null : value(name, value, remedy, parser);
    }

    /** The values in a list, each parsed as by {@link #value}. A single value needs no brackets. */
    public <T> List<T> values(String name, String remedy, Function<String, Optional<T>> parser) {
      JsonElement value = get(name);
      List<T> values = new ArrayList<>();
      if (value == null) {
        return values;
      }
      List<JsonElement> all = value instanceof JsonArray list ? parts(list) : List.of(value);
      for (JsonElement one : all) {
        T read = value(name, one, remedy, parser);
        if (read != null) {
          values.add(read);
        }
      }
      return values;
    }

    private <T> @Nullable T value(
        String name, JsonElement value, String remedy, Function<String, Optional<T>> parser) {
      Optional<T> read =
          value instanceof JsonPrimitive one
              ? parser.apply(stripped(one.getAsString()))
              : Optional.empty();
      if (read.isEmpty()) {
        String shown;
        if (value.isJsonObject()) {
          shown = "an object";
        } else {
          shown = value.isJsonArray() ? "a list" : value.toString();
        }
        wrong(name, "%s is %s; %s".formatted(name, shown, remedy));
      }
      return read.orElse(null);
    }

    /** A non-empty string, stripped of surrounding whitespace. */
    public @Nullable String text(String name) {
      return value(name, "use some text in quotes", t -> Optional.of(t).filter(s -> !s.isEmpty()));
    }

    /** A boolean. */
    public @Nullable Boolean flag(String name) {
      return value(
          name,
          "use true or false",
          text -> Stream.of(true, false).filter(f -> f.toString().equals(text)).findFirst());
    }

    /** An integer from {@code least} to one million. */
    public @Nullable Integer whole(String name, int least) {
      return whole(name, least, DEFAULT_MAX_INT);
    }

    /** An integer within inclusive bounds. */
    public @Nullable Integer whole(String name, int least, int most) {
      return value(
          name,
          "use a whole number from %d to %d".formatted(least, most),
          text -> {
            try {
              int whole = new BigDecimal(text).intValueExact();
              return Optional.of(whole).filter(n -> n >= least && n <= most);
            } catch (ArithmeticException | NumberFormatException e) {
              return Optional.empty();
            }
          });
    }

    /** The {@link Hints} level that the field {@code hints} names. */
    public @Nullable Hints hints() {
      return value("hints", "use one of " + Hints.NAMES, Hints::named);
    }

    /**
     * Reads the field {@code laws}: the rules that cost points only in some tests and only warn
     * elsewhere, each with the ids of those tests.
     *
     * @param rules the rules that the tests can violate
     */
    public Map<String, Set<String>> laws(List<RuleEntry> rules) {
      Fields laws = object("laws");
      Map<String, Set<String>> lessons = new TreeMap<>();
      for (String rule :
          laws.only(rules.stream().map(RuleEntry::id).collect(toSet())).json.keySet()) {
        String ids = laws.text(rule);
        lessons.put(rule, ids == null ? Set.of() : Set.copyOf(words(ids)));
      }
      return lessons;
    }
  }
}
