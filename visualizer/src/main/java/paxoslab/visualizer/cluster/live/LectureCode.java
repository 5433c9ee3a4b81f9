package paxoslab.visualizer.cluster.live;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import paxoslab.child.Placement;
import paxoslab.debug.Debuggee;
import paxoslab.debug.Debugger;
import paxoslab.diagnose.Hints;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.Sources;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.Scenario;

/**
 * The code that produced a lecture's recorded run: the reference solution, a simpler protocol, or a
 * seeded bug. A student's copy of the project doesn't contain it.
 *
 * @param scenario replays the lecture's own schedule
 * @param tolerated the rules whose violation doesn't end the lecture's run
 * @param params the trace header's parameters that mark a simpler protocol; otherwise empty
 */
public record LectureCode(
    String title,
    Sources sources,
    Solution solution,
    Scenario scenario,
    Set<String> tolerated,
    Map<String, String> params) {
  /**
   * The header parameter in which a live run stores the title of the lecture whose code it runs.
   */
  public static final String PARAMETER = "lecture";

  /** Runs the lecture's schedule with other choices. */
  public Trace replay(Trace choices) {
    Trace run = scenario.run(choices);
    if (params.isEmpty()) {
      return run;
    }
    // A simpler protocol has no ballots, and Paxos's rules don't apply to it.
    return new Trace(
        run.header().with(title, params),
        run.choices(),
        run.events(),
        run.failure().stream().toList());
  }

  /** Runs a live cluster. Its trace names the lecture, so that the code can be found again. */
  public Trace run(LiveCluster cluster, Trace commands) {
    Trace run = Scenario.of(cluster.test(tolerated), solution).run(commands);
    Map<String, String> headerParams = new LinkedHashMap<>(run.header().params());
    headerParams.putAll(params);
    headerParams.put(PARAMETER, title);
    return new Trace(
        run.header().with("Live cluster: " + title, headerParams),
        run.choices(),
        run.events(),
        run.findings().stream().filter(finding -> !tolerated.contains(finding.ruleId())).toList());
  }

  /** The debugger for a result of {@link #run}. */
  public Debugger debugger(LiveCluster cluster, Trace run) {
    boolean changed = !solution.sha256().equals(run.header().solutionSha256());
    Debuggee.Scenario replay =
        (code, pool, hosts, listener) ->
            new LessonRunner(code, pool, hosts).replay(cluster.test(tolerated), run, listener);
    return new Debugger(
        new Debuggee(
            run, sources, changed, Placement.THIS_JVM, Hints.FULL, () -> solution, replay));
  }
}
