package paxoslab.util;

/** Escapes text for HTML, SVG and XML. Callers replace the characters that their format forbids. */
public final class Markup {
  private Markup() {}

  /** For the content of an element. */
  public static String content(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  /** For the content of an element, or for an attribute in double quotes. */
  public static String escape(String text) {
    return content(text).replace("\"", "&quot;");
  }
}
