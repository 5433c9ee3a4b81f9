package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ThirdPartyTest {
  private static final String APACHE = "\n   Apache License\n   Version 2.0, January 2004\n";

  private static byte[] jar(String path, String text) throws IOException {
    return ZipFile.compress(new TreeMap<>(Map.of(path, text.getBytes(StandardCharsets.UTF_8))));
  }

  @Test
  void eachLicenceAppearsOnceBelowItsJars() throws IOException {
    SortedMap<String, byte[]> jars = new TreeMap<>();
    jars.put("asm-9.jar", jar("A.class", ""));
    jars.put("commons-io-2.jar", jar("META-INF/LICENSE.txt", APACHE));
    jars.put("gson-2.jar", jar("A.class", ""));

    jars.put("opentest4j-1.jar", jar("META-INF/LICENSE", APACHE.replace("\n", "\r\n")));

    assertThat(new String(ThirdParty.notices(jars), StandardCharsets.UTF_8))
        .containsOnlyOnce("Apache License\n")
        .contains("\ncommons-io-2.jar\nopentest4j-1.jar\ngson-2.jar\n")
        .contains("\nasm-9.jar\n", "Redistributions in binary form must reproduce")
        .contains("based in part on the work of the Independent JPEG Group", "Brian Paul");
  }

  @Test
  void jarWithoutALicenceIsNotPacked() throws IOException {
    SortedMap<String, byte[]> jars = new TreeMap<>(Map.of("new-1.jar", jar("A.class", "")));

    assertThatThrownBy(() -> ThirdParty.notices(jars))
        .hasMessageStartingWith("new-1.jar holds no licence");
  }
}
