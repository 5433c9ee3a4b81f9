package paxoslab.visualizer.view;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.playback.file.Note;

/**
 * What the note editor writes about.
 *
 * @param note the note so far; an empty one if there is none
 * @param allowsQuestion false if no picture comes before this one
 * @param save stores the edited note, or removes it if given null
 */
record NoteTarget(String title, Note note, boolean allowsQuestion, Consumer<@Nullable Note> save) {}
