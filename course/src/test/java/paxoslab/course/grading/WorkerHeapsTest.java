package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import paxoslab.course.CourseException;

class WorkerHeapsTest {
  @Test
  void heapsLeaveRoomForTheOverheadOfThreeJvms() {
    WorkerHeaps small = WorkerHeaps.within(768);

    assertThat(small).isEqualTo(new WorkerHeaps(268, 168));
    assertThat(768 - small.workerMegabytes() - small.childMegabytes()).isGreaterThan(300);
  }

  @Test
  void heapsAreCappedWhenMemoryIsPlentiful() {
    assertThat(WorkerHeaps.within(1_000_000)).isEqualTo(new WorkerHeaps(1024, 768));
    assertThat(WorkerHeaps.within(Integer.MAX_VALUE)).isEqualTo(new WorkerHeaps(1024, 768));
  }

  @Test
  void tooLittleMemoryIsRejected() {
    assertThatThrownBy(() -> WorkerHeaps.within(511))
        .isInstanceOf(CourseException.class)
        .hasMessage("511 MB of memory is too little; grading takes 512");
  }
}
