package paxoslab.student;

import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import paxoslab.api.*;
import paxoslab.student.Instance.Vote;

/** A peer's instances and done numbers, in memory and, if the style is durable, on disk. */
final class State {
  private record Slot(int promised, Vote accepted) {}

  private final int me;
  private final Env env;
  private final TreeMap<Integer, Instance> instances = new TreeMap<>();
  private final int[] done;
  private int min;
  private int max = -1;
  private int writes;
  private int synced;

  /** The highest ballot on disk that this peer may have used, in any instance. */
  private int reserved = -1;

  /** Every new round needs a higher ballot than this. */
  int ballotFloor = -1;

  State(int peers, int me, Env env) {
    this.me = me;
    this.env = env;
    done = new int[peers];
    Arrays.fill(done, -1);
    if (Style.DURABLE) {
      env.disk().names().forEach(this::recover);
      ballotFloor = reserved;
      forget();
    }
  }

  private void recover(String name) {
    String[] parts = name.split("/");
    int number = Integer.parseInt(parts[1]);
    Object value = env.disk().read(name, null);
    switch (parts[0]) {
      case "done" -> done[number] = (Integer) value;
      case "ballot" -> reserved = (Integer) value;
      case "promised" -> instance(number).promised = (Integer) value;
      case "accepted" -> instance(number).accepted = (Vote) value;
      case "decision" -> instance(number).decision = value;
      default -> {
        instance(number).promised = ((Slot) value).promised();
        instance(number).accepted = ((Slot) value).accepted();
      }
    }
  }

  int min() {
    return min;
  }

  int max() {
    return max;
  }

  int done(int peer) {
    return done[peer];
  }

  Instance instance(int seq) {
    if (seq < min) {
      return new Instance(seq).forget();
    }
    max = Math.max(max, seq);
    return instances.computeIfAbsent(seq, Instance::new);
  }

  Object decision(int seq) {
    return instances.containsKey(seq) ? instances.get(seq).decision : null;
  }

  void decide(Instance instance, Object value) {
    if (instance.isPending()) {
      instance.decision = value;
      if (Style.STORES_DECISIONS) {
        write("decision/" + instance.seq, value);
      }
    }
  }

  void vote(Instance instance, int promised, Vote accepted) {
    if (Style.STORES_VOTES_SEPARATELY) {
      write("promised/" + instance.seq, promised);
      if (accepted != instance.accepted) {
        write("accepted/" + instance.seq, accepted);
      }
    } else {
      write("slot/" + instance.seq, new Slot(promised, accepted));
    }
    instance.promised = promised;
    instance.accepted = accepted;
  }

  void reserve(int ballot) {
    if (ballot > reserved) {
      reserved = ballot + (Style.RESERVES_MANY_BALLOTS ? 1_000 : 0);
      write("ballot/" + me, reserved);
    }
    sync();
  }

  void raiseDone(int peer, int seq) {
    if (seq > done[peer]) {
      done[peer] = seq;
      if (peer != me || !Style.STORES_OWN_DONE_LATE) {
        write("done/" + peer, seq);
      }
      forget();
    }
  }

  private void forget() {
    min = Arrays.stream(done).min().orElseThrow() + 1;
    List<Integer> old = List.copyOf(instances.headMap(min).keySet());
    old.forEach(seq -> instances.remove(seq).forget());
    if (!Style.DURABLE || old.isEmpty()) {
      return;
    }
    if (Style.STORES_OWN_DONE_LATE) {
      write("done/" + me, done[me]);
    }
    if (Style.DELETES_AFTER_SYNC) {
      env.spawn(
          () -> {
            sync();
            old.forEach(this::delete);
          });
    } else {
      old.forEach(this::delete);
    }
  }

  private void delete(int seq) {
    for (String kind : List.of("slot/", "promised/", "accepted/", "decision/")) {
      if (env.disk().read(kind + seq, null) != null) {
        env.disk().delete(kind + seq);
      }
    }
  }

  private void write(String name, Object value) {
    if (Style.DURABLE) {
      env.disk().write(name, value);
      writes++;
    }
  }

  void sync() {
    if (Style.DURABLE && !(Style.SKIPS_EMPTY_SYNCS && synced == writes)) {
      int covered = writes;
      env.disk().sync();
      synced = covered;
    }
  }
}
