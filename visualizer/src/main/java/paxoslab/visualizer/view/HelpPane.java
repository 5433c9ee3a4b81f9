package paxoslab.visualizer.view;

import java.util.List;
import java.util.Locale;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.view.widgets.Styles;

/** An overlay that lists the keyboard shortcuts. It opens on request, and a click closes it. */
final class HelpPane extends StackPane {
  private static final double MAX_FONT_SIZE = 15;

  /** The number of lines in a column, including headings. */
  private static final double LINES_PER_COLUMN = 22;

  private static final double LINE_HEIGHT_EM = 1.75;

  /** The width of both columns, in em. */
  private static final double WIDTH_EM = 74;

  /** The shortcuts in named groups. At least three spaces separate a key from its description. */
  private static final String DIAGRAM_KEYS =
      """
      Move in the diagram
      Space             play or pause
      ← →               previous or next step; with ↑ ↓, instance
      Shift+← →         one event; with Alt instead, the same peer's
      Home End          first step (a whole run's overview); last step
      V  Shift+V        next or previous violation
      [  ]              slower or faster

      Look closer
      K                 the cluster view, live from a slide, and back
      D                 the code: lines, variables, tasks, output
      Tab  Enter        the next control; press it, or a row of the debugger
      ↑ ↓  → ←          in the debugger, after Tab: a row; open or close it
      E  A  U           more events; servers' messages; the rule
      F  click          dim all but an event's causes and effects
      O                 from a client's operation to its instance, or back
      /                 search; Enter and Shift+Enter: next, previous
      +  -  0  drag     zoom in, out or back; move along the run

      In class
      F5  P  F11        present; present or stop; full screen
      .  B              blank the screen while presenting
      PageUp PageDown   previous or next step, then lecture
      Q                 quiz: what happens next?
      N  Shift+N        next or previous note; Ctrl+N writes one

      Try it
      W                 what if a message came now, later or never?
      L                 play by hand: start a run, or continue it
      1 to 5  Tab       choose a message's fate; next message
      5 6 7  Enter      by hand: a peer's ballot; deliver all its messages
      S  J              by hand: propose any value; next timeout
      Ctrl+Z Ctrl+S     undo, save

      Window
      G                 the gallery, and the runs opened last
      Ctrl+O  Ctrl+E    open a trace; export it as an image or page
      Ctrl+C  Ctrl+R    copy text (or right-click); reload the run
      T                 dark or light
      ?  F1  Esc        open this list; close it, or leave what is open
      """;

  private static final String CLUSTER_KEYS =
      """
      Move in the cluster
      Space             play or pause
      ← →               previous or next step; in a live run, message
      PageUp PageDown   previous step or headline; play up to the next
      Home End          the start; the latest moment
      [  ]  V           slower or faster; to the violation
      K                 the diagram or the slide, and back
      D                 the code and its variables
      W                 what if…, in a recorded run

      In the picture
      filled server     it believes that it leads
      shrinking arc     time until its timer or its disk sync
      grey halo         the selected server
      thin arrow        a heartbeat or a repetition, or its reply
      cross             lost, or nobody receives it

      Commands of a live run, only in the cluster
      R  F2             send a request; type one
      0 to 9  ↑ ↓       select a server (or click it)
      Enter  Esc        open its card, or keep it open; close all cards
      C  I              crash or restart it; isolate or reconnect it
      J  Shift+R        make it time out; send a request to it
      Y  H              cut off a minority; heal the network
      drag  click       partition along a line; cut or restore a link
      M                 the next message and its fields (or click one)
      X  Shift+X        drop it; delay it by a second
      Z  S              undo the last command; save the run
      L  Ctrl+R         continue a saved run by hand; recompile the code

      Window
      G                 the start screen
      F5  F11           full screen
      T                 dark or light
      ?  F1  Esc        open this list; close it
      """;

  private String keys = DIAGRAM_KEYS;

  private final HBox columns = Styles.styled(new HBox(), "over", "keys");

  HelpPane() {
    setVisible(false);
    // Even while hidden, its size would push the player bar out of a small window.
    setMinSize(0, 0);
    setOnMouseClicked(e -> setVisible(false));
    // Build the labels on demand, because JavaFX would restyle even hidden ones for each theme.
    visibleProperty().addListener((property, oldValue, newValue) -> buildColumns());
    // All keys must be visible, even in a small window.
    layoutBoundsProperty().addListener((property, oldValue, newValue) -> fitFontSize());
  }

  /**
   * Chooses which shortcuts to list the next time the pane opens: the cluster view's or the
   * diagram's.
   */
  void setClusterShortcuts(boolean cluster) {
    String wanted = cluster ? CLUSTER_KEYS : DIAGRAM_KEYS;
    if (!wanted.equals(keys)) {
      keys = wanted;
      getChildren().clear();
    }
  }

  private void buildColumns() {
    if (!getChildren().isEmpty()) {
      return;
    }
    List<String> groups = List.of(keys.strip().split("\\n\\n"));
    VBox left = new VBox();
    VBox right = new VBox();
    for (int i = 0; i < groups.size(); i++) {
      (i < 2 ? left : right).getChildren().add(group(groups.get(i).lines().toList()));
    }
    columns.getChildren().setAll(left, right);
    columns.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    fitFontSize();
    getChildren().add(columns);
  }

  private static GridPane group(List<String> lines) {
    GridPane group = new GridPane();
    group.add(Styles.label(lines.get(0), "strong"), 0, 0, 2, 1);
    for (int i = 1; i < lines.size(); i++) {
      String[] parts = lines.get(i).split(" {3,}", 2);
      Label key = Styles.label(parts[0], "code");
      key.setMinWidth(USE_PREF_SIZE);
      group.addRow(i, key, Styles.wrappingLabel(parts[1], "second"));
    }
    return group;
  }

  private void fitFontSize() {
    double largestThatFits =
        Math.min((getHeight() - 60) / LINES_PER_COLUMN / LINE_HEIGHT_EM, getWidth() / WIDTH_EM);
    double size = Math.max(9, Math.min(MAX_FONT_SIZE, largestThatFits));
    columns.setStyle(String.format(Locale.ROOT, "-fx-font-size: %.1fpx;", size));
  }
}
