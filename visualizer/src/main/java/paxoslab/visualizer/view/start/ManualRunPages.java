package paxoslab.visualizer.view.start;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import paxoslab.explore.LiveRun;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Builds the start screen's pages that begin a manual run, in which the user acts as the network
 * between new Paxos peers.
 */
final class ManualRunPages {
  private static final int DEFAULT_PEERS = 3;

  private ManualRunPages() {}

  /** The page on which the user chooses the number of peers and the code that they run. */
  static Node newRunPage(WhatIfController controller) {
    ChoiceBox<Integer> peers =
        CardGrid.choiceBox(
            "How many peers", IntStream.rangeClosed(1, LiveRun.MAX_PEERS).boxed().toList());
    peers.setValue(DEFAULT_PEERS);
    Map<String, String> solutions = WhatIfController.solutions();
    ChoiceBox<String> solution = CardGrid.choiceBox("Whose peers", solutions.keySet());
    solution.setId("live-solution");
    Runnable begin =
        () ->
            controller.startManualRun(
                solutions.getOrDefault(solution.getValue(), WhatIfController.DEFAULT_SOLUTION),
                peers.getValue());
    String tooltip = "Start with new peers, and deliver each message yourself";
    Button start = Styles.textButton("Start ▸", tooltip, begin, "primary");
    start.setId("start-live");
    HBox row =
        new HBox(new Label("Play with"), peers, new Label("peers that run"), solution, start);
    String description =
        "You are the network between real peers, and decide whether each message arrives, is lost"
            + " or is late. Try to get two different values chosen: with correct peers, nobody can.";
    return CardGrid.page("Play Paxos by hand", description, Styles.styled(row, "how"));
  }

  /** The page that starts two clusters, one of which ignores a rule of Paxos. */
  static Node disableRulePage(List<DisabledRule> rules, WhatIfController controller) {
    return CardGrid.page(
        "Switch off a rule",
        "Two clusters get the same messages, but one lacks the rule that you choose here."
            + " Page Down shows how that cluster chooses two values, and then compares both.",
        new CardGrid(rules.stream().map(rule -> ruleCard(rule, controller)).toList()));
  }

  private static Node ruleCard(DisabledRule disabled, WhatIfController controller) {
    RuleEntry rule = Rules.find(disabled.rule()).orElseThrow();
    VBox textPane =
        new VBox(
            Styles.wrappingLabel(rule.title(), "name"),
            Styles.wrappingLabel(rule.sentence(), "second"));
    VBox card = new VBox(Styles.growing(textPane), Styles.label("Switch it off ▸", "strong"));
    return Styles.clickable(
        card,
        "Switch off: " + rule.title(),
        () -> controller.startWithoutRule(rule.id()),
        "card",
        "rule-card");
  }
}
