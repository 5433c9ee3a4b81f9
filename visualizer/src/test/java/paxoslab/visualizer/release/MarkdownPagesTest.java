package paxoslab.visualizer.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.LabContents;
import paxoslab.visualizer.release.MarkdownPages.SectionLink;

class MarkdownPagesTest {
  @TempDir private Path folder;
  private @Nullable SectionLink sectionOfLecture;

  private void put(String path, String text) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    Files.writeString(folder.resolve(path), text);
  }

  private String publish(String readme) throws IOException {
    put("tree/README.md", readme);
    Site.Lecture lecture =
        new Site.Lecture("Votes", folder.resolve("tree/gallery/a.jsonl"), "lectures/A/a & b.html");
    Site.Chapter chapter =
        new Site.Chapter(
            new LabContents("A", "Paxos", List.of(), "README.md", List.of(), List.of()),
            "README.html",
            /* rules= */ null,
            List.of(),
            List.of(new VisibleTest("A01", "One <vote>", "Votes", "A.votes", "tests/A.java", 5)),
            List.of(lecture));
    SearchIndex index = new SearchIndex();
    MarkdownPages pages =
        new MarkdownPages(
            folder.resolve("tree"),
            folder.resolve("site"),
            new SiteContents(List.of(chapter)),
            index);
    pages.publish("README.md");
    index.write(folder.resolve("site"), List.of("A"));
    sectionOfLecture = pages.sectionOf(lecture);
    return Files.readString(folder.resolve("site/README.html"));
  }

  @Test
  void linkedPagesAndImagesArePublishedAndNoOthers() throws IOException {
    put("tree/docs/a b.md", "## 8.3 Watching `it`\n[back](../README.md) ![run](run.svg)");
    put("tree/docs/run.svg", "<svg/>");
    put("tree/docs/unlinked.md", "Nobody links here.");

    assertThat(publish("[watch](<docs/a b.md#83-watching-it>), [web](https://example.org/x.md)"))
        .contains("href=\"docs/a%20b.html#83-watching-it\"", "href=\"https://example.org/x.md\"");

    assertThat(folder.resolve("site/docs/a b.html"))
        .content()
        .contains("id=\"83-watching-it\"", "href=\"../README.html\"", "href=\"../index.html\"");
    assertThat(folder.resolve("site/docs/run.svg")).hasContent("<svg/>");
    assertThat(folder.resolve("site/docs/unlinked.html")).doesNotExist();
  }

  @Test
  void aLinkToAFileThatStudentsLackBecomesText() throws IOException {
    put("staff.md", "For staff.");

    assertThat(publish("[*one*](missing.md) [two](../staff.md) ![three](missing.png)"))
        .contains("<p><em>one</em> two three</p>");
    assertThat(folder.resolve("staff.html")).doesNotExist();
  }

  @Test
  void markupStaysTextAndCommentsAreDropped() throws IOException {
    assertThat(
            publish("# List<String>\n\n<script>x()</script>\n\nPaxos<!--base--> [a](javascript:x)"))
        .contains("List&lt;String&gt;</h1>", "List&lt;String&gt;</title>", "&lt;script&gt;")
        .doesNotContain("<script>", "base", "javascript:");
  }

  @Test
  void aLinkToALecturesTraceLeadsToItsPage() throws IOException {
    put("tree/gallery/a.jsonl", "{}");
    put("tree/docs/rules.md", "[Votes](../gallery/a.jsonl#slide-2)");

    publish("[rules](docs/rules.md)");

    assertThat(folder.resolve("site/docs/rules.html"))
        .content()
        .contains("href=\"../lectures/A/a%20%26%20b.html#slide-2\"");
    assertThat(folder.resolve("site/gallery")).doesNotExist();
  }

  @Test
  void aLinkToALecturesSectionOfTheGalleryLeadsToItsPage() throws IOException {
    put("tree/gallery/README.md", "## All\n\n### Votes: why?\n\n![run](a.png)");

    assertThat(publish("[one](gallery/README.md#votes-why) [all](gallery/README.md#all)"))
        .contains("href=\"lectures/A/a%20%26%20b.html\"", "href=\"gallery/README.html#all\"");
  }

  @Test
  void theContentsListEachSectionWithItsBoldSentence() throws IOException {
    String sections = "## 1. One\n### 1.1 `A<B>`\n## [Two](#1-one)\n## Two\n**Vote once.**\n";

    assertThat(publish("# Title\nFirst words.\n" + sections))
        .containsSubsequence(
            "<a href=\"#1-one\">1. One</a>",
            "<a href=\"#11-ab\">1.1 A&lt;B&gt;</a>",
            "<a href=\"#two\">Two</a>",
            "<a href=\"#two-1\"><small>Two</small> Vote once.</a>",
            "<h2 id=\"1-one\">",
            "<h2 id=\"two-1\">");
  }

  @Test
  void aSourceFileHasAnAddressForEachLineAndTest() throws IOException {
    put(
        "tree/tests/A.java",
        "class A {\r\n  List<String> a;\r\n  /** Votes. */\r\n  @Lesson\r\n  void votes() {}\r\n}");

    assertThat(publish("[A](tests/A.java)")).contains("href=\"tests/A.java.html\"");
    assertThat(folder.resolve("site/tests/A.java.html"))
        .content()
        .contains("<a href=\"#A01\"><small>A01</small> One &lt;vote&gt;</a>")
        .containsSubsequence(
            "id=\"L2\"", "List&lt;String&gt; a;", "id=\"A01\"", "id=\"L3\"", "Votes.", "id=\"L6\"");
  }

  @Test
  void theLicenceIsAPage() throws IOException {
    put("tree/LICENSE", "Permission is granted");

    assertThat(publish("[licence](LICENSE)")).contains("href=\"LICENSE.html\"");
    assertThat(folder.resolve("site/LICENSE.html")).content().contains("Permission is granted");
  }

  @Test
  void aHandoutLinksTheIdsOfItsTestsButNoOtherWord() throws IOException {
    assertThat(publish("Run A01, not A012, A02, `A01` or [A01](#x)."))
        .contains("href=\"tests/A.java.html#A01\">A01</a>, not A012, A02, <code>A01</code> or")
        .containsOnlyOnce("#A01");
  }

  @Test
  void aCommandThatOpensALectureLeadsToItsPage() throws IOException {
    assertThat(publish("```sh\n./lab view gallery/a.jsonl\n```\n`./lab view gallery/b.jsonl`"))
        .contains("href=\"lectures/A/a%20%26%20b.html\">Start", "gallery/b.jsonl")
        .doesNotContain("gallery/a.jsonl");
  }

  @Test
  void aLectureBelongsToTheLastSectionThatLinksToIt() throws IOException {
    put("tree/gallery/a.jsonl", "{}");

    publish(
        "# Lab\n[begin](gallery/a.jsonl)\n## 1. Votes\n- [see](gallery/a.jsonl#slide-2)\n## End");

    assertThat(sectionOfLecture).isEqualTo(new SectionLink("1. Votes", "README.html#1-votes"));
  }

  @Test
  void tablesAreRendered() throws IOException {
    assertThat(publish("| topic | points |\n|---|---|\n| all | 760 |"))
        .contains(">760</td>")
        .doesNotContain("class=\"wide\"");
  }

  @Test
  void eachCellOfAWideTableNamesItsColumn() throws IOException {
    assertThat(
            publish(
                "| id | `the` \"rule\" |\n|---|---|\n| once | %s |".formatted("word ".repeat(20))))
        .contains("class=\"wide\"", "<td data-column=\"the &quot;rule&quot;\">word");
  }

  @Test
  void gitHubsExtensionsAreRendered() throws IOException {
    String page =
        """
        ~~Monday~~ at https://example.org/ds.

        > [!WARNING]
        > No late days.

        - [ ] Read it[^1]

        [^1]: Section 2.
        """;

    assertThat(publish(page))
        .contains("<del>Monday</del>", "href=\"https://example.org/ds\"", "<strong>Warning:")
        .contains("type=\"checkbox\"", "href=\"#fn-1\"", "Section 2.");
  }

  @Test
  void formattingTagsWorkWithoutScripts() throws IOException {
    put("tree/run.svg", "<svg/>");
    String page =
        """
        <details open><summary>Set<T></summary>

        a<br/>b <img src='run.svg' width=20 onload="x()"> <a href="javascript:x()">c</a>

        </details>
        """;

    assertThat(publish(page))
        .contains("<details open=\"\"><summary>Set&lt;T&gt;</summary>", "a<br>b")
        .contains("<img src=\"run.svg\" width=\"20\">")
        .doesNotContain("x()");
    assertThat(folder.resolve("site/run.svg")).exists();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<!-- secret --> Work alone <!-- secret -->",
        "<!-- secret\n\nsecret -->Work alone",
        "<!-- unclosed\n\nWork alone",
        "<div><!-- secret -->Work alone</div>",
        "> | a |\n> |---|\n> | b \\| Work alone |",
        "# a <!-- secret -->\nWork alone"
      })
  void onlyCommentsAreDropped(String page) throws IOException {
    assertThat(publish(page)).containsOnlyOnce("Work alone").doesNotContain("secret");
    assertThat(folder.resolve("site/search/index.js"))
        .content()
        .contains("Work alone")
        .doesNotContain("secret");
  }

  @Test
  void aLinkThatBeginsWithASlashStartsAtTheRoot() throws IOException {
    put("staff.md", "For staff.");
    put("tree/run.svg", "<svg/>");
    put("tree/docs/a.md", "![run](/run.svg) [top](/README.md#x) [out](/../staff.md)");
    assertThat(publish("[a](/docs/a.md)")).contains("href=\"./docs/a.html\"");
    assertThat(folder.resolve("site/docs/a.html"))
        .content()
        .contains("src=\"./../run.svg\"", "href=\"./../README.html#x\"")
        .doesNotContain("staff");
    assertThat(folder.resolve("site/run.svg")).exists();
  }
}
