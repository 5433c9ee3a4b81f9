package paxoslab.lab;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a lab, which its author implements. The servers' interfaces define the
 * messages, and the client's interface defines the application's operations.
 *
 * <pre>{@code
 * public final class CounterLab implements Lab {
 *   public List<Role> servers() { return List.of(new Role("CounterServer", Counter.class)); }
 *   public Role client() { return new Role("CounterClient", Adder.class); }
 *   public Record model() { return new Sum(0); }
 *
 *   record Sum(long value) {
 *     After add(int by) { return After.of(new Sum(value + by), value + by); }
 *   }
 * }
 * }</pre>
 */
public interface Lab {
  /** The kinds of server that students write, in the order of a test's servers. */
  List<Role> servers();

  /** The client that students write. */
  Role client();

  /**
   * The initial state of the service's sequential model. For each method of the client, the record
   * has one with the same name and parameters that returns an {@link After}. The clients' history
   * must be linearizable with respect to this model: each operation takes effect once, at one
   * moment between its call and its return.
   */
  Record model();

  /**
   * The protocol's invariants, which are checked at each message. Return none if only the clients'
   * results matter. This is called for each run, so an invariant can keep that run's state in
   * variables.
   */
  default List<Law> laws() {
    return List.of();
  }

  /**
   * Labels for records of the lab's API, in reports and diagrams. Other records are shown by their
   * fields, as in {@code add(5)}.
   *
   * <p>In a label such as {@code g{from} hands shard {shards.number} to g{to}}, braces name a
   * field, or a field of each record in a list. An alternative may follow {@code " | "}, as in
   * {@code yes | no}. It is used if the record's only boolean is false; without a boolean, if one
   * of the named lists or strings is empty, or one of the named numbers is 0.
   */
  default Map<Class<? extends Record>, String> words() {
    return Map.of();
  }

  /**
   * Labels that replace {@link #words} in the rows of a report. They can say more, because no
   * diagram shows the servers' state there. The text after {@code " | "} is used if all lists that
   * the label names are empty or, in a label without lists, if a string is empty. Rejections keep
   * their usual label.
   */
  default Map<Class<? extends Record>, String> reportWords() {
    return Map.of();
  }

  /**
   * Tells diagrams who leads, with a template for each record that shows it, such as {@code
   * {primary} is primary of view {number}}. The first braces name the field with the server's name,
   * and the last ones the field that counts views or terms. By default, diagrams look for fields
   * such as {@code primary}, {@code leaderId} and {@code term}.
   *
   * <p>For a request, {@code leads ballot {ballot}} refers to its sender, and {@code asks to lead
   * ballot {ballot}} marks it as the request of an election.
   */
  default Map<Class<? extends Record>, String> leaders() {
    return Map.of();
  }

  /**
   * The state columns beside the servers in diagrams. Each is a heading and a field of a record,
   * such as {@code voted for {candidateId}}. A server shows the value from the last such request
   * that it has sent or accepted, or from the last such reply that it has sent. With {@code in
   * {term}} at the end, the value lasts until the server learns of a later term. The term or view
   * of {@link #leaders} comes first, then the other columns sorted by heading.
   *
   * <p>{@code log {entries} after {prevLogIndex}} declares a log that such requests extend, which
   * is drawn below each server's name. With {@code , {leaderCommit} committed} at the end, diagrams
   * show where a leader commits its entries. {@code snapshot up to {lastIncludedIndex}} declares a
   * record on a server's disk that replaces a prefix of that log.
   *
   * <p>{@code log {command} at {slot} in {ballot}} declares a log with holes. {@code
   * docs/author/diagrams.md} lists its other forms. Several columns of one record are separated by
   * {@code "; "}.
   */
  default Map<Class<? extends Record>, String> columns() {
    return Map.of();
  }

  /**
   * The fields that the cluster view shows for every server without a click. Each is a heading and
   * a field of the server or of one of its objects, such as {@code view {view.number}}. After a
   * collection, a name selects that field of each item. Fields that a student's server doesn't have
   * are left out. If several fields have the same heading, the first one that the server has is
   * used.
   */
  default List<String> fields() {
    return List.of();
  }

  /**
   * The object that an operation accesses, such as an account or a key. Diagrams show its values
   * over time. By default it is the first argument, if that is a string and there are further
   * arguments. Otherwise it is "", which means that the service has only one object.
   *
   * @param operation the name of the client's method
   * @param arguments the arguments of the call
   */
  default String object(String operation, List<Object> arguments) {
    return arguments.size() > 1 && arguments.getFirst() instanceof String name ? name : "";
  }

  /**
   * All objects that an operation accesses. The default is the one that {@link #object} returns;
   * override this for an operation on several, such as a transfer between two accounts.
   */
  default List<String> objects(String operation, List<Object> arguments) {
    return List.of(object(operation, arguments));
  }

  /**
   * The labs that a course must have before this one, by their names in {@code course.json}, such
   * as {@code B}. The consensus lab that replicates its servers need not be listed.
   */
  default List<String> needs() {
    return List.of();
  }

  /**
   * Whether any majority of the servers must make progress without the others. A swarm test, which
   * injects random faults, then reconnects only a bare majority. For servers that form groups, this
   * always holds within each group.
   */
  default boolean needsOnlyMajority() {
    return false;
  }

  /**
   * The optional inputs and faults of swarm tests that this lab's handout allows. List them one by
   * one, so that a later version of the simulator adds none unnoticed.
   */
  default Set<SwarmExtra> swarmExtras() {
    return Set.of();
  }

  /**
   * True if a crashed server may restart with its disk, so that the cluster view offers a restart.
   * A lab whose servers are {@linkplain Role#durable durable} replicas need not override this.
   */
  default boolean serversRestart() {
    return false;
  }

  /** The parts of the service that its groups hand to each other, such as the shards of a store. */
  default Optional<Parts> parts() {
    return Optional.empty();
  }

  /**
   * The model's next state and the result of an operation.
   *
   * @param answer the client's result; null if its method returns nothing
   */
  record After(Record state, @Nullable Object answer) {
    public static After of(Record state, @Nullable Object answer) {
      return new After(state, answer);
    }

    /** The state after an operation that returns nothing. */
    public static After of(Record state) {
      return new After(state, null);
    }
  }
}
