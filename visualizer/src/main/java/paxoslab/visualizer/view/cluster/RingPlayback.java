package paxoslab.visualizer.view.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.view.run.Playback;
import paxoslab.visualizer.view.run.Track;

/**
 * Implements the player bar for the cluster view. For a recorded run, the slider shows its steps. A
 * live run has no list of steps, so its slider spans the animation time watched so far, with a tick
 * at each fault.
 */
record RingPlayback(ClusterPlayer player) implements Playback {
  @Override
  public boolean playing() {
    return player.isPlaying();
  }

  @Override
  public void playOrPause() {
    if (playing()) {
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
      player.goToStep(Track.stepAt(fraction, cursor.steps()));
    } else if (fraction >= 1) {
      player.goTo(player.seen());
    } else {
      player.goTo(
          player.run().motion().atSecond(fraction * animationSeconds(player.seen())).micros());
    }
  }

  @Override
  public Track track() {
    Timeline run = player.run().timeline();
    return player
        .cursor()
        .map(cursor -> Track.of(cursor, run, Set.of()))
        .orElseGet(() -> liveTrack(run));
  }

  private Track liveTrack(Timeline run) {
    List<Track.Sign> faults =
        ClusterHeadlines.of(run).stream()
            .filter(headline -> headline.fault() && run.time(headline.index()) <= player.seen())
            .map(
                headline ->
                    new Track.Sign(sliderPosition(run.time(headline.index())), Track.Kind.TICK, 0))
            .toList();
    double now = player.now().micros();
    return new Track(
        sliderPosition(now), String.format(Locale.ROOT, "live · %,.1f ms", now / 1e3), faults);
  }

  private double sliderPosition(double micros) {
    return animationSeconds(micros) / Math.max(1e-9, animationSeconds(player.seen()));
  }

  private double animationSeconds(double micros) {
    Motion motion = player.run().motion();
    return motion.secondsAt(motion.atTime(micros));
  }
}
