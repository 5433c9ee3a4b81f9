package paxoslab.visualizer.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.bundle.TreeUpdate;
import paxoslab.bundle.UpdateLeftovers;
import paxoslab.bundle.ZipFile;
import paxoslab.cli.Main;
import paxoslab.cli.common.Surroundings;
import paxoslab.config.ProjectRoot;
import paxoslab.net.RunFolder;
import paxoslab.solution.SolutionFinder;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

/** Each command that replaces or cleans a folder removes its old files, and keeps a user's. */
@Tag("slow")
class ForeignFilesTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();
  private static final String MINE = "the user's own text";

  @TempDir private Path root;
  private final List<Path> planted = new ArrayList<>();
  private final StringWriter output = new StringWriter();

  @AfterEach
  void plantedFilesAreUnchanged() {
    assertThat(planted).isNotEmpty().allSatisfy(file -> assertThat(file).hasContent(MINE));
  }

  @Test
  void releaseCommandKeepsUserFiles() throws IOException {
    ReleaseFolder folder = ReleaseFolder.writable(root.resolve("out"), false);
    folder.replaceSite(site("old"));

    plant("out", ".DS_Store", "paxos-lab-staff-notes.zip");
    plant("out/site", "CNAME", ".htaccess", "syllabus.html", "LICENSE", "lectures/old/mine.html");

    folder.replaceSite(site("new"));
    assertThat(folder.userFiles().warnings(Path::toString)).isEmpty();

    assertThat(Stream.of("old.zip", "labs/old", "lectures/old/run.html"))
        .noneMatch(path -> Files.exists(root.resolve("out/site").resolve(path)));
    assertThat(root.resolve("out/site/labs/new/handout.html")).exists();
  }

  @Test
  void releaseWithoutAManifestSetsAConflictingFileAside() throws IOException {
    ReleaseFolder folder = ReleaseFolder.writable(root.resolve("out"), false);
    folder.replaceSite(site("old"));
    Folders.delete(root.resolve("out/.written"));
    plant("out/site", "labs/old/handout.html");
    write("out/site/index.html", MINE);
    planted.add(root.resolve("out/set-aside/site/index.html"));

    folder.replaceSite(site("new"));

    assertThat(folder.userFiles().warnings(Path::toString))
        .singleElement()
        .asString()
        .contains("index.html", "set-aside");
  }

  /** A site with one lab. */
  private Path site(String lab) throws IOException {
    byte[] zip = zip(lab + "/labs/" + lab + "/handout.md", lab + "/run.jsonl", lab + "/LICENSE");
    for (String page :
        List.of(Site.INDEX, "labs/" + lab + "/handout.html", "lectures/" + lab + "/run.html")) {
      write(lab + "/" + page, lab);
    }
    Files.write(root.resolve(lab).resolve(lab + ".zip"), zip);
    return root.resolve(lab);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void gradeCommandKeepsUserFiles(boolean withManifest) throws IOException {
    Files.write(root.resolve("all.zip"), zip("Ada King_1_assignsubmission_file/PaxosPeer.java"));
    String command = "grade --no-sandbox --in all.zip --out results --only A01 --format html,junit";
    lab(command);
    Path result = root.resolve("results/submissions/Ada King_1/result.json");
    assertThat(result).as(output::toString).exists();
    Files.writeString(result, "damaged");
    if (!withManifest) {
      Folders.delete(root.resolve("results/.written"));
      Folders.delete(root.resolve("results/handed-in/.written"));
    }
    plant("results/html", ".htaccess", "students/mine.html");
    plant("results/junit", "mine.xml");
    plant("results/handed-in", "Ada King_1.tar.gz");
    write("results/submissions/Ada King_1/.git/HEAD", MINE);
    planted.add(root.resolve("results/unfinished/Ada King_1/.git/HEAD"));

    lab(command);

    assertThat(result).as(output::toString).content().startsWith("{");
  }

  @Test
  void testCommandKeepsUserFiles() throws IOException {
    copyReference();
    lab("test --solution reference --only A01 --seed 1 --trace-all");
    assertThat(root.resolve("target/lab/A01-1.jsonl")).as(output::toString).exists();
    plant("target/lab", "A01-2026.jsonl");

    lab("test --solution reference --only A01 --seed 1");

    assertThat(root.resolve("target/lab/A01-1.jsonl")).doesNotExist();
  }

  @Test
  void testingASeededBugKeepsUserFiles() throws IOException {
    copyReference();
    String bug = "acceptor-accept-ignores-promise";
    String file = "reference-solution/src/faults/" + bug + ".fault";
    write(file, Files.readString(PROJECT.resolve(file)));
    String folder = "target/lab/faults/" + bug;
    plant(folder);
    for (String source : List.of("/Acceptor.java", "/Mine.java")) {
      write(folder + source, MINE);
    }
    planted.add(root.resolve("target/lab/faults/set-aside/" + bug + "/Acceptor.java"));
    planted.add(root.resolve(folder + "/Mine.java.kept"));

    lab("test --only A01 --seed 1 --fault " + bug);

    assertThat(root.resolve(folder + "/Acceptor.java")).content().contains("class Acceptor");
  }

  @Test
  void runCommandKeepsUserFiles() throws IOException {
    for (String file : List.of("1/run.jsonl", "2/run.jsonl", "2/solution", "2/0.turns")) {
      write(file, "");
    }
    plant("1");

    RunFolder.deleteIfUntouched(root.resolve("1"));
    RunFolder.deleteIfUntouched(root.resolve("2"));

    assertThat(root.resolve("1/run.jsonl")).exists();
    assertThat(root.resolve("2")).doesNotExist();
  }

  @Test
  void updateCommandKeepsUserFiles() throws IOException {
    for (String version : List.of("1", "2")) {
      String list = "";
      for (String path :
          List.of("lib/jars.txt", "lib/lab-" + version + "/a.jar", "docs/" + version + "/a.md")) {
        String text = "lab-" + version;
        write(version + "/" + path, text);
        list += DigestUtils.sha256Hex(text.getBytes(UTF_8)) + " " + path + "\n";
      }
      write(version + "/.lab-files", list);
    }
    plant("1/docs/1");
    plant("1/lib/lab-1", "mine.jar");
    plant("1/lib/javafx-sdk-21", "javafx.base.jar");

    TreeUpdate.planUpdate(Optional.of(root.resolve("2")), root.resolve("1")).apply();
    UpdateLeftovers.delete(root.resolve("1"));

    assertThat(root.resolve("1/docs/1/a.md")).doesNotExist();
    assertThat(root.resolve("1/lib/lab-1/a.jar")).doesNotExist();
  }

  /** Plants these files in a folder, besides a plain and a hidden one. */
  private void plant(String folder, String... paths) throws IOException {
    for (String path :
        Stream.concat(Stream.of("notes.txt", ".git/HEAD"), Stream.of(paths)).toList()) {
      write(folder + "/" + path, MINE);
      planted.add(root.resolve(folder).resolve(path));
    }
  }

  private void write(String path, String text) throws IOException {
    WholeFile.write(root.resolve(path), text);
  }

  private static byte[] zip(String... paths) throws IOException {
    TreeMap<String, byte[]> files = new TreeMap<>();
    Stream.of(paths).forEach(path -> files.put(path, path.getBytes(UTF_8)));
    return ZipFile.pack(files);
  }

  private void copyReference() throws IOException {
    for (Path file : Folders.files(PROJECT.resolve(SolutionFinder.REFERENCE_SOURCES), 1)) {
      write(PROJECT.relativize(file).toString(), Files.readString(file));
    }
  }

  private void lab(String line) {
    PrintWriter writer = new PrintWriter(output, true);
    List<Path> classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .toList();
    new Main(new Surroundings(root, root, writer, writer, false, false, Map.of(), classPath))
        .run(line.split(" "));
  }
}
