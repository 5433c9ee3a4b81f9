package paxoslab.course.versions;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.InstantJson;
import paxoslab.course.people.GivenTables;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.people.SubmissionIndex.LabSubmission;
import paxoslab.course.results.EarlierResults;
import paxoslab.course.results.JsonRecord;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * A lab's facts before and after one command. It is saved with the results that the command
 * replaced, so that restoring them also takes back what the command recorded.
 */
public record LabUndo(Snapshot before, Snapshot after) {
  /** A copy of a lab's facts, and of its entries in the {@link SubmissionIndex}. */
  public static final class Snapshot {
    private final LabFacts facts;
    private final List<LabSubmission> index;

    // Both are null in the record of a folder before version 3.
    private final @Nullable List<String> worksheets;
    private final @Nullable List<GivenTables.Cell> given;

    public Snapshot(CourseFacts course, String lab) {
      facts =
          InstantJson.GSON.fromJson(InstantJson.GSON.toJsonTree(course.lab(lab)), LabFacts.class);
      index = course.people.submissions().inLab(lab);
      given = course.people.givenTables().ofLab(lab);
      worksheets = List.copyOf(course.people.assignments().worksheetsOf(lab));
    }
  }

  public static Optional<LabUndo> read(ResultFolder folder) throws IOException {
    JsonRecord<LabUndo> file = new JsonRecord<>(folder, EarlierResults.UNDO_FILE, LabUndo.class);
    Optional<LabUndo> saved = file.read();
    if (saved.isEmpty() && Files.isRegularFile(file.path())) {
      throw new CourseException(file.path() + " is damaged; take it from a backup, or delete it");
    }
    return saved;
  }

  public void save(ResultFolder folder) throws IOException {
    new JsonRecord<>(folder, EarlierResults.UNDO_FILE, LabUndo.class).write(this);
  }

  /** Takes the command back. What later commands recorded about other files and dates stays. */
  public void applyTo(CourseFacts course, String lab) {
    LabFacts facts = course.lab(lab);
    Map<SubmissionId, List<SubmittedVersion>> earlier =
        before.facts.versionsBy(version -> version.files);
    Map<SubmissionId, List<SubmittedVersion>> current = facts.versionsBy(version -> version.files);
    after
        .facts
        .versionsBy(version -> version.files)
        .forEach((files, changed) -> {
          List<SubmittedVersion> original = earlier.get(files);
          if (original == null) {
            current.getOrDefault(files, List.of()).forEach(LabUndo::takeBack);
          } else if (!InstantJson.GSON.toJson(original).equals(InstantJson.GSON.toJson(changed))) {
            List<Statement<StatedDate>> laterTimes =
                timesOf(current.getOrDefault(files, List.of()));
            laterTimes.removeAll(timesOf(changed));
            original.forEach(version -> version.times.addAll(laterTimes));
            current.put(files, original);
          }
        });
    facts.versions().clear();
    earlier
        .keySet()
        .forEach(files -> facts.versions().addAll(current.getOrDefault(files, List.of())));
    current.keySet().removeAll(earlier.keySet());
    current.values().forEach(facts.versions()::addAll);

    facts.deadlines().undo(before.facts.deadlines(), after.facts.deadlines());
    facts.freeDays().undo(before.facts.freeDays(), after.facts.freeDays());
    undo(facts.teamTables(), before.facts.teamTables(), after.facts.teamTables());
    course.people.submissions().undo(before.index, after.index);
    if (before.given != null && after.given != null) {
      course.people.givenTables().undo(before.given, after.given);
    }
    if (before.worksheets != null && after.worksheets != null) {
      undo(course.people.assignments().worksheetsOf(lab), before.worksheets, after.worksheets);
    }
  }

  /** Takes back the step from one earlier state of a list to another. */
  static <T> void undo(List<T> current, List<T> before, List<T> after) {
    current.removeIf(entry -> after.contains(entry) && !before.contains(entry));
    current.addAll(
        before.stream()
            .filter(entry -> !after.contains(entry) && !current.contains(entry))
            .toList());
  }

  private static List<Statement<StatedDate>> timesOf(List<SubmittedVersion> versions) {
    return new ArrayList<>(
        versions.stream().flatMap(version -> version.times.stream()).distinct().toList());
  }

  /** The version stays listed, because its result may still be in the folder. */
  private static void takeBack(SubmittedVersion version) {
    version.state = State.SET_ASIDE;
    version.lastVerdict = VersionVerdict.SET_ASIDE;
    version.times.clear();
    version.uploadedAgain = null;
    version.isPunctual = false;
    version.statedTeams.clear();
  }
}
