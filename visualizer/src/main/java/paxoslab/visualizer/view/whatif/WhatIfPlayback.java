package paxoslab.visualizer.view.whatif;

import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.Track;

/** The player's bar in a what-if. Its slider is at the recorded step where the user chooses. */
record WhatIfPlayback(Branches branches, Steps steps, Playback diagram) implements Playback {
  @Override
  public boolean playing() {
    return false;
  }

  /** A question can't be played, so this plays the recorded run. */
  @Override
  public void playOrPause() {
    branches.runner.whenIdle(
        () -> {
          branches.leave();
          diagram.playOrPause();
        });
  }

  @Override
  public void stepOnce(boolean forwards) {
    branches.runner.whenIdle(() -> branches.prompt.move(forwards ? 1 : -1));
  }

  @Override
  public void seek(double share) {
    branches.runner.whenIdle(() -> branches.askNear(steps.index(Track.stepAt(share, steps))));
  }

  @Override
  public Track track() {
    int index = branches.window.run().index();
    for (Branch run = branches.now().shown(); run.parent().isPresent(); run = run.parent().get()) {
      index = Math.min(index, branches.now().showing(run).back());
    }
    return Track.of(
        steps,
        Math.min(steps.size() - 1, steps.following(index)),
        branches.window.recorded().timeline());
  }
}
