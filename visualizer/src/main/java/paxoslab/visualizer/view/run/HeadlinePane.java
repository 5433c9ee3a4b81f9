package paxoslab.visualizer.view.run;

import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** The text above every diagram: one sentence, an optional detail line, and boxes. */
public final class HeadlinePane extends VBox {
  /** The smallest font size for a class, on a 1920 by 1080 screen. Other sizes are multiples. */
  private static final double LETTERS = 28;

  /** A longer sentence gets a smaller font in class. */
  private static final int LONG = 150;

  /** At a desk, a longer sentence would take a second line. */
  private static final int WIDE = 85;

  private final Text words = Styles.styled(new Text(), "words", "sentence");
  private final Text condition = Styles.styled(new Text(), "words", "condition");
  private final TextFlow sentence = new TextFlow(condition, words);
  private final Node sign = Icon.WRONG.node();
  private final Label detail = Styles.text("", "rule", "second");
  public final Boxes boxes = new Boxes();
  private final VBox sentenceRow;

  /** The steps and the screen's size for which the sentence's height is reserved. */
  private List<Object> reserved = List.of();

  public HeadlinePane() {
    sentence.setMinHeight(USE_PREF_SIZE);
    sentenceRow = new VBox(Styles.styled(new HBox(sign, Styles.growing(sentence)), "broken"));
    // Keep the boxes next to the diagram, so that a shorter headline doesn't move them.
    getChildren().addAll(sentenceRow, detail, Styles.growing(boxes));
    setMinHeight(USE_PREF_SIZE);
    forClass(0);
    say(Slide.of(""), "");
  }

  /**
   * Scales the font for a class by the screen's fraction of 1920 by 1080; 0 selects the desk style.
   */
  public void forClass(double share) {
    Styles.toggle(this, "slide", share > 0);
    Styles.toggle(this, "proof", share == 0);
    setStyle(
        share > 0 ? String.format(Locale.ROOT, "-fx-font-size: %.1fpx;", LETTERS * share) : "");
    sign.setScaleX(Math.max(1, 2.2 * share));
    sign.setScaleY(sign.getScaleX());
  }

  /**
   * Puts the detail line first, because it leads up to the question. A turning point is
   * highlighted.
   */
  public void leadWithDetail(boolean turns, boolean chooses) {
    detail.toBack();
    Styles.toggle(this, chooses ? "good" : "turn", turns);
  }

  /**
   * Colours only the part of the sentence after the prefix {@code first}, green for a good outcome.
   */
  public void stress(String first, boolean good) {
    condition.setText(words.getText().substring(0, first.length()));
    words.setText(words.getText().substring(first.length()));
    Styles.toggle(sentence, "well", good);
    sentenceRow.toBack();
  }

  /** Shows a slide's sentence, in red for a violation, and a detail line. */
  public void say(Slide slide, String more) {
    showSpans(slide.spans());
    int letters = slide.sentence().length();
    String length = "short";
    if (letters > LONG) {
      length = "long";
    } else if (letters > WIDE) {
      length = "wide";
    }
    sentence
        .getStyleClass()
        .setAll("headline", slide.violation() == null ? "calm" : "wrong", length);
    Styles.shown(sign, slide.violation() != null);
    condition.setText("");
    getStyleClass().removeAll("hides", "good", "turn");
    sentenceRow.toBack();
    detail.setText(more);
    Styles.shown(detail, !more.isEmpty());
  }

  /**
   * Gives all sentences of a replay the same height, so that nothing below moves. Call {@link #say}
   * next.
   */
  public void reserveSentence(Steps steps, Region screen) {
    List<Object> inputs = List.of(steps, screen.getWidth(), screen.getHeight());
    if (inputs.equals(reserved) || getScene() == null || screen.getWidth() == 0) {
      return;
    }
    reserved = inputs;
    double most = 0;
    for (Slide slide : steps.isLecture() ? List.<Slide>of() : steps.tallestTexts()) {
      say(slide, "");
      applyCss();
      most =
          Math.max(
              most,
              sentenceRow.prefHeight(screen.getWidth() - snappedLeftInset() - snappedRightInset()));
    }
    sentenceRow.setMinHeight(steps.isLecture() ? USE_COMPUTED_SIZE : most);
  }

  private void showSpans(List<Slide.Span> spans) {
    sentence.getChildren().setAll(condition, words);
    words.setText("");
    for (int i = 0; i < spans.size(); i++) {
      Text part = words;
      if (i > 0) {
        part = Styles.styled(new Text(), "words", "sentence");
        sentence.getChildren().add(part);
      }
      // A unit stays with its number.
      part.setText(spans.get(i).text().replaceAll("(?<=\\d) (?=m?s\\b)", "\u00a0"));
      part.setUnderline(spans.get(i).isTerm());
    }
  }
}
