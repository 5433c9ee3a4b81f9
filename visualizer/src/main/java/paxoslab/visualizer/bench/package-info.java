/**
 * Measures what the window does with a long run, without a screen: opening it, and drawing it.
 *
 * <p>Adds a workload to {@code ./lab bench}.
 *
 * <p>Imports {@code bench}, {@code child}, {@code cli.run}, {@code config}, {@code debug}, {@code
 * explore}, {@code solution}, {@code store}, {@code trace}, {@code visualizer.cluster}, {@code
 * visualizer.cluster.live}, {@code visualizer.drawing}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.drawing.layout}, {@code visualizer.image}, {@code visualizer.playback}, {@code
 * visualizer.playback.file}, {@code visualizer.playback.source}, {@code visualizer.steps}.
 *
 * <pre>{@code
 * List<Figure> figures = new WindowBench().measure(true);
 * }</pre>
 */
package paxoslab.visualizer.bench;
