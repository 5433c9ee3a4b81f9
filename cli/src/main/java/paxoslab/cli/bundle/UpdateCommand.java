package paxoslab.cli.bundle;

import java.io.Closeable;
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
import paxoslab.bundle.UpdateLock;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.UserError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code ./lab update}, with which students move their work to a newer version of the
 * lab. {@link TreeUpdate} changes the files; this class reports what happened to them.
 */
@Command(
    name = "update",
    description = "Update to a newer version of your course's zip, and keep your own files.",
    footer = {
      "",
      "Examples:",
      "  ./lab update                         use the newest zip next to this folder",
      "  ./lab update ../paxos-lab-0.1.0-3f2a9c1.zip",
      "  ./lab update --from ../old-lab       copy your work from that folder to this",
      "  ./lab update --undo                  revert the last update",
      "",
      "Your solution and your own tests stay as they are. If you changed another",
      "file of the zip, the new one replaces it; --undo brings yours back. An update",
      "from the zip that you already have restores the sources of the graded tests.",
      "If an update is interrupted, run it again.",
      "Exit status: 0 updated, or nothing was new, 2 the command could not run."
    })
public final class UpdateCommand extends LabCommand {
  private static final int MAX_NAMED = 8;
  private static final Pattern INTERNAL_FILES =
      Pattern.compile("^(?:tests|visualizer)/src/|^lib/|^\\.");

  @Option(
      names = "--from",
      paramLabel = "FOLDER",
      description = "Copy your own files from an older folder into this one.")
  private @Nullable Path oldLabFolder;

  @Option(names = "--undo", description = "Undo the last update.")
  private boolean undo;

  @Parameters(
      arity = "0..1",
      paramLabel = "NEW",
      description = "The zip that your course hands out, or the folder that it unpacks to.")
  private @Nullable Path bundle;

  @Override
  public Integer call() throws IOException {
    if ((undo ? 1 : 0) + (oldLabFolder == null ? 0 : 1) + (bundle == null ? 0 : 1) > 1) {
      throw new UserError("use only one of NEW, --from and --undo");
    }
    Path root = root();
    if (Files.exists(root.resolve("reference-solution"))) {
      throw new UserError(
          "this is the project's repository, not a students' bundle; pull or unpack the new one");
    }
    if (oldLabFolder != null && !Files.isDirectory(file(oldLabFolder))) {
      throw new UserError(oldLabFolder + " is not a folder; name your older folder");
    }
    String busy = "another update is running in " + root + "; wait until it has ended";
    try (Closeable lock = UpdateLock.tryAcquire(root).orElseThrow(() -> new UserError(busy))) {
      return undo ? undoLastUpdate(root) : update(root);
    }
  }

  private int update(Path root) throws IOException {
    TreeUpdate update =
        oldLabFolder != null
            ? TreeUpdate.planCopyFrom(file(oldLabFolder), root)
            : TreeUpdate.planUpdate(Optional.ofNullable(bundle).map(this::file), root);
    if (update.isEmpty()) {
      out().println("Nothing to do: this folder is up to date with " + sourceName(update) + ".");
      listEditsLeftBehind(update);
      return ExitStatus.PASSED;
    }
    update.apply();
    String headline =
        oldLabFolder != null
            ? "Your files are copied from %s."
            : "This folder is updated from %s; your own files are as they were.";
    out().println(headline.formatted(sourceName(update)));
    listChanges(update);
    if (!update.news().isEmpty()) {
      out().println("New in this update:");
      update.news().forEach(entry -> printWrapped("  " + entry));
    }
    listReplaced(update);
    list(
        "You had edited these files, so they are unchanged. The new versions are\nin "
            + TreeUpdate.NEW_VERSIONS_FOLDER
            + ":",
        update.paths(Fate.EDIT_KEPT));
    listEditsLeftBehind(update);
    if (Files.exists(root.resolve(".git"))) {
      out().println("Commit this update before you pull or push.");
    }
    out().println("To go back: ./lab update --undo");
    return ExitStatus.PASSED;
  }

  private int undoLastUpdate(Path root) throws IOException {
    TreeUpdate update =
        TreeUpdate.undo(root).orElseThrow(() -> new UserError("there is no update to undo"));
    out().println("The last update is undone.");
    listChanges(update);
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

  private void listEditsLeftBehind(TreeUpdate update) {
    list(
        oldLabFolder == null
            ? "The zip no longer has these files. They stay, because you had edited them:"
            : "You had also edited these files of the old folder, which were not copied:",
        update.paths(Fate.EDIT_LEFT));
  }

  private static String sourceName(TreeUpdate update) {
    return update
        .source()
        .map(path -> String.valueOf(path.getFileName()))
        .orElse("the last update");
  }

  private void list(String title, Set<String> paths) {
    if (!paths.isEmpty()) {
      out().println(title);
      paths.forEach(path -> out().println("  " + path));
    }
  }

  private void listChanges(TreeUpdate update) {
    summarize("new", update.paths(Fate.ADDED));
    summarize("changed", update.paths(Fate.CHANGED));
    summarize("deleted", update.paths(Fate.DELETED));
  }

  private void summarize(String label, Set<String> paths) {
    // List pages and tests by name, and only count the project's sources and jars.
    List<String> worthNaming =
        paths.stream().filter(path -> !INTERNAL_FILES.matcher(path).find()).toList();
    List<String> shown = worthNaming.subList(0, Math.min(MAX_NAMED, worthNaming.size()));
    shown.forEach(path -> out().printf("  %-9s%s%n", label, path));
    int more = paths.size() - shown.size();
    if (more > 0) {
      out().printf("  %-9s%d %s%n", label, more, more == 1 ? "other file" : "other files");
    }
  }
}
