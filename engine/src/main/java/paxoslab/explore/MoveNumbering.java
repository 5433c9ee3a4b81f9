package paxoslab.explore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import paxoslab.sim.Picker.MessageInFlight;
import paxoslab.wire.Messages;

/**
 * Numbers the <em>moves</em> of an {@link ExhaustiveSearch}, so that {@link ScheduleTree} can
 * recognize a move in different runs. A move is a proposer's call of {@code start}, or the arrival
 * of a message. A start has its proposer's number. Messages get the numbers after those, in the
 * order in which the search first meets them.
 */
final class MoveNumbering {
  /** The properties by which a message is recognized in another run. */
  private record MessageKind(boolean reply, int from, int to, Class<?> requestType, int ballot) {}

  /** A message, identified by its kind and by how many of that kind came before it in its run. */
  private record MessageId(MessageKind kind, int occurrence) {}

  private final Map<MessageId, Integer> moveByMessage = new HashMap<>();
  private final List<Integer> peerByMove = new ArrayList<>();

  MoveNumbering(int proposers) {
    IntStream.range(0, proposers).forEach(peerByMove::add);
  }

  /** Returns the peer at which a move happens: the proposer, or the message's receiver. */
  int peerOf(int move) {
    return peerByMove.get(move);
  }

  RunMoves newRun() {
    return new RunMoves();
  }

  /** Maps the messages of one run to their moves. */
  final class RunMoves {
    private final Map<Integer, Integer> moveBySendEvent = new HashMap<>();
    private final Map<MessageKind, Integer> countByKind = new HashMap<>();

    int moveOf(MessageInFlight message) {
      return moveBySendEvent.computeIfAbsent(message.sent(), _ -> identify(message));
    }

    private int identify(MessageInFlight message) {
      MessageKind kind =
          new MessageKind(
              message.reply(),
              message.from(),
              message.to(),
              message.request().getClass(),
              Messages.ballot(message.request()));
      int occurrence = countByKind.merge(kind, 1, Integer::sum) - 1;
      return moveByMessage.computeIfAbsent(
          new MessageId(kind, occurrence),
          _ -> {
            peerByMove.add(message.to());
            return peerByMove.size() - 1;
          });
    }
  }
}
