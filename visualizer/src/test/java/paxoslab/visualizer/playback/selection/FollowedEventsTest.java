package paxoslab.visualizer.playback.selection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.selection.FollowedEvents.By;
import paxoslab.visualizer.sample.Samples;

class FollowedEventsTest {
  private final Timeline run = new Timeline(Samples.brokenPromise());
  private final Captions captions = new Captions(run);

  private int first(Class<? extends TraceEvent> type) {
    return IntStream.range(0, run.size())
        .filter(i -> type.isInstance(run.event(i)))
        .findFirst()
        .orElseThrow();
  }

  private List<String> said(FollowedEvents thread) {
    return thread.events().stream().mapToObj(captions::at).toList();
  }

  @Test
  void aBallotIsFollowedFromItsPrepareToItsAnswers() {
    FollowedEvents ballot =
        FollowedEvents.from(run, first(TraceEvent.Send.class), By.BALLOT).orElseThrow();
    assertThat(ballot.description()).isEqualTo("ballot 3 of instance 0");
    assertThat(said(ballot))
        .anyMatch(text -> text.contains("promises ballot 3"))
        .anyMatch(text -> text.contains("gets p1's reply"))
        .noneMatch(text -> text.contains("ballot 5"));
  }

  @Test
  void aValueIsFollowedFromItsStart() {
    FollowedEvents value =
        FollowedEvents.from(run, first(TraceEvent.Call.class), By.VALUE).orElseThrow();
    assertThat(value.description()).isEqualTo("value \"a\"");
    assertThat(said(value))
        .anyMatch(text -> text.contains("start(0, "))
        .anyMatch(text -> text.contains("accepts ballot 3 with \"a\""))
        .noneMatch(text -> text.contains("\"b\""));
  }

  @Test
  void anInstanceIsAllThatSpeaksOfIt() {
    FollowedEvents instance =
        FollowedEvents.from(run, first(TraceEvent.Send.class), By.INSTANCE).orElseThrow();
    assertThat(instance.description()).isEqualTo("instance 0");
    assertThat(instance.events().cardinality()).isGreaterThan(20);
    assertThat(instance.events().get(first(TraceEvent.Note.class))).isFalse();
  }

  @Test
  void whatIsAboutNoBallotFollowsNone() {
    assertThat(FollowedEvents.from(run, first(TraceEvent.Note.class), By.BALLOT)).isEmpty();
    assertThat(FollowedEvents.from(run, first(TraceEvent.Note.class), By.VALUE)).isEmpty();
    assertThat(FollowedEvents.from(run, first(TraceEvent.Note.class), By.INSTANCE)).isEmpty();
  }
}
