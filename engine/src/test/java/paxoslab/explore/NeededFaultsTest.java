package paxoslab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.RunFaults;
import paxoslab.rules.LabRules;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** A lab's randomized run crashes three servers, but its violation needs only the crash of s1. */
class NeededFaultsTest {
  private static final List<Header.Node> NODES =
      List.of("s0", "s1", "s2").stream()
          .map(name -> new Header.Node(name, Header.Node.SERVER))
          .toList();
  private static final Header HEADER =
      new Header("X01", "", 1, Map.of(Header.LAB, "own"), NODES, null, null, 500_000);

  private static final List<String> STEPS = List.of("omit/crash/0/0", "omit/crash/1/0");
  private static final String CYCLE = "skip/cycle/1";
  private static final String RANDOM_CRASH = "crash/2/0";

  /** A server that doesn't crash has more to do, so the run is longer without its crash. */
  private static RunResult run(Map<String, Long> choices) {
    List<TraceEvent> events = new ArrayList<>();
    List<Boolean> crashes =
        List.of(
            !choices.containsKey(STEPS.get(0)),
            !choices.containsKey(STEPS.get(1)),
            choices.containsKey(RANDOM_CRASH));
    for (int server = 0; server < NODES.size(); server++) {
      if (crashes.get(server)) {
        events.add(new TraceEvent.Kill(events.size(), 0, server));
      }
      for (int left = crashes.get(server) ? 10 : 12; left > 0; left--) {
        events.add(new TraceEvent.Timer(events.size(), 0, server, TraceEvent.NONE));
      }
    }
    // Shrinking removes this cycle, which makes room for a run that is longer without a crash.
    for (int left = choices.containsKey(CYCLE) ? 0 : 50; left > 0; left--) {
      events.add(new TraceEvent.Timer(events.size(), 0, 0, TraceEvent.NONE));
    }
    List<Finding> findings =
        crashes.get(1) ? List.of(Finding.of(LabRules.LINEARIZABLE, "Wrong.")) : List.of();
    List<Choice> made = choices.keySet().stream().sorted().map(key -> new Choice(key, 1)).toList();
    return new RunResult(
        new Trace(HEADER, made, events, findings),
        STEPS.stream().filter(step -> !choices.containsKey(step)).toList(),
        List.of(List.of(CYCLE, "skip/cycle/2")),
        null);
  }

  @Test
  void shrunkRunKeepsAndListsOnlyTheCrashThatItNeeds() {
    Trace shrunk =
        ShrinkerTest.shrink((choices, _) -> run(choices), run(Map.of(RANDOM_CRASH, 1L))).trace();
    Explanation explanation =
        Explanation.of(shrunk.failure().orElseThrow(), shrunk, new Heading("X01", "", "", 1));

    assertThat(RunFaults.describeUnlessListed(explanation)).isEqualTo("the crash of s1 (event 12)");
  }
}
