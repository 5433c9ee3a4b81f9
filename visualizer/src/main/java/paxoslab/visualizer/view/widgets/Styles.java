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
import org.apache.commons.lang3.StringUtils;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.canvas.Typeface;

/**
 * Static helpers for building the visualizer's JavaFX controls: the style sheet and its colours,
 * factories for labels, buttons and menu items, and shorthands for layout. A parameter named {@code
 * styles} lists style classes of {@code lab.css}.
 */
public final class Styles {
  /** The URL of the style sheet. */
  public static final String SHEET =
      Objects.requireNonNull(Styles.class.getResource("/paxoslab/visualizer/view/lab.css"))
          .toExternalForm();

  private static final double ARBITRARY_FONT_SIZE = 14;

  /**
   * Matches a word that shouldn't start a line: a number, a node such as p2, a short quoted value,
   * or a unit of time.
   */
  private static final Pattern NO_BREAK_BEFORE = Pattern.compile("[ps]?\\d|\"\\w{1,6}\"|m?s\\b");

  /**
   * The maximum length of words joined by non-breaking spaces. A longer group wouldn't fit a narrow
   * box, and would break inside a word.
   */
  private static final int MAX_JOINED_CHARS = 12;

  // Registers the bundled fonts, so that drawings and style sheets can find them by name.
  static {
    for (Typeface face : Typeface.values()) {
      try (InputStream in = face.open()) {
        Font.loadFont(in, ARBITRARY_FONT_SIZE);
      } catch (IOException e) {
        throw new IllegalStateException("the lab's face " + face.family() + " can't be read", e);
      }
    }
  }

  private Styles() {}

  static Font font(Mark.Font font) {
    return Font.font(Typeface.of(font).family(), font.size());
  }

  /** Returns inline CSS that defines the style sheet's named colours for a theme. */
  public static String themeColours(Theme theme) {
    return cssColour("-ground", theme.ground())
        + cssColour("-side", theme.panel())
        + cssColour("-line", theme.border())
        + cssColour("-now", theme.now())
        + cssColour("-ink", theme.text())
        + cssColour("-second", theme.second())
        + cssColour("-third", theme.muted())
        + cssColour("-broken", theme.violation())
        + cssColour("-kept", theme.decided())
        + cssColour("-promised", theme.prepare())
        + cssColour("-accepted", theme.accept())
        + cssColour("-warns", theme.words(theme.accept()))
        + cssColour("-values", theme.words(theme.prepare()))
        + cssColour("-failing", theme.faint(theme.violation(), 0.2))
        + cssColour("-good", theme.words(theme.decided()));
  }

  private static String cssColour(String name, int argb) {
    return "%s: #%06x; ".formatted(name, argb & 0xffffff);
  }

  /** Returns inline CSS that sets the font size, in pixels. */
  public static String fontSize(double size) {
    return String.format(Locale.ROOT, "-fx-font-size: %.1fpx;", size);
  }

  /** Adds style classes to a node. */
  public static <T extends Node> T styled(T node, String... styles) {
    node.getStyleClass().addAll(styles);
    return node;
  }

  /** Adds or removes a style class. */
  public static void setStyleClass(Node node, String style, boolean on) {
    // Avoid needless changes, because each makes JavaFX restyle the node and all its children.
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
  public static Label wrappingLabel(String text, String... styles) {
    Label label = label(text, styles);
    label.setWrapText(true);
    label.setMinHeight(Region.USE_PREF_SIZE);
    return label;
  }

  /**
   * Creates a button with an icon.
   *
   * @param text empty for the icon alone
   * @param description the tooltip and accessible name, including the shortcut key
   */
  public static Button button(
      Icon icon, String text, String description, Runnable action, String... styles) {
    Button button = textButton(text, description, action, styles);
    button.setGraphic(icon.node());
    return button;
  }

  /** Like {@link #button}, but without an icon. */
  public static Button textButton(
      String text, String description, Runnable action, String... styles) {
    Button button = styled(new Button(text), styles);
    button.setAccessibleText(description);
    setTooltip(button, description);
    button.setOnAction(_ -> action.run());
    button.setMinWidth(Button.USE_PREF_SIZE);
    return button;
  }

  /**
   * Gives a control a tooltip. It is created only when the mouse first enters, because tooltips are
   * slow to build.
   */
  public static void setTooltip(Control control, String text) {
    control.setOnMouseEntered(_ -> {
      if (control.getTooltip() == null) {
        control.setTooltip(new Tooltip(text));
      }
    });
  }

  /**
   * Makes a node act as a button. This is for boxes with wrapping text, which wouldn't adapt to the
   * available width inside a real button.
   */
  public static <T extends Node> T clickable(
      T box, String description, Runnable action, String... styles) {
    box.setAccessibleRole(AccessibleRole.BUTTON);
    box.setAccessibleText(description);
    box.setFocusTraversable(true);
    box.setOnMouseClicked(e -> {
      if (e.getButton() != MouseButton.SECONDARY) {
        action.run();
      }
    });
    KeyPresses.bind(box, KeyCode.ENTER, action);
    return styled(box, styles);
  }

  /** A menu item with a capitalized text. */
  public static MenuItem menuItem(String text, Runnable action) {
    return verbatimMenuItem(StringUtils.capitalize(text), action);
  }

  public static MenuItem verbatimMenuItem(String text, Runnable action) {
    MenuItem item = new MenuItem(text);
    item.setMnemonicParsing(false);
    item.setOnAction(_ -> action.run());
    return item;
  }

  /** A number in a circle, like those that mark the events of a violation in the diagram. */
  public static StackPane disc(String number) {
    return styled(new StackPane(new Label(number)), "disc");
  }

  /** A line of a numbered list. */
  public static HBox numberedLine(String number, String caption) {
    // Use a Text, because rounding errors can make a Label cut off its last line.
    Text text = new Text(withNonBreakingSpaces(caption));
    return styled(new HBox(disc(number), new TextFlow(styled(text, "words"))), "step");
  }

  /** Joins each number, value or unit to the preceding word with a non-breaking space. */
  public static String withNonBreakingSpaces(String text) {
    StringBuilder result = new StringBuilder();
    int joinedLength = 0;
    for (String word : text.split(" ", -1)) {
      boolean joinsPrevious =
          joinedLength + word.length() < MAX_JOINED_CHARS
              && NO_BREAK_BEFORE.matcher(word).lookingAt();
      result.append(joinsPrevious ? '\u00a0' : ' ').append(word);
      joinedLength = word.length() + (joinsPrevious ? joinedLength + 1 : 0);
    }
    return result.substring(1); // Drop the space before the first word.
  }

  /** An empty, growing region, which pushes the nodes after it to the end of their row. */
  public static Region spacer() {
    return growing(new Region());
  }

  /** Shows a node, or hides it and frees its space. */
  public static void setShown(Node node, boolean shown) {
    node.setVisible(shown);
    node.setManaged(shown);
  }
}
