package paxoslab.lab;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.api.Request;
import paxoslab.solution.SolutionException;
import paxoslab.wire.RecordLabels;

/**
 * Defines and validates the templates with which a lab labels its records, such as {@code vote in
 * term {term}?}. {@link Lab} explains their syntax. Errors are reported before the first run,
 * because a report or diagram would otherwise show nothing, or the opposite of what happened.
 */
public final class LabelTemplates {
  /**
   * A template of {@link Lab#leaders}. Its groups are the server (absent for the sender), its role,
   * the counter's name and the counter's field.
   */
  public static final Pattern LEADER =
      Pattern.compile("(?:\\{(\\w+)} )?(?:is )?([^{}]*?(\\w+)) \\{(\\w+)}");

  /** The template of a request that begins an election: the counter's name and its field. */
  public static final Pattern CANDIDATE = Pattern.compile("asks to lead (\\w+) \\{(\\w+)}");

  /** A template of {@link Lab#columns}: the heading, the field, and its term or previous index. */
  public static final Pattern COLUMN =
      Pattern.compile("([^{}]+) \\{(\\w+)}(?: (in|after) \\{(\\w+)})?(?:, \\{(\\w+)} committed)?");

  /** The template of a log with holes: heading, values, at or from, slots, ballot, chosen. */
  public static final Pattern SLOTS =
      Pattern.compile(
          "([^{}]+) (\\{[\\w.]+}) (at|from) (\\{[\\w.]+})(?: in (\\{[\\w.]+}))?(, chosen)?");

  /** The template of the last slot that a leader reports as chosen, and of its ballot. */
  public static final Pattern CHOSEN = Pattern.compile("chosen up to \\{(\\w+)} in \\{(\\w+)}");

  /** Separates several columns of one record. */
  public static final Pattern COLUMN_SEPARATOR = Pattern.compile("(?<=}|committed|chosen); ");

  private final String displayPath;

  private LabelTemplates(String displayPath) {
    this.displayPath = displayPath;
  }

  /**
   * Checks all templates of a lab.
   *
   * @param displayPath the lab's folder
   * @throws SolutionException if one is invalid
   */
  static void check(String displayPath, Lab lab) {
    LabelTemplates validator = new LabelTemplates(displayPath);
    lab.words().forEach((type, label) -> validator.requireFields("words()", type, label));
    lab.words().forEach(validator::requireBooleansShown);
    lab.reportWords()
        .forEach((type, label) -> validator.requireFields("reportWords()", type, label));
    validator.require(
        "leaders()", lab.leaders(), LEADER.asMatchPredicate(), "{server} leads term {number}");
    lab.leaders().forEach(validator::requireSender);
    validator.require(
        "columns()",
        lab.columns(),
        template -> COLUMN_SEPARATOR.splitAsStream(template).allMatch(LabelTemplates::isColumn),
        "head {part}\", \"head {part} in {term}\", \"log {entries} after {number}\" or"
            + " \"log {value} at {slot} in {ballot}");
    lab.parts()
        .map(Parts::moves)
        .orElse(Map.of())
        .forEach((type, move) -> validator.requireFields("parts()", type, move));
  }

  private static boolean isColumn(String form) {
    return Stream.of(COLUMN, SLOTS, CHOSEN).anyMatch(pattern -> pattern.matcher(form).matches());
  }

  /** A record that is nested in messages, or a reply, doesn't show that its sender leads. */
  private void requireSender(Class<? extends Record> type, String template) {
    if (!template.startsWith("{") && !Request.class.isAssignableFrom(type)) {
      throw invalidTemplate(
          "leaders()", type, template, "it is no request, so begin with the {server}");
    }
  }

  /** Checks the syntax and the fields of the templates that one method of {@link Lab} returns. */
  private void require(
      String method,
      Map<Class<? extends Record>, String> templates,
      Predicate<String> form,
      String allowed) {
    templates.forEach((type, template) -> {
      if (!form.test(template)) {
        throw invalidTemplate(method, type, template, "write \"" + allowed + "\"");
      }
      requireFields(method, type, template);
    });
  }

  /** Checks that the record has each field that its template names in braces. */
  private void requireFields(String method, Class<?> type, String template) {
    Matcher field = RecordLabels.PLACEHOLDER.matcher(template);
    while (field.find()) {
      if (!hasField(type, field.group(2), Optional.ofNullable(field.group(3)))) {
        String names = String.join("}, {", fields(type).map(RecordComponent::getName).toList());
        String missing = field.group().replaceFirst(".*\\{", "{");
        throw invalidTemplate(
            method, type, template, "it has no " + missing + ", but {" + names + "}");
      }
    }
  }

  /** A label that omits a boolean would read the same for true and false. */
  private void requireBooleansShown(Class<? extends Record> type, String template) {
    List<String> omitted =
        fields(type)
            .filter(field -> field.getType() == boolean.class)
            .map(RecordComponent::getName)
            .filter(name -> !name.equals("ok") && !template.contains("{" + name + "}"))
            .toList();
    boolean hasOneBoolean =
        fields(type).filter(field -> field.getType() == boolean.class).count() == 1;
    if (!omitted.isEmpty() && !(hasOneBoolean && template.contains(" | "))) {
      String name = omitted.getFirst();
      String remedy = hasOneBoolean ? "add \" | \" and the words for false, or {%s}" : "add {%s}";
      throw invalidTemplate(
          "words()", type, template, "also if " + name + " is false; " + remedy.formatted(name));
    }
  }

  private static boolean hasField(Class<?> type, String name, Optional<String> inner) {
    return fields(type)
        .filter(field -> field.getName().equals(name))
        .anyMatch(
            field -> inner.isEmpty() || hasField(itemType(field), inner.get(), Optional.empty()));
  }

  /** The type of a field, or of its items if it is a list. */
  private static Class<?> itemType(RecordComponent field) {
    Type type =
        field.getGenericType() instanceof ParameterizedType list
            ? list.getActualTypeArguments()[0]
            : field.getType();
    return type instanceof Class<?> plain ? plain : Object.class;
  }

  private static Stream<RecordComponent> fields(Class<?> type) {
    return type.isRecord() ? Stream.of(type.getRecordComponents()) : Stream.empty();
  }

  private SolutionException invalidTemplate(
      String method, Class<?> type, String template, String reason) {
    return new SolutionException(
        "%s: %s says \"%s\" of %s; %s"
            .formatted(displayPath, method, template, type.getSimpleName(), reason));
  }
}
