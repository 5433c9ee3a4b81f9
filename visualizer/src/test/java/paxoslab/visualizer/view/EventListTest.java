package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javafx.scene.Node;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.sample.LongSample;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.run.OpenRun;

/** A search in a run so long that it takes a while. */
class EventListTest {
  private static final Timeline LONG = new Timeline(LongSample.of(60_000));

  @TempDir Path directory;
  private final BlockingQueue<Integer> gone = new LinkedBlockingQueue<>();

  private EventList list() {
    EventList list = new EventList(gone::add, () -> {}, new Settings(directory));
    list.show(OpenRun.of(LONG));
    list.openSearch();
    return list;
  }

  private static void type(EventList list, String text) {
    ((TextField) list.lookup("#search")).setText(text);
  }

  private static void pressEnter(EventList list) {
    Toolkit.press(list.lookup("#search"), KeyCode.ENTER);
  }

  @Test
  void enterDuringABackgroundSearchJumpsOnceItFinishes() throws Exception {
    EventList[] list = new EventList[1];
    Toolkit.onScreen(() -> {
      list[0] = list();
      type(list[0], "accepts");
      pressEnter(list[0]);
      assertThat(list[0].searchBar.status.getText()).isEqualTo("…");
      assertThat(gone).isEmpty();
    });
    Integer index = gone.poll(60, TimeUnit.SECONDS);
    assertThat(index).isNotNull();
    assertThat(new Captions(LONG).at(index)).contains("accepts");
    Toolkit.onScreen(
        () -> assertThat(list[0].searchBar.status.getText()).matches("[0-9,]+ events"));
  }

  @Test
  void aSearchStillNarrowsTheListWhenAnotherRunIsOpened() throws Exception {
    Toolkit.onScreen(() -> {
      EventList list = new EventList(gone::add, () -> {}, new Settings(directory));
      list.show(OpenRun.of(new Timeline(Samples.healthy())));
      list.openSearch();
      type(list, "finding");
      list.show(OpenRun.of(new Timeline(Samples.brokenPromise())));
      assertThat(list.searchBar.status.getText()).isEqualTo("1 event");
      assertThat(((ListView<?>) list.getCenter()).getItems()).hasSize(1);
    });
  }

  @Test
  void theListIsHiddenUntilARunIsRead() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Node list = pane.screens.desk.lookup(".list-view").getParent();
          assertThat(list.getParent().isVisible()).isFalse();
          Toolkit.show(pane, Samples.healthy());
          assertThat(list.getParent().isVisible()).isTrue();
        });
  }

  @Test
  void reopeningTheSearchSelectsThePreviousQuery() throws Exception {
    TextField[] field = new TextField[1];
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.healthy());
          pane.screens.openSearch();
          Toolkit.layout(pane);
          field[0] = (TextField) pane.lookup("#search");
          field[0].setText("finding");
          pane.focus();
          pane.screens.openSearch();
        });
    Toolkit.onScreen(() -> assertThat(field[0].getSelectedText()).isEqualTo("finding"));
  }

  @Test
  void onlyTheLatestQuerysResultIsShown() throws Exception {
    EventList[] list = new EventList[1];
    Toolkit.onScreen(() -> {
      list[0] = list();
      type(list[0], "accepts");
      pressEnter(list[0]);
      type(list[0], "finding");
      pressEnter(list[0]);
    });
    assertThat(gone.poll(60, TimeUnit.SECONDS))
        .isEqualTo(LONG.eventOf(LONG.trace().findings().getFirst()));
    Toolkit.onScreen(() -> assertThat(list[0].searchBar.status.getText()).isEqualTo("1 event"));
    assertThat(gone).isEmpty();
  }

  @Test
  void invalidQueryIsReported() throws Exception {
    EventList[] list = new EventList[1];
    BlockingQueue<String> statusTexts = new LinkedBlockingQueue<>();
    Toolkit.onScreen(() -> {
      list[0] = list();
      type(list[0], "n>many");
      pressEnter(list[0]);
      list[0]
          .searchBar
          .status
          .textProperty()
          .addListener((_, _, newValue) -> statusTexts.add(newValue));
    });
    assertThat(statusTexts.poll(60, TimeUnit.SECONDS)).contains("write n, seq or t");
  }
}
