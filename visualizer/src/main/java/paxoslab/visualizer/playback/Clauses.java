package paxoslab.visualizer.playback;

import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import paxoslab.trace.Finding;

/**
 * The clauses of a sentence that tells the finding's events one by one: {@code c1 read b = "", c0
 * made it "1", and c1 overwrote that}. Each is the sentence of its event, wherever that is shown.
 */
record Clauses(Finding finding, Timeline timeline) {
  /** A comma in brackets or quotes ends nothing. */
  private static final Pattern CLAUSE =
      Pattern.compile("(?:and )?((?:\\([^()]*\\)|\"[^\"]*\"|[^,\"().])+)(?:, |$)");

  /** A clause, and where it ends in its sentence. */
  record Clause(String words, int end) {}

  /**
   * The clauses after the colon by the index of their events. Empty unless there is one for each
   * event that the finding marks, and each begins with somebody who took part in its event.
   */
  TreeMap<Integer, Clause> in(String sentence) {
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
}
