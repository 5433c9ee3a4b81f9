package paxoslab.bundle;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import paxoslab.util.Resources;

/**
 * Collects the notices and licences of a package's libraries from their jars. Identical texts
 * appear once.
 */
final class ThirdParty {
  static final String FILE = "THIRD-PARTY.txt";

  private static final Pattern NOTICE = Pattern.compile("META-INF/(?:LICEN[CS]E|NOTICE)[^/]*");

  private static final Pattern APACHE = Pattern.compile("\\s*Apache License\\s+Version 2\\.0,");

  /** Libraries under the Apache License whose jars don't hold its text. */
  private static final Pattern APACHE_BY_NAME =
      Pattern.compile("(?:error_prone_annotations|gson|jspecify|picocli|snakeyaml)-.*");

  /** Section 3.1(a) of JUnit's licence requires this statement. */
  private static final String JUNIT_SOURCES =
      """
      JUnit's source code is available under the Eclipse Public License 2.0, at
      https://github.com/junit-team/junit-framework and beside these jars in Maven Central.
      """;

  /** The licence of the visualizer's fonts. It is on the class path only if the fonts are. */
  private static final String FONT_LICENCE = "/paxoslab/visualizer/drawing/canvas/OFL.txt";

  private static final String SEPARATOR = "=".repeat(80) + "\n";

  private ThirdParty() {}

  /**
   * Collects the licence texts, with JavaFX's last.
   *
   * @param libraries jars by name, without JavaFX
   * @throws IOException if a jar holds no licence, and none is known
   */
  static byte[] notices(SortedMap<String, byte[]> libraries) throws IOException {
    Map<String, List<String>> jarsByText = new LinkedHashMap<>();
    List<String> jarsWithoutLicence = new ArrayList<>();
    for (Map.Entry<String, byte[]> jar : libraries.entrySet()) {
      List<String> texts = licenceTexts(jar.getValue());
      if (jar.getKey().startsWith("asm-")) {
        texts.add(normalize(Resources.bytes(ThirdParty.class, "asm-licence.txt")));
      }
      if (texts.isEmpty()) {
        jarsWithoutLicence.add(jar.getKey());
      } else if (jar.getKey().startsWith("junit-")) {
        texts.add(0, JUNIT_SOURCES);
      }
      for (String text : texts) {
        jarsByText.computeIfAbsent(text, _ -> new ArrayList<>()).add(jar.getKey());
      }
    }
    // List each known Apache-licensed jar under the licence text from another jar.
    for (String jar : jarsWithoutLicence) {
      jarsByText.entrySet().stream()
          .filter(_ -> APACHE_BY_NAME.matcher(jar).matches())
          .filter(text -> APACHE.matcher(text.getKey()).lookingAt())
          .findFirst()
          .orElseThrow(() -> new IOException(jar + " holds no licence; add it to ThirdParty.java"))
          .getValue()
          .add(jar);
    }
    try (InputStream fonts = ThirdParty.class.getResourceAsStream(FONT_LICENCE)) {
      if (fonts != null) {
        jarsByText.put(
            normalize(fonts.readAllBytes()),
            List.of("IBM Plex Sans and IBM Plex Mono, in " + JarKind.WINDOW.baseName + "-*.jar"));
      }
    }
    jarsByText.put(
        normalize(Resources.bytes(ThirdParty.class, "toolkit-licence.txt")),
        List.of("javafx*.jar"));
    StringBuilder notices = new StringBuilder("Paxos Lab includes this third-party software.\n");
    jarsByText.forEach((text, jars) -> {
      notices.append('\n').append(SEPARATOR);
      jars.forEach(jar -> notices.append(jar).append('\n'));
      notices.append(SEPARATOR).append('\n').append(text);
    });
    return notices.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static List<String> licenceTexts(byte[] jar) throws IOException {
    List<String> texts = new ArrayList<>();
    // Use random access, because a ZipInputStream would decompress every class.
    try (ZipFile zip =
        ZipFile.builder()
            .setSeekableByteChannel(new SeekableInMemoryByteChannel(jar))
            .setIgnoreLocalFileHeader(true)
            .get()) {
      for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
        if (NOTICE.matcher(entry.getName()).matches()) {
          try (InputStream in = zip.getInputStream(entry)) {
            texts.add(normalize(in.readAllBytes()));
          }
        }
      }
    }
    return texts;
  }

  private static String normalize(byte[] content) {
    String text = new String(content, StandardCharsets.UTF_8).replace("\r", "");
    return text.stripTrailing() + "\n";
  }
}
