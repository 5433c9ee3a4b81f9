package paxoslab.trace;

/**
 * Prose that is held without its last full stop. A report adds the stop, and a headline or a step
 * doesn't.
 */
public record Sentence(String words) {
  /** Reads a text with or without a full stop, as labs and older traces have both. */
  public static Sentence of(String text) {
    boolean hasStop = text.endsWith(".") && !text.endsWith("..");
    return new Sentence(hasStop ? text.substring(0, text.length() - 1) : text);
  }

  /** Adds another sentence, given without its full stop; "" adds nothing. */
  public Sentence then(String next) {
    return next.isEmpty() ? this : new Sentence(closed() + " " + next);
  }

  /** The words with their full stop. An ellipsis needs none. */
  public String closed() {
    return words.endsWith(".") ? words : words + ".";
  }
}
