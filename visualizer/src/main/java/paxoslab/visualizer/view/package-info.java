/**
 * The window: its screens, bars and keys, and the run that is open. {@link
 * paxoslab.visualizer.view.LabWindow} is the entry point.
 *
 * <p>Imports {@code child}, {@code cli.common}, {@code cli.run}, {@code config}, {@code course},
 * {@code course.rubric}, {@code debug}, {@code diagnose}, {@code explore}, {@code junit}, {@code
 * report}, {@code runner}, {@code solution}, {@code store}, {@code trace}, {@code util.files},
 * {@code visualizer.branch}, {@code visualizer.chapters}, {@code visualizer.cluster}, {@code
 * visualizer.cluster.live}, {@code visualizer.drawing}, {@code visualizer.drawing.canvas}, {@code
 * visualizer.drawing.layout}, {@code visualizer.drawing.panes}, {@code visualizer.gallery}, {@code
 * visualizer.image}, {@code visualizer.overview}, {@code visualizer.playback}, {@code
 * visualizer.playback.file}, {@code visualizer.playback.narration}, {@code
 * visualizer.playback.protocol}, {@code visualizer.playback.selection}, {@code
 * visualizer.playback.source}, {@code visualizer.playback.state}, {@code visualizer.steps}, {@code
 * visualizer.view.cluster}, {@code visualizer.view.debugger}, {@code visualizer.view.run}, {@code
 * visualizer.view.start}, {@code visualizer.view.whatif}, {@code visualizer.view.widgets}.
 *
 * <pre>{@code
 * Application.launch(LabWindow.class, "--trace=target/lab/A07-42.jsonl");
 * }</pre>
 */
package paxoslab.visualizer.view;
