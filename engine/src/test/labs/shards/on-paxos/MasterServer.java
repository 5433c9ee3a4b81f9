package paxoslab.student.shards;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.api.Env;
import paxoslab.api.Paxos;
import shards.api.Change;
import shards.api.ChangeReply;
import shards.api.Config;
import shards.api.JoinArgs;
import shards.api.LeaveArgs;
import shards.api.MasterService;
import shards.api.MoveArgs;
import shards.api.QueryArgs;
import shards.api.QueryReply;

/** The staff's master. A configuration never changes, so any server may tell those it knows. */
public class MasterServer implements MasterService {
  private record Finished(int clientId, int opId, ChangeReply reply) {}

  private record State(List<Config> configs, List<Finished> finished) {}

  private final int groups;
  private final Log log;
  private final List<Config> configs;

  /** By client, its latest change. */
  private final Map<Integer, Finished> finished = new TreeMap<>();

  public MasterServer(List<String> servers, int me, Paxos paxos, Env env) {
    this.groups = servers.size() / Config.REPLICAS - 1;
    State saved = Log.savedState(env, new State(List.of(Config.FIRST), List.of()));
    this.configs = new ArrayList<>(saved.configs());
    saved.finished().forEach(latest -> finished.put(latest.clientId(), latest));
    this.log = new Log(paxos, env, this::apply, this::state);
  }

  @Override
  public ChangeReply join(JoinArgs args) {
    return make(args);
  }

  @Override
  public ChangeReply leave(LeaveArgs args) {
    return make(args);
  }

  @Override
  public ChangeReply move(MoveArgs args) {
    return make(args);
  }

  @Override
  public QueryReply query(QueryArgs args) {
    boolean isKnown = args.number() >= 0 && args.number() < configs.size();
    return new QueryReply(configs.get(isKnown ? args.number() : configs.size() - 1));
  }

  private ChangeReply make(Change change) {
    while (isNew(change)) {
      log.propose(change);
    }
    return finished.get(change.clientId()).reply();
  }

  private State state() {
    return new State(List.copyOf(configs), List.copyOf(finished.values()));
  }

  private boolean isNew(Change change) {
    Finished latest = finished.get(change.clientId());
    return latest == null || change.opId() > latest.opId();
  }

  private void apply(Object entry) {
    if (entry instanceof Change change && isNew(change)) {
      Config before = configs.get(configs.size() - 1);
      Config after = after(change, before);
      if (!after.equals(before)) {
        configs.add(new Config(before.number() + 1, after.groups(), after.owners()));
      }
      ChangeReply reply = new ChangeReply(true, configs.get(configs.size() - 1));
      finished.put(change.clientId(), new Finished(change.clientId(), change.opId(), reply));
    }
  }

  private Config after(Change change, Config now) {
    List<Integer> members = new ArrayList<>(now.groups());
    List<Integer> owners = new ArrayList<>(now.owners());
    if (change instanceof JoinArgs join) {
      boolean exists = join.group() > Config.MASTER && join.group() <= groups;
      if (exists && !members.contains(join.group())) {
        members.add(join.group());
        Collections.sort(members);
        balance(members, owners);
      }
    } else if (change instanceof LeaveArgs leave) {
      if (members.size() > 1 && members.remove((Integer) leave.group())) {
        balance(members, owners);
      }
    } else if (change instanceof MoveArgs move) {
      boolean exists = move.shard() >= 0 && move.shard() < Config.SHARDS;
      if (exists && members.contains(move.group())) {
        owners.set(move.shard(), move.group());
      }
    }
    return new Config(now.number(), members, owners);
  }

  /** Shards without an owner go to the smallest group; then the largest one gives, one by one. */
  private static void balance(List<Integer> members, List<Integer> owners) {
    Comparator<Integer> bySize =
        Comparator.comparing(group -> Collections.frequency(owners, group));
    for (int shard = 0; shard < owners.size(); shard++) {
      if (!members.contains(owners.get(shard))) {
        owners.set(shard, Collections.min(members, bySize));
      }
    }
    while (true) {
      Integer largest = Collections.max(members, bySize);
      Integer smallest = Collections.min(members, bySize);
      if (Collections.frequency(owners, largest) - Collections.frequency(owners, smallest) < 2) {
        return;
      }
      owners.set(owners.indexOf(largest), smallest);
    }
  }
}
