package paxoslab.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.intake.Packed.PEER;
import static paxoslab.intake.Packed.bytes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import paxoslab.intake.Packed.Form;
import paxoslab.junit.TestLevel;

/**
 * A corrupted archive is accepted or rejected, and never causes an exception. Accepted sources are
 * intact, except in a plain tar, which has no checksums of its contents.
 */
@Tag("slow")
class DamagedArchivesTest {
  private static final int TRIES = TestLevel.NIGHTLY ? 2_000 : 400;
  private static final String HELPER = "package paxoslab.student;";

  @TempDir private Path dir;

  @ParameterizedTest
  @EnumSource(names = "DIRECTORY", mode = EnumSource.Mode.EXCLUDE)
  void corruptedArchiveIsRejectedOrYieldsOnlyIntactSources(Form form) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    files.put("x/PaxosPeer.java", bytes(PEER));
    files.put("x/" + "long/".repeat(40) + "Helper.java", bytes(HELPER));
    files.put("notes.txt", new byte[1_000]);
    Path archive = form.pack(dir, files);
    byte[] whole = Files.readAllBytes(archive);
    Random random = new Random(42);
    int refused = 0;
    for (int i = 0; i < TRIES; i++) {
      byte[] changed = whole.clone();
      for (int n = random.nextInt(4); n >= 0; n--) {
        changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
      }
      Files.write(archive, changed);
      Intake intake = Intake.read(archive, Packed.STUDENT);
      if (intake instanceof Intake.Accepted accepted && form != Form.TAR) {
        assertThat(accepted.sources()).extracting(SourceFile::text).isSubsetOf(PEER, HELPER);
      } else if (intake instanceof Intake.Refused) {
        refused++;
      }
    }
    assertThat(refused).isPositive();
  }
}
