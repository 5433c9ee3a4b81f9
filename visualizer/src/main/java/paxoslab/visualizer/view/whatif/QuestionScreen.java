package paxoslab.visualizer.view.whatif;

import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Finding;
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.DisabledRule;
import paxoslab.visualizer.branch.InFlightMessage;
import paxoslab.visualizer.branch.ManualRunCaptions;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.drawing.layout.WhatIfLayout;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.view.run.BoxPane;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.run.SlideBoxes;
import paxoslab.visualizer.view.run.SlideBoxes.SourceDetail;
import paxoslab.visualizer.view.whatif.CompareView.Texts;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Fills the what-if screen while it waits for the user's next move: the headline, the boxes with
 * the options, and the diagram. {@link MessageFatePrompt} creates an instance for each update.
 *
 * <p>Usually the screen asks what happens to one in-flight message. In a <i>manual run</i>, where
 * the user delivers every message of new Paxos peers, it may instead offer to propose a value or to
 * let time pass. A manual run can also compare <i>two clusters</i> that get the same messages, one
 * of which ignores a rule of Paxos. The screen then offers the next step of a prepared schedule,
 * which leads that cluster to a violation.
 */
final class QuestionScreen {
  private static final String TWO_CLUSTERS_HINT =
      "Page Down shows what goes wrong, and then compares that with peers that keep the rule.";
  private static final String ARROW_KEYS_HINT =
      "The keys ← and → lead to earlier and later messages.";
  private static final String NO_CHOICE_HINT = "No message can be changed here. " + ARROW_KEYS_HINT;
  private static final String CHOOSE_HINT =
      "Choose, and the same code runs on from here. " + ARROW_KEYS_HINT;

  /** The first shortcut digit of the ballot cards. Lower digits select a message's fate. */
  private static final int FIRST_CARD_KEY = 5;

  private final MessageFatePrompt prompt;
  private final WhatIfController controller;
  private final CompareView view;
  private final WhatIfSession session;

  /** The version of the run that is on screen. */
  private final Branch branch;

  /** That branch's timeline and playhead. */
  private final OpenRun run;

  private final boolean isAtEnd;

  /** True once all peers of a manual run have learned a value. */
  private final boolean allHaveLearned;

  /** The violation that ends the run, if the playhead has reached the end; else null. */
  private final @Nullable Finding violation;

  /** The description of the prepared step to offer; null for none. */
  private final @Nullable String preparedStep;

  /** The message to ask about; null for none. */
  private final @Nullable InFlightMessage askedMessage;

  QuestionScreen(WhatIfController controller, WhatIfSession session, OpenRun run) {
    this.prompt = controller.prompt;
    this.controller = controller;
    this.view = controller.view;
    this.session = session;
    this.run = run;
    branch = session.shownBranch();
    isAtEnd = run.index() >= branch.lastStep();
    allHaveLearned = session.isManual() && ManualRunCaptions.allPeersHaveLearned(run.timeline());
    violation = isAtEnd ? branch.trace().failure().orElse(null) : null;
    preparedStep =
        prompt.isSelectedByUser() || violation != null
            ? null
            : session.nextPreparedStep().orElse(null);
    askedMessage =
        preparedStep == null
            ? prompt.selectedMessage().filter(this::isWorthAsking).orElse(null)
            : null;
  }

  /**
   * A manual run skips delayed messages and those that no longer matter, unless the user selects
   * them.
   */
  private boolean isWorthAsking(InFlightMessage message) {
    return prompt.isSelectedByUser()
        || !session.isManual()
        || (message.isUrgent() && !allHaveLearned);
  }

  void show() {
    Texts texts = texts();
    BallotCards cards = new BallotCards(controller, branch, askedMessage);
    List<Node> options = optionBoxes(texts, cards);
    view.showTexts(texts, violationInHeadline(texts), options);
    if (session.isManual() && !isRootBranch()) {
      emphasizeLastStep();
      view.bottomBoxes.show(texts.hasSummaries() ? List.of() : cards.build(FIRST_CARD_KEY));
    }
    boolean endedWell = allHaveLearned && isAtEnd && violation == null;
    if (endedWell && session.twoClusters() == null && askedMessage == null) {
      view.headline.emphasizeAfter(/* prefix= */ "", /* good= */ true);
    }
    controller.toolbar.show(branch, prompt.choices, askedMessage);
    drawDiagram(texts);
  }

  /** True until the user has made a move. */
  private boolean isRootBranch() {
    return branch.number() == 0;
  }

  private @Nullable Finding violationInHeadline(Texts texts) {
    // A cluster that ignores a rule runs on after violating it, so the run may not have ended yet.
    RunSummary withoutRule = texts.lower();
    boolean reportsIgnoredRule =
        withoutRule.hasViolation() || (askedMessage == null && hasJustViolatedRule());
    return reportsIgnoredRule ? branch.trace().findings().getFirst() : violation;
  }

  /** True if the last step caused the first violation in the cluster that ignores a rule. */
  private boolean hasJustViolatedRule() {
    boolean wasCorrect =
        branch.parent().filter(parent -> parent.trace().findings().isEmpty()).isPresent();
    return session.twoClusters() != null && wasCorrect && !branch.trace().findings().isEmpty();
  }

  /**
   * Moves the detail line above the heading, and highlights it if the last step chose or adopted a
   * value.
   */
  private void emphasizeLastStep() {
    boolean isTurningPoint =
        session.twoClusters() == null
            && ManualRunCaptions.describeDecisionOrAdoption(branch).isPresent();
    view.headline.leadWithDetail();
    Styles.setStyleClass(
        view.headline,
        ManualRunCaptions.decisionInLastStep(branch).isPresent() ? "good" : "turn",
        isTurningPoint);
  }

  /**
   * Draws the run, and marks the message whose fate is chosen next, or else the one whose fate was
   * chosen last.
   */
  private void drawDiagram(Texts texts) {
    InFlightMessage nextMessage = askedMessage;
    if (preparedStep != null) {
      nextMessage =
          prompt.selectedMessage().filter(message -> message.hasFate(preparedStep)).orElse(null);
    }
    WhatIfLayout.Choice choice =
        new WhatIfLayout.Choice(nextMessage != null, branch.isManual(), branch.delayedSends());
    if (texts.hasSummaries()) {
      view.drawClusters(choice);
      return;
    }
    int lastMessageId =
        branch.change() == null ? TraceEvent.NONE : branch.change().sendIn(run.timeline());
    int markedMessageId = nextMessage != null ? nextMessage.sendId() : lastMessageId;
    view.draw(markedMessageId, choice);
  }

  // ---- options ----

  /** Creates the boxes below the headline, and binds their shortcut keys. */
  private List<Node> optionBoxes(Texts texts, BallotCards cards) {
    if (askedMessage != null) {
      return askedMessage.fates().stream()
          .<Node>map(fate -> prompt.fateBox(branch, fate, () -> prompt.chooseFate(fate)))
          .toList();
    }
    if (preparedStep != null) {
      String progress = Objects.requireNonNull(session.twoClusters()).progress(branch);
      return List.of(pageDownBox(progress + ": " + preparedStep));
    }
    if (session.twoClusters() != null && texts.hasSummaries() && !prompt.showsBaseline) {
      return List.of(pageDownBox("Next: the same messages, for peers that keep the rule"));
    }
    if (violation != null && !texts.hasSummaries()) {
      Slide proof = Slide.of(run.timeline(), run.index(), Optional.of(violation));
      return new SlideBoxes(proof, run, SourceDetail.LOCATION, controller.window::goTo, _ -> {})
          .build();
    }
    if (isAtEnd && violation == null && session.isManual()) {
      return idleOptions(cards);
    }
    return List.of();
  }

  private Node pageDownBox(String text) {
    return BoxPane.choiceBox(
        "▸", text + " (Page Down)", () -> controller.turnPage(FORWARDS), "open");
  }

  /** Returns the options of a manual run that has no message to ask about. */
  private List<Node> idleOptions(BallotCards cards) {
    // Use letter keys, so that a user who keeps pressing 1 to deliver messages stops here.
    Node restartOrWait =
        allHaveLearned
            ? prompt.optionBox("R", "Start again", controller::restart)
            : prompt.optionBox(
                "J", "Let time pass, until a peer times out", controller::passToNextTimeout);
    List<Node> boxes =
        new ArrayList<>(isRootBranch() ? cards.build(/* firstKey= */ 1) : List.of(restartOrWait));
    if (allHaveLearned) {
      String text = "Two values need a violated rule: switch one off";
      DisabledRule.all(ProjectRoot.ofProcess()).stream()
          .findFirst()
          .ifPresent(disabled ->
              boxes.add(
                  prompt.optionBox("B", text, () -> controller.startWithoutRule(disabled.rule()))));
    }
    return boxes;
  }

  // ---- texts ----

  private Texts texts() {
    TwoClusters clusters = session.twoClusters();
    if (clusters != null) {
      return twoClustersTexts(clusters);
    }
    return session.isManual() ? manualRunTexts() : recordedRunTexts();
  }

  private Texts recordedRunTexts() {
    if (askedMessage == null) {
      return new Texts(
          violation == null ? run.caption() : "As it ran: " + verdict(violation), NO_CHOICE_HINT);
    }
    String detail;
    if (branch.isPrerecorded()) {
      detail =
          (view.drawsRing ? "Choose one." : RecordedWhatIfs.INVITATION)
              + (session.suggestedMessages().size() > 1 ? " " + ARROW_KEYS_HINT : "");
    } else if (!isRootBranch()) {
      detail = "Your choice to " + branch.title() + " stays; Ctrl+Z takes it back.";
    } else {
      detail = CHOOSE_HINT;
    }
    return new Texts(askedMessage.question(), detail);
  }

  private Texts manualRunTexts() {
    String question = askedMessage == null ? "" : askedMessage.question();
    ManualRunCaptions captions = ManualRunCaptions.of(branch, question);
    String unavailableChoices = String.join(" ", prompt.choices.obstacles());
    String detail = (captions.detail() + " " + unavailableChoices).strip();
    if (violation != null) {
      return new Texts(verdict(violation), detail);
    }
    return new Texts(isAtEnd ? captions.heading() : run.caption(), detail);
  }

  private String verdict(Finding finding) {
    return Evidence.of(finding, run.timeline()).verdict();
  }

  private Texts twoClustersTexts(TwoClusters clusters) {
    if (clusters.haveDiverged(branch) && askedMessage == null) {
      boolean scheduleIsOver = violation != null || session.nextPreparedStep().isEmpty();
      if (scheduleIsOver) {
        RunSummary withoutRule = clusters.summaryWithoutRule(branch);
        RunSummary withRule =
            prompt.showsBaseline ? clusters.summaryWithRule(branch) : RunSummary.NONE;
        return new Texts(
            divergenceHeading(withoutRule), clusters.describeRule(), withRule, withoutRule);
      } else if (hasJustViolatedRule()) {
        // Leave out the summaries, so that the class keeps following one diagram.
        return new Texts(
            divergenceHeading(clusters.summaryWithoutRule(branch)), clusters.describeRule());
      }
    }
    if (isRootBranch()) {
      return new Texts(Sentence.of(clusters.describeRule()).text(), TWO_CLUSTERS_HINT);
    }
    String heading =
        askedMessage == null ? ManualRunCaptions.lastStepResult(branch) : askedMessage.question();
    return new Texts(heading, clusters.describeRule());
  }

  private String divergenceHeading(RunSummary withoutRule) {
    if (!withoutRule.hasViolation()) {
      return "The clusters do different things";
    }
    return prompt.showsBaseline
        ? withoutRule.verdict() + ", but only without the rule"
        : "Without the rule, " + withoutRule.verdict().toLowerCase(Locale.ROOT);
  }
}
