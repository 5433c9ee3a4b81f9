package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import paxoslab.check.Checks;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deaf;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.Duplicate;
import paxoslab.trace.TraceEvent.Heal;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.trace.TraceEvent.MaxIs;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Partition;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.TraceEvent.Timeout;
import paxoslab.trace.TraceEvent.Timer;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.playback.Timeline;

/**
 * Runs the built-in Paxos lectures ({@link Exhibit}s), and removes the solution's name and source
 * lines from traces, so that students may have them. Running needs the staff's checkout, which has
 * the reference solution and the seeded bugs.
 *
 * <p>Most exhibits run a scenario from {@link ExhibitScenes}. The others are duels: runs found by a
 * search, in which competing proposers with a seeded bug end up disagreeing.
 */
record ExhibitRecorder(Path root) {
  /**
   * The file that names each exhibit's seeded bug. It is kept with the bugs, which students must
   * not see.
   */
  private static final String BUG_INDEX_FILE = "gallery.txt";

  /** The folder of the protocols that lead up to Paxos, and the file that they share. */
  private static final String SIMPLER_PROTOCOLS_FOLDER = "reference-solution/src/gallery/";

  private static final String SHARED_PEER_FILE = "FirstValuePeer.java";
  static final Set<String> AGREEMENT_RULES = Set.of(Rules.AGREEMENT.id(), Rules.STABLE.id());
  private static final long SEED = 1;

  /** True if this tree has what the exhibits need. */
  static boolean canRecord(Path root) {
    return Files.isRegularFile(FaultsCommand.catalogue(root).resolve(BUG_INDEX_FILE));
  }

  /**
   * Runs an exhibit and removes all references to the code. A duel replays the choices in its file,
   * which a search once found.
   */
  Trace record(Exhibit exhibit, Path file) throws IOException {
    Solution solution = SolutionFinder.compile(sources(exhibit), root);
    if (exhibit.duel() != null) {
      return anonymized(
          exhibit, replayDuel(solution, exhibit.duel(), TraceReader.read(file).trace()));
    }
    try (CarrierPool pool = new CarrierPool()) {
      return anonymized(
          exhibit,
          new LessonRunner(solution, pool).run(ExhibitScenes.forExhibit(exhibit), SEED).trace());
    }
  }

  /**
   * The code that runs an exhibit: a simpler protocol, the reference Paxos, or the reference with a
   * seeded bug.
   */
  Sources sources(Exhibit exhibit) throws IOException {
    if (!exhibit.isPaxos()) {
      Path protocols = root.resolve(SIMPLER_PROTOCOLS_FOLDER);
      Sources protocol =
          SolutionFinder.sources(protocols.resolve(exhibit.solutionName()).toString(), root);
      Map<String, String> files = new TreeMap<>(protocol.files());
      files.put(SHARED_PEER_FILE, Files.readString(protocols.resolve(SHARED_PEER_FILE)));
      return protocol.with(exhibit.solutionName(), files);
    }
    Sources correct = SolutionFinder.sources(exhibit.solutionName(), root);
    if (!exhibit.hasSeededBug()) {
      return correct;
    }
    Path bugs = FaultsCommand.catalogue(root);
    Properties bugByExhibit = new Properties();
    bugByExhibit.load(new StringReader(Files.readString(bugs.resolve(BUG_INDEX_FILE))));
    Path bugFile = bugs.resolve(bugByExhibit.getProperty(exhibit.name()) + ".fault");
    Map<String, String> inStudentPackage = FaultTrial.student(correct.files());
    return new FaultTrial(inStudentPackage, List.of()).brokenSources(FaultFile.read(bugFile));
  }

  /**
   * Replays a duel with a trace's choices and title. Like the search, the replay checks only that
   * decisions agree and never change. If it finds no such violation, the run is checked against all
   * rules.
   */
  static Trace replayDuel(Solution buggySolution, Scope duel, Trace recorded) {
    try (CarrierPool pool = new CarrierPool()) {
      ScheduleRunner schedules =
          new ScheduleRunner(buggySolution, pool, duel, AGREEMENT_RULES::contains);
      long seed = recorded.header().seed();
      Trace replayed = schedules.replay(seed, recorded.choiceValues(), Integer.MAX_VALUE).trace();
      Header header =
          header(
              replayed.header(), replayed.header().scenario(), recorded.header().title(), Map.of());
      List<Finding> findings =
          replayed.failure().isPresent()
              ? replayed.findings()
              : twoValuesFirst(Checks.run(replayed));
      return new Trace(header, replayed.choices(), replayed.events(), findings);
    }
  }

  /**
   * Moves the violation "two values are chosen" to the front, because a lecture shows this effect
   * before its cause.
   */
  private static List<Finding> twoValuesFirst(List<Finding> findings) {
    return findings.stream()
        .sorted(Comparator.comparing(finding -> !finding.violates(Rules.ONE_CHOICE)))
        .toList();
  }

  /** An exhibit's trace for publication, without any reference to the code that produced it. */
  static Trace anonymized(Exhibit exhibit, Trace trace) {
    // A bug may violate more rules than the one that the exhibit is about. A simpler protocol keeps
    // no violations, because the rules are those of Paxos.
    Predicate<Finding> isRelevant =
        finding ->
            exhibit.hasSeededBug()
                ? finding.ruleId().equals(exhibit.violatedRule())
                : exhibit.isPaxos();
    List<Finding> findings = trace.findings().stream().filter(isRelevant).toList();
    Header original = trace.header();
    // Only a lab other than Paxos needs its parameters, which hold its name and its groups.
    Map<String, String> params = original.lab().isEmpty() ? Map.of() : original.params();
    if (!exhibit.isPaxos()) {
      params = Timeline.NO_BALLOTS;
    }
    Header header = header(original, exhibit.number(), exhibit.title(), params);
    // A scene regenerates its choices, but a search's run can only be replayed from them.
    List<Choice> choices = exhibit.duel() == null ? List.of() : trace.choices();
    return anonymized(new Trace(header, choices, trace.events(), findings));
  }

  /** A trace for publication, without any reference to the code that produced it. */
  static Trace anonymized(Trace run) {
    return anonymized(run, run.header().title());
  }

  /** Like {@link #anonymized(Trace)}, but also sets the title unless the given one is empty. */
  static Trace anonymized(Trace run, String title) {
    Header original = run.header();
    String newTitle = title.isEmpty() ? original.title() : title;
    return new Trace(
        header(original, original.scenario(), newTitle, original.params()),
        run.choices(),
        run.events().stream().map(ExhibitRecorder::withoutLine).toList(),
        run.findings().stream().map(Finding::withoutLines).toList());
  }

  /** A header that doesn't name the solution. */
  private static Header header(
      Header original, String scenario, String title, Map<String, String> params) {
    long timeout = original.rpcTimeoutMicros();
    return new Header(
        scenario,
        title,
        original.seed(),
        params,
        original.nodes(),
        /* solution= */ null,
        /* solutionSha256= */ null,
        timeout);
  }

  /** The event without its source line, which is the null or omitted last argument in each case. */
  private static TraceEvent withoutLine(TraceEvent event) {
    return switch (event) {
      case Send s -> new Send(s.id(), s.t(), s.rpc(), s.from(), s.to(), s.msg(), s.cause(), null);
      case Reply r -> new Reply(r.id(), r.t(), r.rpc(), r.from(), r.to(), r.msg(), r.cause(), null);
      case Disk d ->
          new Disk(d.id(), d.t(), d.peer(), d.op(), d.name(), d.value(), d.cause(), null);
      case Log l ->
          new Log(l.id(), l.t(), l.peer(), l.text(), l.name(), l.value(), l.cause(), null);
      case Start s -> new Start(s.id(), s.t(), s.peer(), s.seq(), s.value(), s.cause(), null);
      case Done d -> new Done(d.id(), d.t(), d.peer(), d.seq(), d.cause(), null);
      case StatusIs s ->
          new StatusIs(s.id(), s.t(), s.peer(), s.seq(), s.fate(), s.value(), s.cause(), null);
      case MinIs m -> new MinIs(m.id(), m.t(), m.peer(), m.number(), m.cause(), null);
      case MaxIs m -> new MaxIs(m.id(), m.t(), m.peer(), m.number(), m.cause(), null);
      case Invoke _,
          Return _,
          Deliver _,
          DeliverReply _,
          Drop _,
          Duplicate _,
          Timeout _,
          Timer _,
          Partition _,
          Heal _,
          Deaf _,
          Kill _,
          Restart _,
          TraceEvent.Note _ ->
          event;
    };
  }
}
