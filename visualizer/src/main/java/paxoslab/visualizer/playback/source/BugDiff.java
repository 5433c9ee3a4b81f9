package paxoslab.visualizer.playback.source;

import java.util.ArrayList;
import java.util.List;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.source.Snippet.Kind;
import paxoslab.visualizer.playback.source.Snippet.Row;

/**
 * A seeded bug's description, and its change to the reference solution as a unified diff.
 *
 * @param pages the diff in parts that each fit a slide; empty if the code that ran is gone
 */
public record BugDiff(String description, List<Snippet> pages) {
  /** Includes the names of files, and the marks between hunks. */
  static final int MAX_PAGE_LINES = 18;

  private static final int MAX_CONTEXT_LINES = 3;
  private static final int MIN_CONTEXT_LINES = 2;

  /** Lays out the diff, with less context if that saves a page. */
  static BugDiff of(String description, List<LineDiff> files) {
    List<Snippet> usual = paginate(files, MAX_CONTEXT_LINES);
    List<Snippet> tight = paginate(files, MIN_CONTEXT_LINES);
    return new BugDiff(description, tight.size() < usual.size() ? tight : usual);
  }

  private static List<Snippet> paginate(List<LineDiff> files, int context) {
    List<List<Row>> pages = new ArrayList<>();
    int freeLines = 0;
    for (LineDiff diff : files) {
      boolean isFileNamed = false;
      for (List<Row> hunk : splitToFit(diff.hunks(context))) {
        // A hunk follows either its file's name or the mark of a gap.
        int lines = 1 + hunk.size();
        if (lines > freeLines) {
          pages.add(new ArrayList<>());
          freeLines = MAX_PAGE_LINES;
          isFileNamed = false;
        }
        freeLines -= lines;
        List<Row> page = pages.getLast();
        if (!isFileNamed) {
          page.add(new Row(Row.NO_NUMBER, 0, diff.file(), Kind.FILE_NAME, /* gap= */ false));
        }
        Row first = hunk.getFirst();
        page.add(
            new Row(
                first.number(),
                first.indent(),
                first.text(),
                first.kind(),
                /* gap= */ isFileNamed));
        page.addAll(hunk.subList(1, hunk.size()));
        isFileNamed = true;
      }
    }
    return pages.stream().map(Snippet::new).toList();
  }

  /** Splits a hunk that exceeds a page into equal parts, so that none has only context. */
  private static List<List<Row>> splitToFit(List<List<Row>> hunks) {
    List<List<Row>> parts = new ArrayList<>();
    for (List<Row> hunk : hunks) {
      int count = Math.ceilDiv(hunk.size(), MAX_PAGE_LINES - 1);
      for (int i = 0; i < count; i++) {
        parts.add(hunk.subList(i * hunk.size() / count, (i + 1) * hunk.size() / count));
      }
    }
    return parts;
  }

  /** A copy that only counts the removed lines and the context, which are the reference's code. */
  BugDiff withoutReference() {
    return new BugDiff(description, pages.stream().map(BugDiff::hideReference).toList());
  }

  private static Snippet hideReference(Snippet page) {
    List<Row> rows = page.rows();
    List<Row> kept = new ArrayList<>();
    int next = 0;
    while (next < rows.size()) {
      Row first = rows.get(next++);
      if (first.kind() == Kind.BUG || first.kind() == Kind.FILE_NAME) {
        kept.add(first);
        continue;
      }
      int count = 1;
      while (next < rows.size() && rows.get(next).kind() == first.kind() && !rows.get(next).gap()) {
        next++;
        count++;
      }
      String text = "(" + Phrases.count(count, "hidden line") + " of the reference)";
      kept.add(new Row(first.number(), first.indent(), text, first.kind(), first.gap()));
    }
    return new Snippet(kept);
  }
}
