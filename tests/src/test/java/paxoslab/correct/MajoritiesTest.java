package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.check.ballots.MajorityTracker;
import paxoslab.check.ballots.MajorityTracker.Reached;
import paxoslab.config.ProjectRoot;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.host.CarrierPool;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Messages;

/** Compares the majorities that the visualizer draws with the messages of random runs. */
@Tag("slow")
class MajoritiesTest {
  private static final int RUNS = 25;

  @ParameterizedTest
  @CsvSource({"reference, false", "../durable/direct, true", "votesfirst, true"})
  void aMajorityHasItsVotesAndPrecedesWhatReliesOnIt(String style, boolean votesSilently) {
    Solution solution =
        style.equals("reference")
            ? SolutionFinder.find(style, ProjectRoot.ofProcess())
            : Styles.solution(style);
    int found = 0;
    try (CarrierPool pool = new CarrierPool()) {
      for (int peers = 3; peers <= 5; peers++) {
        ScheduleRunner schedules = new ScheduleRunner(solution, pool, new Scope(peers, 2, 0));
        for (int seed = 1; seed <= RUNS; seed++) {
          Trace trace = schedules.run(seed).trace();
          String name = "%s, %d peers, seed %d".formatted(style, peers, seed);
          for (Reached majority : count(trace, name)) {
            assertThat(majority.members()).as(name).hasSize(peers / 2 + 1);
            assertHasVotes(majority, trace, votesSilently, name);
            found++;
          }
        }
      }
    }
    assertThat(found).isGreaterThan(3 * RUNS);
  }

  private static List<Reached> count(Trace trace, String name) {
    MajorityTracker count =
        new MajorityTracker(
            trace.header(), IntStream.range(0, trace.header().peers()).boxed().toList());
    for (TraceEvent event : trace.events()) {
      count.observe(event);
      if (event instanceof TraceEvent.Send send && send.msg() instanceof AcceptArgs accept) {
        assertThat(count.all())
            .as(name)
            .anyMatch(it -> it.value() == null && it.ballot() == accept.n());
      } else if (event instanceof TraceEvent.StatusIs result && result.isChosen()) {
        assertThat(count.all())
            .as(name)
            .filteredOn(it -> it.value() != null)
            .map(Reached::value)
            .containsExactly(result.value());
      }
    }
    return count.all();
  }

  private static void assertHasVotes(
      Reached majority, Trace trace, boolean votesSilently, String name) {
    RunIndex run = new RunIndex(trace.events());
    Class<?> phase = majority.value() == null ? PrepareArgs.class : AcceptArgs.class;
    Class<?> moment =
        majority.value() == null ? TraceEvent.DeliverReply.class : TraceEvent.Reply.class;
    Set<Integer> voters = new TreeSet<>();
    int last = TraceEvent.NONE;
    int proposer = TraceEvent.NONE;
    for (TraceEvent event : trace.events()) {
      if (moment.isInstance(event) && event.id() <= majority.event()) {
        TraceEvent.Send request = run.request(event).orElseThrow();
        if (phase.isInstance(request.msg())
            && Messages.ballot(request.msg()) == majority.ballot()
            && Messages.isYes(run.reply(event).orElseThrow().msg())
            && voters.add(request.to())) {
          last = event.id();
          proposer = request.from();
        }
      }
    }
    if (votesSilently && voters.size() < majority.members().size()) {
      voters.add(proposer);
    } else {
      assertThat(majority.event()).as(name).isEqualTo(last);
    }
    assertThat(majority.members()).as(name).containsExactlyElementsOf(voters);
  }
}
