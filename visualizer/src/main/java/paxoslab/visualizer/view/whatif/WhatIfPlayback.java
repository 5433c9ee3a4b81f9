package paxoslab.visualizer.view.whatif;

import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.Track;
import paxoslab.visualizer.view.widgets.MoveDirection;

/**
 * Implements the player bar during a what-if. The slider shows the steps of the recorded run, and
 * rests where the user's first choice departs from it.
 */
record WhatIfPlayback(Branches controller, Steps recordedSteps, Playback recordedPlayback)
    implements Playback {
  @Override
  public boolean playing() {
    return false;
  }

  /** Leaves the what-if, which has nothing to play, and plays the recorded run. */
  @Override
  public void playOrPause() {
    controller.runner.whenIdle(
        () -> {
          controller.leave();
          recordedPlayback.playOrPause();
        });
  }

  @Override
  public void stepOnce(boolean forwards) {
    controller.runner.whenIdle(() -> controller.prompt.move(MoveDirection.forwardsIf(forwards)));
  }

  @Override
  public void seek(double fraction) {
    controller.runner.whenIdle(
        () -> controller.askNear(recordedSteps.index(Track.stepAt(fraction, recordedSteps))));
  }

  @Override
  public Track track() {
    int index = controller.window.run().index();
    for (Branch run = controller.now().shown();
        run.parent().isPresent();
        run = run.parent().get()) {
      index = Math.min(index, controller.now().showing(run).back());
    }
    return Track.of(
        recordedSteps,
        Math.min(recordedSteps.size() - 1, recordedSteps.following(index)),
        controller.window.recorded().timeline());
  }
}
