package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.visualizer.cluster.live.Classroom.ROOT;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.run.Debuggers;
import paxoslab.store.Assignment;
import paxoslab.store.LiveCluster;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.protocol.Protocol;

/** The scenes that lecturers stage in a live cluster. */
@Tag("slow")
class LiveFaultsTest {
  private static List<Integer> completedBy(Classroom room) {
    return IntStream.rangeClosed(0, room.player.now().index())
        .filter(index -> room.timeline().event(index) instanceof TraceEvent.Result)
        .mapToObj(room.timeline()::lane)
        .toList();
  }

  private static List<Integer> tallies(Classroom room) {
    return room.timeline().peerLanes().stream()
        .flatMap(
            lane -> Protocol.of(room.timeline()).votes(room.player.now().index(), lane).stream())
        .map(Set::size)
        .toList();
  }

  @Test
  void inAPartitionOfTwoAgainstThreeOnlyTheMajoritysClientCompletes() {
    Classroom room = new Classroom("multipaxos");
    int leader = room.leader();
    room.give(room.commands.partition());
    assertThat(room.commands.network().sides())
        .extracting(List::copyOf)
        .extracting(List::size)
        .containsExactly(3, 4);
    int withMajority = room.commands.network().separates(5, leader) ? 5 : 6;
    int withLeader = 11 - withMajority;
    room.request();
    room.request();
    room.passMillis(2_500);
    assertThat(completedBy(room)).containsExactly(withMajority);
    assertThat(room.node(leader).leads()).isTrue();

    room.give(room.commands.switchSide(withLeader));
    room.passMillis(2_500);
    assertThat(completedBy(room)).containsExactly(withMajority, withLeader);
  }

  @Test
  void followersThatTimeOutTogetherSplitTheVote() {
    Classroom room = new Classroom("raft");
    int leader = room.leader();
    room.passMillis(50);
    int term = room.node(leader).epoch();
    long now = room.player.micros();
    for (int other = 1; other < 5; other++) {
      room.commands.selectServer((leader + other) % 5);
      room.give(room.commands.timeOut());
      assertThat(room.node(room.commands.selectedServer()).epoch()).isEqualTo(term + 1);
    }
    assertThat(room.player.micros()).isEqualTo(now);
    room.passMillis(100);
    assertThat(IntStream.range(0, 5).mapToObj(room::node)).noneMatch(node -> node.leads());
    assertThat(room.news()).filteredOn(line -> line.startsWith("Split vote")).hasSize(1);
    assertThat(tallies(room)).containsExactlyInAnyOrder(2, 1, 1, 1);
    room.passMillis(1_500);
    assertThat(tallies(room)).isEmpty();
    assertThat(IntStream.range(0, 5).mapToObj(room::node).filter(node -> node.leads()))
        .singleElement()
        .matches(node -> node.epoch() > term + 1);
    assertThat(room.news()).filteredOn(line -> line.startsWith("Split vote")).hasSize(1);
  }

  @Test
  void aCutLinkLosesOnlyItsOwnMessagesUntilItIsRestored() {
    Classroom room = new Classroom("raft");
    int leader = room.leader();
    int follower = (leader + 1) % 5;
    room.passMillis(50);
    room.give(room.commands.toggleLink(leader, follower));
    room.passMillis(100);
    room.give(room.commands.toggleLink(follower, leader));
    room.passMillis(200);
    assertThat(room.commands.network().isConnected()).isTrue();
    assertThat(room.timeline().arrows())
        .filteredOn(Arrow::isLost)
        .singleElement()
        .matches(arrow -> arrow.from() == leader && arrow.to() == follower);
  }

  @Test
  void aRequestGoesToTheChosenServerAndItsClientCanStillBeDebugged() throws Exception {
    Classroom room = new Classroom("raft");
    room.leader();
    room.give(room.commands.requestAt(3));
    room.passMillis(500);
    assertThat(
            RunIndex.eventsOfType(room.saved().events(), TraceEvent.Send.class)
                .filter(send -> send.from() == 5))
        .first()
        .matches(send -> send.to() == 3);
    assertThat(completedBy(room)).containsExactly(5);
    assertThat(Debuggers.open(room.saved(), null, SandboxPolicy.of(ROOT)).record(5).notices())
        .isEmpty();
  }

  @Test
  void theSelectionStaysOnACrashedLeaderUntilItHasASuccessor() {
    Classroom room = new Classroom("raft");
    int first = room.leader();
    room.give(room.commands.crashOrRestart());
    assertThat(room.commands.selectedServer()).isEqualTo(first);
    int second = room.leader();
    assertThat(second).isNotEqualTo(first);

    room.commands.selectServer(first);
    room.give(room.commands.crashOrRestart());
    room.give(room.commands.crashOrRestart());
    assertThat(room.commands.selectedServer()).as("a crashed follower").isEqualTo(first);
  }

  @Test
  void viewServiceCannotTimeOutEarlyAndRedirectsNeedEqualServers() {
    assertThat(List.of("A", "backup", "raft", "kv", "shards", "design"))
        .filteredOn(lab -> !LiveCluster.withDefaultSize(Assignment.of(lab, ROOT)).mayTimeOut())
        .containsExactly("backup");
    assertThat(List.of("B", "backup", "raft", "kv", "shards", "design"))
        .filteredOn(lab -> LiveCluster.withDefaultSize(Assignment.of(lab, ROOT)).mayRedirect())
        .containsExactly("B", "raft", "kv");
  }
}
