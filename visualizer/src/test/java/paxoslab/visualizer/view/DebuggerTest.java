package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.api.PrepareReply;
import paxoslab.child.SandboxPolicy;
import paxoslab.debug.DebugException;
import paxoslab.debug.DebugNotice;
import paxoslab.diagnose.Hints;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.debugger.DebuggerPane;
import paxoslab.visualizer.view.widgets.CopySupport;

/** The debugger pane, on runs of the reference solution. */
@Tag("slow")
class DebuggerTest {
  private static final Trace PAXOS = Runs.of("A01", Runs.reference());

  @TempDir Path directory;
  private LabPane pane;

  /** The same run, as if other code had made it. */
  static Trace naming(Trace run, String solution, @Nullable String digest) {
    Header old = run.header();
    Header header =
        new Header(
            old.scenario(),
            old.title(),
            old.seed(),
            old.params(),
            old.nodes(),
            solution,
            digest,
            old.rpcTimeoutMicros());
    return new Trace(header, run.choices(), run.events(), run.findings());
  }

  private static int last(Trace run, Class<? extends TraceEvent> kind) {
    return IntStream.range(0, run.events().size())
        .filter(i -> kind.isInstance(run.events().get(i)))
        .max()
        .orElseThrow();
  }

  private void debug(Trace run, int index) throws Exception {
    Toolkit.inWindow(
        directory,
        window -> {
          pane = window;
          Toolkit.show(pane, run);
          pane.player.goTo(index);
          Toolkit.press(pane.getCenter(), KeyCode.D);
        });
  }

  @Test
  void aLineOfCodeTakesOnlyTheHeightOfItsText() throws Exception {
    debug(PAXOS, last(PAXOS, TraceEvent.Send.class));
    awaitRow("code", "\\d+ .*");
    Toolkit.onScreen(() -> {
      Toolkit.layout(pane);
      assertThat(list("code").lookupAll(".list-cell.line"))
          .hasSizeGreaterThan(3)
          .allMatch(row -> row.getLayoutBounds().getHeight() < 100);
    });
  }

  private ListView<?> list(String id) {
    return (ListView<?>) pane.lookup("#" + id);
  }

  private List<String> rows(String id) {
    return list(id).getItems().stream().map(String::valueOf).toList();
  }

  private void awaitRow(String id, String regex) throws Exception {
    Toolkit.await(pane, () -> rows(id).stream().anyMatch(row -> row.matches(regex)));
  }

  private void activate(String id, String regex) throws Exception {
    awaitRow(id, regex);
    Toolkit.onScreen(() -> {
      List<String> rows = rows(id);
      list(id)
          .getFocusModel()
          .focus(
              IntStream.range(0, rows.size())
                  .filter(i -> rows.get(i).matches(regex))
                  .findFirst()
                  .orElseThrow());
      Toolkit.press(list(id), KeyCode.ENTER);
    });
  }

  private void click(String button) throws Exception {
    Toolkit.onScreen(() -> {
      Toolkit.layout(pane);
      pane.lookupAll(".debugger-head *").stream()
          .filter(node ->
              node instanceof ButtonBase control
                  && control.isVisible()
                  && control.getText().startsWith(button))
          .map(ButtonBase.class::cast)
          .findFirst()
          .orElseThrow()
          .fire();
    });
  }

  private String notices() {
    return ((Label) pane.lookup(".notices")).getText();
  }

  @Test
  void aVariablesHistoryLeadsBackToTheLineThatChangedIt() throws Exception {
    int end = last(PAXOS, TraceEvent.Deliver.class);
    debug(PAXOS, end);
    activate("variables", "max  0");
    activate("variables", "event \\d+  -1 → 0.*");
    awaitRow("code", "\\d+ .*max -1 → 0.*");
    Toolkit.onScreen(() -> assertThat(pane.index()).isLessThan(end));
  }

  @Test
  void aLineListsItsExecutions() throws Exception {
    debug(PAXOS, last(PAXOS, TraceEvent.Reply.class));
    activate("code", "\\d+ .*;  \\S+ = .*");
    awaitRow("code", "event \\d+ .* = .*");
  }

  @Test
  void anOperationLeadsToItsServerAndAWaitingClientShowsItsLine() throws Exception {
    Trace store = Runs.of("K01", Runs.reference());
    int call =
        IntStream.range(0, store.events().size())
            .filter(i -> store.events().get(i) instanceof TraceEvent.Invoke)
            .findFirst()
            .orElseThrow();
    debug(store, call);
    click("Waiting tasks");
    awaitRow("tasks", ".*KvStoreClient.java:\\d+");
    click("Where applied");
    Toolkit.await(pane, () -> pane.index() > call && list("code") != null);
    awaitRow("code", "KvServer.java.*");
  }

  @Test
  void missingCodeIsExplainedAndOutputIsStillShownInFull() throws Exception {
    String text = "a long line ".repeat(40).strip();
    Trace named = naming(PAXOS, directory.resolve("gone").toString(), null);
    Trace run =
        new Trace(
            named.header(),
            List.of(),
            List.of(new TraceEvent.Log(0, 1_000, 1, text, null, null, TraceEvent.NONE, null)),
            List.of());
    debug(run, 0);
    Toolkit.await(pane, () -> notices().contains("--solution"));
    click("Output");
    awaitRow("output", "1 ms  p1  " + text);
  }

  @Test
  void aStalledRunEndsOnTheWaitingTasksAndTheNodeThatFailed() throws Exception {
    int end = PAXOS.events().size() - 1;
    int stalled = PAXOS.events().get(end).peer() == 1 ? 2 : 1;
    Finding late =
        new Finding(
            ViolatedRule.withId("progress"), Severity.BOUND, 0, stalled, "late", List.of(0), null);
    debug(new Trace(PAXOS.header(), PAXOS.choices(), PAXOS.events(), List.of(late)), end);
    Toolkit.await(
        pane,
        () ->
            list("tasks") != null
                && pane.lookup(".debugger-head .strong") instanceof MenuButton node
                && node.getText().startsWith("p" + stalled));
  }

  private static Trace failing(Trace run, String rule, TraceEvent at) {
    Finding finding =
        new Finding(
            ViolatedRule.withId(rule),
            Severity.HARD,
            at.id(),
            at.peer(),
            "wrong",
            List.of(at.id()),
            at.at());
    return new Trace(run.header(), run.choices(), run.events(), List.of(finding));
  }

  @Test
  void clientsWrongResultOpensTheServerThatReplied() throws Exception {
    Trace store = Runs.of("K01", Runs.reference());
    TraceEvent result =
        store.events().stream()
            .filter(candidate ->
                candidate instanceof TraceEvent.Result
                    && candidate.peer() >= store.header().peers())
            .findFirst()
            .orElseThrow();
    debug(failing(store, "kv-linearizable", result), store.events().indexOf(result));

    awaitRow("code", "KvServer.java.*");
  }

  @Test
  void theFailingStepListsTheFieldsThatWereReadWithoutTheSummariesAboveThem() throws Exception {
    TraceEvent promise =
        PAXOS.events().stream()
            .filter(candidate ->
                candidate instanceof TraceEvent.Reply reply && reply.msg() instanceof PrepareReply)
            .findFirst()
            .orElseThrow();
    debug(failing(PAXOS, "promise-kept", promise), PAXOS.events().indexOf(promise));

    // A first promise reads the accepted value, but doesn't change it.
    awaitRow("variables", "\\w+  null");
    Toolkit.onScreen(() -> assertThat(rows("variables")).contains("instances", "[0]", "acceptor"));
  }

  @Test
  void noValueOfALineIsCutOffInANarrowWindow() throws Exception {
    debug(PAXOS, last(PAXOS, TraceEvent.Reply.class));
    awaitRow("code", "\\d+ .*;  \\S+ = .*");

    Toolkit.onScreen(() -> {
      pane.resize(700, 720);
      Toolkit.layout(pane);
      List<Label> values =
          list("code").lookupAll(".ran .local").stream()
              .filter(Node::isVisible)
              .map(Label.class::cast)
              .toList();
      assertThat(values)
          .isNotEmpty()
          .allMatch(value -> ((Text) value.lookup(".text")).getText().equals(value.getText()));
    });
  }

  @Test
  void aClickedLineCanBeCopied() throws Exception {
    debug(PAXOS, last(PAXOS, TraceEvent.Reply.class));
    awaitRow("code", "\\d+ .*;.*");
    Toolkit.onScreen(() -> {
      ListCell<?> line = (ListCell<?>) list("code").lookup(".ran");
      String text = String.valueOf(line.getItem());
      list("code").getSelectionModel().select(line.getIndex());
      Toolkit.mouse(line, MouseEvent.MOUSE_CLICKED, 50, 5);
      list("code").requestFocus();
      CopySupport.copySelectionOr(pane);
      assertThat(Clipboard.getSystemClipboard().getString()).isEqualTo(text);
    });
  }

  @Test
  void withoutHintsNoCardNamesTheLine() throws Exception {
    Toolkit.inWindow(
        directory,
        window -> {
          for (Hints hints : Hints.values()) {
            window.hints = _ -> hints;
            Toolkit.show(window, Samples.brokenPromise());
            window.player.goTo(Integer.MAX_VALUE);
            Toolkit.layout(window);
            assertThat(window.screens.desk.lookup(".source") != null)
                .as("hints %s", hints)
                .isEqualTo(hints != Hints.NONE);
            assertThat(window.run().timeline().trace().failure().orElseThrow().line() != null)
                .as("hints %s", hints)
                .isEqualTo(hints != Hints.NONE);
          }
        });
  }

  @Test
  void changedCodeGetsANotice() throws Exception {
    debug(naming(PAXOS, "reference", "0".repeat(64)), 0);
    Toolkit.await(pane, () -> notices().contains("changed"));
  }

  @Test
  void nothingIsRecordedUntilThePaneOpensAndTheWindowNeverWaitsForIt() throws Exception {
    CompletableFuture<Void> asked = new CompletableFuture<>();
    CompletableFuture<Void> release = new CompletableFuture<>();
    DebuggerPane.Opener slow =
        _ -> {
          asked.complete(null);
          release.join();
          throw new DebugException(DebugNotice.Kind.NO_CODE, "No code here.");
        };
    Toolkit.onScreen(() -> {
      pane =
          Toolkit.window(
              directory, directory, run -> WhatIf.of(run, null, SandboxPolicy.of(directory)), slow);
      Toolkit.show(pane, PAXOS);
      pane.player.goTo(2);
      assertThat(asked).isNotDone();
      Toolkit.press(pane.getCenter(), KeyCode.D);
      Toolkit.press(pane.getCenter(), KeyCode.END);
      assertThat(pane.run().playhead().atEnd()).isTrue();
    });
    release.complete(null);
    Toolkit.await(pane, () -> notices().equals("No code here."));
  }

  @Test
  void at720pTheCodeOfAFailedRunHasRoomForTwelveLines() throws Exception {
    Trace failed = naming(Samples.brokenPromise(), "reference", null);
    debug(failed, failed.events().size() - 1);

    Toolkit.onScreen(() -> {
      Toolkit.layout(pane);
      double lineHeight = 20;
      assertThat(list("code").getHeight()).isGreaterThanOrEqualTo(12 * lineHeight);
      assertThat(pane.screens.desk.diagram.getScene()).isNotNull();
    });
  }
}
