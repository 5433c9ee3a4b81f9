package paxoslab.diagnose.resources;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.Diagnosis;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Sentence;
import paxoslab.trace.Summary;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/** Collects the sentences and steps that explain a leak or a budget. */
final class Account {
  private final List<String> sentences = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();

  /** Adds a sentence, with or without its full stop. */
  void say(String template, Object... values) {
    sentences.add(new Sentence(format(template, values)).withFullStop());
  }

  /** Adds a step. A report quotes its line, if it has one, with the label. */
  void show(TraceEvent event, String text, String label, @Nullable Location line) {
    steps.add(new Step(event.id(), text, label, false, Finding.Clue.NONE, line));
  }

  /**
   * Returns the violation in these sentences. The steps are its evidence, and it is at the last.
   */
  Finding applyTo(Finding violation, int node, @Nullable Location line) {
    List<Integer> events = steps.stream().map(Step::event).sorted().distinct().toList();
    return violation
        .saying(String.join(" ", sentences), steps)
        .with(Summary.NONE)
        .at(events.isEmpty() ? violation.at() : events.getLast(), node)
        .shownBy(events, line)
        .marking(events);
  }

  static String format(String template, Object... values) {
    return String.format(Locale.ROOT, template, values);
  }

  /** The name of a Paxos request's handler, or else that of the request's type. */
  static String typeOf(Send send) {
    String name = Messages.name(send.msg());
    if (Messages.isOfStore(send.msg())) {
      return name;
    }
    return send.msg() instanceof SeqArgs
        ? "updateDoneSeqs"
        : name.replace("Args", "").toLowerCase(Locale.ROOT);
  }

  /** Adds a diagnosis's events to a violation's, and takes its node, line and cause. */
  static Finding withCause(Finding violation, Diagnosis diagnosis) {
    List<Integer> proof = diagnosis.evidence();
    List<Step> allSteps =
        Stream.concat(violation.steps().stream(), diagnosis.steps().stream()).toList();
    return violation
        .saying(violation.text(), allSteps)
        .at(proof.isEmpty() ? violation.at() : proof.getLast(), diagnosis.peer())
        .shownBy(violation.evidenceWith(proof.stream()), diagnosis.where())
        .because(diagnosis.cause());
  }
}
