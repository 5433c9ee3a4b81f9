package paxoslab.visualizer.view;

import static paxoslab.visualizer.view.widgets.MoveDirection.BACKWARDS;
import static paxoslab.visualizer.view.widgets.MoveDirection.FORWARDS;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The top row of a {@link SlideView}. From left to right, it has the run's title, a colour legend
 * of the Paxos phases, hints for keys, a link to the next lecture, and the progress through the
 * run.
 */
final class SlideHeader extends HBox {
  /** The style class of each phase's swatch in the legend, which is also a voting phase's label. */
  private static final Map<Phase, String> PHASE_NAMES =
      Map.of(Phase.PREPARE, "prepare", Phase.ACCEPT, "accept", Phase.DECIDE, "decided");

  private final PlaybackController player;
  private final LectureController lecture;
  private final Label title = Styles.label("", "quiet");
  private final HBox phaseLegend = Styles.styled(new HBox(), "phases");
  private final Hyperlink nextLectureLink = new Hyperlink();
  private final Label keysHint = Styles.label("?: keys", "quiet");
  private final Label overviewHint = Styles.label("Home: overview", "quiet", "clickable");
  private final Label stepsHint = Styles.label("E: its steps", "quiet", "clickable");
  private final Label detailHint = Styles.label("Shift+E: less detail", "quiet", "clickable");

  /** A click on this hint starts a what-if, in which the user changes what happens to a message. */
  final Label whatIfHint = Styles.label("W: what if…", "clickable", "announced");

  /** True if the run's code is available for a what-if. */
  boolean offersWhatIf;

  /** Shows the progress outside a lecture, such as "step 20 of 95". */
  private final Label positionLabel = Styles.label("", "place");

  /** Shows the progress in a lecture, with a dot for each event at which the lecture stops. */
  private final HBox stopDots = Styles.styled(new HBox(), "stops");

  SlideHeader(PlaybackController player, LectureController lecture) {
    this.player = player;
    this.lecture = lecture;

    nextLectureLink.setOnAction(_ -> lecture.openAdjacent(FORWARDS));
    nextLectureLink.setFocusTraversable(false);
    HBox hints =
        Styles.growing(
            Styles.styled(
                new HBox(keysHint, stepsHint, detailHint, overviewHint, whatIfHint), "hints"));
    overviewHint.setOnMouseClicked(_ -> player.goToStart());
    stepsHint.setOnMouseClicked(_ -> player.changeDetail(FORWARDS));
    detailHint.setOnMouseClicked(_ -> player.changeDetail(BACKWARDS));
    positionLabel.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(title, phaseLegend, hints, nextLectureLink, positionLabel, stopDots);
    getStyleClass().add("slide-head");
  }

  /** Shortens the link to the next lecture, if necessary, instead of this lecture's title. */
  @Override
  protected void layoutChildren() {
    double room = getWidth() - snappedLeftInset() - snappedRightInset();
    for (Node child : getManagedChildren()) {
      if (!child.equals(nextLectureLink)) {
        room -= snapSizeX(child.prefWidth(-1)) + snapSpaceX(getSpacing());
      }
    }
    nextLectureLink.setMaxWidth(Math.max(0, room));
    super.layoutChildren();
  }

  /**
   * Shows the titles of the run and of its current scenario. Highlights it on the first slide of a
   * lecture that follows another.
   */
  void showTitle(Timeline run, int eventIndex) {
    boolean startsNewRun =
        player.isLecture()
            && player.cursor().number() == 0
            && lecture.adjacent(BACKWARDS).isPresent();
    String text =
        RunTitles.withoutId(run.trace().header())
            + run.scenarioAt(eventIndex).map(" › "::concat).orElse("");
    title.setText((startsNewRun ? "A new run: " : "") + text);
    Styles.setStyleClass(title, "announced", startsNewRun);
  }

  /** Shows only the hints that concern the current step. */
  void showHints(Step step) {
    Note note = lecture.currentNote();
    Styles.setShown(
        whatIfHint, offersWhatIf && note != null && note.whatIf() != null && !step.asks());
    Styles.setShown(detailHint, player.canChangeDetail(BACKWARDS));
    Styles.setShown(
        stepsHint,
        player.detail() == Detail.CHAPTERS && (step.isChapter() || player.isAtViolationStep()));
    Styles.setShown(overviewHint, player.canReturnToOverview());
    Styles.setShown(keysHint, player.cursor().number() == 0);
  }

  /** Lists the phases of the messages on a ring. A space-time diagram draws its own legend. */
  void showPhaseLegend(Timeline run, List<Arrow> messages) {
    Set<Phase> drawnPhases = EnumSet.noneOf(Phase.class);
    messages.forEach(message -> drawnPhases.add(Protocol.of(run).phase(message)));
    phaseLegend.getChildren().clear();
    for (Phase phase : drawnPhases) {
      String name = PHASE_NAMES.get(phase);
      if (name != null) {
        Label label =
            Styles.label(phase == Phase.DECIDE ? Wording.decisionMessage(run) : name, "quiet");
        label.setGraphic(Styles.styled(new Region(), "swatch", name));
        label.setMinWidth(USE_PREF_SIZE);
        phaseLegend.getChildren().add(label);
      }
    }
    boolean linkNeedsRoom = lecture.isAtLastStep() && lecture.adjacent(FORWARDS).isPresent();
    Styles.setShown(phaseLegend, !linkNeedsRoom && !drawnPhases.isEmpty());
  }

  /**
   * Shows the progress through the run and, on a lecture's last slide, the link to the next
   * lecture.
   */
  void showProgress(Timeline run, int eventIndex) {
    StepCursor cursor = player.cursor();

    positionLabel.setText(
        cursor.isOnStep()
            ? cursor.steps().describePosition(cursor.number())
            : "event " + eventIndex);

    Styles.setShown(positionLabel, !player.isLecture());

    stopDots.getChildren().clear();
    for (int stopIndex : lecture.stops.notes().keySet()) {
      stopDots
          .getChildren()
          .add(Styles.styled(new Region(), "stop", dotStyle(stopIndex, eventIndex)));
    }

    String nextTitle =
        lecture.isAtLastStep() ? lecture.adjacent(FORWARDS).map(RunTitles::read).orElse("") : "";
    nextLectureLink.setText("Next: " + nextTitle + " ▸");
    Styles.setShown(nextLectureLink, !nextTitle.isEmpty());
  }

  private static String dotStyle(int stopIndex, int currentIndex) {
    if (stopIndex == currentIndex) {
      return "here";
    }
    return stopIndex < currentIndex ? "past" : "ahead";
  }
}
