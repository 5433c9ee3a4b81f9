package paxoslab.student;

import java.util.List;
import paxoslab.api.Env;

/** A peer's disk, which only part D uses. It holds no proposals, decisions or max() (15.2). */
final class Storage {
  private static final String VOTE = "vote/";
  private static final String DELETION_DUE = "deletion due";

  private final Env env;

  Storage(Env env) {
    this.env = env;
    if (read(DELETION_DUE, 0) > 0) {
      deleteBelow(read(DELETION_DUE, 0));
    }
  }

  <T> T read(String name, T otherwise) {
    return Limits.PART.restarts() ? env.disk().read(name, otherwise) : otherwise;
  }

  void write(String name, Object value) {
    if (Limits.PART.restarts()) {
      env.disk().write(name, value);
    }
  }

  void sync() {
    if (Limits.PART.restarts()) {
      env.disk().sync();
    }
  }

  Instance load(int seq) {
    Instance instance = new Instance(seq);
    instance.promised = read("promised/" + seq, -1);
    instance.vote = read(VOTE + seq, Instance.Vote.NONE);
    return instance;
  }

  void promise(Instance instance, int ballot) {
    instance.promised = ballot;
    write("promised/" + instance.seq, ballot);
  }

  void accept(Instance instance, Instance.Vote vote) {
    promise(instance, vote.ballot());
    instance.vote = vote;
    write(VOTE + instance.seq, vote);
  }

  /** 15.2: after a restart, min() need only be above the deleted instances. */
  int deletedBelow() {
    return read("deleted below", 0);
  }

  void deleteLater(int min) {
    if (Limits.PART.restarts() && min > Math.max(deletedBelow(), read(DELETION_DUE, 0))) {
      write(DELETION_DUE, min);
      env.spawn(
          () -> {
            env.sleep(Limits.DELETE);
            deleteBelow(min);
          });
    }
  }

  /** 15.2: deletions need no sync, and all ballots may stay. */
  void deleteBelow(int min) {
    write("deleted below", Math.max(min, deletedBelow()));
    List<String> forgotten =
        env.disk().names().stream()
            .filter(name -> name.startsWith(VOTE))
            .filter(name -> Integer.parseInt(name.substring(VOTE.length())) < min)
            .toList();
    forgotten.stream().skip(Limits.KEPT_VALUES).forEach(env.disk()::delete);
    if (read(DELETION_DUE, 0) == min) {
      env.disk().delete(DELETION_DUE);
    }
  }
}
