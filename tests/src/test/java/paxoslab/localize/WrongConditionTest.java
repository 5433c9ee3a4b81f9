package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.store.Part;
import paxoslab.trace.Finding;

/** A peer's bug often shows at innocent code; the report names the line that caused it. */
@Tag("slow")
class WrongConditionTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          proposer-last-promise-wins            | B14 | if (reply.na() != Acceptor.NONE) {
          proposer-accepts-at-unprepared-ballot | A01 | askToAccept(nextBallot(), acceptances);
          proposer-counts-earlier-acceptances   | C14 | onAccepted(current, reply)
          proposer-counts-lost-promises         | A03 | if (reply == null) {
          proposer-waits-for-who-began          | B20 | acceptor.hasAccepted()
          forgetting-min-without-one            | F01 | min = lowest;
          proposer-own-promise-assumed          | B09 | env.call(peer, new PrepareArgs(seq, n))
          learner-learns-the-forgotten          | F22 | group.learned().put(seq, proposal);
          learner-status-asks-others            | A01 | new SeqArgs(group.me(), -1)
          proposer-half-minus-counts            | A01 | Math.max(1, peers.size() / 2)
          proposer-counts-first-promise-twice   | A01 | promises.yes();
          forgetting-restarts                   | F07 | instance(seq).propose(value);
          forgetting-resurrects                 | F08 | instance(args.seq()).acceptor().prepare(
          forgetting-max-from-live-map          | F05 | instances.lastKey()
          disk-done-after-records               | Q03 | env.disk().write("done"
          proposer-counts-refused-prepares      | B01 | if (reply == null) {
          proposer-double-start-shares-ballot   | B15 | if (proposer != null) {
          proposer-gives-up                     | A03 | tries < 3 && !learner.settled()
          proposer-never-raises-ballot          | A03 | return round * group.size() + group.me();
          """)
  void lineThatCorruptedAPeersStateIsNamed(String fault, String id, String code) {
    Finding finding = failure(fault, id);

    assertThat(line(fault, finding)).as(finding.text()).contains(code);
  }

  /** The line of the faulty code that a finding names. */
  static String line(String fault, Finding finding) {
    FaultFile wrong = read(fault);
    String[] place = String.valueOf(finding.where()).split(":");
    return wrong
        .apply(correct(Part.valueOf(wrong.part())))
        .get(place[0])
        .lines()
        .toList()
        .get(Integer.parseInt(place[1]) - 1);
  }

  /** After a restart, the peer numbers its timers and calls from the beginning. */
  @Test
  void peerThatHasCrashedCanBeReplayed() {
    assertThat(failure("disk-ballot-used-and-promised-again", "P04").ruleId())
        .isEqualTo("one-value-per-ballot");
  }

  private static FaultFile read(String fault) {
    return FaultFile.read(ROOT.resolve("reference-solution/src/faults/" + fault + ".fault"));
  }

  private static Map<String, String> correct(Part part) {
    return FaultTrial.student(part.sources("reference", ROOT).files());
  }

  /** The violation that the report shows for one run of a test. */
  static Finding failure(String fault, String id) {
    FaultFile wrong = read(fault);
    Part part = Part.valueOf(wrong.part());
    FaultTrial trial = new FaultTrial(correct(part), part.lessons());
    LessonMethod lesson =
        part.lessons().stream()
            .filter(candidate -> candidate.id().equals(id))
            .findFirst()
            .orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      LessonResult result =
          new LessonRunner(trial.broken(wrong), pool).run(lesson, new RunOptions(1, null, false));
      return result.firstFailure().flatMap(SeedRun::failure).orElseThrow();
    }
  }
}
