package multipaxos;

import java.util.List;
import java.util.Map;
import java.util.Set;
import multipaxos.api.AcceptArgs;
import multipaxos.api.AcceptReply;
import multipaxos.api.Appender;
import multipaxos.api.Command;
import multipaxos.api.HeartbeatArgs;
import multipaxos.api.HeartbeatReply;
import multipaxos.api.Multipaxos;
import multipaxos.api.PrepareArgs;
import multipaxos.api.PrepareReply;
import multipaxos.api.Proposal;
import multipaxos.api.Snapshot;
import multipaxos.api.SnapshotArgs;
import multipaxos.api.SnapshotReply;
import multipaxos.api.SubmitArgs;
import multipaxos.invariants.MultipaxosLaws;
import paxoslab.lab.Lab;
import paxoslab.lab.Law;
import paxoslab.lab.Role;
import paxoslab.lab.SwarmExtra;

/**
 * Declares the Multi-Paxos lab: an append-only string, replicated with a stable leader. It names
 * the classes that students write, the model and invariants that check them, and the templates with
 * which diagrams and reports show messages.
 *
 * <p>In a template, a name in braces stands for that field of the record, and {@code |} begins an
 * alternative for a rejection or an empty message.
 */
public final class MultipaxosLab implements Lab {
  /** The sequential model of the string, for the linearizability check. */
  record Contents(String value) {
    After append(String text) {
      return After.of(new Contents(value + text), value + text);
    }
  }

  @Override
  public List<Role> servers() {
    return List.of(new Role("MultipaxosServer", Multipaxos.class));
  }

  @Override
  public Role client() {
    return new Role("MultipaxosClient", Appender.class);
  }

  @Override
  public Record model() {
    return new Contents("");
  }

  /** Randomized tests may use all optional faults and workloads. */
  @Override
  public Set<SwarmExtra> swarmExtras() {
    return Set.of(SwarmExtra.values());
  }

  @Override
  public List<Law> laws() {
    return MultipaxosLaws.all();
  }

  @Override
  public boolean serversRestart() {
    return true;
  }

  @Override
  public boolean needsOnlyMajority() {
    return true;
  }

  /** The short label of each record, as on an arrow in a diagram. */
  @Override
  public Map<Class<? extends Record>, String> words() {
    return Map.ofEntries(
        Map.entry(Command.class, "{text} | read"),
        Map.entry(Proposal.class, "{command} in slot {slot} at {ballot}"),
        Map.entry(PrepareArgs.class, "prepare {ballot} from slot {fromSlot}"),
        Map.entry(
            PrepareReply.class,
            "promise: {accepted}, {snapshot} | rejected | promise: no proposals, {snapshot}"),
        Map.entry(AcceptArgs.class, "accept {ballot}, slot {entries.slot} ({entries.command})"),
        Map.entry(AcceptReply.class, "accepted | rejected"),
        Map.entry(HeartbeatArgs.class, "chosen: slot {chosen.slot} | heartbeat"),
        Map.entry(HeartbeatReply.class, "executed up to slot {executed}"),
        Map.entry(SnapshotArgs.class, "snapshot up to {snapshot.lastSlot}"),
        Map.entry(Snapshot.class, "snapshot up to {lastSlot} | no snapshot"),
        Map.entry(SubmitArgs.class, "append {text} | read"));
  }

  /** Longer labels for text reports, which don't show the logs. */
  @Override
  public Map<Class<? extends Record>, String> reportWords() {
    return Map.of(
        HeartbeatReply.class,
        "ok, executed up to {executed}",
        SnapshotReply.class,
        "executed up to {executed}",
        AcceptArgs.class,
        "accept {ballot}, slot {entries.slot} ({entries.command})",
        SubmitArgs.class,
        "append {text} | append \"\" (a read)",
        PrepareReply.class,
        "promised {ballot}: {accepted}, {snapshot} | promised {ballot}: {snapshot}, no proposals",
        HeartbeatArgs.class,
        "heartbeat, chosen slot {chosen.slot} | heartbeat of ballot {ballot}");
  }

  /** Tells diagrams which messages reveal a ballot's candidate and leader. */
  @Override
  public Map<Class<? extends Record>, String> leaders() {
    return Map.of(
        PrepareArgs.class, "asks to lead ballot {ballot}",
        AcceptArgs.class, "leads ballot {ballot}",
        HeartbeatArgs.class, "{leader} leads ballot {ballot}");
  }

  /** Tells diagrams how to infer the log and the snapshot that they draw for each server. */
  @Override
  public Map<Class<? extends Record>, String> columns() {
    return Map.of(
        AcceptArgs.class, "log {entries.command} at {entries.slot} in {ballot}",
        PrepareReply.class, "log {accepted.command} at {accepted.slot} in {accepted.ballot}",
        HeartbeatArgs.class, "log {chosen.command} at {chosen.slot}, chosen",
        Snapshot.class, "snapshot up to {lastSlot}");
  }
}
