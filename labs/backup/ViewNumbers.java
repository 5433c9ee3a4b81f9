package backup;

import backup.api.PingArgs;
import backup.api.View;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Attributes a stalled run to a new view whose number isn't higher, which servers rightly ignore.
 */
final class ViewNumbers {
  /** The view that was announced last, and the first announcement of it. */
  private Views.@Nullable Known latest;

  private @Nullable Runnable violation;

  private ViewNumbers() {}

  static Law law() {
    ViewNumbers all = new ViewNumbers();
    return Law.of(
            "view-number", "The first view has number 1, and each new view has the next number.")
        .from("handout, \"Views\"")
        .asks("Which number does {p} give a view when it changes the primary or the backup?")
        .answers(PingArgs.class, (now, ping, answer) -> all.announced(now, answer.view()))
        .stalls(end -> all.stalled());
  }

  private void announced(Moment now, View view) {
    Views.Known before = latest;
    if (now.isPlayed()
        || view.primary().isEmpty()
        || (before != null && (before.view().equals(view) || !now.follows(before.since())))) {
      return;
    }
    latest = new Views.Known(view, now);
    if (violation != null) {
      return;
    }
    Moment wrong =
        now.cause("{p} announces %s", words(view))
            .label("numbers it %d", view.number())
            .at("new View");
    if (before == null && view.number() <= 0) {
      String text = "{p} announced its first primary in a view with the number %d.";
      violation = () -> wrong.breaksByItself(text.formatted(view.number()));
    } else if (before != null && view.number() <= before.view().number()) {
      String text = "{p} announced a new view without a higher number: first %s, and then %s.";
      violation =
          () -> wrong.breaks(text.formatted(words(before.view()), words(view)), before.announced());
    }
  }

  private void stalled() {
    if (violation != null) {
      violation.run();
    }
  }

  static String words(View view) {
    String backup = view.backup().isEmpty() ? "no backup" : "backup " + view.backup();
    String primary = view.primary().isEmpty() ? "no primary" : "primary " + view.primary();
    return "view %d (%s, %s)".formatted(view.number(), primary, backup);
  }
}
