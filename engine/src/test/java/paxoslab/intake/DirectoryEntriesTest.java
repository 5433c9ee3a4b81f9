package paxoslab.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static paxoslab.intake.Packed.PEER;
import static paxoslab.intake.Packed.accepted;
import static paxoslab.intake.Packed.leftOut;
import static paxoslab.intake.Packed.refusal;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX links, permissions and names")
class DirectoryEntriesTest {
  @TempDir private Path parent;
  private Path dir;

  @BeforeEach
  void create() throws IOException {
    dir = Files.createDirectory(parent.resolve("ada"));
  }

  private Path write(String path) throws IOException {
    Path file = dir.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, PEER);
  }

  @Test
  void mainSourceThatIsALinkIsRejected() throws IOException {
    Path solution = Files.writeString(parent.resolve("PaxosPeer.java"), PEER);
    Files.createSymbolicLink(dir.resolve("PaxosPeer.java"), solution);
    assertThat(refusal(dir))
        .isEqualTo("PaxosPeer.java is a link; hand in the file that it leads to");
  }

  @Test
  void otherLinksAreNotFollowed() throws IOException {
    write("PaxosPeer.java");
    Files.createSymbolicLink(dir.resolve("notes.txt"), dir.resolve("none"));
    Files.createSymbolicLink(dir.resolve("more"), parent);
    Files.createSymbolicLink(dir.resolve("loop"), dir);
    Files.createSymbolicLink(dir.resolve("own"), dir.resolve("own"));
    assertThat(leftOut(dir))
        .containsExactly(
            "loop: a link, which is not followed",
            "more: a link, which is not followed",
            "notes.txt: a link, which is not followed",
            "own: a link, which is not followed");
  }

  @Test
  void aSubmissionThatIsALinkIsRejected() throws IOException {
    write("PaxosPeer.java");
    Path link = Files.createSymbolicLink(parent.resolve("eve"), dir);
    assertThat(refusal(link)).isEqualTo("is a link; give the file or directory that it leads to");
  }

  @Test
  void hiddenLinksAreIgnored() throws IOException {
    write("PaxosPeer.java");
    // Emacs creates such a link to lock an open file.
    Files.createSymbolicLink(dir.resolve(".#PaxosPeer.java"), Path.of("ada@host.1:2"));
    assertThat(leftOut(dir)).containsExactly(".#PaxosPeer.java: hidden");
  }

  @Test
  void specialFileIsNotOpened() throws IOException {
    write("PaxosPeer.java");
    try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      socket.bind(UnixDomainSocketAddress.of(dir.resolve("Socket.java")));
      assertThat(leftOut(dir)).containsExactly("Socket.java: not a regular file");
    }
  }

  @Test
  void directoryNamedLikeASourceIsTreatedAsADirectory() throws IOException {
    write("x/PaxosPeer.java");
    Files.createDirectories(dir.resolve("Helper.java"));
    assertThat(leftOut(dir)).isEmpty();
  }

  @Test
  void rejectionNamesTheUnreadableFileOrDirectory() throws IOException {
    Path file = write("x/PaxosPeer.java");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("---------"));
    assumeFalse(Files.isReadable(file), "this user may read all");
    assertThat(refusal(dir))
        .isEqualTo("x/PaxosPeer.java can't be read (access denied); fix its permissions");
    Files.setPosixFilePermissions(file.getParent(), PosixFilePermissions.fromString("---------"));
    assertThat(refusal(dir)).isEqualTo("x/ can't be read (access denied); fix its permissions");
    Files.setPosixFilePermissions(file.getParent(), PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void backslashesInNamesCountAsSlashes() throws IOException {
    write("x\\PaxosPeer.java");
    assertThat(accepted(dir).sources().getFirst().path()).isEqualTo("x/PaxosPeer.java");
    write("x\\..\\PaxosPeer.java");
    assertThat(refusal(dir)).startsWith("./x\\..\\PaxosPeer.java climbs out of the submission; ");
  }

  @Test
  void singleSourceIsASubmission() throws IOException {
    Path loose = write("Kim Lee.java");

    assertThat(accepted(loose).sources())
        .extracting(SourceFile::fileName)
        .containsExactly("PaxosPeer.java");
  }

  @Test
  void missingPathOrUnsupportedFileIsRejected() throws IOException {
    assertThat(refusal(parent.resolve("nowhere"))).isEqualTo("no such file or directory");
    assertThat(refusal(write("notes.txt")))
        .isEqualTo(
            "neither a directory nor a .zip, .tar, .tar.gz, .tgz or .java; pack it with ./lab submit");
    assertThat(refusal(write(".zip"))).startsWith("neither a directory nor ");
    Files.createDirectory(parent.resolve("eve.zip"));
    assertThat(refusal(parent.resolve("eve.zip"))).startsWith("no PaxosPeer.java ");
  }

  @Test
  void fileNameThatLooksLikeAWindowsDriveIsAllowed() throws IOException {
    write("PaxosPeer.java");
    write("A:B notes.txt");

    assertThat(leftOut(dir)).containsExactly("A:B notes.txt: not a .java file");
  }
}
