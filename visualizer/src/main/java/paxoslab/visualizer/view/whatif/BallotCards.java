package paxoslab.visualizer.view.whatif;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveStep;
import paxoslab.visualizer.branch.BallotProgress;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.InFlightMessage;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.view.run.BoxPane;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Creates the cards below a manual run, in which the user delivers each Paxos message. A peer's
 * card shows the votes for its latest ballot, or else offers to propose a value. A click on a
 * ballot selects its next message, so alternating between two cards makes their proposers duel.
 *
 * @param askedMessage the message that the user is being asked about; null for none
 */
record BallotCards(
    WhatIfController controller, Branch branch, @Nullable InFlightMessage askedMessage) {
  /** More offers to propose wouldn't fit in a row. */
  private static final int MAX_PROPOSAL_OFFERS = 3;

  /** The cards, with shortcut digits from {@code firstKey} on. */
  List<Node> build(int firstKey) {
    List<Node> cards = new ArrayList<>();
    List<Integer> possibleProposers =
        WhatIfToolbar.livePeers(branch).limit(MAX_PROPOSAL_OFFERS).toList();
    for (int peer : branch.timeline().peerLanes()) {
      String key = "" + (firstKey + cards.size());
      BallotProgress ballot = BallotProgress.last(branch.timeline(), peer).orElse(null);
      if (ballot != null) {
        cards.add(card(ballot, key));
      } else if (userMayChoose() && possibleProposers.contains(peer)) {
        String value = WhatIfToolbar.nextValue(branch);
        String text = "Let %s propose \"%s\"".formatted(branch.timeline().laneName(peer), value);
        Runnable propose = () -> controller.advance(LiveStep.start(peer, 0, value));
        cards.add(BoxPane.withIcon(controller.prompt.optionBox(key, text, propose), Icon.ADD));
      }
    }
    // Put the offers, which are HBoxes, last, so that rival ballots are side by side.
    cards.sort(Comparator.comparing(HBox.class::isInstance));
    return cards;
  }

  /** False if no question is open, and the run has failed or is following a prepared schedule. */
  private boolean userMayChoose() {
    return askedMessage != null
        || (branch.trace().failure().isEmpty()
            && controller.session().nextPreparedStep().isEmpty());
  }

  private Node card(BallotProgress ballot, String key) {
    String status = "";
    if (ballot.isChosen()) {
      status = "chosen";
    } else if (ballot.isOutbid()) {
      status = "outbid";
    }
    HBox title =
        new HBox(
            Styles.wrappingLabel(ballot.description(), "name"),
            Styles.label(status, "fate", status));
    Node promised = votes(ballot, Phase.PREPARE, "promises heard");
    VBox card = new VBox(title, new FlowPane(promised, votes(ballot, Phase.ACCEPT, "accepted")));
    Predicate<InFlightMessage> isOfBallot = message -> ballot.includesSend(message.sendId());
    Stream<InFlightMessage> inFlight = controller.prompt.choices.waiting().stream();
    List<InFlightMessage> waiting =
        inFlight.filter(isOfBallot.and(message -> !message.isIrrelevantReply())).toList();
    InFlightMessage next =
        waiting.stream().max(Comparator.comparing(InFlightMessage::isUrgent)).orElse(null);
    if (askedMessage != null && isOfBallot.test(askedMessage)) {
      card.getStyleClass().add("here");
    } else if (next != null && userMayChoose() && !(ballot.isChosen() && askedMessage == null)) {
      Runnable selectMessage = () -> controller.prompt.askAbout(next);
      controller.prompt.actionsByKey.put(key, selectMessage);
      String text =
          "Let " + branch.timeline().laneName(ballot.proposer()) + " continue: key " + key;
      title.getChildren().addAll(Styles.spacer(), Styles.label(text, "key"));
      Styles.clickable(card, ballot.description(), selectMessage, "waits");
    }
    Styles.setStyleClass(card, "won", ballot.isChosen() && branch.trace().findings().isEmpty());
    return Styles.growing(Styles.styled(card, "ballot"));
  }

  /** A symbol for each peer, filled if its vote counts and struck out if it has rejected. */
  private HBox votes(BallotProgress ballot, Phase phase, String heading) {
    HBox row =
        Styles.styled(
            new HBox(Styles.label(heading)), phase == Phase.PREPARE ? "promises" : "accepted");
    Styles.setStyleClass(row, "many", branch.timeline().peerLanes().size() > 7);
    for (int peer : branch.timeline().peerLanes()) {
      String styleWithoutVote = ballot.isRejectedBy(peer, phase) ? "no" : "silent";
      String vote = ballot.voters(phase).contains(peer) ? "yes" : styleWithoutVote;
      row.getChildren().add(Styles.label(branch.timeline().laneName(peer), "vote", vote));
    }
    return row;
  }
}
