package paxoslab.visualizer.view.run;

/** What the player's bar shows and controls: the diagram, the ring or a what-if. */
public interface Playback {
  boolean playing();

  void playOrPause();

  /** Does what the right or the left arrow key does. */
  void stepOnce(boolean forwards);

  /** Pauses at a share of the slider, from 0 to 1. */
  void seek(double share);

  Track track();
}
