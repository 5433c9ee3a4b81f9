package paxoslab.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HeldFilesTest {
  private static final Path FILE = Path.of("failed.txt");
  private final IOException denied = new AccessDeniedException(".failed.txt.partial");
  private int attempts;

  private HeldFiles.Operation failingWith(IOException... errors) {
    return () -> {
      if (++attempts <= errors.length) {
        throw errors[attempts - 1];
      }
    };
  }

  @Test
  void anOperationSucceedsOnceTheFileIsReleased() throws IOException {
    HeldFiles.retry(5, FILE, failingWith(denied, new FileSystemException("in use")));

    assertThat(attempts).isEqualTo(3);
  }

  @Test
  void aFileThatStaysHeldIsNamedWithTheLikelyCause() {
    assertThatThrownBy(() -> HeldFiles.retry(1, FILE, failingWith(denied, denied)))
        .hasMessageStartingWith("failed.txt: ")
        .hasMessageContaining("open in another program");
  }

  @Test
  void otherErrorsAndOtherSystemsGetNoRetry() {
    IOException missing = new NoSuchFileException("failed.txt");
    HeldFiles.Operation operation = failingWith(missing, denied);

    assertThatThrownBy(() -> HeldFiles.retry(5, FILE, operation)).isSameAs(missing);
    assertThatThrownBy(() -> HeldFiles.retry(0, FILE, operation)).isSameAs(denied);
  }
}
