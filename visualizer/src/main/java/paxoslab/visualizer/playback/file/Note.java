package paxoslab.visualizer.playback.file;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile.Fields;
import paxoslab.report.ResultsFile;

/**
 * A lecturer's note on one event.
 *
 * @param text empty for a mere bookmark
 * @param ask a question for the class, or empty
 * @param choices answers to choose from; there may be none
 * @param right the number of the correct choice, from 1; 0 if none is
 * @param why for each choice, why it is wrong, or ""; empty if no choice has a reason
 * @param answer the text that is shown once the question is answered, or empty
 * @param marks the ids of the events that the answer points to; a class then sees only what led to
 *     them and to this event
 * @param view what the slides show from this note on; null keeps the view of the note before
 * @param whatIf the id of an event of the message whose other fates a class can try; null for none
 * @param terms the terms that the note defines, which are emphasized
 * @param link further reading; null for none
 */
public record Note(
    String text,
    String ask,
    List<String> choices,
    int right,
    List<String> why,
    String answer,
    List<Integer> marks,
    @Nullable View view,
    @Nullable Integer whatIf,
    List<String> terms,
    @Nullable Link link) {
  /** The JSON keys of a note. */
  private static final Set<String> FIELDS =
      Set.of(
          "event", "text", "ask", "choices", "right", "why", "answer", "marks", "view", "whatIf",
          "terms", "link");

  private static final String TEXT = "use some text in quotes";

  /** Empty values, which are omitted from the file. */
  private static final Set<String> EMPTY = Set.of("\"\"", "[]", "null");

  /** A way to draw a slide. */
  public enum View {
    @SerializedName("diagram")
    DIAGRAM,
    @SerializedName("cluster")
    CLUSTER;

    private static Optional<View> named(String name) {
      return Stream.of(values()).filter(view -> view.name().equalsIgnoreCase(name)).findFirst();
    }
  }

  /** A paper or another page on the web. */
  public record Link(String title, String url) {
    private static Link of(Fields link) {
      link.with("title", "url").only(Set.of("title", "url"));
      String url =
          link.value(
              "url",
              "use an address that begins with https://",
              text -> Optional.of(text).filter(address -> address.matches("https?://\\S+")));
      return new Link(stringField(link, "title"), Objects.requireNonNullElse(url, ""));
    }
  }

  public Note {
    choices = List.copyOf(choices);
    why = List.copyOf(why);
    marks = List.copyOf(marks);
    terms = List.copyOf(terms);
  }

  public Note(
      String text,
      String ask,
      List<String> choices,
      int right,
      List<String> why,
      String answer,
      List<Integer> marks,
      @Nullable View view) {
    this(text, ask, choices, right, why, answer, marks, view, null, List.of(), null);
  }

  public Note(String text, String ask, List<String> choices, int right, String answer) {
    this(text, ask, choices, right, answer, List.of());
  }

  public Note(
      String text,
      String ask,
      List<String> choices,
      int right,
      String answer,
      List<Integer> marks) {
    this(text, ask, choices, right, List.of(), answer, marks, null);
  }

  /**
   * Merges two notes on the same event. Keeps both texts and one question with its answer,
   * preferring the other note's.
   */
  public Note and(Note other) {
    Note withQuestion = other.ask.isEmpty() && !equals(new Note(text)) ? this : other;
    String both = (text + " " + other.text).strip();
    return new Note(
        both,
        withQuestion.ask,
        withQuestion.choices,
        withQuestion.right,
        withQuestion.why,
        withQuestion.answer,
        withQuestion.marks,
        other.view == null ? view : other.view,
        other.whatIf == null ? whatIf : other.whatIf,
        Stream.concat(terms.stream(), other.terms.stream()).toList(),
        other.link == null ? link : other.link);
  }

  /**
   * This note with other wording. It keeps its choices, unless it gains or loses its question,
   * which would turn captions into answers or the reverse.
   */
  public Note edited(String newText, String newAsk, String newAnswer) {
    return newAsk.isEmpty() == ask.isEmpty()
        ? new Note(
            newText, newAsk, choices, right, why, newAnswer, marks, view, whatIf, terms, link)
        : new Note(
            newText, newAsk, List.of(), 0, List.of(), newAnswer, marks, view, whatIf, terms, link);
  }

  /** This note, pointing to other events. */
  public Note pointingTo(List<Integer> events, @Nullable Integer message) {
    return new Note(text, ask, choices, right, why, answer, events, view, message, terms, link);
  }

  /** True if the note has no question and uses its choices as labels for its marks. */
  public boolean labelsMarks() {
    return ask.isEmpty() && !choices.isEmpty();
  }

  /** Parses a note from its JSON fields, except those that name events. */
  public static Note of(Fields note) {
    note.only(FIELDS);
    List<String> choices = note.values("choices", TEXT, Optional::of);
    int right = Objects.requireNonNullElse(note.whole("right", 0), 0);
    if (right > choices.size()) {
      String why = "right is %d, and there is no such choice; count them from 1";
      note.wrong("right", why.formatted(right));
    }
    List<String> reasons = note.values("why", TEXT, Optional::of);
    if (!reasons.isEmpty() && reasons.size() != choices.size()) {
      String why =
          "why has %d entries for %d choices; give one for each, and \"\" for the right one";
      note.wrong("why", why.formatted(reasons.size(), choices.size()));
    }
    return new Note(
        stringField(note, "text"),
        stringField(note, "ask"),
        choices,
        right,
        reasons,
        stringField(note, "answer"),
        List.of(),
        note.value("view", "write cluster or diagram", View::named),
        null,
        note.values("terms", TEXT, term -> Optional.of(term).filter(word -> !word.isBlank())),
        note.has("link") ? Link.of(note.object("link")) : null);
  }

  /** The note as JSON, without empty fields. */
  public JsonObject json(Object event) {
    JsonObject note = new JsonObject();
    note.add("event", ResultsFile.GSON.toJsonTree(event));
    ResultsFile.GSON.toJsonTree(this).getAsJsonObject().asMap().forEach(note::add);
    if (right == 0) {
      note.remove("right");
    }
    note.keySet().removeIf(name -> EMPTY.contains(note.get(name).toString()));
    return note;
  }

  /** A note without a question. */
  public Note(String text) {
    this(text, "", List.of(), 0, "");
  }

  private static String stringField(Fields note, String field) {
    return Objects.requireNonNullElse(note.value(field, TEXT, Optional::of), "");
  }
}
