package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class HarnessLoaderTest {
  private static ClassLoader withCopyOf(Class<?> type) throws IOException {
    try (InputStream file = type.getResourceAsStream(type.getSimpleName() + ".class")) {
      return new HarnessCompiler.Loader(Map.of(type.getName(), file.readAllBytes()));
    }
  }

  @Test
  void aLabsClassIsNotTakenFromTheClassPath() throws Exception {
    ClassLoader lab = withCopyOf(TestAbortedException.class);

    Class<?> loaded = lab.loadClass(TestAbortedException.class.getName());

    assertThat(loaded.getClassLoader()).isSameAs(lab);
    assertThat(lab.loadClass(loaded.getName())).isSameAs(loaded);
  }

  @Test
  void engineClassIsNotReplacedByACopy() throws Exception {
    assertThat(withCopyOf(Lab.class).loadClass(Lab.class.getName())).isSameAs(Lab.class);
  }
}
