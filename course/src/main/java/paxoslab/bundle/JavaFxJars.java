package paxoslab.bundle;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Repacks JavaFX for every system that it supports. Most of its classes are the same everywhere, so
 * one jar holds those, and one for each system the rest: 12 MB instead of 40. Its licence, GPL 2
 * with the Classpath exception, permits this, and is included ({@link ThirdParty}).
 *
 * @param folder the name of the jars' folder, such as {@code javafx-21.0.12}
 * @param files the jars, by name
 */
record JavaFxJars(String folder, SortedMap<String, byte[]> files) {
  /** The supported systems, as the launcher scripts name them. */
  static final List<String> SYSTEMS =
      List.of("linux", "linux-aarch64", "mac", "mac-aarch64", "win");

  private static final Pattern JAR =
      Pattern.compile("javafx-(?:base|graphics|controls)-([\\d.]+)-([a-z].*)\\.jar");

  /** Entries to skip: on the class path, JavaFX needs no module descriptors or manifests. */
  private static final Pattern SKIPPED_ENTRIES =
      Pattern.compile("META-INF/.*|module-info\\.class|.*/");

  /** An entry of a jar, to be copied without decompressing it. */
  private record RawEntry(ZipFile jar, ZipArchiveEntry entry) {
    boolean isSame(RawEntry other) {
      return entry.getCrc() == other.entry.getCrc() && entry.getSize() == other.entry.getSize();
    }
  }

  /** Reads the jars of all systems, as Maven names them, from one folder. */
  static JavaFxJars repack(Path folder) throws IOException {
    Map<String, SortedMap<String, RawEntry>> bySystem = new TreeMap<>();
    SortedMap<String, ZipFile> jars = new TreeMap<>();
    String version = "";
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        Matcher name = JAR.matcher(file.getFileName().toString());
        if (name.matches()) {
          version = name.group(1);
          ZipFile jar = ZipFile.builder().setPath(file).get();
          jars.put(file.toString(), jar);
          SortedMap<String, RawEntry> entries =
              bySystem.computeIfAbsent(name.group(2), _ -> new TreeMap<>());
          for (ZipArchiveEntry entry : Collections.list(jar.getEntries())) {
            if (!SKIPPED_ENTRIES.matcher(entry.getName()).matches()) {
              entries.put(entry.getName(), new RawEntry(jar, entry));
            }
          }
        }
      }
      if (!bySystem.keySet().containsAll(SYSTEMS)) {
        throw new IOException(
            "%s lacks JavaFX for some systems; it has %s".formatted(folder, bySystem.keySet()));
      }
      return new JavaFxJars("javafx-" + version, split(bySystem));
    } finally {
      for (ZipFile jar : jars.values()) {
        jar.close();
      }
    }
  }

  /**
   * Packs the entries that are identical on all systems into one jar, and the rest into a jar per
   * system.
   */
  private static SortedMap<String, byte[]> split(Map<String, SortedMap<String, RawEntry>> bySystem)
      throws IOException {
    SortedMap<String, RawEntry> common = new TreeMap<>(bySystem.values().iterator().next());
    for (SortedMap<String, RawEntry> entries : bySystem.values()) {
      common
          .entrySet()
          .removeIf(candidate -> {
            RawEntry other = entries.get(candidate.getKey());
            return other == null || !other.isSame(candidate.getValue());
          });
    }
    SortedMap<String, byte[]> files = new TreeMap<>();
    files.put("javafx.jar", pack(common));
    for (var system : bySystem.entrySet()) {
      system.getValue().keySet().removeAll(common.keySet());
      files.put("javafx-" + system.getKey() + ".jar", pack(system.getValue()));
    }
    return files;
  }

  private static byte[] pack(SortedMap<String, RawEntry> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
      for (RawEntry raw : entries.values()) {
        zip.addRawArchiveEntry(raw.entry, raw.jar.getRawInputStream(raw.entry));
      }
    }
    return bytes.toByteArray();
  }
}
