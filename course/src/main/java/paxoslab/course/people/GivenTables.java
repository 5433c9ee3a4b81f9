package paxoslab.course.people;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Digests;

/**
 * Remembers what each of the staff's files said when it was last given, so that giving it again
 * changes nothing. Its contents alone can't show that: a new file, or an edit, may deliberately
 * return to an earlier value.
 */
public final class GivenTables {
  /** How a statement compares with what its file has said before. */
  public enum Novelty {
    /** A file of this name has said the same. */
    REPEATED,
    NEW,
    /** This file said something else when it came with the same submissions, or also with none. */
    EDITED
  }

  /**
   * One statement of a file, as it is saved.
   *
   * @param lab null if it is about the whole course
   * @param path relative to the results folder, so that both can be moved together
   * @param submissions identifies those with which the file came
   * @param subject a digest of what it is about
   * @param value a digest of what it says
   */
  public record Cell(
      @Nullable String lab, String path, String submissions, String subject, String value) {
    private String fileName() {
      return path.substring(path.lastIndexOf('/') + 1);
    }
  }

  private static final int DIGEST_LENGTH = 12;

  private record Key(@Nullable String lab, String path, String subject) {}

  private final Map<Key, Cell> cells = new LinkedHashMap<>();
  private Path resultsFolder = Path.of("");

  void locateIn(Path results) {
    resultsFolder = results;
  }

  public List<Cell> all() {
    return List.copyOf(cells.values());
  }

  public List<Cell> ofLab(String lab) {
    return cells.values().stream().filter(cell -> lab.equals(cell.lab)).toList();
  }

  /** Adds a cell unless its file has said something about that subject. */
  public void addIfAbsent(Cell cell) {
    cells.putIfAbsent(keyOf(cell), cell);
  }

  /** Takes back the step from one earlier state of a lab's cells to another. */
  public void undo(List<Cell> before, List<Cell> after) {
    Set<Cell> earlier = new HashSet<>(before);
    after.stream()
        .filter(cell -> !earlier.remove(cell))
        .forEach(cell -> cells.remove(keyOf(cell), cell));
    before.stream().filter(earlier::contains).forEach(this::addIfAbsent);
  }

  private static Key keyOf(Cell cell) {
    return new Key(cell.lab, cell.path, cell.subject);
  }

  /** Begins to record a file that is given now, for a lab or, with null, for the course. */
  public Reading read(@Nullable String lab, Path file, String submissions) {
    Path base = resultsFolder.toAbsolutePath().normalize();
    Path whole = file.toAbsolutePath().normalize();
    Path path = Objects.equals(base.getRoot(), whole.getRoot()) ? base.relativize(whole) : whole;
    return new Reading(new Cell(lab, path.toString().replace('\\', '/'), submissions, "", ""));
  }

  /** Begins to record what a merge takes from another folder's facts about a lab. */
  public Reading readMerge(String lab) {
    return new Reading(new Cell(lab, "", "", "", ""));
  }

  /** Compares a file's statements with those from before it was given, and records them. */
  public final class Reading {
    private final Cell file;

    /** By subject. A shard keeps a copy of a roster under its name, so those count too. */
    private final Map<String, List<Cell>> earlier;

    private Reading(Cell file) {
      this.file = file;
      earlier =
          cells.values().stream()
              .filter(cell ->
                  Objects.equals(cell.lab, file.lab) && cell.fileName().equals(file.fileName()))
              .collect(Collectors.groupingBy(Cell::subject));
    }

    public Novelty record(String subject, String value) {
      Cell cell = new Cell(file.lab, file.path, file.submissions, digest(subject), digest(value));
      cells.put(keyOf(cell), cell);
      return compare(cell);
    }

    private Novelty compare(Cell cell) {
      List<Cell> namesakes = earlier.getOrDefault(cell.subject, List.of());
      for (Cell old : namesakes) {
        if (old.path.equals(cell.path) && !old.value.equals(cell.value)) {
          return old.submissions.equals(cell.submissions) ? Novelty.EDITED : Novelty.NEW;
        }
      }
      return namesakes.stream().anyMatch(old -> old.value.equals(cell.value))
          ? Novelty.REPEATED
          : Novelty.NEW;
    }
  }

  private static String digest(String text) {
    return Digests.ofText(text).substring(0, DIGEST_LENGTH);
  }
}
