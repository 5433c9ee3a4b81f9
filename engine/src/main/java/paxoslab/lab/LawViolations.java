package paxoslab.lab;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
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
  Supplier<Finding> prepare(
      Law law, Moment violating, ViolationMessage message, List<Moment> others) {
    TraceEvent violatingEvent = violating.event();
    List<Integer> evidence =
        Stream.concat(others.stream(), Stream.of(violating))
            .map(moment -> moment.event().id())
            .sorted()
            .distinct()
            .toList();
    List<Finding.Step> steps =
        Stream.concat(others.stream(), Stream.of(violating))
            .flatMap(moment -> moment.asStep().stream())
            .toList();
    Finding described = describe(law, violating, message, steps);
    // Use the line of the step that is marked as the cause, even if null: another would mislead.
    Location line = sourceLine(blamedEvent(described).orElse(violatingEvent));
    return () -> {
      Finding withHighlightedEvidence = described.shownBy(evidence, line).marking(evidence);
      return withFacts(withHighlightedEvidence, law, violating, others);
    };
  }

  /** Creates a violation with only its event, node, rule, text, headline and steps. */
  private Finding describe(
      Law law, Moment violating, ViolationMessage message, List<Finding.Step> steps) {
    TraceEvent event = violating.event();
    ViolationMessage named = message.filled(violating::insertNames);
    String text = named.text();
    Finding withoutSteps =
        Finding.of(law.rule(), text)
            .at(event.id(), event.peer())
            .headed(named.fullHeadline(), named.briefHeadline())
            .by(law.ruleWithQuestion(violating.question));
    boolean onlyOthersHaveSteps = violating.asStep().isEmpty() && !steps.isEmpty();
    // Both calls set the steps, but withSteps also adds the text as the violating event's step.
    return onlyOthersHaveSteps
        ? withoutSteps.withSteps(steps.toArray(Finding.Step[]::new))
        : withoutSteps.saying(text, steps);
  }

  /**
   * The event that the invariant marked with {@link Moment#cause}. For the arrival of a reply, it
   * is the sending of the request.
   */
  private Optional<TraceEvent> blamedEvent(Finding violation) {
    return violation
        .blamed()
        .flatMap(step -> index.event(step.event()))
        .map(event -> event instanceof DeliverReply ? request(event) : event);
  }

  private Finding withFacts(Finding finding, Law law, Moment violating, List<Moment> others) {
    List<Moment> proof = Stream.concat(Stream.of(violating), others.stream()).toList();
    List<Finding.Step> captions =
        proof.stream()
            .flatMap(moment -> moment.asCaption().stream())
            .sorted(Comparator.comparingInt(Finding.Step::event))
            .toList();
    return finding.with(finding.summary().withCaptions(captions)).with(facts(law, proof));
  }

  /**
   * Merges the facts that the invariant and its moments declare. The first moment that names a bug
   * or a log index determines it.
   */
  private Facts facts(Law law, List<Moment> proof) {
    Set<String> commands = new LinkedHashSet<>();
    Set<String> fields = new LinkedHashSet<>(law.shownFields);
    String bug = null;
    int logIndex = 0; // Log indexes begin at 1, so this means none.
    for (Moment moment : proof) {
      commands.addAll(moment.commands);
      fields.addAll(moment.shownFields);
      bug = bug != null ? bug : moment.bug;
      logIndex = logIndex > 0 ? logIndex : moment.logIndex;
    }

    commands.removeIf(text -> Objects.toString(text, "").isEmpty()); // A solution may send null.
    return new Facts(
        bug != null ? bug : law.rule().id(),
        nodes(proof),
        List.copyOf(commands),
        /* expected= */ List.of(),
        List.copyOf(fields),
        logIndex,
        /* waited= */ 0,
        law.countsVotes,
        law.aboutDuplicates);
  }

  /** The nodes that the steps refer to or, in a proof without steps, both ends of each message. */
  private List<Integer> nodes(List<Moment> proof) {
    boolean hasSteps = proof.stream().anyMatch(moment -> moment.asStep().isPresent());
    Moment violating = proof.getFirst();
    Set<String> names = new HashSet<>(Set.of(violating.node()));
    for (Moment moment : proof) {
      names.addAll(moment.involvedNodes);
      if (!hasSteps) {
        names.addAll(List.of(moment.node(), moment.other()));
      }
    }
    return IntStream.range(0, header.nodes().size())
        .filter(node -> {
          String name = header.nodes().get(node).name();
          return names.contains(name) || proof.stream().anyMatch(moment -> moment.refersTo(name));
        })
        .boxed()
        .toList();
  }

  /**
   * The student's source line for an event. For a request's arrival, that is the line that sent the
   * reply. If there is none, it is the line of the node's last reply to a request of that type.
   */
  private @Nullable Location sourceLine(TraceEvent event) {
    Location ownLine = index.replyToDelivery(event.id()).map(Reply::at).orElse(event.at());
    if (ownLine != null || !(event instanceof Deliver)) {
      return ownLine;
    }
    String kind = Messages.name(request(event).msg());
    return index
        .eventsBefore(event.id(), Reply.class)
        .filter(reply -> reply.peer() == event.peer())
        .filter(reply -> Messages.name(request(reply).msg()).equals(kind))
        .reduce((_, later) -> later)
        .map(Reply::at)
        .orElse(null);
  }

  private Send request(TraceEvent event) {
    return index.request(event).orElseThrow();
  }
}
