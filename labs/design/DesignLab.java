package design;

import design.api.Replica;
import design.api.Store;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.lab.Lab;
import paxoslab.lab.Role;
import paxoslab.lab.SwarmExtra;

/**
 * Declares the lab in which students design their own protocol for a key-value store. It has no
 * invariants on messages, because students define the messages.
 */
public final class DesignLab implements Lab {
  @Override
  public List<Role> servers() {
    return List.of(new Role("StoreServer", Replica.class));
  }

  @Override
  public Role client() {
    return new Role("StoreClient", Store.class);
  }

  @Override
  public Record model() {
    return new Values(Map.of());
  }

  @Override
  public Set<SwarmExtra> swarmExtras() {
    return Set.of(SwarmExtra.values());
  }

  @Override
  public boolean needsOnlyMajority() {
    return true;
  }

  @Override
  public boolean serversRestart() {
    return true;
  }

  @Override
  public List<String> fields() {
    return List.of("term {term}", "values {values.value}", "leader {leader}");
  }

  /** The sequential model of the store, for the linearizability check. */
  record Values(Map<String, String> all) {
    After get(String key) {
      return After.of(this, all.getOrDefault(key, ""));
    }

    After put(String key, String value) {
      return After.of(with(key, value));
    }

    After append(String key, String value) {
      String longer = all.getOrDefault(key, "") + value;
      return After.of(with(key, longer), longer);
    }

    private Values with(String key, String value) {
      Map<String, String> next = new TreeMap<>(all);
      next.put(key, value);
      next.values().removeIf(String::isEmpty); // A key without a value reads as "".
      return new Values(next);
    }
  }
}
