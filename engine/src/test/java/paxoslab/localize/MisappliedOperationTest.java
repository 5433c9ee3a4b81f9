package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.trace.TraceEvent.NONE;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import paxoslab.api.AppendArgs;
import paxoslab.api.Fate;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.Request;
import paxoslab.check.TraceBuilder;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.paxos.MisappliedOperation;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.rules.Rules;
import paxoslab.rules.StoreRules;
import paxoslab.sim.RecordedStimulus;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/** Instances 0 and 1 choose c0's append, 2 chooses c1's, and 3 a get that returns too much. */
class MisappliedOperationTest {
  private static final String READS = "Server.java:10";
  private static final String WRITES = "Server.java:12";

  private final List<TraceEvent> events = new ArrayList<>();

  @Test
  void serverThatAppliesARepeatIsBlamedAtItsWrite() {
    Finding found = locate("a", "b", List.of("a", "aa", "aab", "aab")).orElseThrow();

    assertThat(found.cause()).isEqualTo(Cause.APPLIED_AGAIN);
    assertThat(found.where()).hasToString(WRITES);
    assertThat(events.get(found.blamed().orElseThrow().event()))
        .as("the turn in which that line ran")
        .matches(event -> event instanceof TraceEvent.StatusIs read && read.seq() == 1);
  }

  @Test
  void serverThatWasRightAfterARepeatIsNotSaidToHaveAppliedIt() {
    assertThat(locate("a", "a", List.of("a", "a", "aaa", "aaa"))).isEmpty();
  }

  @Test
  void readThatSeemsTooEarlyIsBlamedOnAWriteThatAReplayShowsToBeWrong() {
    Finding early =
        Finding.of(StoreRules.KV_LINEARIZABLE, "c2 read too little.").because(Cause.READ_TOO_SOON);

    Finding found = CauseRanking.explain(run(early, "a", "b", List.of("a", "a", "b", "b")));

    assertThat(found.cause()).isEqualTo(Cause.WRITE_MISAPPLIED);
    assertThat(found.where()).hasToString(WRITES);
  }

  private Optional<Finding> locate(String first, String second, List<String> held) {
    Finding wrong = Finding.of(Rules.LESSON, "c2 read too much.");
    return MisappliedOperation.locate(run(wrong, first, second, held));
  }

  private FailedRun run(Finding wrong, String first, String second, List<String> held) {
    call(1, "append", first, new AppendArgs("k", first, "c0", 1));
    call(2, "append", second, new AppendArgs("k", second, "c1", 1));
    int asked = call(3, "get", "", new GetArgs("k", "c2", 1));
    List<RecordedStimulus> heard = new ArrayList<>();
    heard.add(new RecordedStimulus(0, 0, new Stimulus.Created(), NONE));
    List<String> clients = List.of("c0", "c0", "c1", "c2");
    for (int seq = 0; seq < clients.size(); seq++) {
      heard.add(new RecordedStimulus(0, 0, new Stimulus.TimerFired(seq), events.size()));
      Value chosen = operation(clients.get(seq));
      events.add(
          new TraceEvent.StatusIs(events.size(), 0, 0, seq, Fate.CHOSEN, chosen, NONE, null));
    }
    int id = events.size();
    String value = held.getLast();
    GetReply reply = new GetReply(KvResult.DONE, value);
    events.add(new TraceEvent.Deliver(id, 0, asked, 3, 0, asked));
    events.add(new TraceEvent.Reply(id + 1, 0, asked, 0, 3, reply, id, null));
    events.add(new TraceEvent.DeliverReply(id + 2, 0, asked, 0, 3, id + 1));
    events.add(new TraceEvent.Return(id + 3, 0, 3, "get", 0, new Value.Text(value), id + 2));
    Trace trace = new Trace(TraceBuilder.peers(4).trace().header(), List.of(), events, List.of());
    return new FailedRun(
        () -> new Server(heard, held), trace, wrong.at(id + 3, 3), _ -> Optional.empty());
  }

  private int call(int client, String op, String text, Request<?> request) {
    int id = events.size();
    events.add(new TraceEvent.Invoke(id, 0, client, op, 0, "k", new Value.Text(text)));
    events.add(new TraceEvent.Send(id + 1, 0, id + 1, client, 0, request, id, null));
    return id + 1;
  }

  private static Value operation(String client) {
    return new Value.Struct(
        "Op",
        List.of(
            new Value.Field("key", new Value.Text("k")),
            new Value.Field("client", new Value.Text(client)),
            new Value.Field("number", new Value.Scalar(1L))));
  }

  /**
   * A server that reads one decision whenever a timer fires.
   *
   * @param held by instance: its value of the key afterwards
   */
  private record Server(List<RecordedStimulus> heard, List<String> held) implements ScriptedNode {
    @Override
    public List<List<Effect>> replayAlone(
        int node, Function<List<List<Effect>>, Iterator<IsolatedPeer.Turn>> world) {
      List<List<Effect>> all = new ArrayList<>();
      String value = "";
      int stop = PeerReplay.ALL_LINES;
      for (Iterator<IsolatedPeer.Turn> turns = world.apply(all); turns.hasNext(); ) {
        Stimulus stimulus = turns.next().stimulus();
        List<Effect> effects = new ArrayList<>();
        if (stimulus instanceof Stimulus.StopAfter after) {
          stop = after.lines();
        } else if (stimulus instanceof Stimulus.Deliver get) {
          effects.add(
              new Effect.SendReply(get.delivery(), new GetReply(KvResult.DONE, value), null));
        } else if (stimulus instanceof Stimulus.TimerFired fired) {
          int seq = fired.timer();
          value = held.get(seq);
          effects.add(new Effect.StatusCalled(seq, Fate.CHOSEN, Location.parse(READS)));
          List<String> lines = seq < held.size() - 1 ? List.of(READS, WRITES) : List.of(READS);
          if (stop < lines.size()) {
            effects.add(new Effect.Stopped(Location.parse(lines.get(stop))));
          }
        }
        all.add(effects);
      }
      return all;
    }
  }
}
