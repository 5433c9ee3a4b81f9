package paxoslab.visualizer.branch;

import java.util.List;

/**
 * What the user can change at one point of a run.
 *
 * @param waiting the in-flight messages whose fate the user can choose, in send order
 * @param obstacles sentences that explain why some messages can't arrive now
 */
public record WhatIfOptions(List<InFlightMessage> waiting, List<String> obstacles) {
  public static final WhatIfOptions NOTHING = new WhatIfOptions(List.of(), List.of());
}
