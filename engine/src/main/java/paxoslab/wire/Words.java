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
 * The registry of label templates that labs define for their records, such as {@code g2 hands shard
 * 8 to g3}. A lab registers them when it is loaded; without the lab, a run is shown with generic
 * labels.
 */
public final class Words {
  private static final Map<String, String> SENTENCES = new ConcurrentHashMap<>();
  private static final Map<String, String> IN_REPORTS = new ConcurrentHashMap<>();

  /** A placeholder for a record's field, or for a field of each record in a list field. */
  public static final Pattern PART = Pattern.compile("(\\w+ )?\\{(\\w+)(?:\\.(\\w+))?}");

  private Words() {}

  /**
   * Registers a label template for a record.
   *
   * @param type its class name without the package
   * @param sentence such as {@code g{from} hands shard {shards.number} to g{to}}; a word before
   *     several numbers gets an s. The text after {@code " | "} applies if the record's only
   *     boolean is false or, without one, if a list or string in the template is empty, or a number
   *     is 0. A third form applies if the boolean is true and the lists in the first are empty.
   */
  public static void add(String type, String sentence) {
    SENTENCES.put(type, sentence);
  }

  /**
   * The names under which to add a label for a record. Traces name a type without its package, so
   * only the components tell the records of two labs apart. The bare name serves traces that are
   * older than a change of the components.
   */
  public static List<String> keys(Class<? extends Record> type) {
    List<String> components =
        Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
    return List.of(type.getSimpleName() + components, type.getSimpleName());
  }

  private static Optional<String> find(Map<String, String> labels, Value.Struct record) {
    String type = Value.shortType(record.type());
    String latest = labels.get(type);
    if (latest == null) {
      return Optional.empty();
    }
    List<String> fields = record.fields().stream().map(Value.Field::name).toList();
    // Another lab may have a record of the same name, with other components.
    boolean fits = PART.matcher(latest).results().allMatch(part -> fields.contains(part.group(2)));
    return Optional.ofNullable(labels.getOrDefault(type + fields, fits ? latest : null));
  }

  /** Adds a longer label for a record, which the rows of a report use. */
  public static void addForReports(String type, String label) {
    IN_REPORTS.put(type, label);
  }

  /** A record's label in a report's row, if its lab has a separate one. */
  public static Optional<String> inReports(Value.Struct record) {
    return find(IN_REPORTS, record)
        .map(label -> label.split(" \\| ", 2))
        .map(forms -> forms.length > 1 && hasNoItems(forms[0], record) ? forms[1] : forms[0])
        .map(template -> fill(template, record, true));
  }

  /** True if a label's lists are all empty; without lists, if a string is. Zeros are shown. */
  private static boolean hasNoItems(String label, Value.Struct record) {
    List<MatchResult> lists =
        PART.matcher(label).results().filter(part -> isList(part, record)).toList();
    return lists.isEmpty()
        ? values(label, record).contains(new Value.Text(""))
        : lists.stream().allMatch(list -> isEmpty(list, record));
  }

  /** True if a record's label is a sentence with an actor, rather than a noun phrase. */
  public static boolean areSentence(Value.Struct record) {
    String words = find(SENTENCES, record).orElse("");
    return words.matches("\\w*\\{[\\w.]+} .*");
  }

  /** The label of a record, if its lab has one. */
  public static Optional<String> of(Value.Struct record) {
    return template(record).map(template -> fill(template, record));
  }

  /** The lab's template for a record: of several, the one that applies. */
  public static Optional<String> template(Value.Struct record) {
    return find(SENTENCES, record).map(sentence -> form(sentence.split(" \\| ", 3), record));
  }

  private static String form(String[] forms, Value.Struct record) {
    if (forms.length > 1 && isOther(forms[0], record)) {
      return forms[1];
    }
    return forms.length > 2 && hasNoItems(forms[0], record) ? forms[2] : forms[0];
  }

  /** True if the lab has a label for a reply whose field {@code ok} is false: {@code yes | no}. */
  public static boolean hasRejectionLabel(Value.Struct reply) {
    return find(SENTENCES, reply).orElse("").contains(" | ") && booleans(reply).size() == 1;
  }

  /** The record's only boolean decides; without one, an empty or zero field of the first form. */
  private static boolean isOther(String first, Value.Struct record) {
    List<Value> booleans = booleans(record);
    if (booleans.size() == 1) {
      return booleans.get(0).equals(new Value.Scalar(false));
    }
    return PART.matcher(first).results().anyMatch(part -> isEmpty(part, record));
  }

  private static List<Value> booleans(Value.Struct record) {
    return record.fields().stream()
        .map(Value.Field::value)
        .filter(value -> value instanceof Value.Scalar s && s.boxed() instanceof Boolean)
        .toList();
  }

  private static boolean isEmpty(MatchResult part, Value.Struct record) {
    List<Value> values = values(part, record);
    return isList(part, record)
        ? values.isEmpty()
        : values.contains(new Value.Text(""))
            || values.stream().anyMatch(v -> v instanceof Value.Scalar && v.toString().equals("0"));
  }

  private static boolean isList(MatchResult part, Value.Struct record) {
    return parts(record, part.group(2)).anyMatch(Value.Sequence.class::isInstance);
  }

  /** The values that the fields in braces stand for; a list gives its items. */
  public static List<Value> values(String template, Value.Struct record) {
    return PART.matcher(template).results().flatMap(part -> values(part, record).stream()).toList();
  }

  private static List<Value> values(MatchResult part, Value.Struct record) {
    String inner = part.group(3);
    return parts(record, part.group(2))
        .flatMap(value -> value instanceof Value.Sequence s ? s.items().stream() : Stream.of(value))
        .flatMap(
            one ->
                inner != null && one instanceof Value.Struct s ? parts(s, inner) : Stream.of(one))
        .toList();
  }

  /** Fills a template's placeholders with the record's fields. */
  public static String fill(String sentence, Value.Struct record) {
    return fill(sentence, record, false);
  }

  private static String fill(String sentence, Value.Struct record, boolean inReport) {
    return PART.matcher(sentence).replaceAll(part -> filled(part, record, inReport));
  }

  private static String filled(MatchResult part, Value.Struct record, boolean inReport) {
    List<String> values =
        values(part, record).stream().map(value -> shown(value, inReport)).toList();
    String listed = listed(values, inReport);
    return Matcher.quoteReplacement(noun(part, record) + listed);
  }

  private static String listed(List<String> values, boolean inReport) {
    if (values.isEmpty()) {
      // An empty list must not negate the word before it: "no promise" would be false.
      return "[]";
    }
    int last = values.size() - 1;
    if (last == 0) {
      return values.get(0);
    } else if (inReport && isRange(values)) {
      return values.get(0) + " to " + values.get(last);
    }
    return String.join(", ", values.subList(0, last)) + " and " + values.get(last);
  }

  /** The word before a {@link #PART} and its space, in the plural for several values; or "". */
  public static String noun(MatchResult part, Value.Struct record) {
    String word = part.group(1) == null ? "" : part.group(1);
    return values(part, record).size() > 1 && !word.isEmpty()
        ? word.strip().replaceFirst("(?<![aeiou])y$", "ie").replaceFirst("s$", "") + "s "
        : word;
  }

  private static String shown(Value value, boolean inReport) {
    if (value instanceof Value.Struct record) {
      return (inReport ? inReports(record) : Optional.<String>empty())
          .orElseGet(() -> Brief.of(record));
    }
    return value.toString();
  }

  /** True for more than three consecutive numbers. */
  private static boolean isRange(List<String> values) {
    return values.size() > 3
        && values.get(0).matches("\\d{1,9}")
        && IntStream.range(0, values.size())
            .allMatch(
                i -> values.get(i).equals(String.valueOf(Integer.parseInt(values.get(0)) + i)));
  }

  private static Stream<Value> parts(Value.Struct record, String name) {
    return record.fields().stream()
        .filter(field -> field.name().equals(name))
        .map(Value.Field::value);
  }
}
