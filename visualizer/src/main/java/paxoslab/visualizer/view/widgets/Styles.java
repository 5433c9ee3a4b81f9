package paxoslab.visualizer.view.widgets;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.text.Font;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.canvas.Typeface;

/** The style sheet, its colours from the diagram theme, and factories for small controls. */
public final class Styles {
  public static final String SHEET =
      Objects.requireNonNull(Styles.class.getResource("/paxoslab/visualizer/view/lab.css"))
          .toExternalForm();

  private static final double ANY_SIZE = 14;
  private static final Pattern STAYS = Pattern.compile("[ps]?\\d|\"\\w{1,6}\"|m?s\\b");

  /** Words that stay together must fit a narrow card, or the line would break inside one. */
  private static final int LONGEST_PIECE = 12;

  // Registers the bundled fonts, so that drawings and style sheets can find them by name.
  static {
    for (Typeface face : Typeface.values()) {
      try (InputStream in = face.open()) {
        Font.loadFont(in, ANY_SIZE);
      } catch (IOException e) {
        throw new IllegalStateException("the lab's face " + face.family() + " can't be read", e);
      }
    }
  }

  private Styles() {}

  static Font font(Mark.Font font) {
    return Font.font(Typeface.of(font).family(), font.size());
  }

  /** The colours by the names that the style sheet uses. */
  public static String of(Theme theme) {
    return colour("-ground", theme.ground())
        + colour("-side", theme.panel())
        + colour("-line", theme.border())
        + colour("-now", theme.now())
        + colour("-ink", theme.text())
        + colour("-second", theme.second())
        + colour("-third", theme.muted())
        + colour("-broken", theme.violation())
        + colour("-kept", theme.decided())
        + colour("-promised", theme.prepare())
        + colour("-accepted", theme.accept())
        + colour("-warns", theme.words(theme.accept()))
        + colour("-values", theme.words(theme.prepare()))
        + colour("-failing", theme.faint(theme.violation(), 0.2))
        + colour("-good", theme.words(theme.decided()));
  }

  private static String colour(String name, int argb) {
    return "%s: #%06x; ".formatted(name, argb & 0xffffff);
  }

  /** Adds style classes to a node. */
  public static <T extends Node> T styled(T node, String... styles) {
    node.getStyleClass().addAll(styles);
    return node;
  }

  /** Adds or removes a style class. */
  public static void toggle(Node node, String style, boolean on) {
    // Any change of the classes makes the toolkit style the node and all its children again.
    if (!on) {
      node.getStyleClass().remove(style);
    } else if (!node.getStyleClass().contains(style)) {
      node.getStyleClass().add(style);
    }
  }

  /** Lets a node take the room that is left in its row or column. */
  public static <T extends Node> T growing(T node) {
    HBox.setHgrow(node, Priority.ALWAYS);
    VBox.setVgrow(node, Priority.ALWAYS);
    return node;
  }

  public static Label label(String text, String... styles) {
    return styled(new Label(text), styles);
  }

  /** A label that wraps to as many lines as it needs. */
  public static Label text(String text, String... styles) {
    Label label = label(text, styles);
    label.setWrapText(true);
    label.setMinHeight(Region.USE_PREF_SIZE);
    return label;
  }

  /**
   * A button with a tooltip and an accessible name.
   *
   * @param text empty for the icon alone
   * @param name its description and shortcut key
   */
  public static Button button(
      @Nullable Icon icon, String text, String name, Runnable action, String... styles) {
    Button button = styled(new Button(text, icon == null ? null : icon.node()), styles);
    button.setAccessibleText(name);
    tooltip(button, name);
    button.setOnAction(e -> action.run());
    button.setMinWidth(Button.USE_PREF_SIZE);
    return button;
  }

  /** Gives a control a tooltip once the mouse enters it: each is a window, and slow to build. */
  public static void tooltip(Control control, String text) {
    control.setOnMouseEntered(
        e -> {
          if (control.getTooltip() == null) {
            control.setTooltip(new Tooltip(text));
          }
        });
  }

  /** Makes a box act as a button. A real button's text wouldn't know how wide it may be. */
  public static <T extends Node> T clickable(
      T box, String name, Runnable action, String... styles) {
    box.setAccessibleRole(AccessibleRole.BUTTON);
    box.setAccessibleText(name);
    box.setFocusTraversable(true);
    box.setOnMouseClicked(
        e -> {
          if (e.getButton() != MouseButton.SECONDARY) {
            action.run();
          }
        });
    KeyEvents.on(box, KeyCode.ENTER, action);
    return styled(box, styles);
  }

  /** A menu item with a capitalized text. */
  public static MenuItem item(String text, Runnable action) {
    return plainItem(capital(text), action);
  }

  public static MenuItem plainItem(String text, Runnable action) {
    MenuItem item = new MenuItem(text);
    item.setMnemonicParsing(false);
    item.setOnAction(e -> action.run());
    return item;
  }

  public static String capital(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }

  /** A numbered evidence disc, as in the diagrams. */
  public static StackPane disc(String sign) {
    return styled(new StackPane(new Label(sign)), "disc");
  }

  /** A line of a numbered list. */
  public static HBox step(String sign, String words) {
    // A label would cut its last line off by rounding.
    Text text = new Text(unbroken(words));
    return styled(new HBox(disc(sign), new TextFlow(styled(text, "words"))), "step");
  }

  /** Joins each number, value or unit to the preceding word with a non-breaking space. */
  public static String unbroken(String words) {
    StringBuilder glued = new StringBuilder();
    int piece = 0;
    for (String word : words.split(" ", -1)) {
      boolean stays = piece + word.length() < LONGEST_PIECE && STAYS.matcher(word).lookingAt();
      glued.append(stays ? '\u00a0' : ' ').append(word);
      piece = word.length() + (stays ? piece + 1 : 0);
    }
    return glued.substring(1);
  }

  /** Pushes what follows in a row to its end. */
  public static Region space() {
    return growing(new Region());
  }

  /** Shows a node, or hides it and frees its space. */
  public static void shown(Node node, boolean shown) {
    node.setVisible(shown);
    node.setManaged(shown);
  }
}
