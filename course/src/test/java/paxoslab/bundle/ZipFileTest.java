package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ZipFileTest {
  private final SortedMap<String, byte[]> files =
      new TreeMap<>(Map.of("a/run", new byte[] {1}, "a/b", new byte[0], "ä", new byte[] {2, 3}));

  @Test
  void filesKeepTheirContentsAndWhoMayRunThem(@TempDir Path directory) throws IOException {
    Path zip = directory.resolve("a.zip");
    ZipFile.write(zip, packed(), false);

    try (FileSystem in =
        FileSystems.newFileSystem(zip, Map.of("enablePosixFileAttributes", true))) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        assertThat(Files.readAllBytes(in.getPath(file.getKey()))).isEqualTo(file.getValue());
      }
      assertThat(modes(in, "a/run")).isEqualTo("rwxr-xr-x");
      assertThat(modes(in, "a/b")).isEqualTo("rw-r--r--");
    }
  }

  private byte[] packed() {
    return ZipFile.packWithModes(
        files, path -> path.equals("a/run") ? ZipFile.EXECUTABLE : ZipFile.PLAIN);
  }

  private static String modes(FileSystem zip, String path) throws IOException {
    Set<PosixFilePermission> modes = Files.getPosixFilePermissions(zip.getPath(path));
    return PosixFilePermissions.toString(modes);
  }

  @Test
  void theSameFilesGiveTheSameBytes() {
    assertThat(DigestUtils.sha256Hex(packed()))
        .isEqualTo("26dba08896c647718a18520850c3288a3d86bf016c9b5f807790a89957437749");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void privateFileIsClosedToOthersEvenIfItReplacesAnOpenOne(@TempDir Path folder)
      throws IOException {
    Path file = Files.createFile(folder.resolve("autograder.zip"));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

    ZipFile.writePrivately(file, new byte[] {1}, true);

    assertThat(file).hasBinaryContent(new byte[] {1});
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }
}
