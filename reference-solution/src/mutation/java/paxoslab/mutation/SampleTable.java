package paxoslab.mutation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import paxoslab.mutation.SurvivorLabels.Label;
import paxoslab.trace.Finding;
import paxoslab.wire.Place;

/**
 * The results of a sample of mutants, as a Markdown table with a row for each lab. It shows how
 * many mutants the tests detected, and how often the failure report named the mutated line.
 */
final class SampleTable {
  private static final int MAX_NEAR_LINES = 2;

  /** One mutant of the sample. */
  record Entry(String lab, LineMutant mutant, MutantTrial.Outcome outcome, Label label) {
    boolean isDetected() {
      return outcome.failure() != null;
    }

    boolean survivedAs(Label wanted) {
      return !isDetected() && label == wanted;
    }

    /** True if the report names a line at most this far from the mutated one. */
    boolean isWithin(int lines) {
      Finding failure = outcome.failure();
      return failure != null
          && Place.of(failure.line())
              .filter(place ->
                  place.file().equals(mutant.file())
                      && Math.abs(place.line() - mutant.line()) <= lines)
              .isPresent();
    }

    /** True if the report calls its line the cause. */
    boolean claimsCause() {
      return outcome.failure() != null && outcome.failure().origin().proved();
    }
  }

  private final List<Entry> entries = new ArrayList<>();

  void add(Entry entry) {
    entries.add(entry);
  }

  String text() {
    StringBuilder text = new StringBuilder();
    text.append("| lab | mutants | detected | harmless | missed | rate |");
    text.append(" exact line | within 2 lines |\n");
    text.append("|---".repeat(8)).append("|\n");
    for (String lab : entries.stream().map(Entry::lab).distinct().toList()) {
      text.append(row(lab, entries.stream().filter(entry -> entry.lab.equals(lab)).toList()));
    }
    return text
        + row("all", entries)
        + "\n%d of the missed mutants are unexamined.\n"
            .formatted(count(entries, entry -> entry.survivedAs(Label.UNEXAMINED)))
        + "%d reports call their line the cause; %d of these are within 2 lines.\n"
            .formatted(
                count(entries, Entry::claimsCause),
                count(entries, entry -> entry.claimsCause() && entry.isWithin(MAX_NEAR_LINES)));
  }

  private static String row(String lab, List<Entry> sample) {
    long detected = count(sample, Entry::isDetected);
    long harmless = count(sample, entry -> entry.survivedAs(Label.HARMLESS));
    long harmful = sample.size() - harmless;
    return "| %s | %d | %d | %d | %d | %s | %s | %s |\n"
        .formatted(
            lab,
            sample.size(),
            detected,
            harmless,
            harmful - detected,
            percent(detected, harmful),
            percent(count(sample, entry -> entry.isWithin(0)), detected),
            percent(count(sample, entry -> entry.isWithin(MAX_NEAR_LINES)), detected));
  }

  private static long count(List<Entry> sample, Predicate<Entry> filter) {
    return sample.stream().filter(filter).count();
  }

  /** Rounded down, so that 100 % means all. */
  private static String percent(long part, long whole) {
    return whole == 0 ? "-" : String.format(Locale.ROOT, "%d %%", 100 * part / whole);
  }
}
