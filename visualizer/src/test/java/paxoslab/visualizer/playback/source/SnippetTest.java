package paxoslab.visualizer.playback.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.wire.Place;

class SnippetTest {
  @Test
  void aLineThatOnlyReturnsAVariableIsWidenedToItsMethod() {
    List<String> lines =
        List.of(
            "Reply vote(Args args) {", "  Reply reply = new Reply(true);", "  return reply;", "}");
    RunSources code = new RunSources(Map.of("Server.java", lines), false, false);
    assertThat(Snippet.enclosingMethod(code, new Place("Server.java", 3)))
        .map(head -> head.name() + " " + head.first())
        .hasValue("vote 1");
    assertThat(Snippet.enclosingMethod(code, new Place("Server.java", 2))).isEmpty();
  }

  @Test
  void aMethodWithOneStatementIsShownWhole() {
    List<String> lines =
        List.of("int seen;", "void forget(int min) {", "  var old = all.headMap(min);", "", "}");
    RunSources code = new RunSources(Map.of("P.java", lines), false, false);
    assertThat(Snippet.of(code, new Place("P.java", 3)).rows())
        .extracting(Snippet.Row::text)
        .containsExactly("void forget(int min) {", "var old = all.headMap(min);", "}");
  }

  @Test
  void aCallIsWidenedToTheEndOfItsCallback() {
    List<String> lines =
        List.of(
            "if (due) {",
            "  env.call(to, args)",
            "      .thenAccept(",
            "          this::count);",
            "}");
    RunSources code = new RunSources(Map.of("P.java", lines), false, false);

    assertThat(Snippet.callbackEnd(code, new Place("P.java", 2))).isEqualTo(4);
    assertThat(Snippet.callbackEnd(code, new Place("P.java", 1))).isEqualTo(1);
  }

  @Test
  void aFileThatIsCommentedOutShowsNothing() {
    RunSources code =
        new RunSources(Map.of("P.java", List.of("// class P {", "// }")), true, false);
    assertThat(Snippet.of(code, new Place("P.java", 1)).rows()).isEmpty();
  }
}
