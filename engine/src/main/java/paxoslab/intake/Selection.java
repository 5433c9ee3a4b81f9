package paxoslab.intake;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides which of a submission's sources form the solution. A doubtful one, such as the student's
 * own test or program, is included only if an included source needs it.
 */
final class Selection {
  private final SourceSpec wanted;

  /** The skipped sources by path, with the reasons. */
  final Map<String, String> leftOut = new TreeMap<>();

  private final List<Candidate> chosen = new ArrayList<>();

  /**
   * Chooses among sources.
   *
   * @throws RefusedException if the choice is ambiguous, or a source imports a missing library
   */
  Selection(List<Candidate> candidates, SourceSpec wanted) {
    this.wanted = wanted;
    List<Candidate> open = new ArrayList<>(candidates);
    open.sort(Comparator.comparing(Candidate::path));
    Map<String, Candidate> byName = new LinkedHashMap<>();
    move(
        open,
        byName,
        each -> each.exclusionReason().isEmpty() || wanted.files().contains(each.fileName()));
    boolean more = true;
    while (more) {
      List<Candidate> in = List.copyOf(byName.values());
      Predicate<Candidate> isNeeded =
          each -> in.stream().anyMatch(one -> one.outline().mentions(each.outline()));
      more = move(open, byName, isNeeded);
    }
    open.forEach(each -> leftOut.put(each.path(), each.exclusionReason()));
    byName.values().stream().sorted(Comparator.comparing(Candidate::fileName)).forEach(chosen::add);
    chosen.forEach(this::requireNoLibrary);
  }

  private boolean move(List<Candidate> from, Map<String, Candidate> to, Predicate<Candidate> rule) {
    List<Candidate> taken = from.stream().filter(rule).toList();
    from.removeAll(taken);
    taken.forEach(each -> put(each, to));
    return !taken.isEmpty();
  }

  private void put(Candidate candidate, Map<String, Candidate> byName) {
    Candidate other = byName.putIfAbsent(Intake.folded(candidate.fileName()), candidate);
    if (other == null) {
      return;
    }
    String both = Printable.of(other.path()) + ", " + Printable.of(candidate.path());
    if (!other.fileName().equals(candidate.fileName())) {
      throw new RefusedException(
          "two files whose names differ only in case: " + both + "; rename one");
    } else if (!sameLines(other.text(), candidate.text())) {
      throw new RefusedException(
          "two files %s of package %s: %s; leave one out"
              .formatted(candidate.fileName(), wanted.packageName(), both));
    }
    leftOut.put(candidate.path(), "the same as " + Printable.of(other.path()));
  }

  private static boolean sameLines(String one, String other) {
    return one.replace("\r\n", "\n").equals(other.replace("\r\n", "\n"));
  }

  private void requireNoLibrary(Candidate candidate) {
    if (candidate.library().isPresent()) {
      JavaOutline.Import missing = candidate.library().get();
      throw new RefusedException(
          "%s:%d imports %s, which the grader doesn't have; %sremove the import and what uses it; if the class is yours, move it to package %s"
              .formatted(
                  Printable.of(candidate.path()),
                  missing.line(),
                  Printable.of(missing.name()),
                  wanted.files().contains(candidate.fileName()) ? "" : "leave the file out, or ",
                  wanted.packageName()));
    }
  }

  List<SourceFile> sources() {
    return chosen.stream()
        .map(each -> new SourceFile(each.path(), each.fileName(), each.text()))
        .toList();
  }

  /** Notes on included sources that were adjusted. */
  List<LeftOut> notes() {
    return chosen.stream()
        .filter(each -> !each.note().isEmpty())
        .map(each -> new LeftOut(Printable.of(each.path()), each.note(), true))
        .toList();
  }
}
