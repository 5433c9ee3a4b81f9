package paxoslab.cli.common;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import paxoslab.cli.common.DefaultLab.Reason;
import paxoslab.store.Assignment;

/**
 * The labs that a student has begun, as they are before a round of tests, and what has changed
 * since the earlier rounds. An edit while the tests run therefore counts as a change next time.
 */
public final class LabEdits {
  private final CourseFile course;
  private final Path root;
  private final LabHistory history;

  private final List<Assignment> begun;

  /** The {@link LabFiles} digest of each begun lab by its name, in the course's order. */
  private final Map<String, String> digests = new LinkedHashMap<>();

  private LabEdits(List<Assignment> begun, CourseFile course, Path root) throws IOException {
    this.course = course;
    this.root = root;
    this.begun = List.copyOf(begun);
    history = LabHistory.read(root);
    begun.forEach(lab -> digests.put(lab.name(), LabFiles.digest(lab, root)));
  }

  /** Reads every begun lab. */
  public static LabEdits read(CourseFile course, Path root) throws IOException {
    return new LabEdits(BegunLabs.of(DefaultLab.STUDENTS, course, root), course, root);
  }

  /** Reads only some labs, because loading the others may take seconds. */
  public static LabEdits read(List<Assignment> labs, CourseFile course, Path root)
      throws IOException {
    return new LabEdits(BegunLabs.among(labs, root), course, root);
  }

  public List<Assignment> begun() {
    return begun;
  }

  /** True if a begun lab hasn't run since its files were last edited. */
  public boolean isUntested(Assignment lab) {
    return !Objects.equals(digests.get(lab.name()), history.tested().get(lab.name()));
  }

  public DefaultLab defaultLab() {
    if (history.tested().isEmpty()) {
      return DefaultLab.amongBegun(begun, course);
    }
    // Labs with the same files have the same digest, so a test of one has seen the edit for both.
    List<Assignment> changed =
        begun.stream()
            .filter(lab -> !history.seen().containsValue(digests.get(lab.name())))
            .toList();
    if (changed.isEmpty()) {
      return testedLast(begun)
          .map(lab -> new DefaultLab(lab, Reason.TESTED_LAST))
          .orElseGet(() -> DefaultLab.amongBegun(begun, course));
    }
    return new DefaultLab(chooseAmong(changed), Reason.CHANGED);
  }

  /** The lab that ran most recently, unless the student has just begun a later one. */
  private Assignment chooseAmong(List<Assignment> changed) {
    Assignment current =
        testedLast(changed).orElseGet(() -> DefaultLab.amongBegun(changed, course).lab());
    return changed.stream()
        .skip(changed.indexOf(current))
        .filter(lab -> !history.seen().containsKey(lab.name()))
        .reduce(current, (_, later) -> later);
  }

  private Optional<Assignment> testedLast(List<Assignment> labs) {
    List<String> order = List.copyOf(history.tested().keySet());
    return labs.stream()
        .filter(lab -> order.contains(lab.name()))
        .max(Comparator.comparingInt(lab -> order.indexOf(lab.name())));
  }

  /** Records that the user has named these labs, or some of their tests, and that they ran. */
  public void recordTested(List<Assignment> tested) throws IOException {
    List<String> names = tested.stream().map(Assignment::name).toList();
    record(names, names);
  }

  /** Records that the {@link #defaultLab} ran. The report names the other changed labs. */
  public void recordDefaultTested(Assignment tested) throws IOException {
    record(List.of(tested.name()), digests.keySet());
  }

  private void record(Collection<String> tested, Collection<String> seen) throws IOException {
    // Read again, because another command may have recorded its lab meanwhile.
    LabHistory latest = LabHistory.read(root);
    digests.forEach((lab, digest) -> {
      if (tested.contains(lab)) {
        latest.tested().putLast(lab, digest);
      }
      if (seen.contains(lab)) {
        latest.seen().put(lab, digest);
      }
    });
    if (!digests.isEmpty()) {
      latest.write(root);
    }
  }
}
