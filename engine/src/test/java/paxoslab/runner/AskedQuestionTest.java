package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;

/** Where one rule covers several requirements, the report asks about the violated one. */
class AskedQuestionTest {
  private static final String START = "public void start(int seq, Object value) { max = seq; ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NULL_VALUE      | env.call(peers.get(1), new AcceptArgs(0, 1, null)); }
          NO_REPLY        | env.spawn(() -> { while (true) ask(1, 1).join(); }); } \
                            public PrepareReply prepare(PrepareArgs args) { \
                            env.sleep(Duration.ofSeconds(5)); return super.prepare(args); }
          TIMEOUT         | env.spawn(() -> new CompletableFuture<Integer>() \
                            .orTimeout(1, TimeUnit.MILLISECONDS).join()); }
          TIMEOUT         | class Late extends TimeoutException {} \
                            throw new CompletionException(new Late()); }
          CHANGED_IN_LOOP | List<Integer> all = new ArrayList<>(List.of(1, 2, 3)); \
                            for (int one : all) all.remove(0); }
          """)
  void reportAsksTheQuestionOfTheDiagnosedCause(Cause cause, String code) {
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(PeerSource.peer(START + code), pool).run(OneStart.LESSON, 1);
      Finding failure = run.failure().orElseThrow();
      assertThat(failure.cause()).as(failure.toString()).isEqualTo(cause);
      assertThat(Explanation.of(failure, run.trace(), new Heading("T01", "", "", 1)).question())
          .isEqualTo(cause.question().replace("{p}", "p" + failure.peer()));
    }
  }
}
