package paxoslab.visualizer.playback.file;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;
import paxoslab.intake.DecodedText;
import paxoslab.os.HeldFiles;
import paxoslab.report.ResultsFile;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.files.WholeFile;
import paxoslab.visualizer.playback.file.EventAnchors.Anchor;

/**
 * A lecturer's bookmarks and notes on a run, stored beside the trace: {@code run.jsonl} has {@code
 * run.jsonl.notes.json}. The trace and its hash never change.
 *
 * <p>A notes file that ships with Paxos Lab ({@code "lecture": true}) is read-only too. The
 * lecturer's edits then go to {@code run.jsonl.own-notes.json}, and both files are shown.
 */
public final class Notes {
  private static final String FORMAT = "paxoslab-notes";
  private static final int VERSION = 1;

  private static final String EVENT = "use the number of an event, as the visualizer shows it";

  private final Path trace;
  private final Path file;
  private final TreeMap<Integer, Note> notes = new TreeMap<>();

  /** The line in the file of each event that a note names. */
  private final Map<Integer, Integer> lines = new HashMap<>();

  /** The events as they were when their notes were saved, by id. */
  private final Map<Integer, Anchor> anchors = new TreeMap<>();

  /** The ids that may now belong to other events than their notes meant. */
  private final Set<Integer> unsure = new TreeSet<>();

  /** Null if the notes were read without their run. */
  private @Nullable EventAnchors events;

  private boolean isLecture;

  /** A warning if the file's encoding isn't recognized. */
  private String encodingWarning = "";

  /** The read-only notes that ship with Paxos Lab, or null. */
  private @Nullable Notes lecture;

  private Notes(Path trace, Path file) {
    this.trace = trace;
    this.file = file;
  }

  /** Reads the notes on a run. If it was recorded again, they follow their events. */
  public static Notes of(Path trace, Trace run) throws IOException {
    Notes notes = of(trace);
    notes.follow(new EventAnchors(run));
    return notes;
  }

  /**
   * Reads the notes on a trace, with the ids that the file gives; empty if there is no notes file.
   *
   * @throws IOException with one line per error, giving the file, the position and the remedy
   */
  public static Notes of(Path trace) throws IOException {
    Notes notes = read(trace, ".notes.json");
    if (!notes.isLecture) {
      return notes;
    }
    Notes own = read(trace, ".own-notes.json");
    own.lecture = notes;
    return own;
  }

  private void follow(EventAnchors run) {
    events = run;
    anchors.keySet().retainAll(lines.keySet());
    Map<Integer, Anchor> found = new HashMap<>();
    anchors.forEach((id, saved) -> run.find(saved).ifPresent(now -> found.put(id, now)));
    UnaryOperator<Integer> ids = id -> found.containsKey(id) ? found.get(id).event() : id;
    if (lines.keySet().stream().map(ids).distinct().count() < lines.size()) {
      // One note would replace another that has to stay, so none moves.
      found.entrySet().removeIf(move -> move.getKey() != move.getValue().event());
    }
    // An upgrade may replace a lecture's run, so there a note without an anchor is in doubt too.
    unsure.addAll(lecture == null ? anchors.keySet() : lines.keySet());
    unsure.removeAll(found.keySet());
    anchors.putAll(found);
    notes.replaceAll(
        (id, note) ->
            note.pointingTo(
                note.marks().stream().map(ids).toList(),
                Optional.ofNullable(note.whatIf()).map(ids).orElse(null)));
    renumber(notes, ids);
    renumber(anchors, ids);
    renumber(lines, ids);
  }

  private static <T> void renumber(Map<Integer, T> byId, UnaryOperator<Integer> ids) {
    Map<Integer, T> before = new HashMap<>(byId);
    byId.clear();
    before.forEach((id, value) -> byId.put(ids.apply(id), value));
  }

  private static Notes read(Path trace, String suffix) throws IOException {
    Path file = trace.resolveSibling(trace.getFileName() + suffix);
    Notes notes = new Notes(trace, file);
    if (!Files.exists(file)) {
      return notes;
    }
    DecodedText text = DecodedText.of(Files.readAllBytes(file));
    notes.encodingWarning = text.doubt();
    try {
      return JsonFile.read(file.toString(), text.text(), notes::read);
    } catch (IllegalArgumentException e) {
      String encoding =
          notes.encodingWarning.isEmpty() ? "" : "\n" + file + ": " + notes.encodingWarning;
      throw new IOException(e.getMessage() + encoding, e);
    }
  }

  private Notes read(Fields all) {
    Integer version = all.whole("version", 1);
    if (version != null && version > VERSION) {
      String why = "version is %d, and this Paxos Lab reads %d; update it";
      all.wrong("version", why.formatted(version, VERSION));
      return this;
    }
    all.with("notes").only(Set.of("format", "version", "lecture", "notes", "anchors"));
    all.value("format", "write " + FORMAT, text -> Optional.of(text).filter(FORMAT::equals));
    isLecture = Boolean.TRUE.equals(all.flag("lecture"));
    all.items("notes", "a note").forEach(this::add);
    all.values("anchors", "delete it", Anchor::parse)
        .forEach(anchor -> anchors.put(anchor.event(), anchor));
    return this;
  }

  private void add(Fields note) {
    Integer message = note.value("whatIf", EVENT, Notes::event);
    Note read =
        Note.of(note.with("event")).pointingTo(note.values("marks", EVENT, Notes::event), message);
    if (message != null) {
      lines.put(message, note.line("whatIf"));
    }
    Integer event = note.value("event", EVENT, Notes::event);
    read.marks().forEach(mark -> lines.put(mark, note.line("marks")));
    if (event != null) {
      lines.put(event, note.line("event"));
      if (notes.put(event, read) != null) {
        note.wrong("event", "event %d has two notes; make them one".formatted(event));
      }
    }
  }

  private static Optional<Integer> event(String id) {
    return Optional.of(id).filter(digits -> digits.matches("\\d{1,9}")).map(Integer::valueOf);
  }

  /**
   * Warnings, one per line, about notes that can't be shown as intended. A note on a missing event
   * isn't an error, because the run may have been recorded again.
   */
  public List<String> doubts(Trace run) {
    List<String> doubts = new ArrayList<>(lecture == null ? List.of() : lecture.doubts(run));
    if (!encodingWarning.isEmpty()) {
      doubts.add(file + ": " + encodingWarning);
    }
    Set<Integer> left = new TreeSet<>(lines.keySet());
    run.events().forEach(event -> left.remove(event.id()));
    int last = run.events().stream().mapToInt(TraceEvent::id).max().orElse(TraceEvent.NONE);
    for (int event : left) {
      String why = notes.containsKey(event) ? "has a note on" : "marks";
      String form = "%s:%d: %s event %d, but the run ends with %d";
      doubts.add(form.formatted(file, lines.get(event), why, event, last));
    }
    String moved =
        notes.entrySet().stream()
            .filter(
                note ->
                    named(note.getKey(), note.getValue())
                        .anyMatch(id -> unsure.contains(id) && !left.contains(id)))
            .map(note -> note.getKey() + " (" + beginning(note.getValue()) + ")")
            .collect(Collectors.joining(", "));
    if (!moved.isEmpty()) {
      doubts.add(
          ("%s: the run may have changed since your notes on these events: %s; correct their numbers"
                  + " in the file, and confirm each in the visualizer with M and Enter")
              .formatted(file, moved));
    }
    return doubts;
  }

  private static String beginning(Note note) {
    String words = (note.text() + " " + note.ask()).strip().replaceAll("\\s+", " ");
    return words.isEmpty() ? "no text" : '"' + words.replaceFirst("^(.{30}).+", "$1...") + '"';
  }

  /** A note's event, and those that it points to. */
  private static Stream<Integer> named(int event, Note note) {
    return Stream.of(Stream.of(event), note.marks().stream(), Stream.ofNullable(note.whatIf()))
        .flatMap(ids -> ids);
  }

  /** The file of the run that the notes are on. */
  public Path trace() {
    return trace;
  }

  /** The file that receives the lecturer's edits. */
  public Path file() {
    return file;
  }

  /** The lecture's notes with the lecturer's own, by the ids of their events. */
  public TreeMap<Integer, Note> all() {
    TreeMap<Integer, Note> all = lecture == null ? new TreeMap<>() : lecture.all();
    notes.forEach((event, own) -> all.merge(event, own, Note::and));
    return all;
  }

  /** The lecturer's own note on an event, which {@link #put} replaces; null if there is none. */
  public @Nullable Note own(int event) {
    return notes.get(event);
  }

  /**
   * Stores one of the lecturer's own notes and rewrites the file atomically.
   *
   * @param note null to remove the note
   */
  public void put(int event, @Nullable Note note) throws IOException {
    notes.compute(event, (any, before) -> note);
    if (notes.isEmpty()) {
      HeldFiles.delete(file);
      return;
    }
    if (note != null && events != null) {
      // Saving confirms this note. Others that are in doubt stay so.
      named(event, note).forEach(unsure::remove);
      named(event, note).forEach(anchors::remove);
      for (int id :
          notes.entrySet().stream().flatMap(one -> named(one.getKey(), one.getValue())).toList()) {
        if (!unsure.contains(id) && !anchors.containsKey(id)) {
          events.of(id).ifPresent(anchor -> anchors.put(id, anchor));
        }
      }
    }
    write(file, notes, false, anchors.values().stream().map(Anchor::text).toList());
  }

  /**
   * Writes notes, keyed by event id.
   *
   * @param lecture true if they ship with Paxos Lab, so that a lecturer's edits go to another file
   */
  public static void write(Path file, Map<Integer, Note> notes, boolean lecture)
      throws IOException {
    write(file, notes, lecture, List.of());
  }

  private static void write(
      Path file, Map<Integer, Note> notes, boolean lecture, List<String> anchors)
      throws IOException {
    record Saved(
        String format,
        int version,
        @Nullable Boolean lecture,
        List<JsonObject> notes,
        @Nullable List<String> anchors) {}
    Saved all =
        new Saved(
            FORMAT,
            VERSION,
            lecture ? true : null,
            new ArrayList<>(),
            anchors.isEmpty() ? null : anchors);
    notes.forEach((event, note) -> all.notes.add(note.json(event)));
    WholeFile.write(file, ResultsFile.GSON.toJson(all) + "\n");
  }
}
