package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.localize.BugKey;
import paxoslab.rules.Cause;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Finding;

/** The tests of a custom lab see its messages as records, and give points only for working code. */
class LabLessonsTest {
  private static final String LESSONS =
      """
      package lock;

      import lock.api.LockUser;
      import lock.api.SwapArgs;
      import paxoslab.junit.*;
      import paxoslab.sim.*;

      class MoreLessons {
        @Lesson(id = "Y01")
        void rulesSeeRecords(@Servers(value = 1, clients = 1) Service<LockUser> service) {
          StringBuilder seen = new StringBuilder();
          service.rule((message, choices) -> {
            if (message.request() instanceof SwapArgs swap) {
              seen.append(message.type()).append(' ').append(swap.text()).append(", ");
            }
            return Verdict.PASS;
          });
          service.client(0).ask(c -> c.swap("a"));
          service.await();
          service.expect(false, "seen: " + seen, "Who swaps?");
        }

        @Lesson(id = "Y02", points = 4)
        void nothingIsForbidden(@Servers(value = 1, clients = 1) Service<LockUser> service) {
          service.run(java.time.Duration.ofSeconds(1));
        }

        @Lesson(id = "Y03")
        void badLuck(@Servers(value = 1, clients = 1) Service<LockUser> service) {
          service.lossyChannel(Channel.reliable().with(Rule.loseRequests(1)));
          service.client(0).ask(c -> c.swap("a"));
          service.await();
          service.client(0).ask(c -> c.swap("b"));
          service.run(java.time.Duration.ofSeconds(5));
          service.expect(!service.client(0).isFree(), "the channel is lossy again");
        }

        @Lesson(id = "Y04")
        void deadServer(@Servers(value = 1, clients = 1) Service<LockUser> service) {
          service.lossyChannel(Channel.hostile());
          service.kill(0);
          service.client(0).ask(c -> c.swap("a"));
          service.await();
        }

        @Lesson(id = "Y05")
        void plannedLoss(@Servers(value = 1, clients = 1) Service<LockUser> service) {
          service.lossyChannel(Channel.hostile());
          service.channel(Channel.reliable().with(Rule.loseRequests(1)));
          service.client(0).ask(c -> c.swap("a"));
          service.await();
        }

        @Lesson(id = "Y06")
        void sameQuestion(@Servers(value = 1, clients = 1) Service<LockUser> service) {
          service.client(0).ask(c -> c.swap("b"));
          service.await();
          service.expect(false, "another text", "Who swaps?");
        }

        @Lesson(id = "Y07")
        void silence(@Servers(value = 1, clients = 1) Service<LockUser> service) {
          service.expect(false, "the server hasn't said hello");
        }
      }
      """;

  @TempDir private Path root;
  private final CarrierPool pool = new CarrierPool();
  private InstalledLab lab;

  @BeforeEach
  void write() throws IOException {
    Path template = Path.of(Labs.FOLDER, NewLab.TEMPLATE);
    Files.createDirectories(root.resolve(Labs.FOLDER));
    Files.copy(ProjectRoot.ofProcess().resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
    Files.writeString(root.resolve("labs/lock/MoreLessons.java"), LESSONS);
    lab = Labs.find("lock", root);
  }

  @AfterEach
  void end() {
    pool.close();
  }

  private LessonResult play(String solution, String id) {
    LessonRunner runner =
        new LessonRunner(SolutionCompiler.compile(lab.sources(solution, root)), pool);
    LessonMethod lesson =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals(id))
            .findFirst()
            .orElseThrow();
    return runner.run(lesson, RunOptions.defaults());
  }

  private static Optional<String> text(LessonResult result) {
    return result.firstFailure().flatMap(SeedRun::failure).map(Finding::text);
  }

  @Test
  void ruleSeesTheRequestAsTheRecordThatWasSent() {
    assertThat(text(play("reference", "Y01")))
        .hasValueSatisfying(text -> assertThat(text).startsWith("seen: SwapArgs a, SwapReply a, "));
  }

  @Test
  void reportAsksTheQuestionOfTheExpectation() {
    Finding finding = play("reference", "Y01").firstFailure().orElseThrow().failure().orElseThrow();
    assertThat(finding.ruleId()).isEqualTo("lesson");
    assertThat(Cause.question(finding.ruleInWords(), finding.cause())).isEqualTo("Who swaps?");
  }

  private Finding failure(String id) {
    return play("reference", id).firstFailure().flatMap(SeedRun::failure).orElseThrow();
  }

  @Test
  void expectationsWithTheSameQuestionAreReportedAsOneProblem() {
    assertThat(BugKey.compute(failure("Y06"))).isEqualTo(BugKey.compute(failure("Y01")));
  }

  @Test
  void timeLimitOnALossyChannelOnlyWarnsIfAReliableOneHelps() {
    LessonResult slow = play("reference", "Y03");

    assertThat(slow.passed()).isTrue();
    assertThat(slow.runs().getFirst().advice())
        .extracting(Finding::ruleId)
        .containsExactly("progress");
    assertThat(failure("Y04").ruleId()).isEqualTo("progress");
    assertThat(failure("Y05").ruleId()).as("on another channel").isEqualTo("progress");
  }

  @Test
  void safetyOnlyTestEarnsNothingUntilTheServiceWorks() {
    assertThat(play("reference", "Y02").earned()).isEqualTo(4);
    assertThat(play("skeleton", "Y02").earned()).isZero();
    assertThat(text(play("skeleton", "Y02")))
        .hasValueSatisfying(why -> assertThat(why).startsWith("not implemented yet: this passes"));
  }

  @Test
  void silenceCountsAsUnwrittenCodeOnlyWhileThereAreStubs() {
    assertThat(play("skeleton", "Y07").firstFailure().flatMap(SeedRun::failure))
        .map(Finding::ruleId)
        .contains("not-implemented");
    assertThat(failure("Y07").ruleId()).isEqualTo("lesson");
  }

  @Test
  void clientThatAnswersWithoutAnyServerEarnsNothing() throws IOException {
    Path client = root.resolve("labs/lock/stub/LockClient.java");
    String stub = Files.readString(client);
    Files.writeString(client, stub.replaceFirst("throw new Unsupported.*", "return \"\";"));

    assertThat(play("skeleton", "Y02").earned()).isZero();
    assertThat(play("skeleton", "H01").earned()).isZero();
  }
}
