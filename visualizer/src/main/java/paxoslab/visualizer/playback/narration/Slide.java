package paxoslab.visualizer.playback.narration;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;

/**
 * The text above a diagram: one sentence, plus boxes with its proof steps or its answer choices.
 * The visualizer, lectures, exported images and pages all use it.
 *
 * @param sentence without a full stop, unless there are several sentences
 * @param violation the violation that the sentence describes; null for none
 * @param boxes the numbered boxes below the sentence: proof steps, or answers to choose from
 * @param correctChoice the number of the correct choice once it is revealed; else 0
 * @param note the note that it shows; null outside a lecture
 */
public record Slide(
    String sentence,
    Kind kind,
    @Nullable Finding violation,
    List<ProofPoint> boxes,
    int correctChoice,
    @Nullable Note note) {
  /** A slide makes a statement, asks a question, or answers it. */
  public enum Kind {
    STATEMENT,
    QUESTION,
    ANSWER
  }

  public Slide {
    // Remove the final full stop, unless it ends an ellipsis or the last of several sentences.
    sentence = sentence.replaceFirst("(?<![.!?] .{0,300})(?<!\\.)\\.$", "");
  }

  public Slide(
      String sentence,
      Kind kind,
      @Nullable Finding violation,
      List<ProofPoint> boxes,
      int correctChoice) {
    this(sentence, kind, violation, boxes, correctChoice, null);
  }

  /** The same for an audience, which has time for only the beginning of a long explanation. */
  public Slide abridged() {
    List<ProofPoint> shorter =
        boxes.stream()
            .map(box -> box instanceof ProofPoint.Reason reason ? reason.abridged() : box)
            .toList();
    return new Slide(sentence, kind, violation, shorter, correctChoice, note);
  }

  /** The boxes that have a number. In a question or its answer, these are the choices. */
  public List<ProofPoint.Numbered> numberedBoxes() {
    return boxes.stream()
        .filter(ProofPoint.Numbered.class::isInstance)
        .map(ProofPoint.Numbered.class::cast)
        .toList();
  }

  /** Why a choice is wrong; empty if it is right, or if the slide doesn't say. */
  public String whyWrong(ProofPoint.Numbered choice) {
    if (kind != Kind.ANSWER || note == null || note.why().isEmpty()) {
      return "";
    }
    return note.why().get(choice.number() - 1);
  }

  /** The question that this slide answers; else empty. */
  public String question() {
    return kind == Kind.ANSWER && note != null ? note.ask() : "";
  }

  /**
   * True if two slides keep the same room for their texts, so that the picture doesn't move between
   * them. A note with a question or a list needs more room than the others should leave empty.
   */
  public boolean sharesRoomWith(Slide other) {
    return (!needsOwnRoom() && !other.needsOwnRoom()) || Objects.equals(note, other.note);
  }

  private boolean needsOwnRoom() {
    return note != null && (!note.ask().isEmpty() || note.labelsMarks() || violation != null);
  }

  /** Further reading, which is hidden while a question is open. */
  public Optional<Note.Link> link() {
    return note == null || kind == Kind.QUESTION
        ? Optional.empty()
        : Optional.ofNullable(note.link());
  }

  /** A part of the sentence. */
  public record Span(String text, boolean isTerm) {}

  /**
   * The sentence in parts, so that the first use of each term that it defines can be emphasized.
   */
  public List<Span> spans() {
    BitSet inTerm = new BitSet();
    for (String term : note == null ? List.<String>of() : note.terms()) {
      Matcher use =
          Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(term) + "(?!\\w)").matcher(sentence);
      if (use.find()) {
        inTerm.set(use.start(), use.end());
      }
    }
    List<Span> spans = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= sentence.length(); end++) {
      if (end == sentence.length() || inTerm.get(end) != inTerm.get(start)) {
        spans.add(new Span(sentence.substring(start, end), inTerm.get(start)));
        start = end;
      }
    }
    return spans;
  }

  /** A slide without boxes. */
  public static Slide of(String sentence) {
    return new Slide(sentence, Kind.STATEMENT, null, List.of(), 0);
  }

  /** The slide for a violation with its proof, or the event's caption if there is no violation. */
  public static Slide of(Timeline run, int index, Optional<Finding> violation) {
    return violation
        .map(finding ->
            new Slide(
                Evidence.of(finding, run).verdict(),
                Kind.STATEMENT,
                finding,
                ProofPoint.listFor(finding, run),
                0))
        .orElseGet(() -> of(new Captions(run).at(index)));
  }

  /**
   * The slide that a lecture shows at an event. It reveals nothing about later events.
   *
   * @param note the lecturer's note on that event; null if it has none
   * @param awaitsAnswer true until the note's question is answered
   */
  public static Slide at(Timeline run, int index, @Nullable Note note, boolean awaitsAnswer) {
    Slide withoutNote = of(run, index, Evidence.latestViolation(run, index));
    if (note == null) {
      return withoutNote;
    }
    List<Integer> marks = LectureStops.markedEvents(note, run);
    List<ProofPoint> choices = new ArrayList<>();
    for (String choice : note.choices()) {
      int marked = choices.size() < marks.size() ? marks.get(choices.size()) : index;
      choices.add(new ProofPoint.Numbered(choices.size() + 1, marked, choice));
    }
    if (note.ask().isEmpty()) {
      boolean violatesHere =
          withoutNote.violation != null && run.eventOf(withoutNote.violation) == index;
      boolean showsProof = violatesHere && !note.labelsMarks() && marks.isEmpty();
      return new Slide(
          note.text(),
          Kind.STATEMENT,
          violatesHere ? withoutNote.violation : null,
          showsProof ? withoutNote.boxes : choices,
          0,
          note);
    }
    if (awaitsAnswer) {
      return new Slide(note.ask(), Kind.QUESTION, null, choices, 0, note);
    }
    String answer = note.answer().isEmpty() ? note.text() : note.answer();
    String sentence = answer.isEmpty() ? withoutNote.sentence : answer;
    return new Slide(sentence, Kind.ANSWER, null, choices, note.right(), note);
  }

  /** The slides of all stops, before and after each answer. */
  public static List<Slide> all(LectureStops stops, Timeline run) {
    Map<Integer, Note> notes = stops.notes();
    return notes.keySet().stream()
        .flatMap(
            i -> Stream.of(true, false).map(awaitsAnswer -> at(run, i, notes.get(i), awaitsAnswer)))
        .toList();
  }
}
