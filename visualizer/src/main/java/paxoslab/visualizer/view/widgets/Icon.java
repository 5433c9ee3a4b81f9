package paxoslab.visualizer.view.widgets;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.StackPane;
import javafx.scene.shape.SVGPath;

/** The icon set: single strokes on a 24-pixel grid. */
public enum Icon {
  GALLERY("M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z"),
  OPEN("M3 7v11h18V8h-9l-2-2H3z"),
  PRESENT("M3 5h18v11H3zM8 20h8M12 16v4"),
  BRANCH("M3 12h6c6 0 5-6 12-6M9 12c6 0 5 6 12 6"),
  CLUSTER(
      "M12 3a3 3 0 1 0 .01 0zM5 15a3 3 0 1 0 .01 0zM19 15a3 3 0 1 0 .01 0z"
          + "M10.500 9l-4 6M13.500 9l4 6M8.500 18h7"),
  DIAGRAM("M3 6h18M3 18h18M6 6l6 12 6-12"),
  CODE("M8 7l-5 5 5 5M16 7l5 5-5 5"),
  THEME("M19 14A8 8 0 0 1 10 5a8 8 0 1 0 9 9z"),
  MORE("M5 12h.01M12 12h.01M19 12h.01"),
  FIRST("M6 6v12M18 6 10 12l8 6z"),
  BACK("M16 6 8 12l8 6z"),
  PLAY("M7 5l12 7-12 7z"),
  PAUSE("M8 5v14M16 5v14"),
  NEXT("M8 6l8 6-8 6z"),
  LAST("M18 6v12M6 6l8 6-8 6z"),
  CLOSE("M6 6l12 12M18 6 6 18"),
  ADD("M12 5v14M5 12h14"),
  REMOVE("M5 12h14"),
  ARRIVES("M4 12h16M14 6l6 6-6 6"),
  LATE("M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM12 7v5h4"),
  TWICE("M3 7h17M16 3l4 4-4 4M3 17h17M16 13l4 4-4 4"),
  SOONER("M5 6l6 6-6 6M13 6l6 6-6 6"),
  RIGHT("M4 13l5 5L20 7"),
  WRONG("M12 4 22 20H2zM12 10v5M12 17.500v.01");

  private final String path;

  Icon(String path) {
    this.path = path;
  }

  public Node node() {
    SVGPath shape = new SVGPath();
    shape.setContent(path);
    shape.getStyleClass().setAll(this == MORE ? List.of("icon", "dots") : List.of("icon"));
    // The box has the grid's size, whatever the icon's shape.
    StackPane box = new StackPane(shape);
    box.getStyleClass().add("icon-box");
    return box;
  }
}
