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
  private static final double MIN_FONT_SIZE = 7;
  private static final double MAX_FONT_SIZE = 20;

  // The size of the larger list, with a margin.
  private static final double HEIGHT_EM = 36;
  private static final double WIDTH_EM = 74;

  /**
   * The six main keys, and then three columns of named groups. A line of dashes precedes each
   * column, and at least three spaces separate a key from its description.
   */
  private static final String DIAGRAM_KEYS =
      """
      F5                present on the full screen
      →                 next step
      ←                 previous step
      Home              overview, or first step
      W                 what if a message were lost?
      Esc               close, or stop presenting
      ---
      Move
      Space             play or pause
      [  ]              play slower, faster
      PgUp PgDn         previous, next step
      End               last step
      ↑ ↓               previous, next instance
      Shift+← →         previous, next event
      Alt+← →           the same, at this peer only
      V  Shift+V        next, previous violation
      N  Shift+N        next, previous note

      In class
      K                 show the servers on a ring
      Q                 ask what happens next
      1 to 9            choose an answer
      B or .            blank the screen
      P                 present within the window
      Ctrl+N            write a note on this event
      ---
      Look closer
      E                 show more or fewer events
      A                 show messages between servers
      U                 show the violated rule
      D                 show the code and its variables
      F or click        show an event's causes and effects
      O                 go from an operation to its instance
      /                 search; Enter finds the next match
      +  -  0           zoom in, out, back
      drag              move along the run

      Change the run
      L                 deliver the messages by hand
      Tab               select the next message
      1 to 5            choose what happens to it
      Ctrl+Z            undo
      Ctrl+S            save the changed run
      ---
      In a run by hand
      5 6 7             start or follow a peer's ballot
      Enter             deliver the ballot's messages
      S                 propose any value
      J                 skip to the next timeout

      Window
      G                 gallery and recent runs
      Ctrl+O            open a trace
      Ctrl+R            reload the trace
      Ctrl+E            export an image or page
      Ctrl+C            copy text
      Tab               next control; Enter presses it
      arrows            after Tab: browse the debugger
      T                 dark or light
      F11               full screen
      ? or F1           this list
      """;

  private static final String CLUSTER_KEYS =
      """
      F5                full screen
      Space             play or pause
      →                 next step or message
      ←                 previous step or message
      K                 back to the diagram
      Esc               close the cards
      ---
      Move
      PgUp PgDn         previous, next headline
      Home              the start
      End               the latest moment
      V                 the violation
      [  ]              play slower, faster

      In the picture
      filled server     believes that it leads
      shrinking arc     time until a timer or sync
      grey halo         the selected server
      thin arrow        a heartbeat or repetition
      cross             a lost message
      ---
      Servers of a live run
      R                 send a request
      F2                type a request
      0 to 9  ↑ ↓       select a server, or click it
      Enter             open its card, or keep it open
      C                 crash or restart it
      I                 isolate or reconnect it
      J                 make it time out
      Shift+R           send a request to it

      Network of a live run
      Y                 cut off a minority
      H                 heal the network
      drag              partition along a line
      click             cut or restore a link
      M                 select the next message
      X                 drop it
      Shift+X           delay it by a second
      ---
      The run
      Z                 undo the last command
      S                 save the live run
      L                 continue a saved run by hand
      W                 what if…, in a recorded run
      D                 show the code and its variables
      Ctrl+R            recompile the code

      Window
      G                 gallery and recent runs
      T                 dark or light
      ? or F1           this list
      """;

  private String keys = DIAGRAM_KEYS;

  private final VBox sheet = Styles.styled(new VBox(), "over", "keys");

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
    List<String> sections = List.of(keys.split("---\n", -1));
    HBox columns = new HBox();
    for (String section : sections.subList(1, sections.size())) {
      VBox column = new VBox();
      for (String group : section.split("\n\n", -1)) {
        column.getChildren().add(group(group.lines().toList()));
      }
      columns.getChildren().add(column);
    }
    sheet.getChildren().setAll(mainKeys(sections.get(0).lines().toList()), columns);
    sheet.setMaxSize(USE_PREF_SIZE, USE_PREF_SIZE);
    fitFontSize();
    getChildren().add(sheet);
  }

  private static HBox mainKeys(List<String> lines) {
    HBox row = Styles.styled(new HBox(), "main-keys", "below");
    for (String line : lines) {
      String[] parts = line.split(" {3,}", 2);
      row.getChildren()
          .add(Styles.growing(new VBox(Styles.label(parts[0], "strong"), Styles.label(parts[1]))));
    }
    return row;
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
    double largestThatFits = Math.min(getHeight() / HEIGHT_EM, getWidth() / WIDTH_EM);
    double size = Math.max(MIN_FONT_SIZE, Math.min(MAX_FONT_SIZE, largestThatFits));
    sheet.setStyle(String.format(Locale.ROOT, "-fx-font-size: %.1fpx;", size));
  }
}
