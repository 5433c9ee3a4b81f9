package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import paxoslab.course.grading.Repricing;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.course.versions.CourseFacts;
import paxoslab.course.versions.LabResults;
import paxoslab.course.versions.ResultImporter;
import paxoslab.course.versions.SubmissionId;
import paxoslab.os.HeldFiles;
import paxoslab.report.SafetyVerdict;
import paxoslab.util.files.WrittenFiles;

/**
 * Stores the test results of one lab on disk, with one result for each <i>version</i> that a
 * student submitted. A {@link SubmissionId} identifies a version by its name and the digest of its
 * files.
 *
 * <p>Usually one version counts for a student's grade, but the others' results are kept, because a
 * corrected date can make them count. A result is a directory in one of three places:
 *
 * <ul>
 *   <li>{@code submissions/NAME} has the <i>current</i> results, from which the grades are
 *       exported. NAME may differ from the version's name, so the {@link CourseFacts} record it.
 *   <li>{@code other-versions/submissions/NAME} has one further result for each submission name. A
 *       resubmission is graded there, and {@link #makeCurrent} copies its result if it counts.
 *   <li>{@code other-versions/DIGEST/submissions/NAME} is the <i>archive</i> for results that had
 *       to make room in one of those places.
 * </ul>
 */
final class ResultStore {
  /** The place where a result is to be written: {@code submissions/NAME} in {@code folder}. */
  record Slot(ResultFolder folder, String name) {}

  private final ResultFolder folder;
  private final ResultFolder otherVersions;

  /** Lists the submitted versions, and the names that their results have in {@code submissions}. */
  private final CourseFacts facts;

  /** The lab's key in {@link #facts}. */
  private final String lab;

  /** A cache of the results in {@code submissions}, by name. */
  private final SortedMap<String, StoredResult> current = new TreeMap<>();

  /**
   * Reads a lab's current results, and updates {@code facts} for any that the staff have added or
   * deleted.
   */
  ResultStore(ResultFolder folder, CourseFacts facts, String lab) throws IOException {
    this.folder = folder;
    this.otherVersions = folder.otherVersions();
    this.facts = facts;
    this.lab = lab;
    current.putAll(StoredResult.readAll(folder));
    Map<String, GradeResult> results = new HashMap<>();
    current.forEach((name, stored) -> results.put(name, stored.result()));
    new ResultImporter(facts, lab, new SavedGradingInputs(folder).roster())
        .reconcile(
            folder.names(),
            results,
            facts.people.savedFacts().isEmpty() ? ScoreHistory.open(folder)::wasFinal : _ -> false);
  }

  List<GradeResult> currentResults() {
    return current.values().stream().map(StoredResult::result).toList();
  }

  /** Refreshes the cache after the current results with these names were written. */
  void reload(Collection<String> names) throws IOException {
    for (String name : names) {
      StoredResult.read(folder, name).ifPresent(stored -> current.put(name, stored));
    }
  }

  /** Maps each version that has a current result to the name of that result. */
  private Map<SubmissionId, String> currentNames() {
    Map<SubmissionId, String> names = new HashMap<>();
    facts
        .submissions(lab)
        .forEach((version, candidates) -> {
          for (String name : candidates) {
            StoredResult stored = current.get(name);
            if (stored != null && version.produced(stored.result())) {
              names.put(version, name);
            }
          }
        });
    return names;
  }

  /** The result of each version that has one. */
  Map<SubmissionId, StoredResult> resultsByVersion() throws IOException {
    Map<SubmissionId, String> currentNames = currentNames();
    Map<SubmissionId, StoredResult> results = new LinkedHashMap<>();
    for (SubmissionId version : facts.submissions(lab).keySet()) {
      String name = currentNames.get(version);
      Optional<StoredResult> stored =
          name == null ? findInOtherVersions(version) : Optional.ofNullable(current.get(name));
      stored.ifPresent(result -> results.put(version, result));
    }
    return results;
  }

  LabResults results() throws IOException {
    Map<SubmissionId, GradeResult> results = new HashMap<>();
    resultsByVersion().forEach((version, stored) -> results.put(version, stored.result()));
    return new LabResults(results, currentNames());
  }

  /** Finds the result of a version that the facts don't list, as in a folder that has lost them. */
  Optional<StoredResult> findByName(SubmissionId version) throws IOException {
    String indexedName = facts.people.submissions().resultName(lab, version.name());
    for (String name : List.of(indexedName, version.name())) {
      StoredResult stored = current.get(name);
      if (stored != null && version.produced(stored.result())) {
        return Optional.of(stored);
      }
    }
    return findInOtherVersions(version);
  }

  private Optional<StoredResult> findInOtherVersions(SubmissionId version) throws IOException {
    Optional<StoredResult> latest =
        StoredResult.read(otherVersions, version.name())
            .filter(stored -> version.produced(stored.result()));
    return latest.isPresent()
        ? latest
        : StoredResult.read(archiveFolder(version.digest()), version.name());
  }

  private ResultFolder archiveFolder(String digest) {
    return new ResultFolder(otherVersions.root().resolve(digest));
  }

  /**
   * Chooses where to write a new result for each version, so that it overwrites no other version's
   * result. The choices are, in order: the version's own current result, a free name that is
   * reserved for it in {@code submissions}, and {@code other-versions}. The versions must have
   * distinct names.
   */
  Map<SubmissionId, Slot> prepareSlots(Collection<SubmissionId> versions) throws IOException {
    Map<SubmissionId, String> currentNames = currentNames();
    Map<SubmissionId, Set<String>> reservedNames = facts.submissions(lab);
    Map<SubmissionId, Slot> slots = new LinkedHashMap<>();
    Set<Slot> usedSlots = new HashSet<>();
    Set<String> takenNames = new HashSet<>(current.keySet());
    for (SubmissionId version : versions) {
      String name = currentNames.get(version);
      for (String candidate : reservedNames.getOrDefault(version, Set.of())) {
        if (name == null && takenNames.add(candidate)) {
          name = candidate;
        }
      }
      Slot slot = name == null ? prepareOtherSlot(version) : new Slot(folder, name);
      // If a student submitted the same files under two names, they share a slot. Fill it only
      // once.
      if (usedSlots.add(slot)) {
        slots.put(version, slot);
      }
    }
    return slots;
  }

  /**
   * Frees a version's slot in {@code other-versions} by archiving any other version's result. If
   * this version has an archived result, that moves into the slot.
   */
  private Slot prepareOtherSlot(SubmissionId version) throws IOException {
    Path slot = otherVersions.folderOf(version.name());
    Optional<GradeResult> occupant = otherVersions.read(version.name());
    if (occupant.isPresent() && !version.produced(occupant.get())) {
      String occupantDigest = occupant.get().inputs().submission();
      move(slot, archiveFolder(occupantDigest).folderOf(version.name()));
    }
    Path archived = archiveFolder(version.digest()).folderOf(version.name());
    if (Files.exists(archived) && !Files.exists(slot)) {
      move(archived, slot);
    }
    return new Slot(otherVersions, version.name());
  }

  private static void move(Path result, Path target) throws IOException {
    if (Files.exists(target)) {
      WrittenFiles.renameAsKept(target);
    }
    Files.createDirectories(target.getParent());
    HeldFiles.move(result, target);
  }

  /**
   * Copies results from another folder, unless an equivalent or more complete result is already
   * stored.
   */
  void add(Map<SubmissionId, StoredResult> incoming) throws IOException {
    Map<SubmissionId, StoredResult> existing = resultsByVersion();
    Deque<SubmissionId> toCopy = new ArrayDeque<>();
    incoming.forEach((version, candidate) -> {
      StoredResult old = existing.get(version);
      if (old == null || supersedes(candidate, old)) {
        toCopy.add(version);
      }
    });
    // Versions with the same name would share a slot, so copy them in separate batches.
    while (!toCopy.isEmpty()) {
      Map<String, SubmissionId> batch = new LinkedHashMap<>();
      toCopy.forEach(version -> batch.putIfAbsent(version.name(), version));
      toCopy.removeAll(Set.copyOf(batch.values()));
      copyIntoSlots(prepareSlots(batch.values()), incoming);
    }
  }

  /**
   * True if the candidate was graded with other settings than the old result, or is more complete.
   */
  private static boolean supersedes(StoredResult candidate, StoredResult old) {
    return !old.result().inputs().equals(candidate.result().inputs())
        || old.completeness() < candidate.completeness();
  }

  private void copyIntoSlots(Map<SubmissionId, Slot> slots, Map<SubmissionId, StoredResult> results)
      throws IOException {
    Map<String, StoredResult> intoCurrent = new TreeMap<>();
    Map<String, StoredResult> intoOtherVersions = new TreeMap<>();
    slots.forEach((version, slot) -> {
      Map<String, StoredResult> target =
          slot.folder.equals(folder) ? intoCurrent : intoOtherVersions;
      target.put(slot.name, results.get(version));
    });
    StoredResult.copy(intoOtherVersions, otherVersions);
    StoredResult.copy(intoCurrent, folder);
    reload(intoCurrent.keySet());
  }

  /**
   * Recomputes the stored results' points for a new rubric. Returns true if any result was
   * rewritten.
   *
   * @param toGrade the versions that the command grades; their results are left alone if they have
   *     to be replaced anyway
   */
  boolean reprice(Repricing repricing, Collection<SubmissionId> toGrade) throws IOException {
    Map<SubmissionId, String> currentNames = currentNames();
    Map<String, StoredResult> repricedCurrent = new TreeMap<>();
    boolean hasRewritten = false;
    for (Map.Entry<SubmissionId, StoredResult> entry : resultsByVersion().entrySet()) {
      StoredResult stored = entry.getValue().repriced(repricing);
      if (stored.isRepriced()
          && (!toGrade.contains(entry.getKey()) || repricing.isUpToDate(stored.result()))) {
        hasRewritten = true;
        String name = currentNames.get(entry.getKey());
        if (name == null) {
          ResultFolder.write(ResultFolder.resultFileIn(stored.directory()), stored.result());
        } else {
          repricedCurrent.put(name, stored);
        }
      }
    }
    replaceCurrent(repricedCurrent);
    return hasRewritten;
  }

  /** Applies the limit for unsafe solutions to the totals in the results' files. */
  void writeEarned(CourseRubric rubric) throws IOException {
    for (StoredResult stored :
        Stream.concat(current.values().stream(), resultsByVersion().values().stream()).toList()) {
      SafetyVerdict safety = stored.result().safety(rubric);
      if (safety.isUnsafe()) {
        ResultFolder.writeEarned(ResultFolder.resultFileIn(stored.directory()), safety.earned());
      }
    }
  }

  /**
   * Ensures that {@code submissions} has the result of each version that counts. The map's keys are
   * the names that the results get there.
   */
  void makeCurrent(Map<String, SubmissionId> counting) throws IOException {
    Map<String, StoredResult> incoming = new TreeMap<>();
    Map<String, SubmissionId> renamed = new TreeMap<>();
    for (Map.Entry<String, SubmissionId> entry : counting.entrySet()) {
      StoredResult stored = current.get(entry.getKey());
      if (stored == null || !entry.getValue().produced(stored.result())) {
        SubmissionId version = entry.getValue();
        Optional<String> oldName =
            current.tailMap(version.name() + PointChange.SPLIT_TEAM_SEPARATOR).entrySet().stream()
                .takeWhile(other -> version.isNumberedAs(other.getKey()))
                .filter(other ->
                    !counting.containsKey(other.getKey())
                        && version.produced(other.getValue().result()))
                .map(Map.Entry::getKey)
                .findFirst();
        oldName.ifPresent(name -> renamed.put(name, version));
        Optional<StoredResult> source =
            oldName.isPresent() ? oldName.map(current::get) : findInOtherVersions(version);
        incoming.put(entry.getKey(), source.orElseThrow());
      }
    }
    replaceCurrent(incoming);
    for (Map.Entry<String, SubmissionId> old : renamed.entrySet()) {
      SubmissionId version = old.getValue();
      move(folder.folderOf(old.getKey()), archiveFolder(version.digest()).folderOf(version.name()));
      current.remove(old.getKey());
    }
  }

  /**
   * Copies results into {@code submissions}, each under its key. If that displaces the result of
   * another version, it is first copied to {@code other-versions}, because it may count again
   * later.
   */
  void replaceCurrent(Map<String, StoredResult> incoming) throws IOException {
    for (Map.Entry<SubmissionId, String> entry : currentNames().entrySet()) {
      SubmissionId version = entry.getKey();
      StoredResult replacement = incoming.get(entry.getValue());
      if (replacement != null && !version.produced(replacement.result())) {
        boolean isInOtherVersions =
            otherVersions.read(version.name()).filter(version::produced).isPresent();
        StoredResult displaced = Objects.requireNonNull(current.get(entry.getValue()));
        StoredResult.copy(
            Map.of(version.name(), displaced),
            isInOtherVersions ? otherVersions : archiveFolder(version.digest()));
      }
    }
    StoredResult.copy(incoming, folder);
    reload(incoming.keySet());
  }
}
