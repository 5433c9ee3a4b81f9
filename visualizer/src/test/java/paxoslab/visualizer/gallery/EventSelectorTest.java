package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;

/** Lecturers' scripts store selectors, so the terms of an event must never change. */
class EventSelectorTest {
  @Test
  void callsResultsAndNotesHaveTheKindsAndOperationsOfATraceFile() {
    TraceBuilder run = TraceBuilder.store("T01", "Selectors", 3, 1);
    run.start(0, 1, "x");
    run.done(0, 1);
    run.chosen(1, 1, "x", TraceEvent.NONE);
    run.number(1, "min", 2);
    run.number(1, "max", 2);
    run.asks(3, "put", 0, "k", "v");
    run.completes(3, "get", 1, "v", TraceEvent.NONE);
    run.note("A remark.");
    run.partition("0 | 1 2");
    run.write(2, "term", 5);
    Timeline timeline = new Timeline(run.build());
    EventSelector selector = new EventSelector(timeline);

    assertThat(IntStream.range(0, timeline.size()).mapToObj(selector::fullSelector))
        .containsExactly(
            "kind=call node=s0 op=start seq=1 value=x",
            "kind=call node=s0 op=done seq=1",
            "kind=result node=s1 op=status seq=1 fate=CHOSEN value=x",
            "kind=result node=s1 op=min seq=-1",
            "kind=result node=s1 op=max seq=-1",
            "kind=call node=c0 op=put seq=0 value=v key=k",
            "kind=result node=c0 op=get seq=1 value=v",
            "kind=note",
            "kind=partition groups=0_|_1_2",
            "kind=disk node=s2 op=WRITE name=term value=5");
  }
}
