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
  private record Yes(int reply, int got) {}

  /** Two ok replies from the same acceptor. */
  public record Twice(int acceptor, Yes first, Yes second) {
    /** A sentence to append to the violation's text. */
    public String text(IntFunction<String> name) {
      return "%s had replied ok more than once (events %d and %d)"
          .formatted(name.apply(acceptor), first.reply, second.reply);
    }

    /** The events that delivered the two replies. */
    public List<Integer> evidence() {
      return List.of(first.got, second.got);
    }
  }

  private final Map<Integer, Yes> votes = new LinkedHashMap<>(4);
  private @Nullable Twice twice;
  private int heard;

  void add(Handling answer, int got) {
    heard++;
    Yes yes = new Yes(answer.reply().id(), got);
    Yes before = votes.putIfAbsent(answer.peer(), yes);
    if (before != null && twice == null) {
      twice = new Twice(answer.peer(), before, yes);
    }
  }

  public Set<Integer> acceptors() {
    return votes.keySet();
  }

  /** The ids of the DeliverReplies that brought each acceptor's first reply. */
  public List<Integer> events() {
    return votes.values().stream().map(Yes::got).toList();
  }

  /** Passes each acceptor, with the id of the DeliverReply that brought its first reply. */
  void forEach(BiConsumer<Integer, Integer> action) {
    votes.forEach((acceptor, yes) -> action.accept(acceptor, yes.got));
  }

  /** A repeated vote, if the replies make a majority but the acceptors don't; otherwise null. */
  public @Nullable Twice countedTwice(int majority) {
    return votes.size() < majority && heard >= majority ? twice : null;
  }
}
