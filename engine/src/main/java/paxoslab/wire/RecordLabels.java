package paxoslab.wire;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns a lab's messages and other records into labels for diagrams and reports, using templates
 * that the lab registers when it is loaded. For example, the template {@code g{from} hands shard
 * {shards.number} to g{to}} gives "g2 hands shards 3 and 8 to g3".
 *
 * <p>The placeholder {@code {from}} inserts a field, and {@code {shards.number}} inserts the field
 * {@code number} of each record in the list {@code shards}. The word before a placeholder becomes
 * plural if there are several values. A template may have alternatives, as in {@code accepted |
 * rejected}, and {@link #template} explains which one is used.
 *
 * <p>A lab may register a second, longer template for the rows of text reports. If a record has no
 * template, the lookups return empty, and callers show a generic label.
 */
public final class RecordLabels {
  /** Matches a placeholder, together with the word before it if there is one. */
  public static final Pattern PLACEHOLDER = Pattern.compile("(\\w+ )?\\{(\\w+)(?:\\.(\\w+))?}");

  // The groups of that pattern.
  private static final int PRECEDING_WORD = 1;
  private static final int FIELD = 2;
  private static final int NESTED_FIELD = 3;

  /** A report shortens this many consecutive numbers, or more, to a range such as "3 to 6". */
  private static final int MIN_RANGE_SIZE = 4;

  private static final Map<String, String> TEMPLATES = new ConcurrentHashMap<>();
  private static final Map<String, String> REPORT_TEMPLATES = new ConcurrentHashMap<>();

  /** How the values of a placeholder are formatted. */
  private enum Style {
    STANDARD,
    /** Gives only the ends of a list, such as {@code 3–6} or {@code "a", …, "d"}. */
    BRIEF,
    /** Shortens consecutive numbers to a range, and uses the report templates of nested records. */
    REPORT
  }

  private RecordLabels() {}

  /** Registers a record's template under one of its {@link #keys}. */
  public static void register(String key, String template) {
    TEMPLATES.put(key, template);
  }

  /** Registers a record's template for reports under one of its {@link #keys}. */
  public static void registerForReports(String key, String template) {
    REPORT_TEMPLATES.put(key, template);
  }

  /**
   * Returns the two keys under which a record's template should be registered, such as {@code
   * Entry[term, command]} and {@code Entry}. Traces omit packages, so the first key uses the
   * components to distinguish records of the same name in different labs. The second is the
   * fallback for an old trace in which the record had other components.
   */
  public static List<String> keys(Class<? extends Record> type) {
    List<String> components =
        Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
    return List.of(type.getSimpleName() + components, type.getSimpleName());
  }

  /** Returns a record's whole template, with all its alternatives. */
  private static Optional<String> find(Map<String, String> templates, Value.Struct record) {
    String type = Value.shortType(record.type());
    String fallback = templates.get(type);
    if (fallback == null) {
      return Optional.empty();
    }
    List<String> fields = record.fields().stream().map(Value.Field::name).toList();
    String exactMatch = templates.get(type + fields);
    if (exactMatch != null) {
      return Optional.of(exactMatch);
    }
    // The fallback may belong to another lab's record of the same name.
    boolean hasAllFields =
        placeholders(fallback).allMatch(placeholder -> fields.contains(placeholder.group(FIELD)));
    return hasAllFields ? Optional.of(fallback) : Optional.empty();
  }

  /** Returns a record's label, if its lab has a template for it. */
  public static Optional<String> label(Value.Struct record) {
    return template(record).map(template -> fill(template, record));
  }

  /**
   * Returns a record's label for reports, if its lab has a separate template for them. Such a
   * template's second alternative is for an empty message, as in {@code entry {entries} |
   * heartbeat}.
   */
  public static Optional<String> reportLabel(Value.Struct record) {
    Optional<String> template = find(REPORT_TEMPLATES, record);
    if (template.isEmpty()) {
      return Optional.empty();
    }
    String[] alternatives = template.get().split(" \\| ", 2);
    boolean usesSecond = alternatives.length > 1 && hasNoItems(alternatives[0], record);
    return Optional.of(fill(usesSecond ? alternatives[1] : alternatives[0], record, Style.REPORT));
  }

  /**
   * Returns the alternative of a record's template that applies to it, with its placeholders
   * unfilled. In {@code promise: {accepted} | rejected | promise: no proposals}, the second
   * alternative is for a {@linkplain #isNegative negative} record, the third for any other record
   * {@linkplain #hasNoItems without items} or {@linkplain #insertsBlank with a blank value}, and
   * the first for the rest.
   */
  public static Optional<String> template(Value.Struct record) {
    return find(TEMPLATES, record).map(template -> chooseAlternative(template, record));
  }

  private static String chooseAlternative(String template, Value.Struct record) {
    String[] alternatives = template.split(" \\| ", 3);
    String first = alternatives[0];
    if (alternatives.length > 1 && isNegative(first, record)) {
      return alternatives[1];
    }
    boolean usesThird =
        alternatives.length > 2 && (hasNoItems(first, record) || insertsBlank(first, record));
    return usesThird ? alternatives[2] : first;
  }

  /** True if a record has no boolean, and a template inserts only -1 or only an empty string. */
  private static boolean insertsBlank(String template, Value.Struct record) {
    List<Value> values = values(template, record);
    return booleanValues(record).isEmpty()
        && (values.equals(List.of(new Value.Scalar(-1)))
            || values.equals(List.of(new Value.Text(""))));
  }

  /**
   * A record with exactly one boolean is negative if that is false. Any other record is negative if
   * the template would insert an empty list, an empty string or 0.
   */
  private static boolean isNegative(String template, Value.Struct record) {
    List<Value> booleans = booleanValues(record);
    if (booleans.size() == 1) {
      return booleans.getFirst().equals(new Value.Scalar(false));
    }
    return placeholders(template).anyMatch(placeholder -> isEmptyOrZero(placeholder, record));
  }

  /**
   * True if all lists that a template inserts are empty. If it inserts no list, true if it inserts
   * an empty string.
   */
  private static boolean hasNoItems(String template, Value.Struct record) {
    List<MatchResult> lists =
        placeholders(template).filter(placeholder -> isList(placeholder, record)).toList();
    return lists.isEmpty()
        ? values(template, record).contains(new Value.Text(""))
        : lists.stream().allMatch(list -> placeholderValues(list, record).isEmpty());
  }

  private static boolean isEmptyOrZero(MatchResult placeholder, Value.Struct record) {
    List<Value> values = placeholderValues(placeholder, record);
    if (isList(placeholder, record)) {
      return values.isEmpty();
    }
    return values.contains(new Value.Text(""))
        || values.stream()
            .anyMatch(value -> value instanceof Value.Scalar && value.toString().equals("0"));
  }

  private static boolean isList(MatchResult placeholder, Value.Struct record) {
    return record.field(placeholder.group(FIELD)).stream()
        .anyMatch(Value.Sequence.class::isInstance);
  }

  /**
   * True if a record's template begins with an actor, as in {@code g{from} hands…}, so that its
   * label is a sentence rather than a noun phrase.
   */
  public static boolean isSentence(Value.Struct record) {
    return find(TEMPLATES, record)
        .filter(template -> template.matches("\\w*\\{[\\w.]+} .*"))
        .isPresent();
  }

  /**
   * True if a reply has exactly one boolean, and its template has an alternative for false, as in
   * {@code yes | no}.
   */
  public static boolean hasRejectionLabel(Value.Struct reply) {
    boolean hasAlternatives =
        find(TEMPLATES, reply).filter(template -> template.contains(" | ")).isPresent();
    return hasAlternatives && booleanValues(reply).size() == 1;
  }

  private static List<Value> booleanValues(Value.Struct record) {
    return record.fields().stream()
        .map(Value.Field::value)
        .filter(value -> value instanceof Value.Scalar scalar && scalar.boxed() instanceof Boolean)
        .toList();
  }

  /** Returns the values that a template's placeholders insert. A list contributes its items. */
  public static List<Value> values(String template, Value.Struct record) {
    return placeholders(template)
        .flatMap(placeholder -> placeholderValues(placeholder, record).stream())
        .toList();
  }

  private static Stream<MatchResult> placeholders(String template) {
    return PLACEHOLDER.matcher(template).results();
  }

  private static List<Value> placeholderValues(MatchResult placeholder, Value.Struct record) {
    Stream<Value> items =
        record.field(placeholder.group(FIELD)).stream()
            .flatMap(value ->
                value instanceof Value.Sequence list ? list.items().stream() : Stream.of(value));
    String nestedField = placeholder.group(NESTED_FIELD);
    if (nestedField == null) {
      return items.toList();
    }
    return items
        .flatMap(item ->
            item instanceof Value.Struct nested
                ? nested.field(nestedField).stream()
                : Stream.of(item))
        .toList();
  }

  /** Fills a template's placeholders with the record's fields. */
  public static String fill(String template, Value.Struct record) {
    return fill(template, record, Style.STANDARD);
  }

  /** The same with only the first and the last item of each list. */
  public static String fillBriefly(String template, Value.Struct record) {
    return fill(template, record, Style.BRIEF);
  }

  private static String fill(String template, Value.Struct record, Style style) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(placeholder -> replacement(placeholder, record, style));
  }

  private static String replacement(MatchResult placeholder, Value.Struct record, Style style) {
    List<String> values =
        placeholderValues(placeholder, record).stream().map(value -> format(value, style)).toList();
    return Matcher.quoteReplacement(precedingWord(placeholder, record) + join(values, style));
  }

  /**
   * Returns the word before a placeholder with its trailing space, in the plural if there are
   * several values. Returns an empty string if no word precedes the placeholder.
   */
  public static String precedingWord(MatchResult placeholder, Value.Struct record) {
    String word = placeholder.group(PRECEDING_WORD);
    if (word == null) {
      return "";
    }
    return placeholderValues(placeholder, record).size() > 1 ? plural(word.strip()) + " " : word;
  }

  /** Gives "shards" for "shard" and for "shards", and "entries" for "entry". */
  private static String plural(String noun) {
    return noun.replaceFirst("(?<![aeiou])y$", "ie").replaceFirst("s$", "") + "s";
  }

  private static String format(Value value, Style style) {
    if (!(value instanceof Value.Struct record)) {
      return value.toString();
    }
    return style == Style.REPORT
        ? reportLabel(record).orElseGet(() -> Brief.of(record))
        : Brief.of(record);
  }

  private static String join(List<String> values, Style style) {
    if (values.isEmpty()) {
      // A promise with an empty list reads "promise []", because "no promise" would be false.
      return "[]";
    }
    int last = values.size() - 1;
    if (last == 0) {
      return values.getFirst();
    } else if (style == Style.REPORT && values.size() >= MIN_RANGE_SIZE && areConsecutive(values)) {
      return values.getFirst() + " to " + values.get(last);
    } else if (style == Style.BRIEF
        && last > 1
        && (values.getFirst().equals("\"\"") || values.get(last).equals("\"\""))) {
      // An empty string would identify nothing.
      return "[" + values.size() + " in all]";
    } else if (style == Style.BRIEF && last > 1) {
      return values.getFirst() + (areConsecutive(values) ? "–" : ", …, ") + values.get(last);
    }
    return String.join(", ", values.subList(0, last)) + " and " + values.get(last);
  }

  private static boolean areConsecutive(List<String> values) {
    if (!values.getFirst().matches("\\d{1,9}")) {
      return false;
    }
    int first = Integer.parseInt(values.getFirst());
    return IntStream.range(0, values.size())
        .allMatch(i -> values.get(i).equals(String.valueOf(first + i)));
  }
}
