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
 * Reads a hand-written JSON file, such as {@code course.json}, field by field. The caller passes a
 * function that builds its result from the top-level {@link Fields}. An invalid field doesn't stop
 * that function. Errors are collected and thrown together at the end, each with its line and
 * column, so that the user can fix them all at once.
 *
 * <pre>{@code
 * String due = JsonFile.read("course.json", text, top -> top.allowOnly(Set.of("due")).text("due"));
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
   * Reads a JSON file, which may contain comments and trailing commas.
   *
   * @param file its name, for messages
   * @param parser converts its fields to the result; invalid fields appear as missing
   * @throws IllegalArgumentException with a line for each of the first 20 errors: its position and
   *     the remedy
   */
  public static <T> T read(String file, String text, Function<Fields, T> parser) {
    JsonFile json = new JsonFile(file);
    Fields top =
        json.new Fields(json.source.parse(text), /* path= */ "$", "the file", /* fallback= */ null);
    T parsed = parser.apply(top);
    json.source.throwIfInvalid();
    return parsed;
  }

  /** Parses a file as {@link #read} does, for a caller that edits its content. */
  public static JsonObject readObject(String file, String text) {
    return read(file, text, top -> top.json);
  }

  /** A field's stripped text; empty if it is absent, a list or an object. */
  public static String textIn(JsonObject object, String field) {
    return object.get(field) instanceof JsonPrimitive value ? strip(value.getAsString()) : "";
  }

  /** The objects in a list, which may be absent, or end in the null of a trailing comma. */
  public static List<JsonObject> objectsIn(@Nullable JsonElement element) {
    return element instanceof JsonArray list
        ? list.asList().stream()
            .filter(JsonElement::isJsonObject)
            .map(JsonElement::getAsJsonObject)
            .toList()
        : List.of();
  }

  /** A value without the spaces around it. */
  public static String strip(String text) {
    return OUTER_SPACE.matcher(text).replaceAll("");
  }

  /** The names in a string that separates them by spaces or commas. */
  public static List<String> splitNames(String text) {
    return SEPARATOR.splitAsStream(text).filter(word -> !word.isEmpty()).toList();
  }

  /**
   * The fields of one object. A getter records an error for an invalid value. A getter of a single
   * value then returns null.
   */
  public final class Fields {
    private final JsonObject json;

    /** The object's JSON path, such as {@code $.tests[2]}, by which errors are located. */
    private final String path;

    /** What messages call this object, such as {@code the file} or {@code a test}. */
    private final String description;

    /** The object that supplies the fields that this one lacks, if there is one. */
    private final @Nullable Fields fallback;

    private Fields(
        @Nullable JsonElement json, String path, String description, @Nullable Fields fallback) {
      this.json = json instanceof JsonObject object ? object : new JsonObject();
      this.path = path;
      this.description = description;
      this.fallback = fallback;
      if (json != null && !json.isJsonObject()) {
        source.addProblem(path, description + " is not an object, { … }");
      }
    }

    /** Returns these fields, with defaults for missing ones from a fallback object. */
    public Fields withFallback(Fields other) {
      return new Fields(json, path, description, other);
    }

    /** The object that has the field: this one, unless only the fallback has it. */
    private Fields objectWith(String name) {
      if (!json.has(name) && fallback != null && fallback.has(name)) {
        return fallback.objectWith(name);
      }
      return this;
    }

    private String pathOf(String name) {
      return objectWith(name).path + "." + name;
    }

    /** A field's value; a field that is null counts as absent. */
    private @Nullable JsonElement get(String name) {
      JsonElement value = objectWith(name).json.get(name);
      return value instanceof JsonNull ? null : value;
    }

    /** Returns a list's elements, without the null that Gson reads after a trailing comma. */
    private static List<JsonElement> elements(JsonArray list) {
      int last = list.size() - 1;
      boolean hasTrailingComma = last >= 0 && list.get(last).isJsonNull();
      return hasTrailingComma ? list.asList().subList(0, last) : list.asList();
    }

    /** Records an error at a field, or at the object if it has no such field. */
    public void reportError(String name, String message) {
      source.addProblem(pathOf(name), message);
    }

    /** The line of a field, or of the object if it has no such field. */
    public int line(String name) {
      return source.line(pathOf(name));
    }

    /** Records an error for each field that isn't one of these, and returns this. */
    public Fields allowOnly(Set<String> known) {
      for (String name : json.keySet()) {
        if (!known.contains(name)) {
          reportError(
              name, description + " has no field " + name + "; " + suggestField(name, known));
        }
      }
      return this;
    }

    /** Suggests the known name that was probably meant, or else lists all known names. */
    private static String suggestField(String unknown, Set<String> known) {
      List<String> names = known.stream().sorted().toList();
      return names.stream()
          .min(Comparator.comparingInt(name -> Nearest.distance(name, unknown)))
          .filter(nearest -> Nearest.distance(nearest, unknown) <= MAX_EDIT_DISTANCE)
          .map(nearest -> "did you mean " + nearest + "?")
          .orElse("there are " + String.join(", ", names));
    }

    /** Records an error for each of these fields that is missing, and returns this. */
    public Fields require(String... names) {
      Stream.of(names)
          .filter(name -> !has(name))
          .forEach(name -> reportError(name, description + " has no " + name + "; add it"));
      return this;
    }

    /** True if the field exists and isn't null, even if its value is invalid. */
    public boolean has(String name) {
      return get(name) != null;
    }

    /** The names of this object's own fields. */
    public Set<String> names() {
      return json.keySet();
    }

    /** True if this object itself has the field, even as null, so the fallback's doesn't apply. */
    public boolean hasOwn(String name) {
      return json.has(name);
    }

    /** True if the field is explicitly null. */
    public boolean isNull(String name) {
      return objectWith(name).json.get(name) instanceof JsonNull;
    }

    /** The fallback object that {@link #withFallback} has added. */
    public Optional<Fields> fallback() {
      return Optional.ofNullable(fallback);
    }

    /** The object in a field, or an empty object if the field is absent. */
    public Fields object(String name) {
      return new Fields(get(name), pathOf(name), name, /* fallback= */ null);
    }

    /**
     * The objects in a list.
     *
     * @param itemDescription a name for one element in messages, such as {@code a test}
     */
    public List<Fields> items(String name, String itemDescription) {
      List<Fields> items = new ArrayList<>();
      if (get(name) instanceof JsonArray list) {
        for (JsonElement element : elements(list)) {
          String itemPath = pathOf(name) + "[" + items.size() + "]";
          items.add(new Fields(element, itemPath, itemDescription, /* fallback= */ null));
        }
      } else if (has(name)) {
        reportError(name, name + " is not a list, [ … ]");
      }
      return items;
    }

    /**
     * As {@link #items}, but a string may abbreviate objects that have only one field. For example,
     * with the key {@code id}, both {@code ["A", "B"]} and {@code "A, B"} mean {@code [{"id": "A"},
     * {"id": "B"}]}.
     *
     * @param key the name of the abbreviated objects' only field
     */
    public List<Fields> abbreviatedItems(String name, String key, String itemDescription) {
      JsonElement value = get(name);
      if (!(value instanceof JsonArray) && !(value instanceof JsonPrimitive)) {
        return items(name, itemDescription);
      }
      List<Fields> items = new ArrayList<>();
      List<JsonElement> elements =
          value instanceof JsonArray list ? elements(list) : List.of(value);
      for (int i = 0; i < elements.size(); i++) {
        String itemPath = value instanceof JsonArray ? pathOf(name) + "[" + i + "]" : pathOf(name);
        for (JsonElement item : expandAbbreviation(elements.get(i), key)) {
          items.add(new Fields(item, itemPath, itemDescription, /* fallback= */ null));
        }
      }
      return items;
    }

    /** Turns a string into one object for each name in it; returns other elements unchanged. */
    private static List<JsonElement> expandAbbreviation(JsonElement element, String key) {
      if (!element.isJsonPrimitive()) {
        return List.of(element);
      }
      List<String> names = splitNames(element.getAsString());
      List<JsonElement> objects = new ArrayList<>();
      // A blank string becomes a blank name, which is reported when it is read.
      for (String name : names.isEmpty() ? List.of("") : names) {
        JsonObject object = new JsonObject();
        object.addProperty(key, name);
        objects.add(object);
      }
      return objects;
    }

    /**
     * Parses the value of a field.
     *
     * @param remedy how to correct an invalid value, such as {@code use true or false}
     * @param parser parses its text; returns empty if it is invalid
     */
    public <T> @Nullable T value(String name, String remedy, Function<String, Optional<T>> parser) {
      JsonElement value = get(name);
      return value == null ? null : parse(name, value, remedy, parser);
    }

    /** The values in a list, each parsed as by {@link #value}. A single value needs no brackets. */
    public <T> List<T> values(String name, String remedy, Function<String, Optional<T>> parser) {
      JsonElement value = get(name);
      List<T> values = new ArrayList<>();
      if (value == null) {
        return values;
      }
      List<JsonElement> elements =
          value instanceof JsonArray list ? elements(list) : List.of(value);
      for (JsonElement element : elements) {
        T parsed = parse(name, element, remedy, parser);
        if (parsed != null) {
          values.add(parsed);
        }
      }
      return values;
    }

    private <T> @Nullable T parse(
        String name, JsonElement value, String remedy, Function<String, Optional<T>> parser) {
      Optional<T> parsed =
          value instanceof JsonPrimitive primitive
              ? parser.apply(strip(primitive.getAsString()))
              : Optional.empty();
      if (parsed.isEmpty()) {
        reportError(name, "%s is %s; %s".formatted(name, describe(value), remedy));
      }
      return parsed.orElse(null);
    }

    private static String describe(JsonElement value) {
      if (value.isJsonObject()) {
        return "an object";
      }
      return value.isJsonArray() ? "a list" : value.toString();
    }

    /** A non-empty string, stripped of surrounding whitespace. */
    public @Nullable String text(String name) {
      return value(
          name,
          "use some text in quotes",
          text -> Optional.of(text).filter(string -> !string.isEmpty()));
    }

    /** A boolean. */
    public @Nullable Boolean flag(String name) {
      return value(
          name,
          "use true or false",
          text -> Stream.of(true, false).filter(flag -> flag.toString().equals(text)).findFirst());
    }

    /** An integer from {@code min} to one million. */
    public @Nullable Integer integer(String name, int min) {
      return integer(name, min, DEFAULT_MAX_INT);
    }

    /** An integer within inclusive bounds. */
    public @Nullable Integer integer(String name, int min, int max) {
      return value(
          name,
          "use a whole number from %d to %d".formatted(min, max),
          text -> {
            try {
              int number = new BigDecimal(text).intValueExact();
              return Optional.of(number).filter(candidate -> candidate >= min && candidate <= max);
            } catch (ArithmeticException | NumberFormatException _) {
              return Optional.empty();
            }
          });
    }

    /** The {@link Hints} level that the field {@code hints} names. */
    public @Nullable Hints hints() {
      return value("hints", "use one of " + Hints.NAMES, Hints::fromName);
    }

    /**
     * Reads the field {@code laws}, which maps a rule's id to the ids of the tests in which
     * violating it costs points. In all other tests, violating that rule is only a warning.
     *
     * @param rules the rules that the tests can violate
     */
    public Map<String, Set<String>> laws(List<RuleEntry> rules) {
      Fields laws = object("laws");
      laws.allowOnly(rules.stream().map(RuleEntry::id).collect(toSet()));
      Map<String, Set<String>> testsByRule = new TreeMap<>();
      for (String rule : laws.json.keySet()) {
        String ids = laws.text(rule);
        testsByRule.put(rule, ids == null ? Set.of() : Set.copyOf(splitNames(ids)));
      }
      return testsByRule;
    }
  }
}
