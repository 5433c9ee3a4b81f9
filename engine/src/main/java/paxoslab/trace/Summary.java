package paxoslab.trace;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Short versions and excerpts of the text of a violation ({@link Finding}), for places that don't
 * show the whole text, such as a diagram's title. For the text "s1 voted twice in term 3 (event
 * 12): it forgot its vote.", the headline could be "s1 voted twice in term 3", and " (event 12)"
 * would be an aside.
 *
 * @param headline says what is wrong, without the reasons and without a full stop; empty if the
 *     standard headline of the rule or cause applies
 * @param brief a headline of at most {@link #MAX_BRIEF_LENGTH} characters for narrow places; empty
 *     if there is none
 * @param symptom the original text, if a diagnosis of the cause has since extended or replaced it;
 *     otherwise empty
 * @param asides the substrings of the text that are useful only in a terminal, and that diagrams
 *     omit
 * @param captions words for key events ({@link Finding#marks}) that are no steps of the proof
 */
public record Summary(
    String headline,
    String brief,
    String symptom,
    List<String> asides,
    List<Finding.Step> captions) {
  /** The maximum length of a brief headline, which must be legible from the back of a classroom. */
  public static final int MAX_BRIEF_LENGTH = 60;

  public static final Summary NONE = new Summary("", "", "", List.of(), List.of());

  public Summary {
    asides = List.copyOf(asides);
    captions = List.copyOf(captions);
  }

  Summary withSymptom(String text) {
    return new Summary(headline, brief, text, asides, captions);
  }

  public Summary withCaptions(List<Finding.Step> newCaptions) {
    return new Summary(headline, brief, symptom, asides, newCaptions);
  }

  Summary withoutCaptions() {
    return withCaptions(List.of());
  }

  Summary withAside(String aside) {
    List<String> allAsides = Stream.concat(asides.stream(), Stream.of(aside)).distinct().toList();
    return new Summary(headline, brief, symptom, allAsides, captions);
  }

  /** Removes the asides from the violation's text, or from an excerpt of it. */
  public String withoutAsides(String text) {
    return asides.stream().reduce(text, (rest, aside) -> rest.replace(aside, ""));
  }

  /**
   * Returns the rest of the violation's text, to show below a heading. This removes the asides, and
   * also the first clause or sentence if it equals {@code alreadyShown}.
   */
  public String textAfter(String alreadyShown, String text) {
    return withoutAsides(text)
        .replaceFirst("^" + Pattern.quote(alreadyShown) + "([:;.] |\\.?$)", "");
  }

  /** Returns a copy with these headlines. The brief one is dropped if it is too long. */
  Summary withHeadlines(String newHeadline, String newBrief) {
    return new Summary(
        newHeadline,
        newBrief.length() <= MAX_BRIEF_LENGTH ? newBrief : "",
        symptom,
        asides,
        captions);
  }
}
