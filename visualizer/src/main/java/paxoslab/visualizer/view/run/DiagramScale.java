package paxoslab.visualizer.view.run;

import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;

/**
 * Chooses how much to enlarge a space-time diagram's text and symbols so that it fills the
 * available space. All sizes here are the pixels that a diagram needs at scale 1.
 */
public final class DiagramScale {
  /** The width of a diagram, including the table of server state beside it. */
  private static final double DEFAULT_WIDTH = 940;

  private static final double STATE_TABLE_WIDTH = 160;

  /**
   * A run in which the user delivers each message is wider, so that it shows more steps before its
   * font grows.
   */
  public static final double MANUAL_RUN_WIDTH = 1150;

  private static final double WHOLE_RUN_HEIGHT = 510;
  private static final double OVERVIEW_HEIGHT = 400;

  /** The height of each diagram when two clusters are shown one above the other. */
  private static final double COMPARED_CLUSTER_HEIGHT = 260;

  private static final double MIN_WHAT_IF_HEIGHT = 230;
  private static final double WHAT_IF_LANE_HEIGHT = 64;
  private static final double STEP_LANE_HEIGHT = 48;
  private static final double STEP_MARGINS = 100;

  /**
   * Idle clients are hidden, which usually leaves rows for two clients and the object that they
   * use.
   */
  private static final int CLIENT_ROWS = 3;

  private static final double TIGHT_LANE_HEIGHT = 28;

  /** The row of an object is this many tight lanes higher than the others. */
  private static final int OBJECT_EXTRA_ROWS = 2;

  private static final double MIN_SCALE = 0.6;

  /** A whole run is enlarged less than an excerpt, so that more events fit. */
  private static final double MAX_WHOLE_RUN_SCALE = 1.35;

  private DiagramScale() {}

  /** Returns the largest allowed scale at which the content fits. */
  static double toFit(Content content, Timeline run, double width, double height) {
    double maxScale =
        content.equals(Content.Run.WHOLE) ? MAX_WHOLE_RUN_SCALE : DrawingOptions.PRESENT;
    double fittingScale =
        Math.min(height / neededHeight(content, run), width / neededWidth(content));
    return Math.max(minScale(content, run, height), Math.min(maxScale, fittingScale));
  }

  /** Small type is better than lanes that overlap. An overview scrolls instead. */
  private static double minScale(Content content, Timeline run, double height) {
    if (content instanceof Content.WhatIf || content.equals(Content.Run.OVERVIEW)) {
      return 1;
    }
    int rows = run.peerLanes().size() + (run.hasClients() ? CLIENT_ROWS + OBJECT_EXTRA_ROWS : 0);
    if (content instanceof Content.Replay page) {
      rows = page.rows().lanes().size();
    }
    return Math.clamp(height / (STEP_MARGINS + TIGHT_LANE_HEIGHT * rows), MIN_SCALE, 1);
  }

  private static double neededHeight(Content content, Timeline run) {
    if (content.equals(Content.Run.WHOLE)) {
      return WHOLE_RUN_HEIGHT;
    }
    if (content.equals(Content.Run.OVERVIEW)) {
      return OVERVIEW_HEIGHT;
    }
    int servers = run.peerLanes().size();
    if (content instanceof Content.WhatIf whatIf) {
      return whatIf.layout().isManualComparison()
          ? COMPARED_CLUSTER_HEIGHT
          : Math.max(MIN_WHAT_IF_HEIGHT, WHAT_IF_LANE_HEIGHT * servers);
    }
    int rows = servers + (run.hasClients() ? CLIENT_ROWS : 0);
    if (content instanceof Content.Replay page) {
      rows = page.rows().lanes().size();
    }
    return STEP_MARGINS + STEP_LANE_HEIGHT * rows;
  }

  private static double neededWidth(Content content) {
    return switch (content) {
      case Content.WhatIf whatIf when whatIf.layout().isManualComparison() ->
          DEFAULT_WIDTH - STATE_TABLE_WIDTH;
      case Content.WhatIf whatIf when whatIf.layout().isManual() -> MANUAL_RUN_WIDTH;
      default -> DEFAULT_WIDTH;
    };
  }
}
