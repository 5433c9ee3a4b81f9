/**
 * Controls, styles and background threads that know nothing about a run.
 *
 * <p>Imports {@code solution}, {@code visualizer.branch}, {@code visualizer.drawing.canvas}.
 *
 * <pre>{@code
 * Label caption = Styles.label("", "quiet");
 * }</pre>
 */
package paxoslab.visualizer.view.widgets;
