/**
 * The screens for what-if branches and manual runs. {@link
 * paxoslab.visualizer.view.whatif.WhatIfController} is the entry point.
 *
 * <p>Imports {@code cli.common}, {@code config}, {@code explore}, {@code junit}, {@code report},
 * {@code rules}, {@code solution}, {@code trace}, {@code visualizer.branch}, {@code
 * visualizer.cluster}, {@code visualizer.drawing.canvas}, {@code visualizer.drawing.layout}, {@code
 * visualizer.playback}, {@code visualizer.playback.narration}, {@code
 * visualizer.playback.selection}, {@code visualizer.playback.source}, {@code
 * visualizer.playback.state}, {@code visualizer.steps}, {@code visualizer.view.run}, {@code
 * visualizer.view.widgets}.
 *
 * <pre>{@code
 * new WhatIfController(solutions, window).toggle();
 * }</pre>
 */
package paxoslab.visualizer.view.whatif;
