/**
 * The command {@code release}: the students' zip and a static site. The site is made only from the
 * students' zip, so it shows nothing that students don't get anyway.
 *
 * <p>Imports {@code bundle}, {@code cli}, {@code cli.bundle}, {@code cli.common}, {@code
 * course.rubric}, {@code lab}, {@code report}, {@code runner}, {@code solution}, {@code store},
 * {@code trace}, {@code util.files}, {@code visualizer.branch}, {@code visualizer.drawing.canvas},
 * {@code visualizer.image}, {@code visualizer.playback}, {@code visualizer.playback.file}, {@code
 * visualizer.playback.source}.
 *
 * <pre>{@code
 * ./lab release target/release
 * }</pre>
 */
package paxoslab.visualizer.release;
