package paxoslab.student;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import paxoslab.api.Env;
import paxoslab.api.SeqArgs;

/** The done numbers of all peers. This peer reports its own as late and as rarely as it may. */
final class DoneNumbers {
  private final List<String> peers;
  private final int me;
  private final Env env;
  private final Storage storage;
  private final int[] numbers;
  private final int[] acknowledged;

  /** The number that the next report carries. */
  private int reported = -1;

  /** The time of the next report, or null if none is planned. */
  private Duration due;

  DoneNumbers(List<String> peers, int me, Env env, Storage storage) {
    this.peers = peers;
    this.me = me;
    this.env = env;
    this.storage = storage;
    numbers = new int[peers.size()];
    Arrays.setAll(numbers, peer -> storage.read("done/" + peer, -1));
    // 15.2: a number from before the crash needn't be sent, even if nobody has received it.
    acknowledged = new int[peers.size()];
    Arrays.fill(acknowledged, numbers[me]);
    numbers[me] = storage.deletedBelow() - 1;
  }

  int of(int peer) {
    return numbers[peer];
  }

  int min() {
    int lowest = Integer.MAX_VALUE;
    for (int number : numbers) {
      lowest = Math.min(lowest, number);
    }
    return lowest + 1;
  }

  void raise(int peer, int number) {
    if (number > numbers[peer]) {
      numbers[peer] = number;
      storage.write("done/" + peer, number);
      if (peer == me && Limits.PART.restarts()) {
        reportWithin(Limits.REPORT_AFTER_DONE);
      }
    }
  }

  /** 4.5: outside of part D, nothing but a decision causes a report. */
  void decided() {
    reportWithin(Limits.REPORT_AFTER_DECISION);
  }

  private void reportWithin(Duration delay) {
    reported = numbers[me];
    Duration time = env.now().plus(delay);
    if (reported < 0 || (due != null && due.compareTo(time) <= 0)) {
      return;
    }
    due = time;
    env.spawn(
        () -> {
          env.sleep(delay);
          if (time.equals(due)) {
            due = null;
            for (int peer = 0; peer < peers.size(); peer++) {
              report(peer, reported);
            }
          }
        });
  }

  private void report(int peer, int number) {
    if (peer == me || acknowledged[peer] >= number) {
      return;
    }
    Duration sent = env.now();
    env.call(peers.get(peer), new SeqArgs(me, number))
        .whenComplete(
            (reply, timeout) -> {
              if (timeout == null) {
                acknowledged[peer] = Math.max(acknowledged[peer], number);
              } else if (Limits.PART.restarts()) {
                reportWithin(Limits.REPORT_AFTER_DONE.minus(env.now().minus(sent)));
              }
            });
  }
}
