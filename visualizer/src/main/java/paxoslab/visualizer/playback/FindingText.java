package paxoslab.visualizer.playback;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.diagnose.Verdict;
import paxoslab.history.OperationText;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;

/**
 * A finding's sentence, which is written for a terminal, as a picture needs it: in its words, and
 * with the places at which it speaks of the steps of the proof.
 */
record FindingText(Finding finding, Timeline timeline) {
  /** A client's operation that waits, since another one was chosen in its place. */
  private static final Pattern LOST =
      Pattern.compile(
          "(\\w+)'s operation \\d+, (\\w+)\\(.*\\), is still .* after (.*) of virtual time: "
              + "(\\w+) has not proposed it again since (instance \\d+ chose .*\\))( #\\d+)?.*");

  private static final String NOT_AGAIN =
      "$4 has not proposed $1's $2 again. $1 got no result in $3: $4 learned that $5 instead";

  /** The number that a terminal gives an operation: a picture has its bar. */
  private static final Pattern OPERATION =
      Pattern.compile("(?<='s )operation \\d+, (\\w+\\(.*?\\)), (?=is still )");

  /** A store's picture calls an instance {@code #1}. */
  private static final Pattern INSTANCES =
      Pattern.compile("\\binstances? \\d+((, | and )\\d+)*\\b");

  private static final Pattern SECONDS = Pattern.compile("(?<=at )(0\\.\\d+) s\\b");

  /** A comma in brackets or quotes ends nothing. */
  private static final Pattern CLAUSE =
      Pattern.compile("(?:and )?((?:\\([^()]*\\)|\"[^\"]*\"|[^,\"().])+)(?:, |$)");

  /** The end of a sentence's first clause. */
  private static final Pattern FIRST_CLAUSE = Pattern.compile(", (?=but|although|and|when)|[;:.] ");

  /**
   * A number that is a part of a name or of another one, such as of a time, is not meant, nor is
   * what an operation was asked for, nor is the step that adds an entry where that is lost.
   */
  private static final String ALONE_BEFORE = "(?<!\\w|lost )(?<!\\d\\.)(?<!\\w\\([^()]{0,40})";

  private static final String ALONE_AFTER = "(?!\\d|\\.\\d)";

  /** A clause, and where it ends in its sentence. */
  record Clause(String words, int end) {}

  /** The verdict in a few words. */
  String verdict() {
    return inPicture(Verdict.of(finding, timeline.trace()));
  }

  String sentence() {
    String text = LOST.matcher(finding.text()).replaceFirst(NOT_AGAIN);
    return inPicture(OPERATION.matcher(text).replaceFirst("$1 "));
  }

  /** Instances, times and operations are written as they are in the drawing. */
  private String inPicture(String words) {
    Matcher times = SECONDS.matcher(words);
    String text = times.replaceAll(t -> Math.round(1000 * Double.parseDouble(t.group(1))) + " ms");
    if (timeline.hasClients()) {
      text = INSTANCES.matcher(text).replaceAll(all -> all.group().replaceAll("\\d+", "#$0"));
    }
    for (ClientOperation one : timeline.operations().all()) {
      if (!one.words().isEmpty()) {
        text = text.replace(OperationText.call(ObjectHistory.asked(timeline, one)), one.words());
      }
    }
    return text;
  }

  /**
   * The clauses after the colon by the index of their events, of a sentence that tells these one by
   * one: {@code c1 read b = "", c0 made it "1", and c1 overwrote that}. Each is the sentence of its
   * event, wherever that is shown.
   *
   * <p>Empty unless there is one for each event that the finding marks, and each begins with
   * somebody who took part in its event.
   */
  TreeMap<Integer, Clause> clauses(String sentence) {
    TreeMap<Integer, Clause> clauses = new TreeMap<>();
    int colon = sentence.indexOf(": ");
    List<Integer> marks = finding.marks().stream().map(timeline::indexOf).toList();
    if (finding.law() == null || colon < 0 || marks.contains(-1)) {
      return clauses;
    }
    // Another sentence may follow, with the result of these events.
    int stop = sentence.indexOf(". ", colon);
    int end = stop < 0 ? sentence.length() : stop;
    Matcher clause = CLAUSE.matcher(sentence).region(colon + 2, end);
    for (int mark : marks) {
      if (!clause.lookingAt() || !names(clause.group(1), mark)) {
        return new TreeMap<>();
      }
      clauses.put(mark, new Clause(clause.group(1), clause.end(1)));
      clause.region(clause.end(), end);
    }
    return clause.regionStart() == end ? clauses : new TreeMap<>();
  }

  private boolean names(String words, int index) {
    Stream<Integer> receivers = timeline.arrows().leaving(index).map(Arrow::to);
    return Stream.concat(Stream.of(timeline.event(index).peer()), receivers)
        .filter(lane -> lane >= 0)
        .flatMap(
            lane -> Stream.of(timeline.laneName(lane), timeline.operations().groupOrServer(lane)))
        .anyMatch(name -> Pattern.compile("^(only )?" + name + "\\b").matcher(words).find());
  }

  /** By step, where its words end in the sentence; a step that has none is missing. */
  Map<List<Integer>, Integer> ends(String sentence, List<List<Integer>> steps) {
    // What broke is what the sentence is about, whatever its words.
    int broken = timeline.indexOf(finding.at());
    Map<List<Integer>, Integer> places = new HashMap<>();
    Map<Integer, Clause> clauses = clauses(sentence);
    for (List<Integer> step : inOrder(steps, broken)) {
      int end = clauses.isEmpty() ? end(sentence, step, places.values()) : -1;
      for (int index : step) {
        end = clauses.containsKey(index) ? clauses.get(index).end() : end;
      }
      if (end < 0 && clauses.isEmpty() && step.contains(broken) && accusesLastEvent()) {
        Matcher clause = FIRST_CLAUSE.matcher(sentence);
        end = clause.find() ? clause.start() : sentence.length();
      }
      if (end >= 0) {
        places.put(step, end);
      }
    }
    // A law that contrasts a deed with one earlier event speaks of that in its last clause.
    int contrast = sentence.lastIndexOf("; but ");
    boolean alone = places.size() == 1 && places.values().stream().allMatch(end -> end <= contrast);
    if (finding.law() != null && alone && finding.marks().size() == 2) {
      steps.stream()
          .filter(step -> step.contains(timeline.indexOf(Collections.min(finding.marks()))))
          .forEach(step -> places.putIfAbsent(step, sentence.length()));
    }
    return places;
  }

  /** Where the rule breaks comes first, since the sentence begins with it; then the latest. */
  private static List<List<Integer>> inOrder(List<List<Integer>> steps, int broken) {
    Comparator<List<Integer>> brokenFirst = Comparator.comparing(step -> !step.contains(broken));
    return steps.stream().sorted(brokenFirst.thenComparing(step -> -step.get(0))).toList();
  }

  /** A missing event is no fault of whoever did something last. */
  private boolean accusesLastEvent() {
    return !ProofSteps.isOfProgress(finding)
        && !(finding.rule().equals(Rules.LESSON.id()) && finding.evidence().isEmpty());
  }

  /** Where the words for a step end that no other step has; -1 if the sentence has none. */
  private int end(String sentence, List<Integer> step, Collection<Integer> taken) {
    for (int i = step.size() - 1; i >= 0; i--) {
      for (String words : EventWords.inSentence(step.get(i), timeline)) {
        Matcher said =
            Pattern.compile(ALONE_BEFORE + Pattern.quote(words) + ALONE_AFTER).matcher(sentence);
        while (!words.isEmpty() && said.find()) {
          if (!taken.contains(said.end())) {
            return said.end();
          }
        }
      }
    }
    return -1;
  }
}
