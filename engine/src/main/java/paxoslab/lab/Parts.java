package paxoslab.lab;

import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Declares the parts of a service that one group of servers hands to another, such as shards.
 * Diagrams show each as a band that flows from owner to owner.
 *
 * @param word the name of a part, such as {@code shard}
 * @param count the number of parts, which are numbered from 0
 * @param owner the group that initially owns all of them, such as {@code g1}
 * @param of maps an object to the number of its part
 * @param moves for each request that moves parts, a template with their numbers and the next owner,
 *     such as {@code {shards.number} to g{to}}; they have moved once the reply is ok
 * @param assignments for each record that says where all parts belong, a template with the list of
 *     their groups, such as {@code g{owners}}
 */
public record Parts(
    String word,
    int count,
    String owner,
    ToIntFunction<String> of,
    Map<Class<? extends Record>, String> moves,
    Map<Class<? extends Record>, String> assignments) {
  public Parts {
    moves = Map.copyOf(moves);
    assignments = Map.copyOf(assignments);
  }

  /** For a service whose messages don't say where the parts belong. */
  public Parts(
      String word,
      int count,
      String owner,
      ToIntFunction<String> of,
      Map<Class<? extends Record>, String> moves) {
    this(word, count, owner, of, moves, Map.of());
  }
}
