package paxoslab.trace;

/**
 * One or more sentences, stored without the final full stop, because reports print that stop and
 * headlines and captions don't.
 */
public record Sentence(String text) {
  /** Accepts a text with or without a final full stop, because labs and traces supply both. */
  public static Sentence of(String text) {
    boolean hasStop = text.endsWith(".") && !text.endsWith("..");
    return new Sentence(hasStop ? text.substring(0, text.length() - 1) : text);
  }

  /** Adds another sentence, given without its full stop; "" adds nothing. */
  public Sentence followedBy(String next) {
    return next.isEmpty() ? this : new Sentence(withFullStop() + " " + next);
  }

  /** Returns the text with a final full stop, unless it ends in an ellipsis. */
  public String withFullStop() {
    return text.endsWith(".") ? text : text + ".";
  }
}
