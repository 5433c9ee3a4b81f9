package paxoslab.visualizer.release;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import paxoslab.bundle.ProjectFiles;
import paxoslab.cli.common.Json;
import paxoslab.cli.common.LabContents;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.util.Parallel;

/**
 * The course of a release without {@code course.json}: every lab that git tracks, with its default
 * settings.
 */
final class AllLabsCourse {
  private AllLabsCourse() {}

  /** The text of its {@code course.json}, for a project that has none. */
  static String json(Path root) throws IOException {
    Predicate<String> isTracked = ProjectFiles.tracked(root);
    List<LabContents> labs =
        LabContents.all(root).stream()
            .filter(
                lab -> isTracked.test(lab.handout()) || !Files.exists(root.resolve(lab.handout())))
            .toList();
    JsonObject course = new JsonObject();
    course.addProperty("assignment", "Paxos Lab");
    course.add(
        "labs", Json.array(Parallel.map(labs, lab -> settings(lab.name(), root)), lab -> lab));
    return Json.text(course);
  }

  private static JsonObject settings(String name, Path root) {
    JsonObject settings = new JsonObject();
    settings.addProperty("lab", name);
    if (Labs.names(root).contains(name)) {
      InstalledLab lab = Labs.find(name, root);
      if (lab.kit().hasReplicatedServers()) {
        // Pin the consensus protocol that this lab runs on. Listing all labs would change it, but
        // the staff's package grades with the default one.
        settings.addProperty("on", ConsensusProtocol.baseOf(lab).name());
      }
    }
    return settings;
  }
}
