package paxoslab.check.ballots;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The ok replies that a proposer has received to one kind of request in a round. An acceptor
 * replies to each retry, but has only one vote.
 */
public final class ReceivedVotes {
  private record Vote(int replyId, int deliveryId) {}

  /** Two ok replies from the same acceptor. */
  public record RepeatedVote(int acceptor, Vote first, Vote second) {
    /** A sentence to append to the violation's text. */
    public String text(IntFunction<String> name) {
      return "%s had replied ok more than once (events %d and %d)"
          .formatted(name.apply(acceptor), first.replyId, second.replyId);
    }

    /** The events that delivered the two replies. */
    public List<Integer> evidence() {
      return List.of(first.deliveryId, second.deliveryId);
    }
  }

  private final Map<Integer, Vote> votes = new LinkedHashMap<>(4);
  private @Nullable RepeatedVote firstRepeat;
  private int replyCount;

  void add(Handling handling, int deliveryId) {
    replyCount++;
    Vote vote = new Vote(handling.reply().id(), deliveryId);
    Vote earlier = votes.putIfAbsent(handling.peer(), vote);
    if (earlier != null && firstRepeat == null) {
      firstRepeat = new RepeatedVote(handling.peer(), earlier, vote);
    }
  }

  public Set<Integer> acceptors() {
    return votes.keySet();
  }

  /** The ids of the DeliverReplies that brought each acceptor's first reply. */
  public List<Integer> events() {
    return votes.values().stream().map(Vote::deliveryId).toList();
  }

  /** Passes each acceptor, with the id of the DeliverReply that brought its first reply. */
  void forEach(BiConsumer<Integer, Integer> action) {
    votes.forEach((acceptor, vote) -> action.accept(acceptor, vote.deliveryId));
  }

  /** A repeated vote, if the replies make a majority but the acceptors don't; otherwise null. */
  public @Nullable RepeatedVote countedTwice(int majority) {
    return votes.size() < majority && replyCount >= majority ? firstRepeat : null;
  }
}
