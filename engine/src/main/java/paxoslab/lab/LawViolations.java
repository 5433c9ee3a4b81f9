package paxoslab.lab;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TextOnlyFindings;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;

/** Builds the violation of an invariant from the moments that prove it. */
record LawViolations(Header header, RunIndex index) {
  /**
   * Captures the evidence now, but defers the costly adaptation until the violation is reported.
   */
  Supplier<Finding> of(Law law, Moment violating, String sentence, List<Moment> others) {
    TraceEvent shows = violating.event();
    List<Integer> evidence =
        Stream.concat(others.stream(), Stream.of(violating))
            .map(moment -> moment.event().id())
            .sorted()
            .distinct()
            .toList();
    String text = sentence.replace("{p}", header.nodes().get(shows.peer()).name());
    List<Finding.Step> steps =
        Stream.concat(others.stream(), Stream.of(violating))
            .flatMap(one -> one.asStep().stream())
            .toList();
    Finding plain =
        Finding.of(law.rule(), text)
            .at(shows.id(), shows.peer())
            .by(law.asking(violating.question));
    // A proof always includes the violating event. Without its own step, it gets the sentence.
    Finding described =
        violating.asStep().isPresent() || steps.isEmpty()
            ? plain.saying(text, steps)
            : plain.extended(text, steps.toArray(Finding.Step[]::new));
    // If the cause has no line, the symptom's would be shown as if it belonged to the cause.
    TraceEvent cause =
        described
            .blamed()
            .flatMap(step -> index.event(step.event()))
            .map(event -> event instanceof DeliverReply ? request(event) : event)
            .orElse(shows);
    String line = line(cause);
    return () ->
        adapted(described.shownBy(evidence, line).marking(evidence), law, violating, others);
  }

  private Finding adapted(Finding finding, Law law, Moment violating, List<Moment> others) {
    Finding parsed = TextOnlyFindings.adapt(finding, header, index);
    List<String> fields =
        Stream.of(parsed.facts().fields(), law.shown, violating.shown)
            .flatMap(List::stream)
            .distinct()
            .toList();
    Finding adapted = parsed.with(parsed.facts().withFields(fields));
    return Stream.concat(Stream.of(violating), others.stream())
        .flatMap(moment -> Stream.ofNullable(moment.bug))
        .findFirst()
        .map(bug -> adapted.with(adapted.facts().withKey(bug)))
        .orElse(adapted);
  }

  /** An event's source line. An unanswered request gets the line of the last reply to its type. */
  private @Nullable String line(TraceEvent shows) {
    String own = index.answer(shows.id()).map(Reply::at).orElse(shows.at());
    if (own != null || !(shows instanceof Deliver)) {
      return own;
    }
    String kind = Messages.name(request(shows).msg());
    return index
        .before(shows.id(), Reply.class)
        .filter(reply -> reply.peer() == shows.peer())
        .filter(reply -> Messages.name(request(reply).msg()).equals(kind))
        .reduce((earlier, later) -> later)
        .map(Reply::at)
        .orElse(null);
  }

  private Send request(TraceEvent event) {
    return index.request(event).orElseThrow();
  }
}
