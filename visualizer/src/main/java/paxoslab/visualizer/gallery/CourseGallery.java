package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.UserError;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.util.files.WholeFile;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;

/**
 * A course's own gallery runs, in a folder beside the built-in ones. The visualizer shows both.
 *
 * @param warnings receives the problems of an added trace that is only partly readable
 */
record CourseGallery(Path root, Consumer<String> warnings) {
  /** Relative to the project root. */
  static final String FOLDER = Exhibit.FOLDER + "/yours";

  /**
   * Adds a run with its notes.
   *
   * @param caption a caption, shown at the violation or else at the end; may be empty
   * @param question a question for the class, asked there after the caption; may be empty
   * @return the new trace
   * @throws UserError if the run's notes have a question there, or another run has the title
   */
  Path add(Path trace, String title, String caption, String question, SandboxPolicy sandbox)
      throws IOException {
    TraceFile file = TraceFile.open(trace);
    file.problems().forEach(warnings);
    Trace recorded = file.trace();
    if (recorded.events().isEmpty()) {
      throw new UserError(trace + " holds no events; there is nothing to show");
    }
    Notes existingNotes = Notes.of(trace, file);
    existingNotes.warnings(recorded).forEach(warnings);
    Map<Integer, Note> byEvent = mergedNotes(existingNotes, recorded, caption, question);
    GalleryFolders folders = GalleryFolders.of(null, root);
    String name = folders.newName(title, root);
    Path added = folders.traceFile(name);
    Notes notes = Notes.of(added);
    for (Map.Entry<Integer, Note> entry : byEvent.entrySet()) {
      notes.put(entry.getKey(), entry.getValue());
    }
    for (Map.Entry<NotePlace, Note> entry : existingNotes.annotations().entrySet()) {
      notes.annotate(entry.getKey(), entry.getValue());
    }
    Exhibit exhibit = Exhibit.correct(name, title);
    // The image needs the lab's declarations about its servers.
    Labs.tryLoad(recorded.header(), root);
    GalleryFolders.write(added, ExhibitRecorder.anonymized(exhibit, recorded));
    new WhatIfRecorder(sandbox, warnings).record(added, trace);
    writePage();
    return added;
  }

  /** The run's notes, merged with the caption and the question from the command line. */
  private static Map<Integer, Note> mergedNotes(
      Notes existingNotes, Trace recorded, String caption, String question) {
    Map<Integer, Note> byEvent = existingNotes.all();
    int lastEventId = recorded.events().getLast().id();
    int eventId = recorded.failure().map(finding -> finding.at()).orElse(lastEventId);
    if (question.isEmpty() && !caption.isEmpty()) {
      byEvent.merge(eventId, new Note(caption), (existing, added) -> added.mergedWith(existing));
    } else if (!question.isEmpty()) {
      Note existing = byEvent.getOrDefault(eventId, new Note(""));
      if (!existing.ask().isEmpty() || !existing.choices().isEmpty()) {
        String clash = "--ask puts its question at event %d, where the run's notes have one;";
        throw new UserError(clash.formatted(eventId) + " leave out --ask, or change theirs");
      }
      byEvent.put(
          eventId, existing.withWording(existing.text(), (caption + " " + question).strip(), ""));
    }
    return byEvent;
  }

  /**
   * Writes the README of all runs, with titles from the traces and texts and questions from the
   * notes.
   */
  void writePage() throws IOException {
    GalleryFolders folders = GalleryFolders.of(null, root);
    StringBuilder page = new StringBuilder("# Runs of this course\n");
    for (Path file : folders.runFiles()) {
      String caption = "";
      String question = "";
      for (Note note : Notes.of(file).all().values()) {
        caption = caption.isEmpty() ? note.text() : caption;
        question = note.ask().isEmpty() ? question : note.ask();
      }
      String title = TraceFile.header(file).title();
      String name = GalleryFolders.baseName(file);
      page.append("\n## %d. %s\n\n".formatted(GalleryFolders.number(file), title));
      // The question comes first, because the image shows the answer.
      page.append(question.isEmpty() ? "" : "**Ask:** " + question + "\n\n");
      page.append("![%s](%s.png)\n\n".formatted(title, name));
      page.append(caption.isEmpty() ? "" : caption + "\n\n");
      page.append("```sh\n./lab view %s/%s.jsonl\n```\n".formatted(FOLDER, name));
    }
    WholeFile.write(folders.runs().resolve("README.md"), page.toString());
  }
}
