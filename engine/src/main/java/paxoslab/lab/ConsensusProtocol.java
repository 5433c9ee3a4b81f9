package paxoslab.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A protocol that can replicate the servers of other labs, as their <i>base</i>: Paxos, or a lab
 * whose folder has the file {@value #FILE}. This is a file, and not a part of {@link Lab}, so that
 * a course can be read without compiling its labs.
 *
 * @param name its name in {@code course.json} and in traces: the lab's name, or {@link Role#PAXOS}
 * @param title the name that students read
 * @param supersedes the name of the protocol that later labs no longer use once students have this
 *     one; null if there is none
 */
public record ConsensusProtocol(String name, String title, @Nullable String supersedes) {
  public static final String FILE = "consensus.properties";

  /** The Paxos of parts A and D. */
  public static final ConsensusProtocol PAXOS =
      new ConsensusProtocol(Role.PAXOS, "Paxos", /* supersedes= */ null);

  /** Paxos, and the project's labs that declare themselves a protocol. */
  public static List<ConsensusProtocol> all(Path root) {
    return Stream.concat(
            Stream.of(PAXOS),
            Labs.folders(root).values().stream()
                .filter(folder -> Files.isRegularFile(folder.resolve(FILE)))
                .map(ConsensusProtocol::read))
        .toList();
  }

  /**
   * The base of a lab whose servers are replicated.
   *
   * @param lab null for the key/value store on Paxos (part B), which has no lab folder
   */
  public static ConsensusProtocol baseOf(@Nullable InstalledLab lab) {
    return lab == null || lab.baseLab() == null ? PAXOS : read(lab.baseLab().folder());
  }

  /**
   * Reads a lab's {@value #FILE}. The file may be missing if the lab was named as a base
   * explicitly.
   */
  private static ConsensusProtocol read(Path folder) {
    String name = folder.getFileName().toString();
    Path file = folder.resolve(FILE);
    return new ConsensusProtocol(
        name,
        Continuation.readProperty(file, "name").orElseGet(() -> InstalledLab.title(folder, name)),
        Continuation.readProperty(file, "supersedes").orElse(null));
  }

  public boolean isPaxos() {
    return equals(PAXOS);
  }
}
