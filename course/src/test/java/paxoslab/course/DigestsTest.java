package paxoslab.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.graded.GradedSuite;
import paxoslab.sim.World;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

@Tag("slow")
class DigestsTest {
  private static final String BUILD = Digests.ofLab("1");

  @TempDir private Path folder;

  private void write(ZipOutputStream zip, String name, String text) throws IOException {
    Path file = folder.resolve("classes").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    zip.putNextEntry(new ZipEntry(name));
    Files.copy(file, zip);
  }

  @Test
  void digestOfALabIgnoresRecordedRunsButCoversAllSources() throws IOException {
    Path gallery = Files.createDirectory(folder.resolve("gallery"));
    String before = Digests.ofTestFolder(folder);

    Files.writeString(gallery.resolve("01-election.jsonl"), "{}");
    assertThat(Digests.ofTestFolder(folder)).isEqualTo(before);
    Files.writeString(gallery.resolve("MoreLessons.java"), "class MoreLessons {}");
    assertThat(Digests.ofTestFolder(folder)).isNotEqualTo(before);
  }

  /** Otherwise grades from before a corrected invariant would count as current. */
  @ParameterizedTest
  @ValueSource(classes = {World.class, GradedSuite.class, Digests.class})
  void changeInAnyModuleChangesTheGradersDigest(Class<?> ofModule) throws Exception {
    Path module = Path.of(ofModule.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path copy = copyOf(module);
    assertThat(digestWith(copy)).isEqualTo(BUILD);

    Files.writeString(copy.resolve(ofModule.getName().replace('.', '/') + "Added.class"), "");
    assertThat(digestWith(copy)).isNotEqualTo(BUILD);
  }

  private Path copyOf(Path module) throws IOException {
    Path copy = folder.resolve("copy");
    try (FileSystem jar = Files.isDirectory(module) ? null : FileSystems.newFileSystem(module)) {
      Path top = jar == null ? module : jar.getPath("/");
      for (Path file : Folders.files(top)) {
        Path target = copy.resolve(top.relativize(file).toString());
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
    return copy;
  }

  /** The grader's digest when these classes come first on its class path. */
  private static Object digestWith(Path classes) throws IOException, ReflectiveOperationException {
    List<URL> classPath = new ArrayList<>(List.of(classes.toUri().toURL()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      classPath.add(Path.of(entry).toUri().toURL());
    }
    try (URLClassLoader lab =
        new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      return lab.loadClass(Digests.class.getName())
          .getMethod("ofLab", String.class)
          .invoke(null, "1");
    }
  }

  @Test
  void jarHasTheSameDigestAsItsDirectory() throws IOException {
    Path jar = folder.resolve("tests.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      write(zip, "paxoslab/net/Control.class", "net");
      write(zip, "paxoslab/check/Check.class", "check");
      write(zip, "paxoslab/cli/Main.class", "cli");
    }
    String build = Digests.ofClasses(List.of(jar));
    assertThat(build).isEqualTo(Digests.ofClasses(List.of(folder.resolve("classes"))));

    Files.writeString(folder.resolve("classes/paxoslab/cli/Main.class"), "other");
    assertThat(build).isEqualTo(Digests.ofClasses(List.of(folder.resolve("classes"))));

    Files.writeString(folder.resolve("classes/paxoslab/check/Check.class"), "other");
    assertThat(build).isNotEqualTo(Digests.ofClasses(List.of(folder.resolve("classes"))));
  }

  @Test
  void packagedJarHasTheSameDigestAsItsModules() throws IOException {
    List<Path> modules = List.of(folder.resolve("sim"), folder.resolve("graded"));
    Path jar = folder.resolve("harness.jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      write(zip, "META-INF/MANIFEST.MF", "Class-Path: gson.jar");
      write(zip, "paxoslab/sim/A.java", "source");
      for (Path module : modules) {
        String name = "paxoslab/" + module.getFileName() + "/A.class";
        write(zip, name, "code");
        Files.createDirectories(module.resolve(name).getParent());
        Files.writeString(module.resolve(name), "code");
      }
    }

    assertThat(Digests.ofClasses(List.of(jar)))
        .isEqualTo(Digests.ofClasses(modules))
        .isNotEqualTo(Digests.ofClasses(modules.subList(0, 1)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "handout.md",
        "figures/log.PNG",
        "slides.pdf",
        "hidden/gallery/a.json",
        "hidden/gallery/Scenes.java"
      })
  void digestOfALabIgnoresItsHandoutAndLectures(String file) throws IOException {
    String before = Digests.ofTestFolder(folder);

    WholeFile.write(folder.resolve(file), "Office hours are on Tuesday.");

    assertThat(Digests.ofTestFolder(folder)).isEqualTo(before);
  }
}
