package paxoslab.visualizer.view;

/** How much of a run one key press shows, from most to least. */
enum Detail {
  /** A long run's chapters, or a lecture's slides. A short run has neither. */
  CHAPTERS,
  STEPS,
  EVENTS
}
