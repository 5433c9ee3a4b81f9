package paxoslab.visualizer.branch;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.LabRequest;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/** Names messages in the sentences of a what-if. */
final class MessagePhrases {
  private MessagePhrases() {}

  /** Names a message as the object of a sentence, such as {@code accept 4 "a"}. */
  static String name(Arrow arrow, Timeline run) {
    int sendIndex = arrow.start();
    Record message = Objects.requireNonNull(run.carries(sendIndex));
    MessageLabel label = MessageLabel.of(message, run);
    if (ServerTable.of(run).isAck(sendIndex)
        && run.matter().requestMessage(sendIndex) instanceof Record request) {
      return "the ack of " + MessageLabel.of(request, run).brief();
    }
    String text = label.kind() == MessageLabel.Kind.RETRY ? label.name() : label.text();
    String quoted = text.contains("\"") ? text : '"' + text + '"';
    return switch (label.kind()) {
      case PREPARE, PROMISE, ACCEPT, DONE, OPERATION -> text;
      case DECISION -> "the decision " + label.value();
      case HEARTBEAT -> "the heartbeat";
      case ACCEPTED, ACK, REJECTION, RETRY, VALUE, REPLY -> "the reply " + quoted;
      // A lab's label may have punctuation that would end the sentence: "vote in term 1?".
      case REQUEST ->
          wrappedOperation(arrow, message, run).orElse(text.matches("[^(]*[?:].*") ? quoted : text);
    };
  }

  /**
   * The operation in a client's request, if the request's type doesn't name it because one record
   * type carries all operations.
   */
  private static Optional<String> wrappedOperation(Arrow arrow, Record message, Timeline run) {
    if (!run.isClient(arrow.from())
        || !(message instanceof LabRequest request)
        || RecordLabels.label(request.body()).isPresent()) {
      return Optional.empty();
    }
    String type = Value.shortType(request.body().type()).toLowerCase(Locale.ROOT);
    return Operations.of(run)
        .at(arrow.start())
        .filter(operation -> !type.contains(operation.op().toLowerCase(Locale.ROOT)))
        .map(operation -> operation.text(Wording.LABEL_VALUE));
  }

  /** Names a message with its sender and receiver, such as {@code accept 4 "a" from p1 to p0}. */
  static String describe(Arrow arrow, Timeline run) {
    return withRoute(name(arrow, run), arrow, run);
  }

  /**
   * Like {@link #describe}, but spells out the value that a promise reports, as a lecturer would.
   */
  static String describeAloud(Arrow arrow, Timeline run) {
    MessageLabel label = MessageLabel.of(arrow, run);
    return run.bringsValue(arrow.start())
        ? withRoute(label.name() + " (which reports " + label.value() + ")", arrow, run)
        : describe(arrow, run);
  }

  private static String withRoute(String name, Arrow arrow, Timeline run) {
    int instance = Acceptors.of(run).instance(arrow.start());
    boolean namesInstance =
        instance > 0 && Acceptors.of(run).manyInstances(EventSelection.of(run).forWholeRun());
    String fullName = namesInstance ? name + " of instance " + instance : name;
    return fullName + " from " + run.laneName(arrow.from()) + " to " + run.laneName(arrow.to());
  }
}
