/**
 * The gallery: recorded runs for teaching, each with an image, a caption and a question.
 *
 * <p>Some are scripted runs of the reference solution. The others are the shortest runs in which a
 * seeded bug makes two peers disagree.
 *
 * <p>Imports {@code check}, {@code child}, {@code cli.common}, {@code cli.run}, {@code config},
 * {@code debug}, {@code explore}, {@code faults}, {@code graded}, {@code host}, {@code intake},
 * {@code junit}, {@code lab}, {@code report}, {@code rules}, {@code runner}, {@code sim}, {@code
 * solution}, {@code store}, {@code trace}, {@code util.files}, {@code visualizer.branch}, {@code
 * visualizer.cluster.live}, {@code visualizer.drawing.canvas}, {@code visualizer.image}, {@code
 * visualizer.playback}, {@code visualizer.playback.file}, {@code visualizer.playback.narration},
 * {@code visualizer.playback.source}, {@code wire}.
 *
 * <pre>{@code
 * Path file = root.resolve(Exhibit.FOLDER).resolve(exhibit.name() + ".jsonl");
 * GalleryFolders.write(file, new ExhibitRecorder(root).record(exhibit, file));
 * }</pre>
 */
package paxoslab.visualizer.gallery;
