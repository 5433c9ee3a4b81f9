package shards;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.lab.Lab;
import paxoslab.lab.Law;
import paxoslab.lab.Parts;
import paxoslab.lab.Role;
import paxoslab.lab.SwarmExtra;
import shards.api.Config;
import shards.api.FetchArgs;
import shards.api.GiveArgs;
import shards.api.GiveReply;
import shards.api.MasterService;
import shards.api.PartArgs;
import shards.api.QueryArgs;
import shards.api.ShardService;
import shards.api.ShardedStore;

/**
 * Declares the lab of a sharded store, in which each group has its own replicated log.
 *
 * <p>The string templates label messages and state in diagrams and reports; {@code {name}} inserts
 * a field.
 */
public final class ShardsLab implements Lab {
  /** The most groups that any test has. A group that doesn't exist can't join. */
  public static final int MAX_GROUPS = 3;

  @Override
  public List<Role> servers() {
    return List.of(
        Role.one("MasterServer", MasterService.class).onDurableLog(Config.REPLICAS),
        new Role("ShardServer", ShardService.class).onDurableLog(Config.REPLICAS));
  }

  @Override
  public Role client() {
    return new Role("ShardClient", ShardedStore.class);
  }

  @Override
  public Record model() {
    return new Store(Map.of(), Config.FIRST.groups());
  }

  @Override
  public Set<SwarmExtra> swarmExtras() {
    return Set.of(SwarmExtra.values());
  }

  @Override
  public List<Law> laws() {
    return Stream.of(new TakeOverLaws().all(), new HandOverLaws().all(), new SwapLaws().all())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public Map<Class<? extends Record>, String> words() {
    return Map.of(
        GiveArgs.class, "g{from} hands shard {shards.number} to g{to}",
        FetchArgs.class, "g{to} fetches shard {shards} from g{from}",
        QueryArgs.class,
            "configuration {number} yet? | first configuration? | latest configuration?",
        PartArgs.class, "swap: {step} {key}",
        Config.class, "configuration {number}");
  }

  @Override
  public Map<Class<? extends Record>, String> reportWords() {
    return Map.of(
        GiveArgs.class, "hand over shard {shards.number}",
        GiveReply.class, "acknowledged",
        FetchArgs.class, "fetch shard {shards}",
        PartArgs.class, "swap op {opId}: {step} {key} = {value} | swap op {opId}: {step} {key}");
  }

  @Override
  public List<String> fields() {
    return List.of(
        "shards {shards}",
        "configuration {config.number}",
        "configuration {configs.number}",
        "values {shards.values}");
  }

  @Override
  public String object(String operation, List<Object> arguments) {
    return arguments.getFirst() instanceof String key ? key : "configuration";
  }

  @Override
  public List<String> objects(String operation, List<Object> arguments) {
    return operation.equals("swap")
        ? arguments.stream().map(Object::toString).toList()
        : List.of(object(operation, arguments));
  }

  @Override
  public Optional<Parts> parts() {
    return Optional.of(
        new Parts(
            "shard",
            Config.SHARDS,
            "g" + Config.FIRST.owners().getFirst(),
            Config::shardOf,
            Map.of(
                GiveArgs.class, "{shards.number} to g{to}",
                FetchArgs.class, "{shards} to g{to}"),
            Map.of(Config.class, "g{owners}")));
  }

  /** The sequential model for the linearizability check: one store, whoever owns the shards. */
  record Store(Map<String, String> values, List<Integer> groups) {
    After get(String key) {
      return After.of(this, value(key));
    }

    After put(String key, String value) {
      Map<String, String> next = new TreeMap<>(values);
      next.put(key, value);
      next.values().removeIf(String::isEmpty); // A key without a value reads as "".
      return After.of(new Store(next, groups));
    }

    After append(String key, String value) {
      return put(key, value(key) + value);
    }

    After swap(String key, String other) {
      Store afterFirstPut = (Store) put(key, value(other)).state();
      return afterFirstPut.put(other, value(key));
    }

    After join(int group) {
      TreeSet<Integer> next = new TreeSet<>(groups);
      if (group > Config.MASTER && group <= MAX_GROUPS) {
        next.add(group);
      }
      return withMembers(next);
    }

    After leave(int group) {
      TreeSet<Integer> next = new TreeSet<>(groups);
      if (next.size() > 1) {
        next.remove(group);
      }
      return withMembers(next);
    }

    After move(int shard, int group) {
      return After.of(this);
    }

    private String value(String key) {
      return values.getOrDefault(key, "");
    }

    private After withMembers(TreeSet<Integer> next) {
      List<Integer> members = new ArrayList<>(next);
      return After.of(new Store(values, members), members);
    }
  }
}
