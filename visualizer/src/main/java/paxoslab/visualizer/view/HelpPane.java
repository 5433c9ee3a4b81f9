package paxoslab.visualizer.view;

import java.util.List;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.view.widgets.Styles;

/** An overlay that lists the current screen's keys. It opens on request, and a click closes it. */
final class HelpPane extends StackPane {
  private static final double MIN_FONT_SIZE = 7;
  private static final double MAX_FONT_SIZE = 20;

  // The size of the largest list, with a margin.
  private static final double HEIGHT_EM = 32;
  private static final double WIDTH_EM = 74;

  // Each list has its main keys, and then columns of named groups. A line of dashes precedes each
  // column, and at least three spaces separate a key from its description. The diagram's lists omit
  // the keys that a button or the menu names.

  static final String DESK_KEYS =
      """
      →                 next step
      ←                 previous step
      E, Shift+E        chapters, steps, events: more, less
      W                 what if a message were lost?
      F5                present
      ---
      Move
      Home              overview, or first step
      ↑ ↓               previous, next chapter or instance
      N  Shift+N        next, previous note
      [  ]              play slower, faster
      ---
      Look closer
      F or click        show an event's causes and effects
      O                 go from an operation to its instance
      /                 search; Enter finds the next match
      +  -  0           zoom in, out, back
      Ctrl+R            reload the trace
      """;

  static final String SLIDE_KEYS =
      """
      → or PgDn         next step
      ← or PgUp         previous step
      E, Shift+E        chapters, steps, events: more, less
      W                 what if a message were lost?
      Esc               stop presenting
      ---
      Move
      Space             play or pause
      ↑ ↓               previous, next chapter or instance
      Home  End         overview or first step, last step
      1 to 9            answer a lecture's question
      G                 gallery and recent runs
      ---
      Show
      K                 the servers on a ring
      click a cell      the ballots of that instance
      F5                on the full screen
      B or .            a blank screen
      T                 dark or light
      """;

  static final String WHAT_IF_KEYS =
      """
      Tab               select the next message
      1 to 5            choose what happens to it
      ← →               previous, next message
      Esc               back to the run
      ---
      The changed run
      Ctrl+Z            undo
      Ctrl+S            save
      +  -  0           zoom in, out, back
      ---
      In a run by hand
      5 6 7             start or follow a peer's ballot
      Enter             deliver the ballot's messages
      S                 propose any value
      J                 skip to the next timeout
      """;

  static final String CLUSTER_KEYS =
      """
      F5                present
      Space             play or pause
      →                 next step or message
      ←                 previous step or message
      K                 back to the diagram
      Esc               close cards, stop presenting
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

  private String keys = DESK_KEYS;

  private final VBox sheet = Styles.styled(new VBox(), "over", "keys");

  HelpPane() {
    setVisible(false);
    // Even while hidden, its size would push the player bar out of a small window.
    setMinSize(0, 0);
    setOnMouseClicked(_ -> setVisible(false));
    // Build the labels on demand, because JavaFX would restyle even hidden ones for each theme.
    visibleProperty().addListener((_, _, _) -> buildColumns());
    // All keys must be visible, even in a small window.
    layoutBoundsProperty().addListener((_, _, _) -> fitFontSize());
  }

  /** Chooses the list to show the next time the pane opens. */
  void setKeys(String wanted) {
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
    sheet.getChildren().setAll(mainKeys(sections.getFirst().lines().toList()), columns);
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
    group.add(Styles.label(lines.getFirst(), "strong"), 0, 0, 2, 1);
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
    sheet.setStyle(Styles.fontSize(Math.clamp(largestThatFits, MIN_FONT_SIZE, MAX_FONT_SIZE)));
  }
}
