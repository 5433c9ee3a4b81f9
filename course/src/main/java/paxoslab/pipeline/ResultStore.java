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
import java.util.TreeMap;
import paxoslab.course.grading.Repricing;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.CourseFacts;
import paxoslab.course.versions.LabResults;
import paxoslab.course.versions.ResultImporter;
import paxoslab.course.versions.SubmissionId;
import paxoslab.os.HeldFiles;
import paxoslab.trace.files.WrittenFiles;

/**
 * Keeps a result for each version of one lab. A result that counts is in {@code submissions}. Any
 * other is in {@code other-versions/submissions}, or in {@code other-versions/DIGEST/submissions}
 * once another version has needed its name.
 */
final class ResultStore {
  /** A folder for a result, which may not exist yet. */
  record Slot(ResultFolder folder, String name) {}

  private final ResultFolder folder;
  private final ResultFolder otherVersions;
  private final CourseFacts facts;
  private final String lab;

  /** The results in {@code submissions}, by name. */
  private final Map<String, StoredResult> current = new TreeMap<>();

  /** Reads a lab's results, and updates the facts in memory to match them. */
  ResultStore(ResultFolder folder, CourseFacts facts, String lab) throws IOException {
    this.folder = folder;
    this.otherVersions = folder.otherVersions();
    this.facts = facts;
    this.lab = lab;
    current.putAll(StoredResult.in(folder));
    Map<String, GradeResult> results = new HashMap<>();
    current.forEach((name, stored) -> results.put(name, stored.result()));
    new ResultImporter(facts, lab, new SavedGradingInputs(folder).roster())
        .reconcile(folder.names(), results);
  }

  List<GradeResult> currentResults() {
    return current.values().stream().map(StoredResult::result).toList();
  }

  /** Reads these results in {@code submissions} again, after they were written. */
  void reload(Collection<String> names) throws IOException {
    for (String name : names) {
      StoredResult.read(folder, name).ifPresent(stored -> current.put(name, stored));
    }
  }

  /** The name in {@code submissions} of each version that has its result there. */
  private Map<SubmissionId, String> currentNames() {
    Map<SubmissionId, String> names = new HashMap<>();
    facts
        .submissions(lab)
        .forEach(
            (files, candidates) -> {
              for (String name : candidates) {
                StoredResult stored = current.get(name);
                if (stored != null && files.produced(stored.result())) {
                  names.put(files, name);
                }
              }
            });
    return names;
  }

  /** The result of each version that has one. */
  Map<SubmissionId, StoredResult> all() throws IOException {
    Map<SubmissionId, String> currentNames = currentNames();
    Map<SubmissionId, StoredResult> all = new LinkedHashMap<>();
    for (SubmissionId files : facts.submissions(lab).keySet()) {
      String name = currentNames.get(files);
      Optional<StoredResult> stored =
          name == null ? findOther(files) : Optional.ofNullable(current.get(name));
      stored.ifPresent(result -> all.put(files, result));
    }
    return all;
  }

  LabResults results() throws IOException {
    Map<SubmissionId, GradeResult> results = new HashMap<>();
    all().forEach((files, stored) -> results.put(files, stored.result()));
    return new LabResults(results, currentNames());
  }

  /** Finds a result that no version refers to, as in the part of an earlier release. */
  Optional<StoredResult> findByName(SubmissionId files) throws IOException {
    for (String name : List.of(facts.people.works().place(lab, files.name()), files.name())) {
      StoredResult stored = current.get(name);
      if (stored != null && files.produced(stored.result())) {
        return Optional.of(stored);
      }
    }
    return findOther(files);
  }

  private Optional<StoredResult> findOther(SubmissionId files) throws IOException {
    Optional<StoredResult> latest =
        StoredResult.read(otherVersions, files.name())
            .filter(stored -> files.produced(stored.result()));
    return latest.isPresent() ? latest : StoredResult.read(archive(files.digest()), files.name());
  }

  private ResultFolder archive(String digest) {
    return new ResultFolder(otherVersions.root().resolve(digest));
  }

  /**
   * Prepares a slot for each version in which a new result replaces no other version's. The names
   * must differ.
   */
  Map<SubmissionId, Slot> prepareSlots(Collection<SubmissionId> versions) throws IOException {
    Map<SubmissionId, String> currentNames = currentNames();
    Map<SubmissionId, Set<String>> reserved = facts.submissions(lab);
    Map<SubmissionId, Slot> slots = new LinkedHashMap<>();
    Set<Slot> used = new HashSet<>();
    Set<String> claimed = new HashSet<>(current.keySet());
    for (SubmissionId files : versions) {
      String name = currentNames.get(files);
      for (String candidate : reserved.getOrDefault(files, Set.of())) {
        if (name == null && claimed.add(candidate)) {
          name = candidate;
        }
      }
      Slot slot = name == null ? prepareOtherSlot(files) : new Slot(folder, name);
      // A student may have handed in the same bytes under two names.
      if (used.add(slot)) {
        slots.put(files, slot);
      }
    }
    return slots;
  }

  private Slot prepareOtherSlot(SubmissionId files) throws IOException {
    Path slot = otherVersions.of(files.name());
    Optional<GradeResult> occupant = otherVersions.read(files.name());
    if (occupant.isPresent() && !files.produced(occupant.get())) {
      move(slot, archive(occupant.get().basis().submission()).of(files.name()));
    }
    Path archived = archive(files.digest()).of(files.name());
    if (Files.exists(archived) && !Files.exists(slot)) {
      move(archived, slot);
    }
    return new Slot(otherVersions, files.name());
  }

  private static void move(Path result, Path target) throws IOException {
    if (Files.exists(target)) {
      WrittenFiles.setAside(target);
    }
    Files.createDirectories(target.getParent());
    HeldFiles.move(result, target);
  }

  /** Copies results from elsewhere, unless an equally complete one with the same inputs is here. */
  void add(Map<SubmissionId, StoredResult> incoming) throws IOException {
    Map<SubmissionId, StoredResult> known = all();
    Deque<SubmissionId> needed = new ArrayDeque<>();
    incoming.forEach(
        (files, next) -> {
          StoredResult old = known.get(files);
          if (old == null
              || !old.result().basis().equals(next.result().basis())
              || old.completeness() < next.completeness()) {
            needed.add(files);
          }
        });
    // Versions with the same name share a slot, so they take turns.
    while (!needed.isEmpty()) {
      Map<String, SubmissionId> batch = new LinkedHashMap<>();
      needed.forEach(files -> batch.putIfAbsent(files.name(), files));
      needed.removeAll(Set.copyOf(batch.values()));
      Map<String, StoredResult> counting = new TreeMap<>();
      Map<String, StoredResult> others = new TreeMap<>();
      prepareSlots(batch.values())
          .forEach(
              (files, slot) -> {
                Map<String, StoredResult> target = slot.folder.equals(folder) ? counting : others;
                target.put(slot.name, incoming.get(files));
              });
      StoredResult.copy(others, otherVersions);
      StoredResult.copy(counting, folder);
      reload(counting.keySet());
    }
  }

  /** Applies a rubric that changes only points; returns true if a result changed. */
  boolean reprice(Repricing points) throws IOException {
    Map<SubmissionId, StoredResult> repriced = all();
    repriced.replaceAll((files, stored) -> stored.repriced(points));
    repriced.values().removeIf(stored -> !stored.isRepriced());
    Map<SubmissionId, String> currentNames = currentNames();
    Map<String, StoredResult> counting = new TreeMap<>();
    for (Map.Entry<SubmissionId, StoredResult> entry : repriced.entrySet()) {
      String name = currentNames.get(entry.getKey());
      if (name == null) {
        ResultFolder.write(
            ResultFolder.fileIn(entry.getValue().files()), entry.getValue().result());
      } else {
        counting.put(name, entry.getValue());
      }
    }
    replace(counting);
    return !repriced.isEmpty();
  }

  /** Puts the results of the versions that count into {@code submissions}, under these names. */
  void makeCurrent(Map<String, SubmissionId> counting) throws IOException {
    Map<String, StoredResult> incoming = new TreeMap<>();
    for (Map.Entry<String, SubmissionId> entry : counting.entrySet()) {
      StoredResult stored = current.get(entry.getKey());
      if (stored == null || !entry.getValue().produced(stored.result())) {
        incoming.put(entry.getKey(), findOther(entry.getValue()).orElseThrow());
      }
    }
    replace(incoming);
  }

  /**
   * Copies results into {@code submissions}. The versions that they displace keep theirs, because
   * they may count again.
   */
  void replace(Map<String, StoredResult> incoming) throws IOException {
    for (Map.Entry<SubmissionId, String> entry : currentNames().entrySet()) {
      SubmissionId files = entry.getKey();
      StoredResult next = incoming.get(entry.getValue());
      if (next != null && !files.produced(next.result())) {
        boolean hasSlot = otherVersions.read(files.name()).filter(files::produced).isPresent();
        StoredResult displaced = Objects.requireNonNull(current.get(entry.getValue()));
        StoredResult.copy(
            Map.of(files.name(), displaced), hasSlot ? otherVersions : archive(files.digest()));
      }
    }
    StoredResult.copy(incoming, folder);
    reload(incoming.keySet());
  }
}
