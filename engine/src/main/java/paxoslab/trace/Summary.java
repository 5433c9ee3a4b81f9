package paxoslab.trace;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a {@link Finding}'s text that are also shown alone. The code that writes the text
 * supplies them, so that nothing has to parse it.
 *
 * @param headline what is wrong, without reasons and full stop; "" if the rule or cause says that
 * @param brief the same in at most {@link #BRIEF} characters, or ""
 * @param symptom the text before a cause was added to it; "" if none was
 * @param asides the parts of the text that only a terminal needs, such as {@code " (event 12)"}
 * @param captions the clauses of the text, by event, if it describes its key events ({@link
 *     Finding#marks}) one by one
 */
public record Summary(
    String headline,
    String brief,
    String symptom,
    List<String> asides,
    List<Finding.Step> captions) {
  /** The most characters that the back row of a classroom can read at a glance. */
  public static final int BRIEF = 60;

  public static final Summary NONE = new Summary("", "", "", List.of(), List.of());

  public Summary {
    asides = List.copyOf(asides);
    captions = List.copyOf(captions);
  }

  Summary withSymptom(String text) {
    return new Summary(headline, brief, text, asides, captions);
  }

  Summary withAside(String part) {
    List<String> all = Stream.concat(asides.stream(), Stream.of(part)).distinct().toList();
    return new Summary(headline, brief, symptom, all, captions);
  }

  /** The finding's text, or that of a step, without the asides. */
  public String withoutAsides(String text) {
    return asides.stream().reduce(text, (rest, aside) -> rest.replace(aside, ""));
  }

  /**
   * The finding's text without the asides, and without a part that is already shown, if that is its
   * first clause or sentence.
   */
  public String after(String shown, String text) {
    return withoutAsides(text).replaceFirst("^" + Pattern.quote(shown) + "([:;.] |\\.?$)", "");
  }

  Summary headed(String full, String shorter) {
    return new Summary(full, shorter.length() <= BRIEF ? shorter : "", symptom, asides, captions);
  }
}
