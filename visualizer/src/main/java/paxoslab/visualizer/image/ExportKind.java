package paxoslab.visualizer.image;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.diagnose.Names;

/** A form in which a run can be written for something that is not the lab. */
public enum ExportKind {
  PNG,
  SVG,
  GIF,
  HTML,
  SHIVIZ,
  MMD;

  /** The kind that a file's name asks for by its end; empty if it is none of them. */
  public static Optional<ExportKind> of(String fileName) {
    String name = fileName.toLowerCase(Locale.ROOT);
    return Stream.of(values()).filter(kind -> name.endsWith(kind.suffix())).findFirst();
  }

  /** How names of such files end, with the dot. */
  private String suffix() {
    return "." + name().toLowerCase(Locale.ROOT);
  }

  /** All ends of names, as in {@code .png, .svg or .mmd}. */
  public static String suffixes() {
    return Names.listed(Stream.of(values()).map(ExportKind::suffix).toList())
        .replace(" and ", " or ");
  }
}
