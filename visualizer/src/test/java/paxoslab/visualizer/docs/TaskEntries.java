package paxoslab.visualizer.docs;

import static paxoslab.visualizer.docs.Entry.coded;
import static paxoslab.visualizer.docs.Entry.said;

import java.util.List;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;

/** The entries for the API requirements, and for a test's own expectations. */
final class TaskEntries {
  private TaskEntries() {}

  static List<Entry> apiRequirements() {
    return List.of(
        coded(
            HostRules.NOT_IMPLEMENTED,
            "The stub's methods throw this exception until you write them.",
            """
            public void start(int seq, Object value) {
              throw new UnsupportedOperationException("not implemented yet: start");
            }
            """),
        coded(
            HostRules.REFUSED,
            "Otherwise runs could not be replayed.",
            """
            public void start(int seq, Object value) {
              long began = System.nanoTime();
            }
            """),
        coded(
            HostRules.UNSENDABLE_VALUE,
            "The simulator copies each message, so it must know the types in it.",
            """
            public void start(int seq, Object value) {
              env.call(peers.get(1), new ChooseArgs(seq, new HashMap<String, String>()));
            }
            """),
        coded(
            HostRules.EXCEPTION_ESCAPED,
            "On a timeout, join and get throw, while await returns an empty Optional. A call to an unknown peer, or with a negative ballot, counts as an exception too.",
            """
            Optional<Integer> promised = Optional.empty();

            public PrepareReply prepare(PrepareArgs args) {
              return new PrepareReply(true, promised.orElseThrow(), -1, null);
            }

            public void start(int seq, Object value) {
              env.call(peers.get(1), new PrepareArgs(seq, 1));
            }
            """),
        coded(
            HostRules.START_RETURNS,
            "Put anything that waits into a separate task.",
            """
            public void start(int seq, Object value) {
              env.call(peers.get(1), new PrepareArgs(seq, 1)).await();
            }
            """),
        coded(
            HostRules.STATUS_LOCAL,
            "The same holds for min and max, and for any task that they spawn.",
            """
            public Status status(int seq) {
              env.call(peers.get(1), new PrepareArgs(seq, 1));
              return new Status(Fate.PENDING, null);
            }
            """),
        coded(
            HostRules.HANDLER_DEADLOCK,
            "A handler may wait for other peers, but not for its own reply.",
            """
            public PrepareReply prepare(PrepareArgs args) {
              return env.call(peers.get(me), args).join();
            }

            public void start(int seq, Object value) {
              env.call(peers.get(1), new PrepareArgs(seq, 1));
            }
            """),
        coded(
            HostRules.LOCK_HELD_WHILE_WAITING,
            "It would block every other task that needs the lock.",
            """
            public void start(int seq, Object value) {
              env.spawn(() -> ask(seq));
            }

            synchronized void ask(int seq) {
              env.call(peers.get(1), new PrepareArgs(seq, 1)).await();
            }
            """),
        coded(
            HostRules.WAIT_REFUSED,
            "Nothing else can run meanwhile, so the wait would never end.",
            """
            public void start(int seq, Object value) {
              env.call(peers.get(1), new PrepareArgs(seq, 1))
                  .thenAccept(reply -> env.sleep(Duration.ofMillis(10)));
            }
            """),
        coded(
            HostRules.STUCK,
            "Look for a future that nobody completes, or a wait for more replies than can arrive.",
            """
            public void start(int seq, Object value) {
              env.spawn(() -> new CompletableFuture<Integer>().join());
            }
            """),
        coded(
            HostRules.BUSY_LOOP,
            "No other task runs until this one waits, so a loop that only checks a variable never sees it change.",
            """
            boolean decided;
            int turns;

            public void start(int seq, Object value) {
              env.spawn(() -> {
                while (!decided) {
                  turns++;
                }
              });
            }
            """),
        said(
            HostRules.FAST_POLLING,
            "A task woke 1,000 times in a row, only to sleep for less than 5 ms again. The simulator runs every wake-up, so the tests take minutes instead of seconds."),
        said(
            HostRules.SHORTENED_WAIT,
            "Some tests let minutes or an hour pass. Such a wait ends early if your code is so busy that it might reach the simulator's limits, and the test may then miss a bug. Polling every 10 ms doesn't count."),
        coded(
            HostRules.DEEP_RECURSION,
            "Start the next round in a loop or in a new task.",
            """
            public void start(int seq, Object value) {
              round(seq, 1);
            }

            int round(int seq, int n) {
              return 1 + round(seq, n + 1);
            }
            """),
        said(HostRules.TASK_LEAK, "Look for a task per instance that polls forever."),
        coded(
            HostRules.RUN_LIMITS,
            "Look for a loop that logs, prints, sends or wakes up without a pause.",
            """
            public void start(int seq, Object value) {
              for (int i = 0; i < 90_000; i++) {
                env.log("all that I know: %s", "x".repeat(5_000));
              }
            }
            """),
        said(
            HostRules.DETERMINISTIC,
            "Look for the default `hashCode` or `toString` of an object such as an array, or for iteration over a `ConcurrentHashMap` with such keys."),
        said(
            HostRules.SOLO_REPLAY,
            "Grading replays some peers alone, in a process without the others. A peer that uses shared memory, a clock or its own randomness behaves differently there."),
        said(
            HostRules.PEER_PROCESS,
            "Grading runs the peers in a separate process. If it exits, runs out of memory, hangs or sends an invalid reply, this test fails, and the next gets a new process."));
  }

  static List<Entry> testExpectations() {
    return List.of(
        said(
            Rules.LESSON,
            "A test can have its own expectations, such as which value is decided. The rule's id then includes the test's, as in `lesson-A11`."),
        said(
            LabRules.CLAIMS_AGREE,
            "This applies only if your code calls `env.claim`. In a test without points, a violation fails the test."));
  }
}
