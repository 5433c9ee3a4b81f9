package paxoslab.bundle;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import paxoslab.intake.Digest;
import paxoslab.trace.files.WholeFile;

/**
 * A zip whose bytes depend only on its files: sorted, with one fixed time, and stored, because the
 * deflated form differs between builds of zlib. Files have Unix modes, so that scripts are
 * executable.
 */
public final class ZipFile {
  private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);
  private static final int PLAIN = 0100644;
  private static final int EXECUTABLE = 0100755;

  private ZipFile() {}

  /** Packs fewer than 65,535 files, by path, with slashes. */
  public static byte[] pack(SortedMap<String, byte[]> files, Set<String> executable) {
    return pack(files, (path, content) -> entry(path, content, executable.contains(path)));
  }

  /** The same in one folder, where {@code lab} can be started. */
  static byte[] pack(String folder, SortedMap<String, byte[]> files) {
    return pack(
        files,
        (path, content) -> entry(folder + "/" + path, content, StudentTree.isExecutable(path)));
  }

  /** A jar of classes, which are given by their binary names. */
  public static byte[] ofClasses(Map<String, byte[]> classes) {
    SortedMap<String, byte[]> jar = new TreeMap<>();
    classes.forEach((name, bytes) -> jar.put(name.replace('.', '/') + ".class", bytes));
    return pack(jar, Set.of());
  }

  /** Packs and compresses files, as jars are. */
  static byte[] compress(SortedMap<String, byte[]> files) {
    return pack(
        files,
        (path, content) -> {
          ZipArchiveEntry entry = new ZipArchiveEntry(path);
          entry.setTimeLocal(TIME);
          return entry;
        });
  }

  private static byte[] pack(
      SortedMap<String, byte[]> files, BiFunction<String, byte[], ZipArchiveEntry> entries) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        zip.putArchiveEntry(entries.apply(file.getKey(), file.getValue()));
        zip.write(file.getValue());
        zip.closeArchiveEntry();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("memory can always be written to", e);
    }
    return bytes.toByteArray();
  }

  private static ZipArchiveEntry entry(String path, byte[] content, boolean executable) {
    ZipArchiveEntry entry = new ZipArchiveEntry(path);
    CRC32 crc = new CRC32();
    crc.update(content);
    entry.setMethod(ZipEntry.STORED);
    entry.setSize(content.length);
    entry.setCrc(crc.getValue());
    // Local time goes into the file as it is; any other setter would bring in the time zone.
    entry.setTimeLocal(TIME);
    entry.setUnixMode(executable ? EXECUTABLE : PLAIN);
    return entry;
  }

  /** Writes a file, which appears under its name only when it is complete. */
  public static void write(Path file, byte[] content, boolean replace) throws IOException {
    Path whole = file.toAbsolutePath();
    if (!replace && Files.exists(whole)) {
      throw new FileAlreadyExistsException(file.toString());
    }
    WholeFile.write(whole, out -> out.write(content));
  }

  public static String sha256(byte[] content) {
    return HexFormat.of().formatHex(Digest.sha256().digest(content));
  }
}
