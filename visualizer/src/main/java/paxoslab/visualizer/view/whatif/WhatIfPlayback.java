package paxoslab.visualizer.view.whatif;

import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.SliderTrack;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Implements the player bar during a what-if. The slider shows the steps of the recorded run, and
 * rests where the user's first choice departs from it.
 */
record WhatIfPlayback(WhatIfController controller, Steps recordedSteps, Playback recordedPlayback)
    implements Playback {
  @Override
  public boolean isPlaying() {
    return false;
  }

  /** Leaves the what-if, which has nothing to play, and plays the recorded run. */
  @Override
  public void playOrPause() {
    controller.runner.whenIdle(() -> {
      controller.leave();
      recordedPlayback.playOrPause();
    });
  }

  @Override
  public void stepOnce(boolean forwards) {
    controller.runner.whenIdle(
        () -> controller.prompt.goToAdjacentMessage(MoveDirection.forwardsIf(forwards)));
  }

  @Override
  public void seek(double fraction) {
    controller.runner.whenIdle(
        () -> controller.askNear(recordedSteps.index(SliderTrack.stepAt(fraction, recordedSteps))));
  }

  @Override
  public SliderTrack track() {
    int index = controller.window.run().index();
    for (Branch run = controller.session().shownBranch();
        run.parent().isPresent();
        run = run.parent().get()) {
      index = Math.min(index, controller.session().withBranch(run).lastChoiceIndex());
    }
    return SliderTrack.of(
        recordedSteps,
        Math.min(recordedSteps.size() - 1, recordedSteps.firstStepFrom(index)),
        controller.window.recorded().timeline());
  }
}
