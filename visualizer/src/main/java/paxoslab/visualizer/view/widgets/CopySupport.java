package paxoslab.visualizer.view.widgets;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.MouseEvent;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/** Copies any text on the screen: by a right click, or by Ctrl+C. */
public final class CopySupport {
  private CopySupport() {}

  /** Gives every text in a window a context menu. Text fields have their own. */
  public static void installContextMenu(Parent root) {
    ContextMenu menu = new ContextMenu();
    root.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> menu.hide());
    root.setOnContextMenuRequested(e -> {
      Node clicked = (Node) e.getTarget();
      menu.getItems().setAll(menuItems(clicked, root));
      menu.show(root, e.getScreenX(), e.getScreenY());
    });
  }

  private static List<MenuItem> menuItems(Node clicked, Parent root) {
    List<MenuItem> items = new ArrayList<>();
    ListView<?> list = enclosing(clicked, ListView.class).orElse(null);
    if (list != null) {
      items.add(copyRowsItem("Copy", List.copyOf(list.getSelectionModel().getSelectedItems())));
      items.add(copyRowsItem("Copy all rows", list.getItems()));
    } else {
      Optional<Node> text =
          enclosing(clicked, TextFlow.class)
              .<Node>map(flow -> flow)
              .or(() -> enclosing(clicked, Label.class));
      text.ifPresent(node -> items.add(Styles.menuItem("Copy", () -> copy(visibleTexts(node)))));
      items.add(Styles.menuItem("Copy all text", () -> copy(visibleTexts(root))));
    }
    return items;
  }

  private static MenuItem copyRowsItem(String name, List<?> rows) {
    MenuItem item = Styles.menuItem(name, () -> copy(rows.stream().map(String::valueOf)));
    item.setDisable(rows.isEmpty());
    return item;
  }

  /** Copies the selected rows of the focused list, or else a screen's text. */
  public static void copySelectionOr(Node screen) {
    if (screen.getScene().getFocusOwner() instanceof ListView<?> list
        && !list.getSelectionModel().isEmpty()) {
      copy(list.getSelectionModel().getSelectedItems().stream().map(String::valueOf));
    } else {
      copy(visibleTexts(screen));
    }
  }

  private static <T> Optional<T> enclosing(Node node, Class<T> kind) {
    return Stream.iterate(node, Objects::nonNull, Node::getParent)
        .filter(kind::isInstance)
        .map(kind::cast)
        .findFirst();
  }

  /** The visible texts in a node, except in buttons and lists. */
  private static Stream<String> visibleTexts(Node node) {
    if (!node.isVisible() || node instanceof ButtonBase || node instanceof ListView) {
      return Stream.empty();
    } else if (node instanceof Label label) {
      String tag = label.getGraphic() instanceof Label first ? first.getText() + " " : "";
      return Stream.of(tag + label.getText());
    } else if (node instanceof Text text) {
      return Stream.of(text.getText());
    } else if (node instanceof Parent parent) {
      Stream<String> parts =
          parent.getChildrenUnmodifiable().stream().flatMap(CopySupport::visibleTexts);
      return node instanceof TextFlow
          ? Stream.of(parts.collect(Collectors.joining()))
          : parts.filter(part -> !part.isBlank());
    }
    return Stream.empty();
  }

  private static void copy(Stream<String> lines) {
    String text = lines.collect(Collectors.joining("\n")).replace('\u00a0', ' ');
    Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
  }
}
