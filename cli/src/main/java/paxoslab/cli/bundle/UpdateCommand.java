package paxoslab.cli.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.TreeUpdate;
import paxoslab.bundle.TreeUpdate.Fate;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.UserError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "update",
    description = "Update to a newer version of the lab, and keep your own files.",
    footer = {
      "",
      "Examples:",
      "  ./lab update                         use the newest zip next to this folder",
      "  ./lab update ../paxos-lab-0.1.0-3f2a9c1.zip",
      "  ./lab update --from ../old-lab       in the new lab: copy your work from there",
      "  ./lab update --undo                  revert the last update",
      "",
      "Your solution and your own tests stay as they are. If you changed another",
      "file of the lab, the new one replaces it; --undo brings yours back. An update",
      "from the zip that you already have restores the sources of the graded tests.",
      "Exit status: 0 updated, or nothing was new, 2 the command could not run."
    })
public final class UpdateCommand extends LabCommand {
  private static final int MAX_NAMED = 8;
  private static final Pattern LAB_SOURCES =
      Pattern.compile("^(?:tests|visualizer)/src/|^lib/|^\\.");

  @Option(
      names = "--from",
      paramLabel = "FOLDER",
      description = "Copy your own files from an older lab into this one.")
  private @Nullable Path older;

  @Option(names = "--undo", description = "Undo the last update.")
  private boolean undo;

  @Parameters(
      arity = "0..1",
      paramLabel = "NEW",
      description = "The zip that your course hands out, or the folder that it unpacks to.")
  private @Nullable Path bundle;

  @Override
  public Integer call() throws IOException {
    if ((undo ? 1 : 0) + (older == null ? 0 : 1) + (bundle == null ? 0 : 1) > 1) {
      throw new UserError("use only one of NEW, --from and --undo");
    }
    Path root = root();
    if (Files.exists(root.resolve("reference-solution"))) {
      throw new UserError(
          "this is the project's repository, not a students' bundle; pull or unpack the new one");
    }
    if (undo) {
      return undone(root);
    }
    if (older != null && !Files.isDirectory(file(older))) {
      throw new UserError(older + " is not a folder; name the folder of the older lab");
    }
    TreeUpdate update =
        older != null
            ? TreeUpdate.from(file(older), root)
            : TreeUpdate.to(Optional.ofNullable(bundle).map(this::file), root);
    if (update.isEmpty()) {
      out().println("Nothing to do: this lab is up to date with " + source(update) + ".");
      listLeft(update);
      return ExitStatus.PASSED;
    }
    update.apply();
    String done =
        older != null
            ? "Your files are copied from %s."
            : "The lab is updated from %s; your own files are as they were.";
    out().println(done.formatted(source(update)));
    list(update);
    if (!update.news().isEmpty()) {
      out().println("New in CHANGELOG.md:");
      update.news().forEach(entry -> printWrapped("  " + entry));
    }
    listReplaced(update);
    list(
        "You had edited these files, so they are unchanged. The lab's new versions are\nin "
            + TreeUpdate.NEW
            + ":",
        update.paths(Fate.EDIT_KEPT));
    listLeft(update);
    if (Files.exists(root.resolve(".git"))) {
      out().println("Commit this update before you pull or push.");
    }
    out().println("To go back: ./lab update --undo");
    return ExitStatus.PASSED;
  }

  private int undone(Path root) throws IOException {
    TreeUpdate update =
        TreeUpdate.undo(root).orElseThrow(() -> new UserError("there is no update to undo"));
    out().println("The last update is undone.");
    list(update);
    listReplaced(update);
    list(
        "You have changed these files since, so they stay as they are:",
        update.paths(Fate.EDIT_KEPT));
    return ExitStatus.PASSED;
  }

  private void listReplaced(TreeUpdate update) {
    list(
        "You had edited these files, which were replaced. Your versions are in\n"
            + update.backup()
            + ":",
        update.paths(Fate.EDIT_REPLACED));
  }

  private void listLeft(TreeUpdate update) {
    list(
        older == null
            ? "The lab no longer has these files. They stay, because you had edited them:"
            : "You had also edited these files of the old lab, which were not copied:",
        update.paths(Fate.EDIT_LEFT));
  }

  private static String source(TreeUpdate update) {
    return update.from().map(path -> String.valueOf(path.getFileName())).orElse("the last update");
  }

  private void list(String title, Set<String> paths) {
    if (!paths.isEmpty()) {
      out().println(title);
      paths.forEach(path -> out().println("  " + path));
    }
  }

  private void list(TreeUpdate update) {
    count("new", update.paths(Fate.ADDED));
    count("changed", update.paths(Fate.CHANGED));
    count("deleted", update.paths(Fate.DELETED));
  }

  private void count(String what, Set<String> paths) {
    // List pages and tests by name, and only count the project's sources and jars.
    List<String> named = paths.stream().filter(path -> !LAB_SOURCES.matcher(path).find()).toList();
    List<String> shown = named.subList(0, Math.min(MAX_NAMED, named.size()));
    shown.forEach(path -> out().printf("  %-9s%s%n", what, path));
    int more = paths.size() - shown.size();
    if (more > 0) {
      out().printf("  %-9s%d %s%n", what, more, more == 1 ? "other file" : "other files");
    }
  }
}
