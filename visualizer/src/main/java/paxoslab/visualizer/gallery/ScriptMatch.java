package paxoslab.visualizer.gallery;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Sentence;
import paxoslab.trace.Trace;
import paxoslab.visualizer.gallery.Script.Stop;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.Captions;

/**
 * Locates a script's {@link Stop}s in one run, and their marks: the events that an answer points
 * to. A script names each event by an {@link EventSelector}. Part of an event's caption is accepted
 * too, from a command line and from older scripts.
 */
final class ScriptMatch {
  /** Wording that saved scripts and traces may still have, and its current form. */
  private static final List<Map.Entry<String, String>> RENAMED =
      List.of(
          Map.entry("'s answer", "'s reply"),
          Map.entry("answer to", "reply to"),
          Map.entry("answer in term", "reply in term"),
          Map.entry("answers status", "returns status"),
          Map.entry("answers min", "returns min"),
          Map.entry("answers max", "returns max"),
          Map.entry("refused, at", "rejected, has promised"),
          Map.entry("refused", "rejected"),
          Map.entry("refuses", "rejects"),
          Map.entry("same log", "success"),
          Map.entry("second copy", "duplicate"),
          Map.entry("starts again", "restarts"),
          Map.entry("whole again", "healed"));

  private final Timeline run;

  private final EventSelector selector;

  /** The script with selectors instead of caption text, as far as the run has its events. */
  private final Script resolved;

  /** The notes by event id, as far as the run has their events. */
  private final Map<Integer, Note> notes = new TreeMap<>();

  /** The selector or text of the first event that the run lacks; null if it has all. */
  private @Nullable String missing;

  /**
   * Searches for each stop after the previous one, and from there backwards for its marks, which
   * may also follow it.
   *
   * @param trace a run with at least one event
   */
  ScriptMatch(Script script, Trace trace) {
    run = new Timeline(trace);
    selector = new EventSelector(run);
    List<Stop> stops = new ArrayList<>();
    int last = -1;
    for (Stop stop : script.notes()) {
      List<String> event = new ArrayList<>();
      for (String words : stop.event()) {
        last = after(last, words);
        event.add(asSelector(words, last));
      }
      last = stop.event().isEmpty() ? conclusion() : last;
      int stopped = last;
      List<Integer> marks =
          stop.marks().stream().map(words -> run.event(near(stopped, words)).id()).toList();
      Integer message =
          stop.whatIf().isEmpty() ? null : run.event(near(stopped, stop.whatIf())).id();
      if (missing != null) {
        break;
      }
      notes.put(run.event(last).id(), stop.said().pointingTo(marks, message));
      var marked = stop.marks().stream().map(words -> asSelector(words, near(stopped, words)));
      stops.add(new Stop(event, stop.said(), marked.toList(), stop.whatIf()));
    }
    resolved = new Script(script.lesson(), script.fault(), script.title(), stops);
  }

  /** The script to save: it finds the same events, however their sentences are worded. */
  Script resolved() {
    return resolved;
  }

  private String asSelector(String words, int index) {
    return missing != null || EventSelector.isSelector(words)
        ? words
        : Objects.requireNonNullElse(
            selector.within(index, having(words), List.of(words.split("\\W+"))), words);
  }

  /** The normalized captions of all events, in order. */
  private List<String> sentences() {
    Captions captions = new Captions(run);
    return run.cached(
        ScriptMatch.class,
        () -> IntStream.range(0, run.size()).mapToObj(i -> plain(captions.at(i))).toList());
  }

  Map<Integer, Note> notes() {
    return notes;
  }

  Trace trace() {
    return run.trace();
  }

  @Nullable String missing() {
    return missing;
  }

  /** The captions, or for a selector the event terms, that are closest to the missing event's. */
  List<String> nearest(int most) {
    String lacking = Objects.requireNonNullElse(missing, "");
    boolean terms = EventSelector.isSelector(lacking);
    String between = terms ? " +" : "\\W+";
    List<String> wanted = List.of((terms ? lacking : plain(lacking)).split(between));
    Comparator<String> byWords =
        Comparator.comparingLong(
            sentence ->
                Stream.of(sentence.split(between)).distinct().filter(wanted::contains).count());
    Comparator<String> bestFirst = byWords.reversed().thenComparingInt(String::length);
    Stream<String> all =
        terms ? IntStream.range(0, run.size()).mapToObj(selector::whole) : sentences().stream();
    Stream<String> best = all.distinct().sorted(bestFirst).limit(most);
    return best.map(sentence -> Sentence.of(sentence).words()).toList();
  }

  /** An event's caption, as the visualizer shows it. */
  String sentence(int event) {
    return new Captions(run).at(run.indexOf(event));
  }

  /** The last matching event up to an index, or else the first after it. */
  private int near(int index, String words) {
    int before = having(words).previousSetBit(index);
    return before >= 0 ? before : Math.max(0, after(index, words));
  }

  private int after(int index, String words) {
    int next = having(words).nextSetBit(index + 1);
    missing = missing == null && next < 0 ? words : missing;
    return missing == null ? next : index;
  }

  /** The indexes of the events that match a selector, or whose captions contain a text. */
  private BitSet having(String words) {
    if (EventSelector.isSelector(words)) {
      return selector.matches(words);
    }
    List<String> sentences = sentences();
    String wanted = plain(words);
    return run.where(event -> sentences.get(run.indexOf(event.id())).contains(wanted));
  }

  /** The index of the violation, or else of the last event. */
  private int conclusion() {
    return run.trace().failure().map(run::indexOf).orElse(run.size() - 1);
  }

  /**
   * Normalizes a caption. Quotes are removed, because they are hard to write in JSON and in a
   * shell.
   */
  private static String plain(String sentence) {
    String plain = sentence.replace("\"", "").toLowerCase(Locale.ROOT);
    for (Map.Entry<String, String> phrase : RENAMED) {
      plain = plain.replace(phrase.getKey(), phrase.getValue());
    }
    return plain;
  }
}
