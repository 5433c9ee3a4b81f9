package paxoslab.visualizer.image;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.util.Phrases;

/** An output format for exporting a run. */
public enum ExportKind {
  PNG,
  SVG,
  GIF,
  PDF,
  HTML,
  SHIVIZ,
  MMD;

  /** The format that matches a file name's extension, if any. */
  public static Optional<ExportKind> forFileName(String fileName) {
    String name = fileName.toLowerCase(Locale.ROOT);
    return Stream.of(values()).filter(kind -> name.endsWith(kind.suffix())).findFirst();
  }

  /** The file extension, with the dot. */
  private String suffix() {
    return "." + name().toLowerCase(Locale.ROOT);
  }

  /** All extensions, as in {@code .png, .svg or .mmd}. */
  public static String suffixes() {
    return Phrases.joinWithOr(Stream.of(values()).map(ExportKind::suffix).toList());
  }
}
