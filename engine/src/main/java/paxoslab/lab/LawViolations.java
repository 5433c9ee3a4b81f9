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
            : plain.withSteps(steps.toArray(Finding.Step[]::new));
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
    List<Moment> proof = Stream.concat(Stream.of(violating), others.stream()).toList();
    Finding adapted =
        law.declaresFacts
            ? TextOnlyFindings.summarized(finding, header, index)
            : TextOnlyFindings.adapt(finding, header, index);
    return adapted.with(facts(law, proof, adapted.facts()));
  }

  /** The facts that a law and the moments of its proof declare, added to any guessed ones. */
  private Facts facts(Law law, List<Moment> proof, Facts guessed) {
    Set<String> commands = new LinkedHashSet<>();
    Set<String> fields = new LinkedHashSet<>(guessed.fields());
    fields.addAll(law.shown);
    String bug = null;
    int entry = 0;
    for (Moment moment : proof) {
      commands.addAll(moment.commands);
      fields.addAll(moment.shown);
      bug = bug != null ? bug : moment.bug;
      entry = entry > 0 ? entry : moment.entry;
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
      names.addAll(moment.named);
      if (!hasSteps) {
        names.addAll(List.of(moment.node(), moment.other()));
      }
    }
    return IntStream.range(0, header.nodes().size())
        .filter(
            node -> {
              String name = header.nodes().get(node).name();
              return names.contains(name) || proof.stream().anyMatch(it -> it.refersTo(name));
            })
        .boxed()
        .toList();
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
