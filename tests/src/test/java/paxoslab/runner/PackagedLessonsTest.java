package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackagedLessonsTest {
  @Test
  void studentsCopyOfATestClassIsReplacedByTheOriginal(@TempDir Path folder) throws Exception {
    Path source = folder.resolve("SyncLessons.java");
    Files.writeString(source, "package paxoslab.restart; class SyncLessons {}");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", folder.toString(), source.toString()))
        .isZero();
    Class<?> original = Class.forName("paxoslab.restart.SyncLessons");
    URL harness = original.getProtectionDomain().getCodeSource().getLocation();

    try (URLClassLoader copies =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, original.getClassLoader()) {
          @Override
          public Class<?> loadClass(String name) throws ClassNotFoundException {
            return name.equals(original.getName()) ? findClass(name) : super.loadClass(name);
          }
        }) {
      List<Class<?>> copy = List.of(copies.loadClass(original.getName()));

      assertThat(LessonMethod.in(copy)).isEmpty();
      assertThat(LessonMethod.in(PackagedLessons.fromHarnessJar(harness, copy)))
          .isNotEmpty()
          .hasSameSizeAs(LessonMethod.in(List.of(original)))
          .isEqualTo(LessonMethod.in(PackagedLessons.fromHarnessJar(harness, copy)));
    }
  }
}
