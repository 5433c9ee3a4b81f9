package paxoslab.visualizer.view.whatif;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javafx.application.Platform;
import javafx.scene.control.MenuItem;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.view.run.BoxPane;
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.widgets.CanvasView;

/** Gives tests in other packages access to the parts of the what-if screen. */
public record WhatIfProbe(WhatIfController branches) {
  /** Waits until the run that is being simulated is shown. */
  public void await() throws Exception {
    branches.runner.currentJob.get(60, TimeUnit.SECONDS);
  }

  /** Also waits for the key presses that are queued behind the present one. */
  public void awaitQueued() throws Exception {
    CompletableFuture<Void> last = new CompletableFuture<>();
    Platform.runLater(() -> branches.runner.whenIdle(() -> last.complete(null)));
    last.get(60, TimeUnit.SECONDS);
  }

  public Branch shown() {
    return branches.session().shownBranch();
  }

  public boolean hasTwoClusters() {
    return branches.session().twoClusters() != null;
  }

  public String heading() {
    return branches.view.texts.heading();
  }

  public String detail() {
    return branches.view.texts.detail();
  }

  public RunSummary upperSummary() {
    return branches.view.texts.upper();
  }

  public HeadlinePane headline() {
    return branches.view.headline;
  }

  public BoxPane steps() {
    return branches.view.bottomBoxes;
  }

  public LanesView upper() {
    return branches.view.upperDiagram;
  }

  public LanesView lower() {
    return branches.view.lowerDiagram;
  }

  public CanvasView legend() {
    return branches.toolbar.legend;
  }

  public OpenRun compared() {
    return branches.view.baseline();
  }

  public List<MenuItem> offered() {
    return branches.toolbar.moreItems();
  }

  public List<MenuItem> underWay() {
    return branches.toolbar.inFlightItems();
  }

  public void undo() {
    branches.undo();
  }

  public void save(Path file) {
    branches.saver.save(file);
  }
}
