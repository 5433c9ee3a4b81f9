package paxoslab.visualizer.view.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.SliderTrack;

/**
 * Implements the player bar for the cluster view. For a recorded run, the slider shows its steps. A
 * live run has no list of steps, so its slider spans the animation time watched so far, with a tick
 * at each fault.
 */
record RingPlayback(ClusterPlayer player) implements Playback {
  @Override
  public boolean isPlaying() {
    return player.isPlaying();
  }

  @Override
  public void playOrPause() {
    if (isPlaying()) {
      player.pause();
    } else {
      player.play();
    }
  }

  @Override
  public void stepOnce(boolean forwards) {
    player.step(forwards);
  }

  @Override
  public void seek(double fraction) {
    player.pause();
    StepCursor cursor = player.cursor().orElse(null);
    if (cursor != null) {
      player.goToStep(SliderTrack.stepAt(fraction, cursor.steps()));
    } else if (fraction >= 1) {
      player.goTo(player.watchedUntil());
    } else {
      player.goTo(
          player
              .run()
              .motion()
              .atSecond(fraction * animationSeconds(player.watchedUntil()))
              .micros());
    }
  }

  @Override
  public SliderTrack track() {
    Timeline run = player.run().timeline();
    return player
        .cursor()
        .map(cursor -> SliderTrack.of(cursor, run, Set.of()))
        .orElseGet(() -> liveTrack(run));
  }

  private SliderTrack liveTrack(Timeline run) {
    List<SliderTrack.Sign> faults =
        ClusterHeadlines.findAll(run).stream()
            .filter(
                headline -> headline.fault() && run.time(headline.index()) <= player.watchedUntil())
            .map(headline ->
                new SliderTrack.Sign(
                    sliderPosition(run.time(headline.index())), SliderTrack.Kind.TICK, 0))
            .toList();
    double now = player.now().micros();
    return new SliderTrack(
        sliderPosition(now), String.format(Locale.ROOT, "live · %,.1f ms", now / 1e3), faults);
  }

  private double sliderPosition(double micros) {
    return animationSeconds(micros) / Math.max(1e-9, animationSeconds(player.watchedUntil()));
  }

  private double animationSeconds(double micros) {
    RunAnimation motion = player.run().motion();
    return motion.secondsAt(motion.atTime(micros));
  }
}
