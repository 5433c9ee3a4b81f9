package paxoslab.visualizer.view.run;

/**
 * The playback state and commands behind the player bar. The diagram, the cluster view and the
 * what-if screen each have an implementation.
 */
public interface Playback {
  boolean isPlaying();

  void playOrPause();

  /** Does what the right or the left arrow key does. */
  void stepOnce(boolean forwards);

  /** Pauses at a position on the slider, from 0 to 1. */
  void seek(double fraction);

  SliderTrack track();
}
