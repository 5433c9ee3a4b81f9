package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.UserError;
import paxoslab.junit.LessonMethod;
import paxoslab.junit.Nearest;
import paxoslab.junit.OwnLessons;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.store.Part;
import paxoslab.visualizer.playback.Notes;
import paxoslab.visualizer.playback.TraceFile;

/**
 * The runs for class that are recorded from scripts: those of all labs, and a course's own.
 *
 * @param progress is told what is being played
 */
record ScriptedRuns(Path root, Consumer<String> progress) {
  /**
   * A run that was written.
   *
   * @param file its trace
   * @param script the file of its script
   * @param moments those of the script, in the run
   */
  record Written(Path file, Path script, Moments moments) {}

  /**
   * Records the runs of all scripts again, each with its present seed if that still shows all.
   *
   * @param written gets each run as soon as it is there
   * @param failed is told why there is none for a script
   */
  void recordAll(Consumer<Written> written, Consumer<String> failed) throws IOException {
    List<@Nullable InstalledLab> labs = new ArrayList<>();
    Labs.names(root).forEach(name -> labs.add(Labs.find(name, root)));
    labs.add(null);
    for (InstalledLab lab : labs) {
      Shelf shelf = Shelf.of(lab, root);
      for (Path script : shelf.scriptFiles()) {
        try {
          written.accept(record(Script.read(script), script, lab));
        } catch (UserError e) {
          failed.accept(e.getMessage());
        }
      }
    }
  }

  /** Adds a run: plays the script, and keeps it for the next time. */
  Written add(Script script) throws IOException {
    LessonMethod lesson = lesson(script.lesson(), null);
    Shelf shelf = Shelf.of(lesson.lab(), root);
    String name = shelf.newName(script.title().isEmpty() ? lesson.title() : script.title(), root);
    Path file = shelf.script(name);
    Written written = record(script, file, lesson.lab());
    script.write(file);
    return written;
  }

  private Written record(Script script, Path file, @Nullable InstalledLab lab) throws IOException {
    LessonMethod lesson = lesson(script.lesson(), lab);
    Path trace = Shelf.of(lab, root).run(Shelf.name(file));
    long seed = Files.exists(trace) ? TraceFile.header(trace).seed() : 1;
    Moments moments = new ScriptPlayer(root, progress).play(script, lesson, seed);
    Notes.write(trace.resolveSibling(trace.getFileName() + ".notes.json"), moments.notes(), true);
    Shelf.write(trace, Recorder.shown(moments.trace(), script.title()));
    if (lab == null) {
      new OwnExhibits(root, progress).writePage();
    }
    return new Written(trace, file, moments);
  }

  /** The lesson with this id: of a lab, or for null of Paxos, the project or any lab. */
  LessonMethod lesson(String id, @Nullable InstalledLab lab) {
    List<LessonMethod> all =
        new ArrayList<>(lab == null ? Part.all() : LessonMethod.withScenes(lab));
    if (lab == null) {
      all.addAll(OwnLessons.of(root));
      Labs.names(root).forEach(name -> all.addAll(LessonMethod.withScenes(Labs.find(name, root))));
    }
    List<LessonMethod> found =
        all.stream().filter(lesson -> lesson.id().equalsIgnoreCase(id)).toList();
    if (found.size() > 1) {
      throw new UserError("two labs have a lesson " + id + "; give one of them another id");
    } else if (found.isEmpty()) {
      String near = Nearest.of(id, all.stream().map(LessonMethod::id).toList());
      throw new UserError(
          "no file and no lesson %s; did you mean the lesson %s?".formatted(id, near));
    }
    return found.get(0);
  }
}
