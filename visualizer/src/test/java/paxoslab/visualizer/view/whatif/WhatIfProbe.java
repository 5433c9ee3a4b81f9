package paxoslab.visualizer.view.whatif;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javafx.application.Platform;
import javafx.scene.control.MenuItem;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.widgets.CanvasView;

/** Gives tests in other packages access to the parts of the what-if screen. */
public record WhatIfProbe(Branches branches) {
  /** Waits until the run that is being simulated is shown. */
  public void await() throws Exception {
    branches.runner.work.get(60, TimeUnit.SECONDS);
  }

  /** Also waits for the key presses that are queued behind the present one. */
  public void awaitQueued() throws Exception {
    CompletableFuture<Void> last = new CompletableFuture<>();
    Platform.runLater(() -> branches.runner.whenIdle(() -> last.complete(null)));
    last.get(60, TimeUnit.SECONDS);
  }

  public Branch shown() {
    return branches.now().shown();
  }

  public boolean hasTwoClusters() {
    return branches.now().two() != null;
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

  public Boxes steps() {
    return branches.view.steps;
  }

  public LanesView upper() {
    return branches.view.upper;
  }

  public LanesView lower() {
    return branches.view.lower;
  }

  public CanvasView legend() {
    return branches.tools.legend;
  }

  public RunScreen compared() {
    return branches.view.compared();
  }

  public List<MenuItem> offered() {
    return branches.tools.moreItems();
  }

  public List<MenuItem> underWay() {
    return branches.tools.inFlightItems();
  }

  public void undo() {
    branches.undo();
  }

  public void save(Path file) {
    branches.saver.save(file);
  }
}
