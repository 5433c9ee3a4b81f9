package paxoslab.visualizer.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkdownPagesTest {
  @TempDir private Path folder;

  private void put(String path, String text) throws IOException {
    Files.createDirectories(folder.resolve(path).getParent());
    Files.writeString(folder.resolve(path), text);
  }

  private String publish(String readme) throws IOException {
    put("tree/README.md", readme);
    String page =
        new MarkdownPages(folder.resolve("tree"), folder.resolve("site")).publish("README.md");
    return Files.readString(folder.resolve("site").resolve(page));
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
        .contains("List&lt;String&gt;</h1>", "<title>List&lt;String&gt;</title>", "&lt;script&gt;")
        .doesNotContain("<script", "base", "javascript:");
  }

  @Test
  void tablesAreRendered() throws IOException {
    assertThat(publish("| topic | points |\n|---|---|\n| all | 760 |")).contains("<td>760</td>");
  }
}
