package paxoslab.lab;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an instructor declares of a lab. Messages follow from the servers' interfaces, and what an
 * application can ask follows from the client's.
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
  /** The kinds of server that students write, in the order of a lesson's servers. */
  List<Role> servers();

  /** The client that students write. */
  Role client();

  /**
   * The service as if it ran on one machine, before the first operation. For each method of the
   * client the record has one of the same name and parameters that returns what comes {@link After}
   * it. What clients see must fit this model: each operation takes effect once, at one moment
   * between its call and its answer.
   */
  Record model();

  /**
   * The rules of the protocol, judged at each message. None if only the answers count that clients
   * get. Called for each run, so that a law can remember in variables what it has seen of the run.
   */
  default List<Law> laws() {
    return List.of();
  }

  /**
   * Sentences for records of the lab's API, in reports and pictures; all others are told by their
   * parts, as {@code add(5)}. For example {@code g{from} hands shard {shards.number} to g{to}}:
   * braces hold the name of a part, or of one in each record of a list. After {@code " | "} stands
   * what to say instead if the record's only boolean is false, as in {@code yes | no}; without a
   * boolean, if one of these lists or texts is empty, or one of these numbers 0.
   */
  default Map<Class<? extends Record>, String> words() {
    return Map.of();
  }

  /**
   * Labels that replace {@link #words} in the rows of a report, where no diagram shows the servers'
   * state beside them. The text after {@code " | "} is used if all lists of the label are empty, or
   * if it has no list and an empty string. Rejections keep their usual label.
   */
  default Map<Class<? extends Record>, String> reportWords() {
    return Map.of();
  }

  /**
   * Who is in charge, for pictures: a sentence for each record that tells it, such as {@code
   * {primary} is primary of view {number}}. The first braces hold the part with the server's name,
   * the last ones the part that counts views or terms. Without it, pictures go by names such as
   * {@code primary}, {@code leaderId} and {@code term}.
   *
   * <p>For a request, {@code leads ballot {ballot}} speaks of its sender, and {@code asks to lead
   * ballot {ballot}} marks it as the request of an election.
   */
  default Map<Class<? extends Record>, String> leaders() {
    return Map.of();
  }

  /**
   * Columns beside the servers in pictures: their heads, each with a part of a record, such as
   * {@code voted for {candidateId}}. A server has the value of the last such request that it has
   * sent or said yes to, or of the last such answer that it has given; with {@code in {term}} at
   * the end, until it knows of a later term. The term or view of {@link #leaders} comes first, then
   * the others by their heads.
   *
   * <p>{@code log {entries} after {prevLogIndex}} stands for a list that such requests continue:
   * each server's log is drawn below its name. With {@code , {leaderCommit} committed} at the end,
   * pictures say where a leader commits its entries. {@code snapshot up to {lastIncludedIndex}} is
   * for a record on a server's disk that stands for the first entries of that log.
   *
   * <p>{@code log {command} at {slot} in {ballot}} declares a log with holes. {@code
   * docs/author/diagrams.md} lists its other forms. Several columns of one record are separated by
   * {@code "; "}.
   */
  default Map<Class<? extends Record>, String> columns() {
    return Map.of();
  }

  /**
   * The object that an operation touches, such as an account or a key; pictures show its values
   * over time. The first text if there are other parameters too, and otherwise "": then the service
   * has only one.
   *
   * @param operation the name of the client's method
   * @param arguments what it was called with
   */
  default String object(String operation, List<Object> arguments) {
    return arguments.size() > 1 && arguments.get(0) instanceof String name ? name : "";
  }

  /**
   * All objects that an operation touches: the one of {@link #object}, unless it is about several,
   * such as a transfer between two accounts.
   */
  default List<String> objects(String operation, List<Object> arguments) {
    return List.of(object(operation, arguments));
  }

  /**
   * Labs that a course must have before this one, by the names in {@code course.json}, such as
   * {@code B}. The lab on which its servers stand needs no mention.
   */
  default List<String> needs() {
    return List.of();
  }

  /**
   * True if any majority of the servers must make progress without the others. A swarm test then
   * heals only a bare majority. Servers that form groups need no mention: it holds for each group.
   */
  default boolean needsOnlyMajority() {
    return false;
  }

  /**
   * True if a crashed server may restart with its disk, so that the cluster view offers that.
   * Servers on a durable log need no mention.
   */
  default boolean serversRestart() {
    return false;
  }

  /** The parts of the service that its groups hand to each other, such as the shards of a store. */
  default Optional<Parts> parts() {
    return Optional.empty();
  }

  /**
   * What comes after an operation.
   *
   * @param answer what the client gets; null if its method returns nothing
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
