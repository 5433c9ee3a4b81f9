package paxoslab.visualizer.view;

import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;

/** How much of a run the steps show, from least to most. Each run has only some of these levels. */
enum Detail {
  /** A lecture's slides, the steps that lead to a violation, or all steps of a passing run. */
  MAIN("main steps"),
  WHOLE_RUN("whole run"),
  /** The ballots of each instance of a store's log. */
  BALLOTS("ballots"),
  /** A lane for each server of a replica group. */
  SERVERS("servers"),
  /** One event at a time. */
  EVENTS("events");

  final String label;

  Detail(String label) {
    this.label = label;
  }

  boolean appliesTo(Timeline run, LectureStops stops) {
    return switch (this) {
      case MAIN, EVENTS -> true;
      case WHOLE_RUN -> !stops.notes().isEmpty() || Findings.mainViolation(run.trace()).isPresent();
      case BALLOTS -> run.isPaxos() && !run.isPaxosAlone();
      case SERVERS -> GroupLanes.areUsed(run);
    };
  }
}
