package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HarnessLoaderTest {
  interface Client {}

  @Test
  void aLabsClassIsNotTakenFromTheClassPath() throws Exception {
    String name = Client.class.getName();
    try (InputStream file = Client.class.getResourceAsStream("HarnessLoaderTest$Client.class")) {
      ClassLoader lab = new HarnessCompiler.Loader(Map.of(name, file.readAllBytes()));

      assertThat(lab.loadClass(name).getClassLoader()).isSameAs(lab);
      assertThat(lab.loadClass(name)).isSameAs(lab.loadClass(name));
      assertThat(lab.loadClass(Lab.class.getName())).isSameAs(Lab.class);
    }
  }
}
