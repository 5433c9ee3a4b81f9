package paxoslab.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.scenario.ReplicationAllowance.EVENTS_PER_SERVER_SECOND;
import static paxoslab.scenario.ReplicationAllowance.MAX_EVENTS;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;

class ReplicationAllowanceTest {
  private static final int SERVERS = 4;
  private static final int CLIENT = 4;
  private static final long SECOND = 1_000_000;

  private final ReplicationAllowance allowance =
      new ReplicationAllowance(header(Map.of(Header.GROUPS, "a0 a1 | b0 b1")));

  private static Header header(Map<String, String> params) {
    List<Header.Node> nodes =
        Stream.of("a0", "a1", "b0", "b1", "c0")
            .map(name -> new Header.Node(name, name.equals("c0") ? "client" : "server"))
            .toList();
    return new Header("T01", "", 1, params, nodes, "", "", Header.RPC_TIMEOUT_MICROS);
  }

  private static TraceEvent message(long micros, int from, int to) {
    return new TraceEvent.Deliver(0, micros, 0, from, to, 0);
  }

  @Test
  void messagesAndTimersWithinAGroupAreExempt() {
    allowance.on(message(0, 0, 1));
    allowance.on(new TraceEvent.Timer(0, 0, 2, 0));

    assertThat(allowance.exemptEvents()).isEqualTo(2);
  }

  @Test
  void serviceMessagesAndClientTimersAreNotExempt() {
    allowance.on(message(0, 0, 2));
    allowance.on(message(0, CLIENT, 0));
    allowance.on(new TraceEvent.Timer(0, 0, CLIENT, 0));

    assertThat(allowance.exemptEvents()).isZero();
  }

  @Test
  void labWithoutABaseHasNoAllowance() {
    ReplicationAllowance none = new ReplicationAllowance(header(Map.of()));
    none.on(message(0, 0, 1));
    none.on(new TraceEvent.Heal(0, 0));

    assertThat(none.exemptEvents()).isZero();
  }

  @Test
  void floodCountsEvenAfterAQuietHour() {
    for (int i = 0; i < 3 * SERVERS * EVENTS_PER_SERVER_SECOND; i++) {
      allowance.on(message(3_600 * SECOND, 0, 1));
    }

    assertThat(allowance.exemptEvents()).isEqualTo(SERVERS * EVENTS_PER_SERVER_SECOND);
  }

  @Test
  void endlessRunStillReachesALimit() {
    for (int i = 0; i <= MAX_EVENTS; i++) {
      allowance.on(message(i * SECOND, 0, 1));
    }

    assertThat(allowance.exemptEvents()).isEqualTo(MAX_EVENTS);
  }
}
