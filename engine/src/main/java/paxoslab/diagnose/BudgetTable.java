package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.commons.lang3.StringUtils;
import paxoslab.trace.Facts.Budget;
import paxoslab.util.Phrases;

/** Lays out what an exceeded budget was spent on, above its limit. */
record BudgetTable(Budget budget) {
  /** The table's lines; none if the violation has no budget. */
  List<String> lines() {
    if (budget.rows().isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(line(budget.resource(), perUnitHeading(), ""));
    for (Budget.Row row : budget.rows()) {
      String place = row.line() == null ? "" : ", " + row.line().withoutMethod();
      lines.add(amountLine(row.amount(), budget.units(), row.type() + place));
      if (row.repeats() > 0) {
        lines.add(line("", "", "  (" + number(row.repeats()) + " repeat an earlier request)"));
      }
    }
    lines.add(amountLine(budget.total(), budget.units(), "total" + forUnits(budget.units())));
    String scope = budget.limitUnits() == budget.units() ? "" : forUnits(budget.limitUnits());
    lines.add(amountLine(budget.limit(), budget.limitUnits(), "limit" + scope));
    return lines;
  }

  private String perUnitHeading() {
    return "per " + budget.unit();
  }

  private String forUnits(int units) {
    return units == 0 ? "" : " for " + Phrases.count(units, budget.unit());
  }

  private String amountLine(long amount, int units, String description) {
    String perUnit = units == 0 ? "" : String.format(Locale.ROOT, "%,.1f", (double) amount / units);
    return line(number(amount), perUnit, description);
  }

  private String line(String amount, String perUnit, String description) {
    int width = Math.max(budget.resource().length(), number(budget.total()).length());
    String second = budget.units() == 0 ? "" : alignRight(perUnit, perUnitHeading().length());
    return alignRight(amount, width) + second + description;
  }

  private static String alignRight(String cell, int width) {
    return StringUtils.leftPad(cell, width) + "  ";
  }

  private static String number(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }
}
