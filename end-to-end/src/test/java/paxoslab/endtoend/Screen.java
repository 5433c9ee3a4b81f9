package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What a command printed, without colours, and its exit status. */
record Screen(String command, int status, String text) {
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total .*?(\\d+ / +\\d+|$)");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)\\./lab (?:why|vars|replay|export)(?: [\\w./-]+)*$");

  Screen exitsWith(int expected) {
    assertThat(status).as("the exit status of %s", this).isEqualTo(expected);
    return this;
  }

  /** The points of the only total on the screen. */
  Score total() {
    List<MatchResult> totals = TOTAL.matcher(text).results().toList();
    assertThat(totals).as("the totals of %s", this).hasSize(1);
    assertThat(totals.get(0).group(1)).as("the total's points in %s", this).isNotEmpty();
    return Score.parse(totals.get(0).group(1));
  }

  /** The commands that the screen offers and that need no window. */
  List<String> offeredCommands() {
    return COMMAND.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  /** The first match of a regular expression. */
  String find(String regex) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + regex + " in " + this))
        .group();
  }

  @Override
  public String toString() {
    return "$ " + command + "\n" + text;
  }
}
