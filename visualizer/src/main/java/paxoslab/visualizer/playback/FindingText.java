package paxoslab.visualizer.playback;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.diagnose.Verdict;
import paxoslab.history.OperationText;
import paxoslab.trace.Finding;

/** Says a finding's sentence, which is written for a terminal, in the words of a picture. */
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
}
