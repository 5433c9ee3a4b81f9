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
import paxoslab.wire.Words;

/**
 * Defines and validates the templates with which a lab labels its records. Errors are reported
 * before the first run, because a report or diagram would otherwise show nothing, or the opposite
 * of what happened.
 */
public final class Sentences {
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
  public static final Pattern BETWEEN = Pattern.compile("(?<=}|committed|chosen); ");

  private static final Predicate<String> ANY = sentence -> true;

  private final String shown;

  private Sentences(String shown) {
    this.shown = shown;
  }

  /**
   * Checks all templates of a lab.
   *
   * @param shown the lab's folder
   * @throws SolutionException if one is invalid
   */
  static void check(String shown, Lab lab) {
    Sentences its = new Sentences(shown);
    its.require("words()", lab.words(), ANY, "");
    lab.words().forEach(its::requireBoth);
    its.require("reportWords()", lab.reportWords(), ANY, "");
    its.require(
        "leaders()", lab.leaders(), LEADER.asMatchPredicate(), "{server} leads term {number}");
    lab.leaders().forEach(its::requireSender);
    its.require(
        "columns()",
        lab.columns(),
        sentence -> BETWEEN.splitAsStream(sentence).allMatch(Sentences::isColumn),
        "head {part}\", \"head {part} in {term}\", \"log {entries} after {number}\" or"
            + " \"log {value} at {slot} in {ballot}");
    its.require("parts()", lab.parts().map(Parts::moves).orElse(Map.of()), ANY, "");
  }

  private static boolean isColumn(String form) {
    return Stream.of(COLUMN, SLOTS, CHOSEN).anyMatch(known -> known.matcher(form).matches());
  }

  /** A record that is nested in messages, or a reply, doesn't show that its sender leads. */
  private void requireSender(Class<? extends Record> type, String sentence) {
    if (!sentence.startsWith("{") && !Request.class.isAssignableFrom(type)) {
      throw wrong("leaders()", type, sentence, "it is no request, so begin with the {server}");
    }
  }

  private void require(
      String method,
      Map<Class<? extends Record>, String> sentences,
      Predicate<String> form,
      String allowed) {
    sentences.forEach(
        (type, sentence) -> {
          if (!form.test(sentence)) {
            throw wrong(method, type, sentence, "write \"" + allowed + "\"");
          }
          Matcher part = Words.PART.matcher(sentence);
          while (part.find()) {
            if (!has(type, part.group(2), Optional.ofNullable(part.group(3)))) {
              String names =
                  String.join("}, {", parts(type).map(RecordComponent::getName).toList());
              String missing = part.group().replaceFirst(".*\\{", "{");
              throw wrong(method, type, sentence, "it has no " + missing + ", but {" + names + "}");
            }
          }
        });
  }

  /** A label that omits a boolean would read the same for true and false. */
  private void requireBoth(Class<? extends Record> type, String sentence) {
    List<String> omitted =
        parts(type)
            .filter(part -> part.getType() == boolean.class)
            .map(RecordComponent::getName)
            .filter(name -> !name.equals("ok") && !sentence.contains("{" + name + "}"))
            .toList();
    boolean one = parts(type).filter(part -> part.getType() == boolean.class).count() == 1;
    if (!omitted.isEmpty() && !(one && sentence.contains(" | "))) {
      String name = omitted.get(0);
      String remedy = one ? "add \" | \" and the words for false, or {%s}" : "add {%s}";
      throw wrong(
          "words()", type, sentence, "also if " + name + " is false; " + remedy.formatted(name));
    }
  }

  private static boolean has(Class<?> type, String name, Optional<String> inner) {
    return parts(type)
        .filter(part -> part.getName().equals(name))
        .anyMatch(part -> inner.isEmpty() || has(held(part), inner.get(), Optional.empty()));
  }

  /** The type of a field, or of its items if it is a list. */
  private static Class<?> held(RecordComponent part) {
    Type type =
        part.getGenericType() instanceof ParameterizedType list
            ? list.getActualTypeArguments()[0]
            : part.getType();
    return type instanceof Class<?> plain ? plain : Object.class;
  }

  private static Stream<RecordComponent> parts(Class<?> type) {
    return type.isRecord() ? Stream.of(type.getRecordComponents()) : Stream.empty();
  }

  private SolutionException wrong(String method, Class<?> type, String sentence, String why) {
    return new SolutionException(
        "%s: %s says \"%s\" of %s; %s"
            .formatted(shown, method, sentence, type.getSimpleName(), why));
  }
}
