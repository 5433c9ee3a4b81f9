package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.grading.SecretSeeds;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.sim.PeerSeeds;
import paxoslab.solution.Solution;

/**
 * Records every byte sent to the child process, and checks that it gets only the data that peers
 * need.
 */
@Tag("slow")
class SentBytesTest {
  private static final Path TEE = Path.of("/usr/bin/tee");
  private static final String SECRET = "correct horse battery staple";
  private static final SecretSeeds SEEDS = new SecretSeeds(SECRET);

  @TempDir private Path dir;

  private final Solution solution = GoodPeer.solution();
  private final List<Long> peerSeeds = new ArrayList<>();
  private int stimuli;

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell script records the bytes")
  void childGetsOnlyClassesNamesPeerSeedsAndStimuli() throws Exception {
    assumeTrue(Files.isExecutable(TEE), "needs " + TEE);
    LessonMethod lesson =
        GradedSuite.lessons().stream().filter(l -> l.id().equals("B05")).findFirst().orElseThrow();
    Path sent = dir.resolve("sent");
    LessonResult result = play(lesson, new Jail(recorder(sent), null, null, ""));
    assertThat(result.passed()).isTrue();

    readEveryFrame(sent);
    assertThat(stimuli).isPositive();
    List<Long> seeds = result.runs().stream().map(run -> run.seed()).toList();
    assertThat(seeds).containsAll(SEEDS.seedsFor("B05", 1));
    assertThat(seeds.stream().flatMap(seed -> ofPeers(lesson, seed).stream()))
        .isSubsetOf(peerSeeds);

    String bytes = Files.readString(sent, StandardCharsets.ISO_8859_1);
    assertThat(bytes).doesNotContain(SECRET, lesson.id(), lesson.title());

    for (long seed : seeds) {
      byte[] binary = ByteBuffer.allocate(Long.BYTES).putLong(seed).array();
      assertThat(bytes)
          .doesNotContain(String.valueOf(seed), new String(binary, StandardCharsets.ISO_8859_1));
    }
  }

  private LessonResult play(LessonMethod lesson, Jail jail) {
    RunOptions options =
        RunOptions.seeds(Map.of(lesson.id(), SEEDS.seedsFor(lesson.id(), lesson.seeds())));
    try (CarrierPool pool = new CarrierPool();
        ChildHosts hosts = new ChildHosts(solution, jail, ChildLimits.DEFAULT)) {
      GradedHosts graded = new GradedHosts(hosts, (_, _) -> OptionalInt.empty(), hosts);
      return new LessonRunner(solution, pool, graded).run(lesson, options);
    }
  }

  private static List<Long> ofPeers(LessonMethod lesson, long seed) {
    return IntStream.range(0, lesson.peers())
        .mapToObj(peer -> PeerSeeds.derive(seed, peer))
        .toList();
  }

  /** Replaces the sandbox: records the bytes that go through the pipe, and runs the program. */
  private Path recorder(Path sent) throws IOException {
    Path script = dir.resolve("recorder");
    Files.writeString(
        script,
        """
        #!/bin/sh
        while [ "$1" != -- ]; do shift; done
        shift
        %s '%s' | exec "$@"
        """
            .formatted(TEE, sent));
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return script;
  }

  /** Decodes all bytes as complete frames, to show that there is no other data. */
  private void readEveryFrame(Path sent) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(sent))) {
      while (in.available() > 0) {
        FrameReader frame = FrameReader.read(in, Integer.MAX_VALUE - 64, null);
        switch (frame.kind) {
          case Frame.LOAD -> {
            assertThat(frame.text()).isEqualTo(solution.peerClass());
            assertThat(frame.text()).isEqualTo(solution.serverClass());
            int classes = frame.i32();
            assertThat(classes).isEqualTo(solution.classes().size());
            for (int i = 0; i < classes; i++) {
              assertThat(solution.classes().get(frame.text())).isEqualTo(frame.blob());
            }
            assertThat(frame.u8()).isEqualTo(solution.reuse().ordinal());
            assertThat(frame.text()).as("the name of a lab that isn't Paxos").isEmpty();
            for (String part : List.of("servers", "clients", "classes", "the lab below")) {
              assertThat(frame.i32()).as(part + " of that lab").isZero();
            }
          }
          case Frame.OPEN -> {
            frame.bool();
            assertThat(frame.list(FrameReader::text)).allMatch(name -> name.matches("p\\d"));
            assertThat(frame.list(FrameReader::text)).as("clients").isEmpty();
            peerSeeds.addAll(frame.list(FrameReader::i64));
          }
          case Frame.STIMULUS -> {
            assertThat(frame.i32()).isBetween(0, 9);
            assertThat(frame.i64()).isNotNegative();
            HostCodecs.STIMULUS.read(frame);
            stimuli++;
          }
          case Frame.WAKE_UPS ->
              assertThat(HostCodecs.WAKE_UP_PLAN.read(frame).wakeUps())
                  .allSatisfy(wakeUp -> assertThat(wakeUp.node()).isBetween(0, 9));
          case Frame.ASK_TASKS, Frame.ASK_SNAPSHOTS -> assertThat(frame.i32()).isBetween(0, 9);
          default -> assertThat(frame.kind).isEqualTo(Frame.CLOSE);
        }
        frame.requireEnd();
      }
    }
  }
}
