package paxoslab.visualizer.view;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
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
import paxoslab.visualizer.branch.WithoutRule;

/** The parts of the start page that begin a run without a trace. */
final class HandPages {
  private static final List<String> STEPS =
      List.of(
          "Let a peer propose a value.",
          "Decide about each message: whether it arrives, is lost or is late.",
          "Try to get two different values chosen. With correct peers, nobody can.");

  private HandPages() {}

  /** Peers, and nothing that they did. */
  static Node byHand(Branches live) {
    ChoiceBox<Integer> peers =
        choice("How many peers", IntStream.rangeClosed(1, LiveRun.MOST_PEERS).boxed().toList());
    peers.setValue(3);
    Map<String, String> solutions = Branches.solutions();
    ChoiceBox<String> solution = choice("Whose peers", solutions.keySet());
    solution.setId("live-solution");
    Supplier<String> whose = () -> solutions.getOrDefault(solution.getValue(), Branches.USUAL);
    Runnable begin = () -> live.begin(whose.get(), peers.getValue());
    String does = "Start with new peers, and deliver each message yourself";
    Button start = Styles.button(null, "Start ▸", does, begin, "primary");
    start.setId("start-live");
    HBox row =
        new HBox(new Label("Play with"), peers, new Label("peers that run"), solution, start);
    VBox steps = Styles.styled(new VBox(), "how");
    for (String step : STEPS) {
      steps.getChildren().add(Styles.step(String.valueOf(steps.getChildren().size() + 1), step));
    }
    steps.getChildren().add(Styles.styled(row, "begin"));
    return Cards.page("Play Paxos by hand", "You are the network between real peers.", steps);
  }

  private static <T> ChoiceBox<T> choice(String name, Collection<T> offered) {
    ChoiceBox<T> choice = new ChoiceBox<>();
    choice.getItems().setAll(offered);
    choice.getSelectionModel().select(0);
    choice.setAccessibleText(name);
    return choice;
  }

  /** Two groups of peers, of which one lacks a rule. */
  static Node without(List<WithoutRule> rules, Branches live) {
    return Cards.page(
        "Switch off a rule",
        "Two clusters get the same messages, but one lacks the rule that you choose here."
            + " Page Down shows how that cluster chooses two values, and then compares both.",
        new Cards(rules.stream().map(rule -> card(rule, live)).toList()));
  }

  private static Node card(WithoutRule without, Branches live) {
    RuleEntry rule = Rules.find(without.rule()).orElseThrow();
    VBox words =
        new VBox(Styles.text(rule.title(), "name"), Styles.text(rule.sentence(), "second"));
    VBox card = new VBox(Styles.growing(words), Styles.label("Switch it off ▸", "strong"));
    return Styles.clickable(
        card, "Switch off: " + rule.title(), () -> live.without(rule.id()), "card", "rule-card");
  }
}
