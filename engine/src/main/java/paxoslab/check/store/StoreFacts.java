package paxoslab.check.store;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.check.store.OperationProgress.Stage;
import paxoslab.history.ClientOperation;
import paxoslab.history.OperationText;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.SafetyRules;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;

/**
 * Adds to a violation in part B's store what the clients' history and the Paxos log prove. No
 * replay is needed for that, so these facts hold for any server on any Paxos.
 */
public record StoreFacts(Header header, StoreOperationIndex index) {
  /**
   * Adds the facts to a stall, or to a handler's failure. Other violations are returned unchanged.
   *
   * @param awaitedClient the client that the test waited for, or NONE
   */
  public static Finding addTo(
      Finding finding, Header header, List<TraceEvent> events, int awaitedClient) {
    boolean isStall = violates(finding, StoreRules.KV_PROGRESS, HostRules.RUN_LIMITS);
    // An earlier violation that explains a stall stays its first fact.
    if (!header.lab().isEmpty()
        || finding
            .causingRule()
            .filter(rule -> SafetyRules.BUILT_IN.contains(rule.id()))
            .isPresent()
        || !StoreChecks.hasClients(header)
        || !(isStall
            || violates(finding, HostRules.UNSENDABLE_VALUE, HostRules.EXCEPTION_ESCAPED))) {
      return finding;
    }
    StoreOperationIndex index = StoreOperationIndex.of(header, events);
    StoreFacts facts = new StoreFacts(header, index);
    List<ClientOperation> pending =
        index.operations().stream().filter(operation -> !operation.isComplete()).toList();
    if (!isStall) {
      List<ClientOperation> handled =
          pending.stream()
              .filter(operation ->
                  operation.arrivals().stream()
                      .anyMatch(arrival -> finding.evidence().contains(arrival.id())))
              .toList();
      return facts.blameReusedId(finding, handled).orElse(finding);
    }
    long now = events.getLast().t();
    return index
        .pendingOperationOf(awaitedClient)
        .or(() ->
            pending.stream()
                .filter(operation -> VirtualTime.isLongAgo(operation.call().t(), now))
                .findFirst())
        .map(operation -> facts.explainStall(finding, operation))
        .orElse(finding);
  }

  private static boolean violates(Finding finding, RuleEntry... rules) {
    return finding.violates(rules);
  }

  /**
   * Begins a stall with what became of the operation. A premature done or a reused opId comes even
   * before that.
   */
  private Finding explainStall(Finding stall, ClientOperation operation) {
    OperationProgress progress = index.progressOf(operation);
    String outcome = describeStage(progress) + describeAnswers(progress);
    String fact = describe(operation) + " " + outcome + describeLastStart(progress);
    Finding led = prepend(fact, stall.alsoShownBy(Stream.of(operation.call().id())));
    boolean endsAtServer =
        stall.hasCause(Cause.SERVER_REFUSES, Cause.SERVER_SILENT, Cause.PROPOSED_IN_MANY);
    if (stall.cause() != null && !endsAtServer) {
      return led.headed(stall.summary().headline(), stall.summary().brief());
    }
    return blameReusedId(led, List.of(operation))
        .or(() -> index.log.prematureDones().stream().findFirst().map(done -> blame(done, led)))
        .orElse(
            led.headed(
                fact,
                "%s's %s %s".formatted(name(operation.call()), operation.call().op(), outcome)));
  }

  private Finding blame(PaxosCallLog.PrematureDone done, Finding stall) {
    Done call = done.call();
    // After a skipped instance, the call of done is correct for the instance that it names.
    Location line = done.unknownSeq() == call.seq() ? call.at() : null;
    return prepend(describe(done), stall)
        .headed(describe(done))
        .at(call.id(), call.peer())
        .shownBy(stall.evidenceWith(Stream.of(call.id())), line)
        .because(Cause.SERVER_DONE_EARLY);
  }

  private static Finding prepend(String sentence, Finding finding) {
    return finding.saying(
        new Sentence(sentence).followedBy(finding.sentence().text()).withFullStop(),
        finding.steps());
  }

  private static String describeStage(OperationProgress progress) {
    return switch (progress.stage()) {
      case UNDELIVERED -> "reached no server";
      case UNKNOWN -> "reached a server";
      case UNPROPOSED -> "reached a server, but was never proposed";
      case UNCHOSEN -> "was never chosen";
      case UNLEARNED -> "is not known to be chosen";
      case CHOSEN ->
          progress.decisions().size() == 1
              ? "was chosen in instance " + progress.decisions().getFirst().seq()
              : "was chosen " + Phrases.count(progress.decisions().size(), "time");
    };
  }

  private static String describeAnswers(OperationProgress progress) {
    List<Reply> replies = progress.operation().replies();
    if (StoreOperations.completingReply(progress.operation()) != null) {
      return ", and its client got DONE";
    } else if (replies.stream().anyMatch(StoreOperations::isDoneReply)) {
      return StoreOperations.isDoneReply(replies.getLast())
          ? ", but each DONE was late or lost"
          : ", but got RETRY after a late or lost DONE";
    }
    return progress.stage() == Stage.CHOSEN || progress.stage() == Stage.UNKNOWN
        ? ", and never answered"
        : "";
  }

  private String describeLastStart(OperationProgress progress) {
    Start start = progress.lastStart();
    return start == null || progress.stage() == Stage.CHOSEN
        ? ""
        : "; %s last proposed it in instance %d".formatted(name(start), start.seq());
  }

  String describe(PaxosCallLog.PrematureDone done) {
    Done repeated = done.repeatedBefore();
    return "%s called %sdone(%d) without knowing the decision of instance %d"
        .formatted(
            name(done.call()),
            repeated == null ? "" : "done(%d) twice, and then ".formatted(repeated.seq()),
            done.call().seq(),
            done.unknownSeq());
  }

  /**
   * Adds the write in the log that best explains a get's value: a repeat that gives this value if
   * it is applied again, or else the last write.
   */
  Finding addDecisiveWrite(Finding finding, ClientOperation get, ChosenWrites log) {
    ChosenWrites.Write write =
        log.soleExplanations(StoreOperations.stringValue(get))
            .filter(ChosenWrites.Write::isRepeated)
            .findFirst()
            .or(() -> log.effectiveWrites().stream().reduce((_, later) -> later))
            .orElse(null);
    if (write == null) {
      return finding;
    }
    String operation = describe(write.operation());
    String asValue = " as " + Brief.withoutFieldNames(write.decision().value());
    String text =
        write.isRepeated()
            ? "%s was chosen in instance %d, and again in instance %d"
                .formatted(
                    operation, index.decisionsOf(write.operation()).getFirst().seq(), write.seq())
            : "The key's last write in the log is %s, chosen in instance %d%s"
                .formatted(operation, write.seq(), asValue);
    Finding extended =
        finding.followedBy(text).alsoShownBy(Stream.of(write.operation().call().id()));
    if (!write.isRepeated()) {
      return extended.withAside(asValue);
    }
    // The search for the line tries cited decisions first, and only a repeat is a suspect.
    Finding repeated = extended.alsoShownBy(Stream.of(write.decision().id()));
    return index
        .renumberedRequest(write.operation(), write.decision())
        .map(request -> blameNewId(repeated, request))
        .orElse(repeated);
  }

  private Finding blameNewId(Finding finding, Send retry) {
    return finding
        .followedBy(
            "%s had sent it again with another opId, %s"
                .formatted(name(retry), OperationMatcher.idFields(retry.msg()).getFirst()))
        .at(finding.at(), retry.from())
        .shownBy(finding.evidenceWith(Stream.of(retry.id())), retry.at())
        .because(Cause.RENUMBERED);
  }

  /**
   * Blames the client if one of these operations has the {@code clientId} and {@code opId} of
   * another, because a correct server takes the second for a retry of the first.
   */
  Optional<Finding> blameReusedId(Finding finding, List<ClientOperation> suspects) {
    return suspects.stream()
        .flatMap(suspect ->
            index.withSameOpId(suspect).stream()
                .filter(other -> !suspect.isCompleteBy(other.call().id()))
                // A server may ignore the opIds of gets.
                .filter(other -> !StoreOperations.isRead(suspect) || !StoreOperations.isRead(other))
                .max(Comparator.comparingInt(other -> other.call().id()))
                .map(other -> describeReusedId(finding, other, suspect))
                .stream())
        .findFirst();
  }

  private Finding describeReusedId(
      Finding finding, ClientOperation other, ClientOperation suspect) {
    Send request = suspect.sends().getFirst();
    String text =
        "%s and %s have the same %sopId, %s"
            .formatted(
                describe(other),
                describe(suspect),
                other.call().peer() == request.from() ? "" : "clientId and ",
                StoreOperationIndex.opId(suspect));
    // A wrong result is a fact too, and stays first.
    Finding extended =
        switch (finding.kind()) {
          case WRONG_ANSWER -> finding.followedBy(text);
          case PROGRESS -> prepend(text, finding);
          default ->
              finding.saying(text + ". " + finding.sentence().withFullStop(), finding.steps());
        };
    return extended
        .headed(text, "Two operations have the same opId")
        .at(finding.at(), request.from())
        .shownBy(
            finding.evidenceWith(Stream.of(request.id(), other.sends().getFirst().id())),
            request.at())
        .because(Cause.NUMBER_REUSED)
        .marking(List.of(request.id(), Math.max(request.id(), finding.at())));
  }

  private String describe(ClientOperation operation) {
    return name(operation.call())
        + "'s "
        + OperationText.brief(StoreOperations.historyEntry(header, operation, Integer.MAX_VALUE));
  }

  private String name(TraceEvent event) {
    return header.nodes().get(event.peer()).name();
  }
}
