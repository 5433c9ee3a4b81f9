package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceHash;
import paxoslab.wire.Location;

/** One server runs the student's code, and the test scripts the other. */
@Tag("slow")
class PlayedServersTest {
  private static final String LESSONS =
      """
      package lock;

      import static paxoslab.graded.Durations.millis;

      import lock.api.LockUser;
      import lock.api.SwapArgs;
      import lock.api.SwapReply;
      import paxoslab.junit.*;

      class PlayedLessons {
        @Lesson(id = "Y01")
        void lessonAnswersClients(@Servers(value = 2, clients = 1) Service<LockUser> service) {
          service.play(0, request -> new SwapReply("said to " + ((SwapArgs) request).text()));
          service.play(1, request -> null);
          service.client(0).ask(c -> c.swap("a"));
          service.await();
        }

        @Lesson(id = "Y02")
        void lessonAsksTheStudentsServer(
            @Servers(value = 2, clients = 1) Service<LockUser> service) {
          StringBuilder heard = new StringBuilder();
          service.play(1, request -> null);
          service.say(1, 0, new SwapArgs(7, 1, "a"), heard::append);
          service.run(millis(100));
          service.say(1, 0, new SwapArgs(7, 2, "b"), heard::append);
          service.run(millis(100));
          service.expect(false, heard.toString());
        }

        @Lesson(id = "Y03")
        void nobodySpeaksForTheStudent(@Servers(value = 2, clients = 1) Service<LockUser> service) {
          service.say(1, 0, new SwapArgs(7, 1, "a"));
        }

        @Lesson(id = "Y04")
        void studentsServerIsServing(@Servers(value = 2, clients = 1) Service<LockUser> service) {
          service.play(1, request -> null);
          service.say(1, 0, new SwapArgs(7, 1, ""));
          service.client(0).ask(c -> c.swap("a"));
          service.await();
        }
      }
      """;

  @TempDir private Path root;
  private final CarrierPool pool = new CarrierPool();
  private InstalledLab lab;
  private Solution solution;

  @BeforeEach
  void write() throws IOException {
    Path template = Path.of(Labs.FOLDER, NewLab.TEMPLATE);
    Files.createDirectories(root.resolve(Labs.FOLDER));
    Files.copy(ProjectRoot.ofProcess().resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
    Files.writeString(root.resolve("labs/lock/PlayedLessons.java"), LESSONS);
    lab = Labs.find("lock", root);
    solution = SolutionCompiler.compile(lab.sources("reference", root));
  }

  @AfterEach
  void end() {
    pool.close();
  }

  private LessonMethod lesson(String id) {
    return LessonMethod.of(lab).stream()
        .filter(candidate -> candidate.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private String failure(String id) {
    return new LessonRunner(solution, pool).run(lesson(id), 1).failure().orElseThrow().text();
  }

  @Test
  void scriptedReplyReachesTheClientAndIsCheckedAgainstTheModel() {
    assertThat(failure("Y01")).startsWith("swap(\"a\") returned \"said to a\" at 0.002 s, but");
  }

  @Test
  void scriptedServerReceivesTheReplyOfTheStudentsServer() {
    assertThat(failure("Y02")).isEqualTo("SwapReply[before=]SwapReply[before=a]");
  }

  @Test
  void sendingFromAServerThatIsNotScriptedFails() {
    assertThat(failure("Y03"))
        .contains("s1 runs the student's code; call play(1, …) before scripting it");
  }

  @Test
  void traceNamesScriptedServersAndIsTheSameInAReplayAndAChildProcess() {
    LessonRunner runner = new LessonRunner(solution, pool);
    SeedRun run = runner.run(lesson("Y04"), 3);
    assertThat(run.failure()).isEmpty();
    List<TraceEvent> events = run.trace().events();
    assertThat(events)
        .filteredOn(TraceEvent.Note.class::isInstance)
        .extracting(note -> ((TraceEvent.Scripted) note).servers())
        .containsExactly(List.of("s1"));
    assertThat(events)
        .filteredOn(event -> event instanceof TraceEvent.Send && event.peer() == 1)
        .extracting(TraceEvent::at)
        .map(Location::toString)
        .containsExactly("played by the lesson"); // as in released traces
    String hash = TraceHash.of(run.trace());
    assertThat(TraceHash.of(runner.replay(lesson("Y04"), run.trace()).trace())).isEqualTo(hash);
    try (ChildHosts hosts = new ChildHosts(solution, Jail.NONE, ChildLimits.DEFAULT)) {
      SeedRun there = new LessonRunner(solution, pool, hosts).run(lesson("Y04"), 3);
      assertThat(TraceHash.of(there.trace())).isEqualTo(hash);
    }
  }
}
