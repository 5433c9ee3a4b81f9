package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.GradedHosts;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.LineLabel;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.rules.LabRules;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Facts.Budget;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** A new lab can test the memory and the messages that its servers use. */
@Tag("slow")
class ServiceCostsTest {
  private static final String LESSONS =
      """
      package lock;

      import java.time.Duration;
      import java.util.List;
      import lock.api.LockUser;
      import paxoslab.junit.*;

      class CostLessons {
        private static void swap(Service<LockUser> service, String... texts) {
          List.of(texts).forEach(text -> service.client(0).ask(c -> c.swap(text)));
          service.await();
          service.run(Duration.ofSeconds(1));
        }

        @Lesson(id = "Y01")
        void memory(@Servers(value = 2, clients = 1) Service<LockUser> service) {
          service.followValues(List.of("old"));
          service.crash(0);
          service.restart(0);
          swap(service, "old", "older", "new");
          service.expectValuesReleased();
        }

        @Lesson(id = "Y02")
        void messages(@Servers(value = 2, clients = 1) Service<LockUser> service) {
          swap(service, "a");
          long since = service.remoteCalls();
          swap(service, "b", "c");
          service.expectRemoteCalls(since, 1);
        }

        @Lesson(id = "Y04")
        void limits(@Servers(value = 2, clients = 1) Service<LockUser> service) {
          swap(service, "a");
          long since = service.networkMessages();
          swap(service, "b", "c");
          service.limits().expectNetworkMessages(since, 4);
          service.limits().expectDiskSize(0, 2);
        }

        @Lesson(id = "Y03")
        void warnings(@Servers(value = 2, clients = 1) Service<LockUser> service) {
          service.followValues(List.of("old"));
          swap(service, "old", "older", "new");
          service.warnUnlessValuesReleased();
          service.warnAboveRemoteCalls(0, 1);
          swap(service, "the server still runs");
        }
      }
      """;

  @TempDir private static Path root;
  private static CarrierPool pool;
  private static InstalledLab lab;

  /** It has a copy of each string in a list, and forwards each request to both servers. */
  private static Solution wasteful;

  @BeforeAll
  static void write() throws IOException {
    Path template = Path.of(Labs.FOLDER, NewLab.TEMPLATE);
    Files.createDirectories(root.resolve(Labs.FOLDER));
    Files.copy(ProjectRoot.ofProcess().resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
    Files.writeString(root.resolve("labs/lock/CostLessons.java"), LESSONS);
    lab = Labs.find("lock", root);
    pool = new CarrierPool();
    wasteful =
        serverThat(
            "all.add(new String(text)); if (me == 0) servers.forEach(s -> env.call(s, args));");
  }

  @AfterAll
  static void end() {
    pool.close();
  }

  /** The reference, which also does this for each new operation. */
  private static Solution serverThat(String also) {
    String fields =
        "List<String> all = new java.util.ArrayList<>(); List<String> servers; int me; Env env;";
    List<FaultFile.Edit> edits =
        List.of(
            new FaultFile.Edit(
                "LockServer.java",
                "Env env) {}",
                "Env env) { this.servers = servers; this.me = me; this.env = env; } " + fields),
            new FaultFile.Edit(
                "LockServer.java", "text = args.text();", "text = args.text(); " + also));
    return new FaultTrial(lab.referenceInStudentPackage(root), List.of())
        .broken(new FaultFile("cost", "cost", "", Severity.HARD, "", edits));
  }

  private static SeedRun run(Solution solution, String id) {
    return new LessonRunner(solution, pool).run(FaultyRun.lesson(lab, id), 1);
  }

  @Test
  void diskLongerStringsClientsAndCallsToItselfDontCount() {
    Solution thrifty =
        serverThat(
            """
            env.disk().write(text, text);
            all.add(text + "!");
            env.call(servers.get(me), args);\
            """);
    for (String id : List.of("Y01", "Y02", "Y03")) {
      assertThat(run(thrifty, id).trace().findings()).as(id).isEmpty();
    }
  }

  @Test
  void copyInAFieldIsReportedWithItsPathAndLine() {
    Trace trace = run(wasteful, "Y01").trace();
    Finding found = trace.failure().orElseThrow();
    assertThat(found.ruleId()).isEqualTo(LabRules.MEMORY_RELEASED.id());
    assertThat(found.peer()).isZero();
    assertThat(found.text()).contains("\"old\"", "LockServer.all");
    RunIndex index = new RunIndex(trace.events());
    assertThat(
            index
                .event(found.evidence().getFirst())
                .flatMap(index::request)
                .orElseThrow()
                .msg()
                .toString())
        .as("the message that brought it, after a restart")
        .contains("old")
        .doesNotContain("older");
    assertThat(found.where()).asString().startsWith("LockServer.java:");
    assertThat(LineLabel.choose(found, index))
        .as("the line need not have run")
        .isEqualTo(LineLabel.RELATED);
  }

  @Test
  void valueThatOnlyAWaitingTaskHoldsIsFound() {
    Solution waits =
        serverThat(
            "env.spawn(() -> { env.sleep(java.time.Duration.ofDays(1)); env.log(args.text()); });");
    assertThat(run(waits, "Y01").failure())
        .map(Finding::ruleId)
        .contains(LabRules.MEMORY_RELEASED.id());
  }

  @Test
  void budgetCountsTheRequestsSinceTheEarlierCount() {
    Finding found = run(wasteful, "Y02").failure().orElseThrow();
    assertThat(found.ruleId()).isEqualTo(LabRules.MESSAGE_BUDGET.id());
    assertThat(found.facts().budget().rows())
        .containsExactly(new Budget.Row("SwapArgs", found.where(), 2, 0));
    assertThat(found.where()).asString().startsWith("LockServer.java:");
  }

  @Test
  void warningsCostNothing() {
    SeedRun run = run(wasteful, "Y03");
    assertThat(run.passed()).isTrue();
    assertThat(run.advice())
        .extracting(Finding::ruleId)
        .containsExactly(LabRules.MEMORY_RELEASED.id(), LabRules.MESSAGE_BUDGET.id());
  }

  @Test
  void childProcessReportsTheSameViolations() {
    try (ChildHosts hosts = new ChildHosts(wasteful, Jail.best(), ChildLimits.DEFAULT)) {
      GradedHosts graded = new GradedHosts(hosts, (_, _) -> OptionalInt.empty(), hosts);
      SeedRun run = new LessonRunner(wasteful, pool, graded).run(FaultyRun.lesson(lab, "Y03"), 1);
      assertThat(run.failure()).isEmpty();
      assertThat(run.advice()).hasSize(2).isEqualTo(run(wasteful, "Y03").advice());
    }
  }

  @Test
  void limitOnMessagesCountsRequestsAndRepliesPerOperation() {
    Budget budget = run(wasteful, "Y04").failure().orElseThrow().facts().budget();
    assertThat(budget.total()).isEqualTo(8);
    assertThat(budget.units()).isEqualTo(2);
  }

  @Test
  void limitOnADiskShowsItsOldestRecord() {
    Trace trace = run(serverThat("env.disk().write(text, text);"), "Y04").trace();
    assertThat(trace.failure().orElseThrow().evidence())
        .extracting(id -> ((TraceEvent.Disk) trace.events().get(id)).name())
        .containsExactly("a", "c");
  }
}
