package paxoslab.student.shards;

import java.util.*;
import paxoslab.api.Env;
import paxoslab.api.Group;
import paxoslab.api.Replicated;
import paxoslab.api.StateMachine;
import shards.api.*;

/** Every request, also a query, goes through the log. */
public class MasterServer implements MasterService {
  record Last(int clientId, int opId, int config) {}

  record Saved(List<Config> configs, List<Last> last) {}

  static final class Machine implements StateMachine<Object, Config, Saved> {
    final int groups;
    List<Config> configs = new ArrayList<>(List.of(Config.FIRST));
    final TreeMap<Integer, Last> last = new TreeMap<>();

    Machine(int groups) {
      this.groups = groups;
    }

    @Override
    public Config apply(Object command) {
      Config now = configs.get(configs.size() - 1);
      if (command instanceof QueryArgs q)
        return q.number() < 0 || q.number() > now.number() ? now : configs.get(q.number());
      Change c = (Change) command;
      Last l = last.get(c.clientId());
      if (l != null && l.opId() >= c.opId()) return configs.get(l.config());
      TreeSet<Integer> members = new TreeSet<>(now.groups());
      List<Integer> owners = new ArrayList<>(now.owners());
      boolean changed = false;
      if (c instanceof JoinArgs j && j.group() >= 1 && j.group() < groups && members.add(j.group()))
        changed = balance(members, owners);
      if (c instanceof LeaveArgs v && members.size() > 1 && members.remove(v.group()))
        changed = balance(members, owners);
      if (c instanceof MoveArgs m && members.contains(m.group())) {
        owners.set(m.shard(), m.group());
        changed = true;
      }
      if (changed)
        configs.add(now = new Config(now.number() + 1, new ArrayList<>(members), owners));
      last.put(c.clientId(), new Last(c.clientId(), c.opId(), now.number()));
      return now;
    }

    static boolean balance(TreeSet<Integer> members, List<Integer> owners) {
      Comparator<Integer> load = Comparator.comparingInt(g -> Collections.frequency(owners, g));
      for (int s = 0; s < owners.size(); s++)
        if (!members.contains(owners.get(s))) owners.set(s, Collections.min(members, load));
      while (true) {
        Integer most = Collections.max(members, load), least = Collections.min(members, load);
        if (Collections.frequency(owners, most) - Collections.frequency(owners, least) <= 1)
          return true;
        owners.set(owners.indexOf(most), least);
      }
    }

    @Override
    public Saved save() {
      return new Saved(new ArrayList<>(configs), new ArrayList<>(last.values()));
    }

    @Override
    public void restore(Saved s) {
      configs = new ArrayList<>(s.configs());
      last.clear();
      for (Last l : s.last()) last.put(l.clientId(), l);
    }
  }

  private final Replicated<Object, Config> log;

  public MasterServer(List<String> servers, int me, Group replicas, Env env) {
    log = replicas.replicate(new Machine(servers.size() / Config.REPLICAS));
  }

  @Override
  public ChangeReply join(JoinArgs a) {
    return new ChangeReply(true, log.submit(a));
  }

  @Override
  public ChangeReply leave(LeaveArgs a) {
    return new ChangeReply(true, log.submit(a));
  }

  @Override
  public ChangeReply move(MoveArgs a) {
    return new ChangeReply(true, log.submit(a));
  }

  @Override
  public QueryReply query(QueryArgs a) {
    return new QueryReply(log.submit(a));
  }
}
