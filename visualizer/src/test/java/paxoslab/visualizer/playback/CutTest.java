package paxoslab.visualizer.playback;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.api.GetArgs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;

class CutTest {
  private static final String HEAL = "";

  /** True if nothing passes between two peers after some cuts and heals. */
  private static boolean isCut(int from, int to, String... changes) {
    List<TraceEvent> events = new ArrayList<>();
    for (String groups : changes) {
      int id = events.size();
      events.add(
          groups.equals(HEAL)
              ? new TraceEvent.Heal(id, id)
              : new TraceEvent.Partition(id, id, groups));
    }
    Timeline run =
        new Timeline(new Trace(Samples.healthy().header(), List.of(), events, List.of()));
    return Cut.after(run.size() - 1, run).stream().anyMatch(cut -> cut.parts(from, to));
  }

  @Test
  void aPartitionSeparatesPeersThatShareNoGroup() {
    assertThat(isCut(0, 2, "0 2 | 1")).isFalse();
    assertThat(isCut(0, 1, "0 2 | 1")).isTrue();
    assertThat(isCut(1, 2, "0")).as("who is not named is alone").isTrue();
  }

  @Test
  void aOneWayCutAddsToAPartitionAndANewPartitionReplacesBoth() {
    assertThat(isCut(0, 1, "0 1 | 2", "0 > 1")).isTrue();
    assertThat(isCut(0, 2, "0 1 | 2", "0 > 1")).isTrue();
    assertThat(isCut(1, 0, "0 1 | 2", "0 > 1")).isFalse();
    assertThat(isCut(0, 1, "0 > 1", "0 1 | 2")).isFalse();
    assertThat(isCut(0, 1, "0 > 1", HEAL)).isFalse();
  }

  @Test
  void aClientThatReachesAllServersIsNotCutOff() {
    TraceBuilder b = TraceBuilder.store("T", "test", 4, 1);
    b.partition("0 1 | 2 3");
    Timeline run = new Timeline(b.build());

    assertThat(run.cuts().getFirst().cutOff(run)).containsExactly(2, 3);
  }

  @Test
  void aServerThatOnlySomeClientsReachIsCutOffFromTheOthers() {
    assertThat(wordsWhileC1Reaches("0 | 1 2")).endsWith("not from clients");
    assertThat(wordsWhileC1Reaches("0 | 1 2 3")).endsWith("not from all clients");
  }

  /** The request is in flight when the partition begins. */
  private static String wordsWhileC1Reaches(String groups) {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 2);
    int sent = b.send(4, 0, new GetArgs("k", "c1", 1), -1);
    b.partition(groups);
    b.deliver(sent);
    Timeline run = new Timeline(b.build());
    return run.cuts().getFirst().words(run, _ -> true);
  }

  @Test
  void aPartitionWithEverybodyOnOneSideIsNoCut() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    b.partition("0 1 2 | ");

    assertThat(new Timeline(b.build()).cuts()).isEmpty();
  }

  @Test
  void aOneWayCutNamesItsSenderFirst() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    b.partition("2 > 0");
    Timeline run = new Timeline(b.build());
    Cut cut = run.cuts().getFirst();

    assertThat(cut.named(run, _ -> true)).containsExactly(2, 0);
    assertThat(cut.words(run, _ -> true)).containsSubsequence("p2", "reach", "p0");
  }

  @Test
  void aPeerThatNoGroupNamesIsAThirdSide() {
    TraceBuilder b = new TraceBuilder("T", "test", 3);
    b.partition("0 | 1");
    Timeline run = new Timeline(b.build());
    Cut cut = run.cuts().getFirst();

    assertThat(cut.sides(run)).doesNotHaveDuplicates();
    assertThat(cut.cutOff(run)).isEmpty();
    assertThat(cut.words(run, _ -> true).split("\\|"))
        .satisfiesExactly(
            side -> assertThat(side).contains("p0"),
            side -> assertThat(side).contains("p1"),
            side -> assertThat(side).contains("p2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0 3 4 | 1 2", "1 2 | 0 3 4"})
  void theSideWithFewerServersIsCutOffHoweverManyClientsItHas(String groups) {
    TraceBuilder b = TraceBuilder.store("T", "test", 3, 2);
    b.partition(groups);
    Timeline run = new Timeline(b.build());
    Cut cut = run.cuts().getFirst();

    assertThat(cut.cutOff(run)).containsExactly(0, 3, 4);
    assertThat(cut.words(run, lane -> lane < 3)).as("only drawn lanes").startsWith("s0 is");
    assertThat(cut.named(run, lane -> lane == 1)).as("unless none is").containsExactly(0, 3, 4);
  }

  @Test
  void theLabelExemptsClientsOnlyIfAnUnpartitionedClientReachesTheCutOffSide() {
    assertThat(wordsWhileDelivering(5, 1)).contains("not from clients");
    assertThat(wordsWhileDelivering(1, 5)).contains("not from clients");
    assertThat(wordsWhileDelivering(5, 2)).as("to the majority").doesNotContain("clients");
    assertThat(wordsWhileDelivering(0, 1)).as("within the minority").doesNotContain("clients");
  }

  /** Lane 5 is a client that the partition doesn't name. */
  private static String wordsWhileDelivering(int from, int to) {
    TraceBuilder b = TraceBuilder.store("T", "test", 5, 1);
    b.partition("0 1 | 2 3 4");
    b.deliver(b.send(from, to, new GetArgs("k", "c0", 1), -1));
    Timeline run = new Timeline(b.build());
    return run.cuts().getFirst().words(run, _ -> true);
  }
}
