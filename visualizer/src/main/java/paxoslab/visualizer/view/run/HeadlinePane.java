package paxoslab.visualizer.view.run;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** The text above every diagram: one sentence, an optional detail line, and boxes. */
public final class HeadlinePane extends VBox {
  /**
   * The smallest font size of a slide, on a 1920 by 1080 screen. The style sheet derives the other
   * sizes from it.
   */
  static final double BASE_SLIDE_FONT_SIZE = 28;

  /** On a slide, a longer sentence gets a smaller font. */
  static final int LONG_SENTENCE_CHARS = 150;

  /** Outside a presentation, a longer sentence would take a second line in the usual font. */
  static final int WIDE_SENTENCE_CHARS = 85;

  private final Text firstSpan = Styles.styled(new Text(), "words", "sentence");
  private final Text uncolouredPrefix = Styles.styled(new Text(), "words", "condition");
  private final TextFlow sentence = new TextFlow(uncolouredPrefix, firstSpan);
  private final Node warningIcon = Icon.WRONG.node();
  private final Label detail = Styles.wrappingLabel("", "rule", "second");
  public final BoxPane boxes = new BoxPane();
  private final VBox sentenceRow;

  /** The steps and the screen's size for which the sentence's height is reserved. */
  private List<Object> reservedHeightInputs = List.of();

  /** Null if the style sheet sizes the sentence. */
  private @Nullable SentenceSizes sentenceSizes;

  public HeadlinePane() {
    sentence.setMinHeight(USE_PREF_SIZE);
    sentenceRow =
        new VBox(Styles.styled(new HBox(warningIcon, Styles.growing(sentence)), "broken"));
    // Keep the boxes next to the diagram, so that a shorter headline doesn't move them.
    getChildren().addAll(sentenceRow, detail, Styles.growing(boxes));
    setMinHeight(USE_PREF_SIZE);
    setSlideScale(0);
    showText(Slide.of(""), "");
  }

  /**
   * Styles the headline for a slide, given the screen's size as a fraction of 1920 by 1080. Zero
   * selects the normal style, for use outside a presentation.
   */
  public void setSlideScale(double screenScale) {
    Styles.setStyleClass(this, "slide", screenScale > 0);
    Styles.setStyleClass(this, "proof", screenScale == 0);
    setStyle(screenScale > 0 ? Styles.fontSize(BASE_SLIDE_FONT_SIZE * screenScale) : "");
    warningIcon.setScaleX(Math.max(1, 2.2 * screenScale));
    warningIcon.setScaleY(warningIcon.getScaleX());
  }

  /** Overrides the style sheet's font sizes for later sentences; null restores them. */
  public void setSentenceSizes(@Nullable SentenceSizes sizes) {
    sentenceSizes = sizes;
  }

  /** Moves the detail line above the sentence, until the next text is shown. */
  public void leadWithDetail() {
    detail.toBack();
  }

  /**
   * Moves the sentence to the top, and colours only its part after {@code prefix}. That part is
   * green if {@code good} is true.
   */
  public void emphasizeAfter(String prefix, boolean good) {
    uncolouredPrefix.setText(firstSpan.getText().substring(0, prefix.length()));
    firstSpan.setText(firstSpan.getText().substring(prefix.length()));
    Styles.setStyleClass(sentence, "well", good);
    sentenceRow.toBack();
  }

  /** Shows a slide's sentence, in red for a violation, and a detail line. */
  public void showText(Slide slide, String detailText) {
    showSpans(slide.spans());
    int chars = slide.sentence().length();
    String style = sentenceSizes == null ? "" : Styles.fontSize(sentenceSizes.forLength(chars));
    sentence.getChildren().forEach(span -> span.setStyle(style));
    String lengthStyle = "short";
    if (chars > LONG_SENTENCE_CHARS) {
      lengthStyle = "long";
    } else if (chars > WIDE_SENTENCE_CHARS) {
      lengthStyle = "wide";
    }
    sentence
        .getStyleClass()
        .setAll("headline", slide.violation() == null ? "calm" : "wrong", lengthStyle);
    Styles.setShown(warningIcon, slide.violation() != null);
    uncolouredPrefix.setText("");
    getStyleClass().removeAll("hides", "good", "turn");
    sentenceRow.toBack();
    detail.setText(detailText);
    Styles.setShown(detail, !detailText.isEmpty());
  }

  /**
   * Reserves the height of the tallest sentence of the steps, so that nothing below moves between
   * them. Lectures reserve nothing here. Measuring overwrites the text, so call {@link #showText}
   * next.
   */
  public void reserveSentenceHeight(Steps steps, Region screen) {
    List<Object> inputs = List.of(steps, screen.getWidth(), screen.getHeight());
    if (inputs.equals(reservedHeightInputs) || getScene() == null || screen.getWidth() == 0) {
      return;
    }
    reservedHeightInputs = inputs;
    double maxHeight = 0;
    for (Slide slide : steps.isLecture() ? List.<Slide>of() : steps.tallestTexts()) {
      showText(slide, "");
      applyCss();
      maxHeight =
          Math.max(
              maxHeight,
              sentenceRow.prefHeight(screen.getWidth() - snappedLeftInset() - snappedRightInset()));
    }
    sentenceRow.setMinHeight(steps.isLecture() ? USE_COMPUTED_SIZE : maxHeight);
  }

  private void showSpans(List<Slide.Span> spans) {
    sentence.getChildren().setAll(uncolouredPrefix, firstSpan);
    firstSpan.setText("");
    for (int i = 0; i < spans.size(); i++) {
      Text part = firstSpan;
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
