package paxoslab.report;

import java.util.List;
import java.util.Locale;
import paxoslab.scenario.Measurement;
import paxoslab.wire.Brief;

/** Formats the costs that the tests measured, beside those of the reference solution. */
final class CostTable {
  private static final int NAME_WIDTH = Report.WIDTH - 24;

  private CostTable() {}

  /** The table; empty if no test measured anything. */
  static String format(Grading grading, Palette palette) {
    List<Measurement> costs =
        grading.results().stream().flatMap(result -> result.measurements().stream()).toList();
    if (costs.isEmpty()) {
      return "";
    }
    StringBuilder out = new StringBuilder("\n");
    out.append(palette.strong(row("What your design costs", "yours", "reference"))).append('\n');
    for (Measurement cost : costs) {
      out.append(row("  " + cost.name(), number(cost.value()), number(cost.reference())));
      out.append('\n');
    }
    return out.toString();
  }

  private static String row(String name, String measured, String reference) {
    return ("%-" + NAME_WIDTH + "s%12s%12s")
        .formatted(Brief.fit(name, NAME_WIDTH), measured, reference);
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%,.1f", value);
  }
}
