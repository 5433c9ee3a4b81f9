package paxoslab.bundle;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import paxoslab.util.files.WholeFile;

/**
 * A zip whose bytes depend only on its files: sorted, with one fixed time, and stored, because the
 * deflated form differs between builds of zlib. Files have Unix modes, so that scripts are
 * executable.
 */
public final class ZipFile {
  private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);
  static final int PLAIN = 0100644;
  static final int PRIVATE = 0100600;
  static final int EXECUTABLE = 0100755;

  private ZipFile() {}

  /** Packs fewer than 65,535 files, by path, with slashes. */
  public static byte[] pack(SortedMap<String, byte[]> files) {
    return packWithModes(files, path -> PLAIN);
  }

  static byte[] packWithModes(SortedMap<String, byte[]> files, ToIntFunction<String> modeOfPath) {
    return pack(files, (path, content) -> entry(path, content, modeOfPath.applyAsInt(path)));
  }

  /** The same in one folder, where {@code lab} can be started. */
  static byte[] pack(String folder, SortedMap<String, byte[]> files) {
    return pack(
        files,
        (path, content) ->
            entry(
                folder + "/" + path, content, StudentTree.isExecutable(path) ? EXECUTABLE : PLAIN));
  }

  /** A jar of classes, which are given by their binary names. */
  public static byte[] ofClasses(Map<String, byte[]> classes) {
    SortedMap<String, byte[]> jar = new TreeMap<>();
    classes.forEach((name, bytes) -> jar.put(name.replace('.', '/') + ".class", bytes));
    return pack(jar);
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

  private static ZipArchiveEntry entry(String path, byte[] content, int mode) {
    ZipArchiveEntry entry = new ZipArchiveEntry(path);
    CRC32 crc = new CRC32();
    crc.update(content);
    entry.setMethod(ZipEntry.STORED);
    entry.setSize(content.length);
    entry.setCrc(crc.getValue());
    // Local time goes into the file as it is; any other setter would bring in the time zone.
    entry.setTimeLocal(TIME);
    entry.setUnixMode(mode);
    return entry;
  }

  /** Writes a file, which appears under its name only when it is complete. */
  public static void write(Path file, byte[] content, boolean replace) throws IOException {
    requireFree(file, replace);
    WholeFile.write(file, out -> out.write(content));
  }

  /** As {@link #write}, for a file that other users must not read. */
  public static void writePrivately(Path file, byte[] content, boolean replace) throws IOException {
    requireFree(file, replace);
    WholeFile.writePrivately(file, content);
  }

  private static void requireFree(Path file, boolean replace) throws IOException {
    if (!replace && Files.exists(file)) {
      throw new FileAlreadyExistsException(file.toString());
    }
  }
}
