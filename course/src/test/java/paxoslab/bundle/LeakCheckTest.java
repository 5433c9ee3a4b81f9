package paxoslab.bundle;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of staff material is found however it was saved, or the file is named as unchecked. */
@Tag("slow")
class LeakCheckTest {
  @TempDir private Path root;
  private StaffTree tree;

  @BeforeEach
  void plant() throws IOException {
    tree = StaffTree.in(root);
  }

  private List<Problem> check(byte[] content) throws IOException {
    return new LeakCheck(StaffTexts.of(root)).check("docs/hint", content);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "UTF-32", "X-UTF-32LE-BOM", "ISO-8859-1"})
  void copyIsFoundAtItsLineInAnyEncodingAndWithAnyLineEnds(String encoding) throws IOException {
    for (String end : List.of("\n", "\r\n", "\r")) {
      String text = ("Lösung\n\n" + StaffTree.METHOD).replace("\n", end);

      assertThat(check(text.getBytes(encoding))).extracting(Problem::line).containsExactly(3);
    }
  }

  @Test
  void copyAppendedInAnotherEncodingIsFound() throws IOException {
    for (List<byte[]> parts :
        List.of(
            List.of("Hints\n".getBytes(UTF_8), StaffTree.METHOD.getBytes(UTF_16LE)),
            List.of("Hints\n".getBytes(UTF_16), StaffTree.METHOD.getBytes(UTF_8)))) {
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      parts.forEach(file::writeBytes);

      assertThat(check(file.toByteArray())).hasSize(1);
    }
  }

  @Test
  void copyInAWebPageANotebookOrAListingIsFound() throws IOException {
    String page =
        StaffTree.METHOD.replace("<", "&lt;").replaceAll("\\b(if|new|int)\\b", "<b>$1</b>");
    String notebook = new Gson().toJson(StaffTree.METHOD);
    String listing = StaffTree.METHOD.replaceAll("(?m)^", " 17 ");
    String numbered = page.replaceAll("(?m)^.+$", "<li class=\"ran\"><b>17</b>$0</li>");
    String exported = new Gson().toJson(numbered);

    for (String text : List.of(page, notebook, listing, numbered, exported)) {
      assertThat(check(text.getBytes(UTF_8))).as(text).hasSize(1);
    }
  }

  @Test
  void compressedCopyIsFound() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream out = new BZip2CompressorOutputStream(file)) {
      out.write(StaffTree.METHOD.getBytes(UTF_16));
    }

    assertThat(check(file.toByteArray())).hasSize(1);
  }

  @Test
  void staffFilesAreReadInAnyEncoding() throws IOException {
    String text = "// Zählt: one two three four five six seven eight nine ten eleven twelve";
    tree.put("reference-solution/src/main/java/paxoslab/reference/A.java", text.getBytes(UTF_16));

    assertThat(check(text.getBytes(ISO_8859_1))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "labs/lock/faults/a.fault",
        "labs/lock/hidden/A.java",
        "lessons/src/hidden/A.java"
      })
  void copyOfAHiddenTestOrASeededBugIsFound(String path) throws IOException {
    String text = "the holder of a lock is asked twice and answers only the second time";
    tree.put("labs/lock/api/Lock.java", "");
    tree.put(path, text);

    assertThat(check(text.getBytes(UTF_8))).singleElement().asString().endsWith(path);
  }

  @Test
  void filesThatAreNotTextAreNamed() throws IOException {
    LeakCheck leaks = new LeakCheck(StaffTexts.of(root));
    leaks.check("a.7z", new byte[] {'7', 'z', -68, -81, 39, 28, 0, 4});
    leaks.check("b.pdf", "%PDF-1.4 87cURD]i".getBytes(UTF_8));
    leaks.check("c.txt", "Grüße\t\f\r\n".getBytes(UTF_16));

    assertThat(leaks.unreadable()).containsExactly("a.7z", "b.pdf");
  }

  @Test
  void commentInAPageDoesNotReachStudents() throws IOException {
    tree.put("docs/a.md", "Task<!-- The trap is the timer. -->\n");

    assertThat(tree.bundled(Map.of(), ExcludedLabFiles.NOTHING))
        .containsEntry("docs/a.md", "Task\n".getBytes(UTF_8));
  }

  @Test
  void pageInAnotherEncodingKeepsItsCharacters() throws IOException {
    tree.put("docs/a.md", "Übung\r\n".getBytes(ISO_8859_1));
    tree.put("docs/b.md", "Übung\r\n".getBytes(UTF_16));

    assertThat(tree.bundled(Map.of(), ExcludedLabFiles.NOTHING))
        .containsEntry("docs/a.md", "Übung\n".getBytes(UTF_8))
        .containsEntry("docs/b.md", "Übung\n".getBytes(UTF_8));
  }
}
