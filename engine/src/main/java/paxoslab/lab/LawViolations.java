package paxoslab.lab;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Facts;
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

/**
 * Builds the violation ({@link Finding}) of an invariant from its <i>proof</i>, which consists of
 * the violating {@link Moment} and the other moments that serve as evidence. The violation gets a
 * text, numbered steps, the student's source line, and the {@link Facts} that tell a diagram what
 * to show.
 */
record LawViolations(Header header, RunIndex index) {
  /**
   * Captures the evidence now. The returned supplier adds the facts, which is costly and is needed
   * only if the violation is reported.
   */
  Supplier<Finding> prepare(Law law, Moment violating, String sentence, List<Moment> others) {
    TraceEvent violatingEvent = violating.event();
    List<Integer> evidence =
        Stream.concat(others.stream(), Stream.of(violating))
            .map(moment -> moment.event().id())
            .sorted()
            .distinct()
            .toList();
    String text = sentence.replace("{p}", header.nodes().get(violatingEvent.peer()).name());
    List<Finding.Step> steps =
        Stream.concat(others.stream(), Stream.of(violating))
            .flatMap(moment -> moment.asStep().stream())
            .toList();
    Finding plain =
        Finding.of(law.rule(), text)
            .at(violatingEvent.id(), violatingEvent.peer())
            .by(law.ruleWithQuestion(violating.question));
    // If only other moments have steps, withSteps makes the sentence the violating event's step.
    Finding described =
        violating.asStep().isPresent() || steps.isEmpty()
            ? plain.saying(text, steps)
            : plain.withSteps(steps.toArray(Finding.Step[]::new));
    // Use the line of the step that is marked as the cause, even if null: another would mislead.
    TraceEvent cause =
        described
            .blamed()
            .flatMap(step -> index.event(step.event()))
            .map(event -> event instanceof DeliverReply ? request(event) : event)
            .orElse(violatingEvent);
    String line = line(cause);
    return () ->
        withFacts(described.shownBy(evidence, line).marking(evidence), law, violating, others);
  }

  private Finding withFacts(Finding finding, Law law, Moment violating, List<Moment> others) {
    List<Moment> proof = Stream.concat(Stream.of(violating), others.stream()).toList();
    Finding adapted =
        law.declaresFacts
            ? TextOnlyFindings.inferSummary(finding, header, index)
            : TextOnlyFindings.inferFactsAndSummary(finding, header, index);
    return adapted.with(facts(law, proof, adapted.facts()));
  }

  /** The facts that a law and the moments of its proof declare, added to any guessed ones. */
  private Facts facts(Law law, List<Moment> proof, Facts guessed) {
    Set<String> commands = new LinkedHashSet<>();
    Set<String> fields = new LinkedHashSet<>(guessed.fields());
    fields.addAll(law.shownFields);
    String bug = null;
    int entry = 0;
    for (Moment moment : proof) {
      commands.addAll(moment.commands);
      fields.addAll(moment.shownFields);
      bug = bug != null ? bug : moment.bug;
      entry = entry > 0 ? entry : moment.logIndex;
    }
    commands.addAll(guessed.values());
    commands.removeIf(text -> Objects.toString(text, "").isEmpty()); // A solution may send null.
    return new Facts(
        bug != null ? bug : law.rule().id(),
        law.declaresFacts ? nodes(proof) : guessed.nodes(),
        List.copyOf(commands),
        guessed.expected(),
        List.copyOf(fields),
        entry > 0 ? entry : guessed.logIndex(),
        guessed.waited(),
        law.countsVotes || guessed.countsVotes(),
        law.aboutDuplicates || guessed.duplicate());
  }

  /** The nodes that the steps refer to or, in a proof without steps, both ends of each message. */
  private List<Integer> nodes(List<Moment> proof) {
    boolean hasSteps = proof.stream().anyMatch(moment -> moment.asStep().isPresent());
    Set<String> names = new HashSet<>(Set.of(proof.get(0).node()));
    for (Moment moment : proof) {
      names.addAll(moment.involvedNodes);
      if (!hasSteps) {
        names.addAll(List.of(moment.node(), moment.other()));
      }
    }
    return IntStream.range(0, header.nodes().size())
        .filter(
            node -> {
              String name = header.nodes().get(node).name();
              return names.contains(name)
                  || proof.stream().anyMatch(moment -> moment.refersTo(name));
            })
        .boxed()
        .toList();
  }

  /** An event's source line. An unanswered request gets the line of the last reply to its type. */
  private @Nullable String line(TraceEvent event) {
    String ownLine = index.replyToDelivery(event.id()).map(Reply::at).orElse(event.at());
    if (ownLine != null || !(event instanceof Deliver)) {
      return ownLine;
    }
    String kind = Messages.name(request(event).msg());
    return index
        .eventsBefore(event.id(), Reply.class)
        .filter(reply -> reply.peer() == event.peer())
        .filter(reply -> Messages.name(request(reply).msg()).equals(kind))
        .reduce((earlier, later) -> later)
        .map(Reply::at)
        .orElse(null);
  }

  private Send request(TraceEvent event) {
    return index.request(event).orElseThrow();
  }
}
