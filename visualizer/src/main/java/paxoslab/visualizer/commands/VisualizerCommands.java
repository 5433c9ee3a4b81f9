package paxoslab.visualizer.commands;

import java.util.List;
import paxoslab.cli.common.CommandProvider;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.gallery.GalleryCommand;
import paxoslab.visualizer.release.ReleaseCommand;

/** Adds {@code view}, {@code export}, {@code gallery} and {@code release} to the command line. */
public final class VisualizerCommands implements CommandProvider {
  @Override
  public List<Object> commands() {
    GalleryCommand gallery = new GalleryCommand(ProjectRoot.ofProcess());
    return List.of(
        new ViewCommand(System.getenv()), new ExportCommand(), gallery, new ReleaseCommand());
  }
}
