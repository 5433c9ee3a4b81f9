package backup;

import static paxoslab.lab.ViolationMessage.headline;

import backup.api.PingArgs;
import backup.api.View;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;

/**
 * Explains a stalled run by a new view whose number isn't higher than its predecessor's, so that
 * servers rightly ignore it. Such a view is reported only if the run stalls.
 */
final class ViewNumberLaw {
  /** The view that was announced last, and the first announcement of it. */
  private KnownViews.@Nullable Known latest;

  /** Reports the first wrongly numbered view when it is run; null if there has been none. */
  private @Nullable Runnable violation;

  private ViewNumberLaw() {}

  static Law law() {
    ViewNumberLaw check = new ViewNumberLaw();
    return Law.of(
            "view-number", "The first view has number 1, and each new view has the next number.")
        .notAboutSafety()
        .from("handout, \"Views\"")
        .asks("Which number does {p} give a view when it changes the primary or the backup?")
        .answers(PingArgs.class, (now, _, reply) -> check.recordView(now, reply.view()))
        .stalls(_ -> check.explainStall());
  }

  private void recordView(Moment now, View view) {
    KnownViews.Known previous = latest;
    // Skip a scripted view service, a view without a primary, and a repeated or overtaken reply.
    if (now.isPlayed()
        || view.primary().isEmpty()
        || (previous != null && (previous.view().equals(view) || !now.follows(previous.since())))) {
      return;
    }
    latest = new KnownViews.Known(view, now);
    if (violation != null) {
      return;
    }
    Moment announcement =
        now.cause("{p} announces %s", describe(view))
            .label("numbers it %d", view.number())
            .at("new View");
    if (previous == null && view.number() <= 0) {
      String text = "{p} announced its first primary in a view with the number %d.";
      violation = () -> announcement.breaksByItself(text.formatted(view.number()));
    } else if (previous != null && view.number() <= previous.view().number()) {
      ViolationMessage message =
          headline("{p} announced a new view without a higher number")
              .detail("first %s, and then %s", describe(previous.view()), describe(view));
      violation = () -> announcement.breaks(message, previous.announcedStep());
    }
  }

  private void explainStall() {
    if (violation != null) {
      violation.run();
    }
  }

  static String describe(View view) {
    String backup = view.backup().isEmpty() ? "no backup" : "backup " + view.backup();
    String primary = view.primary().isEmpty() ? "no primary" : "primary " + view.primary();
    return "view %d (%s, %s)".formatted(view.number(), primary, backup);
  }
}
