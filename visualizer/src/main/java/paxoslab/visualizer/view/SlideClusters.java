package paxoslab.visualizer.view;

import java.nio.file.Path;
import paxoslab.config.ProjectRoot;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.live.LectureCode;
import paxoslab.visualizer.cluster.live.PreparedRun;
import paxoslab.visualizer.cluster.live.Reenactment;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.view.run.OpenRun;

/**
 * Turns a lecture's slide into a live cluster: it simulates the lecture's run up to that slide, so
 * that the lecturer can give commands from there.
 */
record SlideClusters(LabPane window, ClusterScreen screen) {

  /** Turns a lecture's slide into a live cluster, and shows any other run as a cluster. */
  void showCluster() {
    if (window.screen() != window.screens.slide || window.lecture.hasNoStops()) {
      screen.showOpenRun();
    } else {
      continueSlide(() -> {});
    }
  }

  /** Turns the slide into a live cluster, and opens the card that lists a node's fields. */
  void showCard(int lane) {
    continueSlide(() -> screen.view().openCard(lane));
  }

  private void continueSlide(Runnable afterShown) {
    OpenRun lecture = window.run();
    window.screens.slide.finishAnimation();
    int index = window.screens.slide.lastVisibleIndex();
    screen.runner.submit(
        "Starting the servers …",
        () -> reenact(lecture, index),
        showCluster -> {
          if (window.run() == lecture && window.screen() == window.screens.slide) {
            screen.originLecture = lecture;
            showCluster.run();
            afterShown.run();
            if (window.player.cursor().current().asks()) {
              screen.view().keepQuestionOpen();
            }
          }
        });
  }

  /**
   * Simulates the lecture off the UI thread. Returns an action that shows the live cluster, or the
   * recording if the code can't be run.
   */
  private Runnable reenact(OpenRun lecture, int index) {
    Path root = ProjectRoot.ofProcess();
    Trace trace = lecture.timeline().trace();
    try {
      if (screen.solutionName != null) {
        screen.sandbox.requireTrusted(screen.solutionName, /* base= */ null, "a live run");
      }
      LectureCode code = GalleryRuns.findLectureCode(trace.header(), root).orElse(null);
      Reenactment reenactment =
          Reenactment.of(lecture.timeline(), index, code, screen.solutionName, root);
      return () -> {
        screen
            .liveRuns
            .showLive(new LiveRuns.StartedRun(reenactment.session(), reenactment.run()))
            .goToEvent(reenactment.index());
        screen.view().setCaveat(reenactment.caveat());
      };
    } catch (SolutionException e) {
      PreparedRun recorded = PreparedRun.of(trace, root);
      return () -> {
        screen.showRecorded(recorded, index);
        screen.view().setCaveat("This is only the recording: " + e.getMessage());
      };
    }
  }
}
