package paxoslab.visualizer.view.whatif;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.FileErrors;
import paxoslab.report.Shell;
import paxoslab.trace.Header;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.view.widgets.SaveDialog;

/** Saves the run that the user's choices on the what-if screen have produced as a trace file. */
final class BranchSaver {
  private final WhatIfController controller;
  private @Nullable Branch lastSaved;

  BranchSaver(WhatIfController controller) {
    this.controller = controller;
  }

  /** False for the original run, and for the branch that the user saved last. */
  boolean hasUnsavedChoices(Branch branch) {
    return branch.number() != 0 && branch != lastSaved;
  }

  /** Asks for a file and saves the shown branch to it, if that branch was newly simulated. */
  void askAndSave() {
    if (controller.session().showsSimulatedBranch()) {
      Branch branch = controller.session().shownBranch();
      Header header = branch.trace().header();
      String name = header.scenario() + "-" + header.seed() + "-" + branch.number();
      SaveDialog.ask(controller.view, "Save this run", name + ".jsonl").ifPresent(this::save);
    }
  }

  /** Saves the shown branch, and reports success or failure to the user. */
  void save(Path file) {
    WhatIfHost window = controller.window;
    if (!file.toString().matches(".*\\.jsonl(\\.gz)?")) {
      window.showNotice("can't save " + file + ": use a name that ends in .jsonl or .jsonl.gz");
      return;
    }
    try {
      Branch branch = controller.session().shownBranch();
      TraceWriter.write(file, branch.trace());
      lastSaved = branch;
      window.showNotice(
          "saved " + file + "; " + Shell.ofProcess().launcher() + " replay reruns it");
    } catch (IOException e) {
      window.showNotice("can't save " + file + ": " + FileErrors.describe(e));
    }
  }
}
