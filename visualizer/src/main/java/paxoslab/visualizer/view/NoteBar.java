package paxoslab.visualizer.view;

import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.view.widgets.KeyPresses;
import paxoslab.visualizer.view.widgets.Styles;

/** The editor for a lecturer's note on an event. It opens on request. */
final class NoteBar extends HBox {
  private final Runnable onClosed;
  private final Label eventLabel = new Label();
  private final TextField textField =
      createField("note", "what to say here, or nothing for a bookmark");
  private final TextField questionField =
      createField("ask", "a question, which hides what this slide shows");
  private final TextField answerField = createField("answer", "its answer");
  private NoteTarget target = new NoteTarget("", new Note(""), /* allowsQuestion= */ true, _ -> {});

  NoteBar(Runnable onClosed) {
    this.onClosed = onClosed;
    getStyleClass().addAll("bar", "note-bar");
    KeyPresses.bind(this, KeyCode.ESCAPE, this::close);
    eventLabel.setMinWidth(USE_PREF_SIZE);
    Button keep =
        Styles.textButton("Keep", "Keep the note (Enter)", () -> saveAndClose(editedNote()));
    Button remove =
        Styles.textButton(
            "Remove", "Remove the note and the bookmark", () -> saveAndClose(/* note= */ null));
    getChildren().addAll(eventLabel, textField, questionField, answerField, keep, remove);
    Styles.setShown(this, false);
  }

  private TextField createField(String id, String prompt) {
    TextField field = new TextField();
    field.setId(id);
    field.setPromptText(prompt);
    field.setAccessibleText("Note on the present event: " + prompt);
    KeyPresses.bind(field, KeyCode.ENTER, () -> saveAndClose(editedNote()));
    return Styles.growing(field);
  }

  void openEditor(NoteTarget newTarget) {
    target = newTarget;
    Note originalNote = target.note();
    eventLabel.setText(target.title());
    Styles.setShown(questionField, target.allowsQuestion());
    Styles.setShown(answerField, target.allowsQuestion());
    textField.setText(originalNote.text());
    questionField.setText(originalNote.ask());
    answerField.setText(originalNote.answer());
    Styles.setShown(this, true);
    // Defer, so that the key that opened the editor isn't typed into the field.
    Platform.runLater(textField::requestFocus);
  }

  /**
   * The note as edited. Its answer choices and the events that it points to can be edited only in
   * the file.
   */
  private Note editedNote() {
    return target
        .note()
        .withWording(
            textField.getText().strip(),
            questionField.getText().strip(),
            answerField.getText().strip());
  }

  private void close() {
    Styles.setShown(this, false);
    onClosed.run();
  }

  /** Saves a note and closes the editor. Null removes the note. */
  private void saveAndClose(@Nullable Note note) {
    target.save().accept(note);
    close();
  }
}
