package paxoslab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.host.PeerSource;
import paxoslab.solution.Solution;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;

/** Tests which writes to a peer's disk survive a crash. */
class SimulatedDisksTest {
  private static final Duration SYNC = Duration.ofMillis(2);

  /**
   * Logs what it finds when it is constructed. start(0, v) writes v as "a" and syncs, start(1, v)
   * writes v as "b" and doesn't.
   */
  private static final Solution WRITER =
      PeerSource.peer(
          """
          env.log("finds %s a=%s b=%s", env.disk().names(), env.disk().read("a", "-"), \
          env.disk().read("b", "-"));
          """,
          """
          record Entry(int number, Object value, List<String> more) {}
          public void start(int seq, Object value) {
            if (seq == 1) {
              env.disk().write("b", value);
              return;
            } else if (seq == 2) {
              env.disk().delete("a");
              env.spawn(() -> env.disk().sync());
              return;
            }
            env.disk().write("a", new Entry(seq, value, List.of()));
            env.spawn(() -> {
              env.disk().sync();
              env.log("synced");
              env.sleep(Duration.ofSeconds(1));
              env.log("still there");
            });
          }
          """);

  private static Rig rig() {
    return new Rig(2, WRITER, 1);
  }

  private static void crash(Rig rig) {
    rig.world().crash(0, 0);
    rig.world().restart(0);
  }

  @Test
  void slowSyncsVaryButEndInOrderUntilTheRulesAreCleared() {
    try (Rig rig = rig()) {
      rig.world().slowSyncs(100_000);
      for (int sync = 0; sync < 20; sync++) {
        rig.start(0, 0, "x").run(Duration.ofMillis(10));
      }
      rig.run(Duration.ofMillis(100)).world().clearRules();
      rig.start(0, 0, "x").run(SYNC);

      List<Disk> ends =
          rig.events(Disk.class).stream().filter(d -> d.op() == DiskOp.SYNCED).toList();
      List<Long> times =
          ends.stream().map(end -> end.t() - rig.events().get(end.cause()).t()).toList();
      assertThat(ends.stream().map(Disk::cause).toList()).hasSize(21).isSorted();
      assertThat(times)
          .allMatch(t -> t >= 2_000 && t <= 100_000)
          .anyMatch(t -> t > 20_000)
          .endsWith(2_000L);
      assertThat(rig.events(TraceEvent.Note.class))
          .hasSameSizeAs(rig.choices())
          .allMatch(note -> note.peer() == 0);
    }
  }

  @Test
  void crashKeepsSyncedWrites() {
    try (Rig rig = rig()) {
      rig.start(0, 0, "x").run(SYNC).start(0, 1, "y");
      crash(rig);
      assertThat(rig.logs(0))
          .containsExactly(
              "finds [] a=- b=-", "synced", "finds [a] a=Entry[number=0, value=x, more=[]] b=-");
      assertThat(rig.events(Disk.class))
          .extracting(Disk::op)
          .containsExactly(DiskOp.WRITE, DiskOp.SYNC, DiskOp.SYNCED, DiskOp.WRITE, DiskOp.LOST);
    }
  }

  @Test
  void crashDuringASyncLosesItsWrites() {
    try (Rig rig = rig()) {
      rig.start(0, 0, "x").run(SYNC.minusNanos(1_000));
      crash(rig);
      rig.run(Duration.ofSeconds(5));
      assertThat(rig.logs(0)).containsExactly("finds [] a=- b=-", "finds [] a=- b=-");
    }
  }

  @Test
  void syncCoversWhatWasWrittenBeforeIt() {
    try (Rig rig = rig()) {
      rig.start(0, 0, "x").run(SYNC.dividedBy(2)).start(0, 1, "y").run(SYNC.dividedBy(2));
      crash(rig);
      assertThat(rig.logs(0)).last().asString().startsWith("finds [a]");
    }
  }

  @Test
  void deletionNeedsSyncToo() {
    try (Rig rig = rig()) {
      rig.start(0, 0, "x").run(SYNC).start(0, 2, "");
      crash(rig);
      assertThat(rig.logs(0)).last().asString().startsWith("finds [a]");
      rig.start(0, 2, "").run(SYNC);
      crash(rig);
      assertThat(rig.logs(0)).last().asString().startsWith("finds []");
    }
  }

  @Test
  void crashEndsTasksAndTimers() {
    try (Rig rig = rig()) {
      rig.start(0, 0, "x").run(SYNC);
      crash(rig);
      rig.run(Duration.ofSeconds(5));
      assertThat(rig.logs(0)).doesNotContain("still there");
      assertThat(rig.host(0).tasksAlive()).isZero();
    }
  }

  @Test
  void repliesToRequestsFromBeforeARestartAreDropped() {
    Solution asking =
        PeerSource.peer(
            """
            public void start(int seq, Object value) {
              ask(1, 1).whenComplete((reply, lost) -> env.log("heard"));
            }
            public PrepareReply prepare(PrepareArgs args) {
              env.log("asked");
              return super.prepare(args);
            }
            """);
    try (Rig rig = new Rig(2, asking, 1)) {
      rig.start(0, 0, "x");
      crash(rig);
      rig.run(Duration.ofSeconds(5));
      // The request was already in flight.
      assertThat(rig.logs()).containsExactly("asked");
      assertThat(rig.events(TraceEvent.Drop.class))
          .extracting(TraceEvent.Drop::why)
          .containsExactly(TraceEvent.Why.DEAD);
    }
  }

  @Test
  void killingACrashedPeerCancelsItsRestart() {
    try (Rig rig = rig()) {
      rig.world().lifetimes.crashFor(0, 1_000);
      rig.world().lifetimes.crashFor(1, 1_000);
      rig.world().kill(0);
      rig.run(Duration.ofSeconds(1));
      assertThat(rig.world().isDead(0)).isTrue();
      assertThat(rig.world().isDead(1)).isFalse();
    }
  }

  @Test
  void randomCrashesKeepSomeUnsyncedWritesAndCanBeReplayed() {
    Solution steady =
        PeerSource.peer(
            """
            if (me == 0) { env.log("finds %d", env.disk().names().size()); env.spawn(this::write); }
            """,
            """
            void write() {
              for (int n = env.disk().names().size(); n < 1_000; n++) {
                env.disk().write("%04d".formatted(n), n);
                ask(1, n);
                env.sleep(Duration.ofMillis(1));
              }
            }
            """);
    try (Rig rig = new Rig(2, steady, 1)) {
      rig.world().rule(Rule.crash(0.05, 3_000));
      rig.run(Duration.ofSeconds(1));
      assertThat(rig.logs())
          .hasSizeGreaterThan(10)
          .doesNotContainSequence("finds 0", "finds 0", "finds 0", "finds 0", "finds 0");
      try (Rig replayed = Rig.replay(2, steady, 1, rig.choices())) {
        replayed.world().rule(Rule.crash(0.05, 3_000));
        replayed.run(Duration.ofSeconds(1));
        assertThat(replayed.events()).isEqualTo(rig.events());
      }
    }
  }
}
