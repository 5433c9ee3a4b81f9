package counter;

import counter.api.AddReply;
import counter.api.Adder;
import counter.api.Counter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import paxoslab.lab.Lab;
import paxoslab.lab.Role;
import paxoslab.lab.SwarmExtra;

/** Declares the counter lab: exactly-once RPC over an unreliable network. */
public final class CounterLab implements Lab {
  @Override
  public List<Role> servers() {
    return List.of(new Role("CounterServer", Counter.class));
  }

  @Override
  public Role client() {
    return new Role("CounterClient", Adder.class);
  }

  @Override
  public Record model() {
    return new Sum(0);
  }

  @Override
  public Set<SwarmExtra> swarmExtras() {
    return Set.of(SwarmExtra.values());
  }

  @Override
  public Map<Class<? extends Record>, String> columns() {
    return Map.of(AddReply.class, "sum {sum}");
  }

  /** The sequential model of the counter, for the linearizability check. */
  record Sum(int value) {
    After add(int by) {
      return After.of(new Sum(value + by), value + by);
    }
  }
}
