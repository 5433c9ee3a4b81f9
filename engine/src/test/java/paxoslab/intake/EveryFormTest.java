package paxoslab.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static paxoslab.intake.Packed.PEER;
import static paxoslab.intake.Packed.accepted;
import static paxoslab.intake.Packed.bytes;
import static paxoslab.intake.Packed.leftOut;
import static paxoslab.intake.Packed.refusal;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.intake.Packed.Form;

/** The same files get the same verdict, however they are packed. */
@Tag("slow")
class EveryFormTest {
  @TempDir private Path dir;

  private static final String HEAD = "package paxoslab.student;";

  private final Map<String, byte[]> files = new LinkedHashMap<>();

  private void put(String path, String text) {
    files.put(path, bytes(text));
  }

  @Test
  void onlyFilesThatMayHoldASourceAreOpened() {
    assertThat(Stream.of("a/PaxosPeer.java", "a.ZIP", "src.tar.gz"))
        .allMatch(Intake::isSourceOrSupportedArchive);
    assertThat(Stream.of("", "folder/", "a/.zip", "notes.txt"))
        .noneMatch(Intake::isSourceOrSupportedArchive);
  }

  @ParameterizedTest
  @EnumSource
  void sourcesOfTheSolutionsPackageAreAcceptedInAnyFolder(Form form) throws IOException {
    put("deep/down/PaxosPeer.java", PEER);
    put("Helper.java", "package paxoslab.student; class Helper {}");
    put("other/Other.java", "package other; class Other {}");

    Intake.Accepted ada = accepted(form.pack(dir, files));

    assertThat(ada.sources())
        .extracting(SourceFile::path)
        .containsExactly("Helper.java", "deep/down/PaxosPeer.java");
    assertThat(ada.sources().get(1).text()).isEqualTo(PEER);
  }

  @ParameterizedTest
  @EnumSource
  void skippedFilesAreListedWithTheirReasons(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    put("other/Other.java", "package other; class Other {}");
    put("api/Env.java", "package paxoslab.api; interface Env {}");
    put("NoPackage.java", "class NoPackage {}");
    put("module-info.java", "package paxoslab.student; module x {}");
    put("pom.xml", "<project/>");
    put("PaxosPeer.class", "\0");
    put("data/table.csv", "1,2");
    put("old.zip", "PK");
    put(".settings", "");

    assertThat(leftOut(form.pack(dir, files)))
        .containsExactly(
            "NoPackage.java: declares no package, not paxoslab.student",
            "api/Env.java: in package paxoslab.api, not paxoslab.student",
            "module-info.java: a module declaration; paxoslab.student is in no module",
            "other/Other.java: in package other, not paxoslab.student",
            "PaxosPeer.class: a class file; the grader compiles the sources itself",
            "data/table.csv: not a .java file",
            "old.zip: an archive inside the submission, which is not opened",
            "pom.xml: a build file; the grader doesn't use one",
            ".settings: hidden");
  }

  @ParameterizedTest
  @EnumSource
  void hiddenFilesAreSkippedWithoutBeingRead(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    put(".DS_Store", "\0");
    put("__MACOSX/._PaxosPeer.java", "\0\5\26\7");
    put("x/._PaxosPeer.java", "\0\5\26\7");
    put(".git/config", "");
    put(".idea/copy/PaxosPeer.java", PEER);
    for (int i = 0; i < 250; i++) {
      put(".git/objects/" + i, "");
    }

    assertThat(leftOut(form.pack(dir, files)))
        .containsExactly(
            ".DS_Store: hidden",
            ".git/: hidden",
            ".idea/: hidden",
            "__MACOSX/: hidden",
            "x/._PaxosPeer.java: hidden");
  }

  @ParameterizedTest
  @EnumSource
  void solutionInsideAWholeProjectIsAccepted(Form form) throws IOException {
    put("lab/lab-skeleton/src/main/java/paxoslab/student/PaxosPeer.java", PEER);
    for (int i = 0; i < 3_000; i++) {
      put("lab/tests/src/main/java/paxoslab/sim/C" + i + ".java", "package paxoslab.sim;");
      put("lab/target/classes/C" + i + ".class", "\0");
    }
    put("lab/report.pdf", "x".repeat(3_000_000));

    assertThat(leftOut(form.pack(dir, files)))
        .containsExactly(
            "lab/tests/: 3000 files that don't count",
            "lab/report.pdf: not a .java file",
            "lab/target/: 3000 files that don't count");
  }

  @ParameterizedTest
  @EnumSource
  void twoHundredSourcesAreAccepted(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    for (int i = 1; i < 200; i++) {
      put("F" + i + ".java", "package paxoslab.student;");
    }
    assertThat(accepted(form.pack(dir, files)).sources()).hasSize(200);
  }

  @ParameterizedTest
  @EnumSource
  void moreThanTwoHundredSourcesAreRejected(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    for (int i = 1; i < 201; i++) {
      put("F" + i + ".java", "package paxoslab.student;");
    }
    assertThat(refusal(form.pack(dir, files)))
        .isEqualTo(
            "more than 200 sources; hand in only PaxosPeer.java and the files that it needs");
  }

  @ParameterizedTest
  @EnumSource
  void twoMegabytesAreAccepted(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    put("Long.java", HEAD + " ".repeat(2_000_000 - PEER.length() - HEAD.length()));
    assertThat(leftOut(form.pack(dir, files))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void moreThanTwoMegabytesAreRejected(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    put("Long.java", HEAD + " ".repeat(2_000_001 - PEER.length() - HEAD.length()));
    assertThat(refusal(form.pack(dir, files)))
        .isEqualTo(
            "more than 2 MB of sources; hand in only PaxosPeer.java and the files that it needs");
  }

  @ParameterizedTest
  @EnumSource
  void decompressionBombsAreRejected(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    put("Bomb.java", HEAD + " ".repeat(50_000_000));
    assertThat(refusal(form.pack(dir, files))).startsWith("more than 2 MB of sources; ");
  }

  @ParameterizedTest
  @EnumSource
  void twoDifferentVersionsOfASourceAreRejected(Form form) throws IOException {
    put("new/PaxosPeer.java", PEER);
    put("old/PaxosPeer.java", PEER + "// old");
    assertThat(refusal(form.pack(dir, files)))
        .isEqualTo(
            "two files PaxosPeer.java of package paxoslab.student:"
                + " new/PaxosPeer.java, old/PaxosPeer.java; leave one out");
  }

  @ParameterizedTest
  @EnumSource
  void namesThatDifferByCaseAloneAreRejected(Form form) throws IOException {
    put("a/PaxosPeer.java", PEER);
    put("b/Helper.java", "package paxoslab.student; class Helper {}");
    put("c/HELPER.java", "package paxoslab.student; class HELPER {}");
    assertThat(refusal(form.pack(dir, files)))
        .isEqualTo(
            "two files whose names differ only in case: b/Helper.java, c/HELPER.java; rename one");
  }

  @ParameterizedTest
  @EnumSource
  void theSameFileTwiceCountsOnce(Form form) throws IOException {
    put("PaxosPeer.java", PEER);
    put("backup/PaxosPeer (1).java", PEER.replace("\n", "\r\n"));
    assertThat(leftOut(form.pack(dir, files)))
        .containsExactly("backup/PaxosPeer (1).java: the same as PaxosPeer.java");
  }

  @ParameterizedTest
  @EnumSource
  void sourcesInOtherEncodingsAreAccepted(Form form) throws IOException {
    String umlaut = PEER + "// Z\u00e4hler";
    put("PaxosPeer.java", "\uFEFF" + umlaut);
    files.put("Old.java", umlaut.replace("PaxosPeer", "Old").getBytes(Charset.forName("cp1252")));
    files.put("Wide.java", umlaut.replace("PaxosPeer", "Wide").getBytes(StandardCharsets.UTF_16));

    Intake.Accepted ada = accepted(form.pack(dir, files));

    assertThat(ada.sources()).extracting(SourceFile::text).allMatch(t -> t.endsWith("Z\u00e4hler"));
    assertThat(ada.leftOut()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PaxosPeer (1).java",
        "PaxosPeer-2.java",
        "paxospeer.java",
        "PaxosPeer.java.txt",
        "PaxosPeer - Kopie.JAVA",
        "\u0130\u0130\u0130\u0130\u0130\u0130.java"
      })
  void misnamedFileIsRenamedAfterItsClass(String name) throws IOException {
    put("x/" + name, PEER);

    assertThat(accepted(Form.ZIP.pack(dir, files)).sources())
        .extracting(SourceFile::fileName)
        .containsExactly("PaxosPeer.java");
    assertThat(leftOut(Form.ZIP.pack(dir, files)))
        .containsExactly("x/" + name + ": counts as PaxosPeer.java");
  }

  @Test
  void missingPackageDeclarationIsAddedToTheFirstLine() throws IOException {
    put("PaxosPeer.java", "// mine\npublic class PaxosPeer { Helper helper; }");
    put("Helper.java", "class Helper {}");
    put("Scratch.java", "class Scratch {}");

    Intake.Accepted ada = accepted(Form.ZIP.pack(dir, files));

    assertThat(ada.sources())
        .extracting(SourceFile::text)
        .containsExactly(
            "package paxoslab.student; class Helper {}",
            "package paxoslab.student; // mine\npublic class PaxosPeer { Helper helper; }");
    assertThat(leftOut(Form.ZIP.pack(dir, files)))
        .containsExactly(
            "Helper.java: has no package line; read as package paxoslab.student",
            "PaxosPeer.java: has no package line; read as package paxoslab.student",
            "Scratch.java: declares no package, not paxoslab.student");
  }

  @Test
  void testsAndProgramsAreIncludedOnlyIfTheSolutionUsesThem() throws IOException {
    put("PaxosPeer.java", HEAD + "public class PaxosPeer { Tool tool; }");
    put("MyTest.java", HEAD + "import org.junit.jupiter.api.Test; class MyTest { Main main; }");
    put("Main.java", HEAD + "class Main { public static void main(String[] a) {} }");
    put("Tool.java", HEAD + "class Tool { public static void main(String[] a) {} }");
    put("Json.java", HEAD + "import com.google.gson.Gson; class Json {}");
    put("src/test/java/Fixture.java", HEAD + "class Fixture { MyTest test; }");

    assertThat(accepted(Form.ZIP.pack(dir, files)).sources())
        .extracting(SourceFile::fileName)
        .containsExactly("PaxosPeer.java", "Tool.java");
    assertThat(leftOut(Form.ZIP.pack(dir, files)))
        .containsExactly(
            "Json.java: imports com.google.gson.Gson, which the grader doesn't have",
            "Main.java: a program, which no other source needs",
            "MyTest.java: the student's own test; the grader has its own",
            "src/test/java/Fixture.java: the student's own test; the grader has its own");
  }

  @Test
  void importOfAnUnavailableLibraryIsRejectedWithItsLine() throws IOException {
    put("PaxosPeer.java", HEAD + "\nimport org.apache.Lists;\npublic class PaxosPeer {}");
    assertThat(refusal(Form.ZIP.pack(dir, files)))
        .isEqualTo(
            "PaxosPeer.java:2 imports org.apache.Lists, which the grader doesn't have;"
                + " remove the import and what uses it; if the class is yours, move it to package"
                + " paxoslab.student");
    put("PaxosPeer.java", HEAD + "public class PaxosPeer { Json json; }");
    put("Json.java", HEAD + "import com.google.gson.Gson; class Json {}");
    assertThat(refusal(Form.ZIP.pack(dir, files)))
        .isEqualTo(
            "Json.java:1 imports com.google.gson.Gson, which the grader doesn't have; leave the"
                + " file out, or remove the import and what uses it; if the class is yours, move it"
                + " to package paxoslab.student");
  }

  @ParameterizedTest
  @EnumSource
  void submissionWithoutTheMainSourceIsRejected(Form form) throws IOException {
    put("Helper.java", "package paxoslab.student; class Helper {}");
    put("ada/Peer.java", "package ada; public class Peer {}");
    assertThat(refusal(form.pack(dir, files)))
        .isEqualTo(
            "no PaxosPeer.java of package paxoslab.student; found Helper.java,"
                + " ada/Peer.java (in package ada, not paxoslab.student)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"public class Acceptor", "final class Acceptor"})
  void rejectionPointsOutARenamedMainClass(String declaration) throws IOException {
    put("src/PaxosPeer.java", HEAD + declaration + " implements Paxos {}");
    put("src/Log.java", HEAD + "class Log {}");
    assertThat(refusal(Form.ZIP.pack(dir, files)))
        .isEqualTo(
            "src/PaxosPeer.java declares the class Acceptor, and the grader looks for"
                + " PaxosPeer; rename the class");
  }

  @ParameterizedTest
  @EnumSource
  void rejectionPointsOutASkippedMainSource(Form form) throws IOException {
    put("src/PaxosPeer.java", "package paxos; public class PaxosPeer {}");
    assertThat(refusal(form.pack(dir, files)))
        .isEqualTo(
            "no PaxosPeer.java of package paxoslab.student; src/PaxosPeer.java was left out:"
                + " in package paxos, not paxoslab.student; change its first line to package"
                + " paxoslab.student;");
  }

  @ParameterizedTest
  @EnumSource
  void nestedArchiveWithTheMainSourceIsOpened(Form form) throws IOException {
    byte[] project =
        Packed.zip(zip -> Packed.add(zip, new ZipArchiveEntry("src/PaxosPeer.java"), bytes(PEER)));
    files.put("report.zip", Packed.zip(_ -> {}));
    files.put("submission-1.zip", project);

    assertThat(accepted(form.pack(dir, files)).sources())
        .extracting(SourceFile::path)
        .containsExactly("submission-1.zip/src/PaxosPeer.java");
  }

  @Test
  void doublyNestedArchiveIsNotOpened() throws IOException {
    byte[] project =
        Packed.zip(zip -> Packed.add(zip, new ZipArchiveEntry("PaxosPeer.java"), bytes(PEER)));
    files.put(
        "submission-1.zip",
        Packed.zip(zip -> Packed.add(zip, new ZipArchiveEntry("in.zip"), project)));
    assertThat(refusal(Form.ZIP.pack(dir, files)))
        .isEqualTo(
            "no PaxosPeer.java of package paxoslab.student; submission-1.zip/in.zip was not opened:"
                + " unpack it");
  }

  @Test
  void rejectionNamesANestedArchiveThatCannotBeOpened() throws IOException {
    put("submission.zip", "PK");
    assertThat(refusal(Form.ZIP.pack(dir, files)))
        .isEqualTo(
            "submission.zip: not a zip, or damaged or cut off; pack it again with ./lab submit");
    files.clear();
    put("submission.rar", "Rar!");
    assertThat(refusal(Form.ZIP.pack(dir, files)))
        .endsWith("; submission.rar was not opened: unpack it");
  }

  @ParameterizedTest
  @EnumSource
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows allows no such names")
  void controlCharactersInFileNamesAreEscaped(Form form) throws IOException {
    assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "needs a UTF-8 locale");
    put("PaxosPeer.java", PEER);
    put("x\u001b[2J\u202e.txt", "");
    put("A\nB.java", "package paxoslab.student; class B {}");
    assertThat(leftOut(form.pack(dir, files)))
        .containsExactly(
            "A\\u000aB.java: counts as B.java", "x\\u001b[2J\\u202e.txt: not a .java file");
  }
}
