package paxoslab.visualizer.drawing.canvas;

import java.io.InputStream;
import java.util.Objects;

/**
 * The bundled typefaces, IBM Plex under the SIL Open Font License. They are bundled so that text
 * has the same width on every machine. Their digits have equal widths.
 */
public enum Typeface {
  TEXT("PlexSans-Regular.ttf", "IBM Plex Sans"),
  STRONG("PlexSans-Medium.ttf", "IBM Plex Sans Medium"),
  CODE("PlexMono-Regular.ttf", "IBM Plex Mono"),
  STRONG_CODE("PlexMono-Medium.ttf", "IBM Plex Mono Medium");

  private final String file;
  private final String family;

  Typeface(String file, String family) {
    this.file = file;
    this.family = family;
  }

  /** The face for a text of a drawing. */
  public static Typeface of(Mark.Font font) {
    if (font.monospaced()) {
      return CODE;
    }
    return font.bold() ? STRONG : TEXT;
  }

  public String family() {
    return family;
  }

  /** The TrueType file, to be closed by the caller. */
  public InputStream open() {
    return Objects.requireNonNull(Typeface.class.getResourceAsStream(file), file);
  }
}
