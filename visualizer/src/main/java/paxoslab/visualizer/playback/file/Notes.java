package paxoslab.visualizer.playback.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;
import paxoslab.os.HeldFiles;
import paxoslab.trace.StoredIds;
import paxoslab.trace.Trace;
import paxoslab.util.TextDecoder;
import paxoslab.visualizer.playback.file.EventAnchors.Anchor;

/**
 * Reads and saves a lecturer's {@link Note}s on a recorded run. They are stored beside the trace,
 * which is never modified: the notes on {@code run.jsonl} are in {@code run.jsonl.notes.json}.
 *
 * <p>A notes file that ships with Paxos Lab ({@code "lecture": true}) is never modified either. The
 * lecturer's edits then go to {@code run.jsonl.own-notes.json}, and {@link #all} merges both files.
 *
 * <p>A note refers to events by id, but ids change when a run is recorded again. So the file also
 * stores an {@link Anchor}, a fingerprint of the event's contents, for each id. When the notes are
 * read, each id is replaced by that of the matching event. An id without a match is
 * <i>uncertain</i>: it stays unchanged, and {@link #warnings} warns about it until the lecturer
 * saves that note again.
 *
 * <p>If the trace file's ids have gaps, its events are renumbered when it is read. The notes file
 * and the fields of this class keep the ids of the trace file, and the public methods translate
 * them.
 */
public final class Notes {

  /** A lecturer who wrote more notes than this in the first version has made a lecture of them. */
  private static final int MAX_NOTES_TO_CONVERT = 3;

  /** The advice in the error message for an invalid event id. */
  private static final String EVENT_ID_ADVICE =
      "use the number of an event, as the visualizer shows it";

  private final Path trace;
  private final Path file;

  /** The notes in {@link #file}, by event id. */
  private final TreeMap<Integer, Note> notes = new TreeMap<>();

  /** The notes in {@link #file} that name a picture. */
  private final TreeMap<NotePlace, Note> annotations = new TreeMap<>();

  private int version = NotesJson.VERSION;

  /** For each event id in the file, the number of the line that mentions it. */
  private final Map<Integer, Integer> lineByEventId = new HashMap<>();

  /** The fingerprints of the events that the notes refer to, by event id. */
  private final Map<Integer, Anchor> anchors = new TreeMap<>();

  /** The ids that may no longer identify the events that the lecturer meant. */
  private final Set<Integer> uncertainIds = new TreeSet<>();

  /** Computes the anchors of the current run; null if the notes were read without their run. */
  private @Nullable EventAnchors runAnchors;

  private StoredIds storedIds = new StoredIds();

  /** True if {@link #file} ships with Paxos Lab. */
  private boolean isShipped;

  /** The shipped notes that this file adds to; null if there are none. */
  private @Nullable Notes shipped;

  private Notes(Path trace, Path file) {
    this.trace = trace;
    this.file = file;
  }

  /** Reads the notes on a run, and updates their event ids if the run was recorded again. */
  public static Notes of(Path trace, TraceFile file) throws IOException {
    return of(trace, file.trace(), file.storedIds());
  }

  /** The same for a run whose file has no gaps, such as one that was just written. */
  public static Notes of(Path trace, Trace run) throws IOException {
    return of(trace, run, new StoredIds());
  }

  /** The same for a run whose events have these ids in its file. */
  public static Notes of(Path trace, Trace run, StoredIds storedIds) throws IOException {
    Notes notes = of(trace);
    notes.storedIds = storedIds;
    if (notes.shipped != null) {
      notes.shipped.storedIds = storedIds;
    }
    notes.relocateTo(new EventAnchors(run, storedIds));
    notes.convertFirstVersion(run);
    return notes;
  }

  /**
   * The first version's editor didn't store the step on which a note was written. If that editor,
   * which alone writes anchors, has made a few notes, they become annotations of their steps.
   */
  private void convertFirstVersion(Trace run) {
    Map<Integer, Note> worded = new TreeMap<>(notes);
    worded.values().removeIf(Note::isBookmark);
    if (version == NotesJson.FIRST_VERSION
        && shipped == null
        && !anchors.isEmpty()
        && worded.size() <= MAX_NOTES_TO_CONVERT
        && notes.values().stream().allMatch(Note::hasOnlyWording)) {
      worded.forEach((event, note) -> {
        boolean isViolation =
            run.failure().filter(failure -> storedIds.storedId(failure.at()) == event).isPresent();
        annotations.put(
            new NotePlace(event, isViolation ? NotePlace.Picture.PROOF : NotePlace.Picture.STEP),
            note);
        notes.remove(event);
      });
    }
  }

  /**
   * Reads the notes on a trace, with the ids that the file gives; empty if there is no notes file.
   *
   * @throws IOException with one line per error, giving the file, the position and the remedy
   */
  public static Notes of(Path trace) throws IOException {
    Notes notes = read(trace, ".notes.json");
    if (!notes.isShipped) {
      return notes;
    }
    Notes own = read(trace, ".own-notes.json");
    own.shipped = notes;
    return own;
  }

  /** Replaces each event id by the id of the matching event in the current run. */
  private void relocateTo(EventAnchors run) {
    runAnchors = run;
    anchors.keySet().retainAll(lineByEventId.keySet());
    Map<Integer, Anchor> matchByOldId = new HashMap<>();
    anchors.forEach((id, saved) -> run.find(saved).ifPresent(match -> matchByOldId.put(id, match)));
    UnaryOperator<Integer> newId =
        id -> matchByOldId.containsKey(id) ? matchByOldId.get(id).event() : id;
    boolean idsCollide =
        lineByEventId.keySet().stream().map(newId).distinct().count() < lineByEventId.size();
    if (idsCollide) {
      // A moved note could overwrite another note, so keep all ids as they are.
      matchByOldId.entrySet().removeIf(match -> match.getKey() != match.getValue().event());
    }
    // An id without an anchor is trusted, except on a shipped run, which an upgrade may replace.
    uncertainIds.addAll(shipped == null ? anchors.keySet() : lineByEventId.keySet());
    uncertainIds.removeAll(matchByOldId.keySet());
    anchors.putAll(matchByOldId);
    notes.replaceAll((_, note) -> note.renumbered(event -> OptionalInt.of(newId.apply(event))));
    renumber(notes, newId);
    Map<NotePlace, Note> moved =
        renumbered(annotations, event -> OptionalInt.of(newId.apply(event)));
    annotations.clear();
    annotations.putAll(moved);
    renumber(anchors, newId);
    renumber(lineByEventId, newId);
  }

  private static <T> void renumber(Map<Integer, T> byId, UnaryOperator<Integer> newId) {
    Map<Integer, T> before = new HashMap<>(byId);
    byId.clear();
    before.forEach((id, value) -> byId.put(newId.apply(id), value));
  }

  private static TreeMap<NotePlace, Note> renumbered(
      Map<NotePlace, Note> byPlace, IntFunction<OptionalInt> newId) {
    TreeMap<NotePlace, Note> renumbered = new TreeMap<>();
    byPlace.forEach((place, note) ->
        newId
            .apply(place.event())
            .ifPresent(event -> renumbered.put(place.withEvent(event), note.renumbered(newId))));
    return renumbered;
  }

  private static Notes read(Path trace, String suffix) throws IOException {
    Path file = trace.resolveSibling(trace.getFileName() + suffix);
    Notes notes = new Notes(trace, file);
    if (!Files.exists(file)) {
      return notes;
    }
    try {
      return JsonFile.read(file.toString(), TextDecoder.read(file), notes::parse);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Fills this object from the file's JSON. {@link Fields} collects the errors, each with advice.
   */
  private Notes parse(Fields json) {
    version =
        Objects.requireNonNullElse(
            json.integer("version", NotesJson.FIRST_VERSION), NotesJson.FIRST_VERSION);
    if (version > NotesJson.VERSION) {
      String error = "version is %d, and this version of Paxos Lab reads %d; update it";
      json.reportError("version", error.formatted(version, NotesJson.VERSION));
      return this;
    }
    json.require("notes").allowOnly(Set.of("format", "version", "lecture", "notes", "anchors"));
    json.value(
        "format",
        "write " + NotesJson.FORMAT,
        text -> Optional.of(text).filter(NotesJson.FORMAT::equals));
    isShipped = Boolean.TRUE.equals(json.flag("lecture"));
    json.items("notes", "a note").forEach(this::parseNote);
    json.values("anchors", "delete it", Anchor::parse)
        .forEach(anchor -> anchors.put(anchor.event(), anchor));
    return this;
  }

  private void parseNote(Fields json) {
    Integer whatIf = json.value("whatIf", EVENT_ID_ADVICE, Notes::parseEventId);
    Note note =
        Note.parse(json.require("event"), NotePlace.FIELDS)
            .withEventIds(json.values("marks", EVENT_ID_ADVICE, Notes::parseEventId), whatIf);
    if (whatIf != null) {
      lineByEventId.put(whatIf, json.line("whatIf"));
    }
    Integer event = json.value("event", EVENT_ID_ADVICE, Notes::parseEventId);
    note.marks().forEach(mark -> lineByEventId.put(mark, json.line("marks")));
    if (event != null) {
      lineByEventId.put(event, json.line("event"));
      NotePlace place = NotePlace.parse(event, json).orElse(null);
      if ((place == null ? notes.put(event, note) : annotations.put(place, note)) != null) {
        json.reportError("event", "event %d has two notes; make them one".formatted(event));
      }
    }
  }

  private static Optional<Integer> parseEventId(String id) {
    return Optional.of(id).filter(digits -> digits.matches("\\d{1,9}")).map(Integer::valueOf);
  }

  /**
   * Warnings, one per line, about notes that can't be shown as intended. A note on a missing event
   * isn't an error, because the run may have been recorded again.
   */
  public List<String> warnings(Trace run) {
    List<String> warnings = new ArrayList<>(shipped == null ? List.of() : shipped.warnings(run));
    Set<Integer> missingIds = new TreeSet<>(lineByEventId.keySet());
    run.events().forEach(event -> missingIds.remove(storedIds.storedId(event.id())));
    int lastId = storedIds.storedId(run.events().size() - 1);
    missingIds.forEach(id -> warnings.add(missingEventWarning(id, lastId)));

    List<String> uncertainNotes = new ArrayList<>();
    for (Map.Entry<Integer, Note> entry : entries()) {
      if (referencedIds(entry.getKey(), entry.getValue())
          .anyMatch(id -> uncertainIds.contains(id) && !missingIds.contains(id))) {
        uncertainNotes.add(entry.getKey() + " (" + excerpt(entry.getValue()) + ")");
      }
    }
    if (!uncertainNotes.isEmpty()) {
      warnings.add(changedRunWarning(uncertainNotes));
    }
    return warnings;
  }

  private String missingEventWarning(int id, int lastId) {
    String verb =
        entries().stream().anyMatch(entry -> entry.getKey() == id) ? "has a note on" : "marks";
    String reason = id > lastId ? "the run ends with " + lastId : "the trace lacks it";
    return "%s:%d: %s event %d, but %s".formatted(file, lineByEventId.get(id), verb, id, reason);
  }

  private String changedRunWarning(List<String> uncertainNotes) {
    return ("%s: the run may have changed since your notes on these events: %s; correct their numbers"
            + " in the file, and confirm each in the visualizer with Ctrl+N and Enter")
        .formatted(file, String.join(", ", uncertainNotes));
  }

  /** The first 30 characters of a note, in quotes. */
  private static String excerpt(Note note) {
    String text = (note.text() + " " + note.ask()).strip().replaceAll("\\s+", " ");
    return text.isEmpty() ? "no text" : '"' + text.replaceFirst("^(.{30}).+", "$1...") + '"';
  }

  /** The id of a note's own event, and the ids of the events that it points to. */
  private static Stream<Integer> referencedIds(int event, Note note) {
    return Stream.of(Stream.of(event), note.marks().stream(), Stream.ofNullable(note.whatIf()))
        .flatMap(ids -> ids);
  }

  /** The notes and the annotations of this file, each with its event's id. */
  private List<Map.Entry<Integer, Note>> entries() {
    List<Map.Entry<Integer, Note>> entries = new ArrayList<>(notes.entrySet());
    annotations.forEach((place, note) -> entries.add(Map.entry(place.event(), note)));
    return entries;
  }

  /** A copy for another thread to read, which later edits don't change. */
  public Notes copy() {
    Notes copy = new Notes(trace, file);
    copy.notes.putAll(notes);
    copy.annotations.putAll(annotations);
    copy.storedIds = storedIds;
    copy.shipped = shipped;
    return copy;
  }

  /** The file of the run that the notes are on. */
  public Path trace() {
    return trace;
  }

  /** The file that receives the lecturer's edits. */
  public Path file() {
    return file;
  }

  /** The shipped notes merged with the lecturer's own, by event id. */
  public TreeMap<Integer, Note> all() {
    TreeMap<Integer, Note> all = shipped == null ? new TreeMap<>() : shipped.all();
    notes.forEach((storedId, own) ->
        storedIds
            .id(storedId)
            .ifPresent(event -> all.merge(event, own.renumbered(storedIds::id), Note::mergedWith)));
    return all;
  }

  /** The lecturer's own note on an event, which {@link #put} replaces; null if there is none. */
  public @Nullable Note ownNote(int event) {
    Note own = notes.get(storedIds.storedId(event));
    return own == null ? null : own.renumbered(storedIds::id);
  }

  /**
   * Stores one of the lecturer's own notes and rewrites the file atomically.
   *
   * @param note null to remove the note
   */
  public void put(int event, @Nullable Note note) throws IOException {
    Note stored = toStored(note);
    notes.compute(storedIds.storedId(event), (_, _) -> stored);
    save(storedIds.storedId(event), stored);
  }

  /** The lecturer's annotations. They aren't among {@link #all}. */
  public TreeMap<NotePlace, Note> annotations() {
    return renumbered(annotations, storedIds::id);
  }

  /** Like {@link #put}, for an annotation. */
  public void annotate(NotePlace place, @Nullable Note note) throws IOException {
    int event = storedIds.storedId(place.event());
    Note stored = toStored(note);
    annotations.compute(place.withEvent(event), (_, _) -> stored);
    save(event, stored);
  }

  private @Nullable Note toStored(@Nullable Note note) {
    return note == null ? null : note.renumbered(id -> OptionalInt.of(storedIds.storedId(id)));
  }

  private void save(int event, @Nullable Note note) throws IOException {
    if (notes.isEmpty() && annotations.isEmpty()) {
      HeldFiles.delete(file);
      return;
    }
    if (note != null && runAnchors != null) {
      // Saving a note confirms its ids. Those of the other notes stay uncertain.
      referencedIds(event, note).forEach(uncertainIds::remove);
      referencedIds(event, note).forEach(anchors::remove);
      addMissingAnchors(runAnchors);
    }
    NotesJson.own(notes, annotations, anchors.values().stream().map(Anchor::text).toList())
        .write(file);
  }

  /** Computes an anchor for each referenced id that has none, unless the id is uncertain. */
  private void addMissingAnchors(EventAnchors run) {
    for (Map.Entry<Integer, Note> entry : entries()) {
      for (int id : referencedIds(entry.getKey(), entry.getValue()).toList()) {
        if (!uncertainIds.contains(id) && !anchors.containsKey(id)) {
          run.anchorOf(id).ifPresent(anchor -> anchors.put(id, anchor));
        }
      }
    }
  }

  /** Writes a notes file that ships with Paxos Lab. The notes are keyed by event id. */
  public static void writeShipped(Path file, Map<Integer, Note> notes) throws IOException {
    NotesJson.shipped(notes).write(file);
  }
}
