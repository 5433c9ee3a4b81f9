package paxoslab.gradebook;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.people.Worksheet.Platform;

/** A format in which grades are exported. */
public enum ExportFormat {
  /** {@code gradescope/NAME.json}: Gradescope's results.json. */
  GRADESCOPE,
  /** {@code classroom/NAME.json}, and as a step's output in {@code classroom/NAME.txt}. */
  CLASSROOM,
  /** {@code autolab/NAME.txt}, whose last line Autolab reads. */
  AUTOLAB,
  /** {@code junit/NAME.xml}. */
  JUNIT,
  /** {@code grades.csv}: all data, one row per student. */
  CSV,
  /** {@code grades-excel.csv}: the same with a byte order mark, so that Excel detects UTF-8. */
  EXCEL,
  /** {@code canvas.csv}, for importing into Canvas's gradebook. */
  CANVAS,
  /** {@code moodle.csv}, a grading worksheet. */
  MOODLE,
  /** {@code html/students/NAME.html} for each student, {@code html/index.html} for the staff. */
  HTML;

  /** The format with this lower-case name. */
  public static Optional<ExportFormat> named(String name) {
    return Stream.of(values()).filter(format -> format.toString().equals(name)).findFirst();
  }

  public static ExportFormat forPlatform(Platform platform) {
    return platform == Platform.MOODLE ? MOODLE : CANVAS;
  }

  public static String names() {
    return Stream.of(values()).map(ExportFormat::toString).collect(Collectors.joining(", "));
  }

  /** The name of the exported file or folder in the results folder. */
  String target() {
    return switch (this) {
      case CSV -> "grades.csv";
      case EXCEL -> "grades-excel.csv";
      case CANVAS, MOODLE -> this + ".csv";
      default -> toString();
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
