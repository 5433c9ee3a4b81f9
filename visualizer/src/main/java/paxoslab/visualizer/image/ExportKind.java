package paxoslab.visualizer.image;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An output format for exporting a run. */
public enum ExportKind {
  PNG,
  SVG,
  GIF,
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
    List<String> all = Stream.of(values()).map(ExportKind::suffix).toList();
    int last = all.size() - 1;
    return String.join(", ", all.subList(0, last)) + " or " + all.get(last);
  }
}
