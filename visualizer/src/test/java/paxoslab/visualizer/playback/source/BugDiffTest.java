package paxoslab.visualizer.playback.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.playback.source.Snippet.Kind;
import paxoslab.visualizer.playback.source.Snippet.Row;

class BugDiffTest {
  private static final String REFERENCE =
      IntStream.rangeClosed(1, 40)
          .mapToObj(line -> "secret" + line + ";\n")
          .collect(Collectors.joining());

  private static List<Row> rows(BugDiff diff) {
    return diff.pages().stream().flatMap(page -> page.rows().stream()).toList();
  }

  private static LineDiff change(String file, String regex, String replacement) {
    return LineDiff.between(file, REFERENCE, REFERENCE.replaceAll(regex, replacement));
  }

  @Test
  void aNewLoopIsShownWithItsBodyAndContext() {
    LineDiff loop = change("A.java", "secret2;\nsecret3;", "for {\n  secret2;\n  secret3;\n}");

    assertThat(rows(BugDiff.of("bug", List.of(loop))))
        .extracting(row -> row.label() + row.tag() + " " + row.text())
        .containsExactly(
            " A.java",
            "1 secret1;",
            "2bug for {",
            "3 secret2;",
            "4 secret3;",
            "5bug }",
            "6 secret4;",
            "7 secret5;",
            "8 secret6;");
  }

  @Test
  void aNewLoopAddsItsOwnBraceAndNotThatOfTheMethod() {
    LineDiff loop =
        LineDiff.between("A.java", "m() {\n\n  a;\n}", "m() {\n\n  for {\n    a;\n  }\n}");

    assertThat(loop.rows())
        .extracting(row -> row.label() + row.tag())
        .containsExactly("1", "2", "3bug", "4", "5bug", "6");
  }

  @Test
  void shortChangesOfTwoFilesShareAPageAndAGapIsMarked() {
    BugDiff diff =
        BugDiff.of(
            "bug",
            List.of(change("A.java", "secret(1|40);", "bug;"), change("B.java", "secret1;", "")));

    assertThat(diff.pages()).hasSize(1);
    assertThat(rows(diff)).extracting(Row::text).contains("A.java", "B.java");
    assertThat(rows(diff)).filteredOn(Row::gap).extracting(Row::number).containsExactly(37);
  }

  @Test
  void aLongChangeIsSplitIntoPagesWithoutLosingALine() {
    for (int length = 1; length < 60; length++) {
      BugDiff diff =
          BugDiff.of("bug", List.of(change("A.java", "secret9;", "bug;\n".repeat(length))));

      assertThat(rows(diff))
          .noneMatch(Row::gap)
          .filteredOn(row -> row.kind() == Kind.BUG)
          .hasSize(length);
      for (Snippet page : diff.pages()) {
        assertThat(page.rows())
            .hasSizeLessThanOrEqualTo(BugDiff.MAX_PAGE_LINES)
            .anyMatch(row -> row.kind() == Kind.BUG);
        assertThat(page.rows().getFirst().text()).isEqualTo("A.java");
      }
    }
  }

  @Test
  void anExportHidesBothTheContextAndTheRemovedLines() {
    BugDiff diff = BugDiff.of("bug", List.of(change("A.java", "secret9;", "bug;")));

    assertThat(rows(diff.withoutReference()))
        .noneMatch(row -> row.text().contains("secret"))
        .extracting(Row::kind)
        .containsExactly(Kind.FILE_NAME, Kind.PLAIN, Kind.FIX, Kind.BUG, Kind.PLAIN);
  }
}
