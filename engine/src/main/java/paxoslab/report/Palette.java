package paxoslab.report;

/**
 * Highlights words in a report. Colours never carry information that the words lack.
 *
 * @param coloured false if the text goes to a file or to another program
 */
public record Palette(boolean coloured) {
  public static final Palette PLAIN = new Palette(false);

  public String good(String text) {
    return styled("32", text);
  }

  public String bad(String text) {
    return styled("31", text);
  }

  /** Highlights the text to read first. */
  public String strong(String text) {
    return styled("1", text);
  }

  /** Dims text that a reader may skip. */
  public String faint(String text) {
    return styled("2", text);
  }

  /** Adapts a text that was stored with another palette: a plain one removes its colours. */
  public String adapted(String text) {
    return coloured ? text : text.replaceAll("\033\\[[\\d;]*m", "");
  }

  private String styled(String code, String text) {
    return coloured && !text.isEmpty() ? "\033[" + code + "m" + text + "\033[0m" : text;
  }
}
