package paxoslab.visualizer.drawing.canvas;

import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.state.Roles;

/** The colours of a run's messages, log entries and terms, the same in every view. */
public record RunPalette(Timeline run, Theme theme) {
  private static final double MAX_LUMINANCE_FOR_WHITE = 0.179;
  private static final double MIN_LUMINANCE_OF_TINT = 0.4;

  /**
   * Returns an arrow's colour. Rejections have their own; others have that of their Paxos phase or
   * their term.
   */
  public int arrowInk(Arrow arrow) {
    Protocol protocol = Protocol.of(run);
    Phase phase = protocol.phase(arrow);
    if (arrow.rejected()) {
      return theme.reject();
    } else if (phase != Phase.OTHER) {
      return theme.phase(phase);
    }
    int term = Roles.of(run).epochOfMessage(arrow.start(), run);
    if (term >= 0) {
      return termInk(term);
    }
    // A protocol without phases leaves the accept colour free to highlight duplicates.
    return arrow.copy() && !protocol.hasPhases() ? theme.accept() : theme.phase(phase);
  }

  public int cellInk(NodeState.Cell cell) {
    if (!Protocol.of(run).hasPhases()) {
      return termInk(cell.epoch());
    }
    return cell.decided() ? theme.decided() : theme.accept();
  }

  /**
   * Returns the colour of a term, view or ballot. It is neutral if the run uses colours for phases.
   */
  public int termInk(int number) {
    if (number < 0) {
      return theme.muted();
    }
    return Protocol.of(run).hasPhases() ? theme.second() : TermColours.of(run).ink(number, theme);
  }

  /**
   * The fill for a text that {@link #contrastingInk} colours. On a light ground, a colour of middle
   * brightness is darkened until its text is white, because a projector loses black on it.
   */
  public int fillBehindText(int colour) {
    int fill = colour;
    while (theme.equals(Theme.LIGHT)
        && luminance(fill) > MAX_LUMINANCE_FOR_WHITE
        && luminance(fill) < MIN_LUMINANCE_OF_TINT) {
      fill = darker(fill);
    }
    return fill;
  }

  /** Black or white, whichever has more contrast with a colour: always at least 4.5 to 1. */
  public static int contrastingInk(int colour) {
    return luminance(colour) > MAX_LUMINANCE_FOR_WHITE ? 0xff000000 : 0xffffffff;
  }

  private static int darker(int colour) {
    int darker = 0xff;
    for (int shift = 16; shift >= 0; shift -= 8) {
      darker = darker << 8 | (colour >> shift & 0xff) * 9 / 10;
    }
    return darker;
  }

  private static double luminance(int colour) {
    return 0.2126 * linear(colour >> 16) + 0.7152 * linear(colour >> 8) + 0.0722 * linear(colour);
  }

  private static double linear(int channel) {
    return Math.pow(((channel & 0xff) / 255.0 + 0.055) / 1.055, 2.4);
  }
}
