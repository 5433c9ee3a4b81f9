package paxoslab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;

/** A trace that is older than the last steps of its test replays without them. */
@Tag("slow")
class AddedEndingTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  /** Some randomized tests reach their ending with only one seed in eight. */
  private static final int MAX_SEED = 30;

  static Stream<String> allTests() {
    return AddedEnding.ALL.keySet().stream();
  }

  static Stream<String> replayedTests() {
    return TestLevel.NIGHTLY ? allTests() : Stream.of("paxos B02", "paxos E06", "counter Z07");
  }

  @ParameterizedTest
  @MethodSource("allTests")
  void theTestStillCallsTheListedMethod(String key) throws Exception {
    LessonMethod test = find(key);
    String file = test.method().getDeclaringClass().getName().replace('.', '/') + ".java";
    Path folder = ROOT.resolve(test.lab() == null ? "tests/src/main/java" : "labs");
    String source = Files.readString(folder.resolve(file));
    int start = source.indexOf("void " + test.method().getName() + "(");

    assertThat(source.substring(start, source.indexOf("\n  }", start)))
        .containsOnlyOnce(AddedEnding.ALL.get(key).method() + "(");
  }

  @ParameterizedTest
  @MethodSource("replayedTests")
  void aTraceWithoutTheChoiceEndsEarlierAndPasses(String key) {
    LessonMethod test = find(key);
    Assignment lab =
        test.lab() == null ? Assignment.of(Part.of(test)) : new Assignment(null, test.lab());
    Choice added = new Choice("added/" + AddedEnding.ALL.get(key).name(), 1);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(lab.solution("reference", ROOT), pool);
      Trace whole = runner.run(test, 1).trace();
      for (int seed = 2; seed <= MAX_SEED && !whole.choices().contains(added); seed++) {
        whole = runner.run(test, seed).trace();
      }
      assertThat(whole.choices()).contains(added);
      List<Choice> olderChoices = whole.choices().subList(0, whole.choices().indexOf(added));
      Trace older = new Trace(whole.header(), olderChoices, List.of(), List.of());

      Trace replayed = runner.replay(test, older).trace();

      assertThat(replayed.failure()).isEmpty();
      assertThat(replayed.choices()).isEqualTo(olderChoices);
      assertThat(replayed.length()).isLessThan(whole.length());
      assertThat(runner.replay(test, whole).trace().length()).isEqualTo(whole.length());
    }
  }

  private static LessonMethod find(String key) {
    String[] labAndId = key.split(" ");
    String lab = labAndId[0].equals("paxos") ? Part.A.name() : labAndId[0];
    return Assignment.of(lab, ROOT).lesson(labAndId[1], ROOT).orElseThrow();
  }
}
