package paxoslab.visualizer.playback.file;

import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile.Fields;
import paxoslab.report.ResultsFile;

/**
 * A lecturer's note on one event of a recorded run. When the run is presented, it pauses at that
 * event and shows the note as a slide. There are three kinds of note:
 *
 * <ul>
 *   <li>A <i>bookmark</i> has neither a text nor a question, and gets no slide.
 *   <li>A <i>statement</i> has a text. It may point to events ({@code marks}) and label them
 *       ({@code choices}).
 *   <li>A <i>question</i> is shown first with its choices, and then with its answer.
 * </ul>
 *
 * <p>The component names are the JSON keys in a {@link Notes} file, which lecturers also edit by
 * hand. A string or list that the file omits is empty.
 *
 * @param text the statement
 * @param ask a question for the students
 * @param choices the answers to choose from; in a note without a question, the labels of the marks
 * @param right the number of the correct choice, counted from 1; 0 if no choice is correct
 * @param why one entry for each choice, which explains why it is wrong; or no entries at all
 * @param answer the text that is shown once the question is answered
 * @param marks the ids of the events that the note points to
 * @param view how slides are drawn from this note on; null keeps the view of the previous note
 * @param whatIf the id of an event whose message the students can drop or delay, to see how the run
 *     would have continued; null for none
 * @param terms the technical terms that the note defines, which the slide emphasizes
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

  /** The advice in the error message for a field that should be a string. */
  private static final String STRING_ADVICE = "use some text in quotes";

  /** Empty values, which are omitted from the file. */
  private static final Set<String> EMPTY_JSON_VALUES = Set.of("\"\"", "[]", "null");

  /** A way to draw a slide. */
  public enum View {
    /** A space-time diagram, with one horizontal line for each node. */
    @SerializedName("diagram")
    DIAGRAM,
    /** The nodes in a ring, with their current state. */
    @SerializedName("cluster")
    CLUSTER;

    private static Optional<View> parse(String name) {
      return Stream.of(values()).filter(view -> view.name().equalsIgnoreCase(name)).findFirst();
    }
  }

  /** A paper or another page on the web. */
  public record Link(String title, String url) {
    private static Link parse(Fields link) {
      link.require("title", "url").allowOnly(Set.of("title", "url"));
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

  /** A statement that points to no events; a bookmark if the text is empty. */
  public Note(String text) {
    this(text, "", List.of(), 0, "");
  }

  /** A question that points to no events. */
  public Note(String text, String ask, List<String> choices, int right, String answer) {
    this(text, ask, choices, right, List.of(), answer, List.of(), null, null, List.of(), null);
  }

  /**
   * Merges two notes on the same event. Their texts and terms are concatenated. The question, with
   * its choices, answer and marks, comes from {@code other} if that has a question or if this note
   * is only a text. The view, {@code whatIf} and link come from {@code other} if it has them.
   */
  public Note mergedWith(Note other) {
    boolean isOnlyText = equals(new Note(text));
    Note withQuestion = !other.ask.isEmpty() || isOnlyText ? other : this;
    String mergedText = (text + " " + other.text).strip();
    return new Note(
        mergedText,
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
   * A copy with a new text, question and answer. If the edit adds or removes the question, the
   * choices are dropped, because labels would otherwise turn into answers, or answers into labels.
   */
  public Note withWording(String newText, String newAsk, String newAnswer) {
    return newAsk.isEmpty() == ask.isEmpty()
        ? new Note(
            newText, newAsk, choices, right, why, newAnswer, marks, view, whatIf, terms, link)
        : new Note(
            newText, newAsk, List.of(), 0, List.of(), newAnswer, marks, view, whatIf, terms, link);
  }

  /** A copy that refers to other event ids. */
  public Note withEventIds(List<Integer> newMarks, @Nullable Integer newWhatIf) {
    return new Note(text, ask, choices, right, why, answer, newMarks, view, newWhatIf, terms, link);
  }

  /** A copy with each event id replaced. An id without a replacement is removed. */
  Note renumbered(IntFunction<OptionalInt> newId) {
    OptionalInt newWhatIf = whatIf == null ? OptionalInt.empty() : newId.apply(whatIf);
    return withEventIds(
        marks.stream().flatMapToInt(mark -> newId.apply(mark).stream()).boxed().toList(),
        newWhatIf.isPresent() ? newWhatIf.getAsInt() : null);
  }

  /** True if it has neither a text nor a question, and so gets no slide. */
  public boolean isBookmark() {
    return text.isEmpty() && ask.isEmpty();
  }

  /** True if it has only what the visualizer's editor can write. */
  boolean hasOnlyWording() {
    return equals(new Note(text, ask, List.of(), /* right= */ 0, answer));
  }

  /** True if the note has no question and uses its choices as labels for its marks. */
  public boolean labelsMarks() {
    return ask.isEmpty() && !choices.isEmpty();
  }

  /**
   * Parses a note, except {@code event}, {@code marks} and {@code whatIf}, which the caller reads.
   */
  public static Note parse(Fields json) {
    return parse(json, Set.of());
  }

  /** The same if the caller reads some further fields. */
  static Note parse(Fields json, Set<String> furtherFields) {
    json.allowOnly(
        Stream.concat(FIELDS.stream(), furtherFields.stream()).collect(Collectors.toSet()));
    List<String> choices = json.values("choices", STRING_ADVICE, Optional::of);
    int right = Objects.requireNonNullElse(json.integer("right", 0), 0);
    if (right > choices.size()) {
      String error = "right is %d, and there is no such choice; count them from 1";
      json.reportError("right", error.formatted(right));
    }
    List<String> reasons = json.values("why", STRING_ADVICE, Optional::of);
    if (!reasons.isEmpty() && reasons.size() != choices.size()) {
      String error =
          "why has %d entries for %d choices; give one for each, and \"\" for the right one";
      json.reportError("why", error.formatted(reasons.size(), choices.size()));
    }
    return new Note(
        stringField(json, "text"),
        stringField(json, "ask"),
        choices,
        right,
        reasons,
        stringField(json, "answer"),
        List.of(),
        json.value("view", "write cluster or diagram", View::parse),
        null,
        json.values(
            "terms", STRING_ADVICE, term -> Optional.of(term).filter(word -> !word.isBlank())),
        json.has("link") ? Link.parse(json.object("link")) : null);
  }

  /** The note as JSON, with the given value for the key {@code event} and without empty fields. */
  public JsonObject toJson(Object event) {
    JsonObject json = new JsonObject();
    json.add("event", ResultsFile.GSON.toJsonTree(event));
    ResultsFile.GSON.toJsonTree(this).getAsJsonObject().asMap().forEach(json::add);
    if (right == 0) {
      json.remove("right");
    }
    json.keySet().removeIf(name -> EMPTY_JSON_VALUES.contains(json.get(name).toString()));
    return json;
  }

  private static String stringField(Fields json, String field) {
    return Objects.requireNonNullElse(json.value(field, STRING_ADVICE, Optional::of), "");
  }
}
