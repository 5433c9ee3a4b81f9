package paxoslab.visualizer.playback.ballots;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Finds the votes that only a peer's disk shows, which are a proposer's own by a method call.
 *
 * <p>Students choose the names on the disk, so the replies teach where a vote is saved: in the
 * field that gets the ballot whenever an acceptor writes while it grants a request. The file's name
 * must contain the instance. A write of a ballot that no request has brought is then an own vote.
 */
final class SavedBallots {

  /** With fewer, a counter in a file's name may equal the instance by chance. */
  private static final int MIN_EXAMPLES = 2;

  private static final Pattern NUMBERED_NAME = Pattern.compile("(\\D*)(\\d{1,9})(\\D*)");

  /** A vote that the write at {@code index} saves. */
  record SavedVote(int index, int lane, int instance, int ballot, Phase phase) {}

  /** A number in a written value. Its location is the same in every instance. */
  private record Field(String location, int instance, int number) {}

  private final Timeline run;
  private final List<TraceEvent.Disk> writes = new ArrayList<>();
  private final Map<Integer, List<TraceEvent.Disk>> writesByCause = new HashMap<>();

  SavedBallots(Timeline run) {
    this.run = run;
    for (TraceEvent event : run.isPaxos() ? run.trace().events() : List.<TraceEvent>of()) {
      if (event instanceof TraceEvent.Disk write && write.op() == TraceEvent.DiskOp.WRITE) {
        writes.add(write);
        writesByCause.computeIfAbsent(write.cause(), _ -> new ArrayList<>()).add(write);
      }
    }
  }

  /**
   * Returns the first write of each vote that no request has asked for by then.
   *
   * @param requests the votes with a reply, and the possible ones of requests without
   */
  List<SavedVote> ownVotes(List<Vote> requests) {
    if (writes.isEmpty()) {
      return List.of();
    }
    Set<String> promises = locations(Phase.PREPARE, requests);
    Set<String> acceptances = locations(Phase.ACCEPT, requests);
    acceptances.removeAll(promises);
    Map<List<Object>, Integer> firstSeen = new HashMap<>();
    for (Vote vote : requests) {
      List<Object> key = List.of(vote.acceptor(), vote.instance(), vote.ballot(), vote.phase());
      firstSeen.merge(key, vote.arrival(), Math::min);
    }
    List<SavedVote> own = new ArrayList<>();
    for (TraceEvent.Disk write : writes) {
      List<Field> fields = fields(write);
      for (Phase phase : List.of(Phase.ACCEPT, Phase.PREPARE)) {
        for (Field field : fields) {
          List<Object> key = List.of(write.peer(), field.instance, field.number, phase);
          // An acceptance is a promise too.
          List<Object> accept = List.of(write.peer(), field.instance, field.number, Phase.ACCEPT);
          if ((phase == Phase.ACCEPT ? acceptances : promises).contains(field.location)
              && firstSeen.getOrDefault(key, run.size()) > write.id()
              && firstSeen.getOrDefault(accept, run.size()) > write.id()) {
            firstSeen.put(key, write.id());
            own.add(new SavedVote(write.id(), write.peer(), field.instance, field.number, phase));
          }
        }
      }
    }
    return own;
  }

  /** The locations that get the ballot of every grant of a phase whose handler writes. */
  private Set<String> locations(Phase phase, List<Vote> requests) {
    Map<String, Integer> matches = new HashMap<>();
    int examples = 0;
    for (Vote vote : requests) {
      List<TraceEvent.Disk> written = writesByCause.get(vote.arrival());
      if (written != null && vote.phase() == phase && vote.granted() && !vote.inferred()) {
        examples++;
        written.stream()
            .flatMap(write -> fields(write).stream())
            .filter(field -> field.instance == vote.instance() && field.number == vote.ballot())
            .map(Field::location)
            .distinct()
            .forEach(location -> matches.merge(location, 1, Integer::sum));
      }
    }
    int needed = Math.max(MIN_EXAMPLES, examples);
    matches.values().removeIf(count -> count < needed);
    return new HashSet<>(matches.keySet());
  }

  private static List<Field> fields(TraceEvent.Disk write) {
    Matcher name = NUMBERED_NAME.matcher(Objects.requireNonNull(write.name()));
    List<Field> fields = new ArrayList<>();
    if (name.matches() && write.value() != null) {
      String file = name.group(1) + "#" + name.group(3);
      collect(write.value(), file, Integer.parseInt(name.group(2)), fields);
    }
    return fields;
  }

  private static void collect(Value value, String location, int instance, List<Field> fields) {
    if (value instanceof Value.Scalar(Integer number) && number >= 0) {
      fields.add(new Field(location, instance, number));
    } else if (value instanceof Value.Struct record) {
      for (Value.Field field : record.fields()) {
        collect(field.value(), location + "." + field.name(), instance, fields);
      }
    }
  }
}
