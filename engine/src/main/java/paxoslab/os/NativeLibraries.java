package paxoslab.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.util.List;

/**
 * Chooses where JavaFX unpacks its native libraries. Its default is in the user's home, but on
 * Windows Java loads no library from a path with characters that the system's code page lacks.
 */
public final class NativeLibraries {
  private static final String PROPERTY = "javafx.cachedir";

  private NativeLibraries() {}

  /** Gives such a user a folder in ProgramData. Call it before JavaFX starts. */
  public static void makeLoadable() throws IOException {
    String home = System.getProperty("user.home");
    String shared = System.getenv("ProgramData");
    if (shared != null
        && System.getProperty(PROPERTY) == null
        && !PathArguments.codePage().newEncoder().canEncode(home)) {
      Path note = Files.createDirectories(Path.of(home, ".openjfx")).resolve("paxos-lab.txt");
      System.setProperty(PROPERTY, privateFolder(Path.of(shared), note).toString());
    }
  }

  /** No other user may put a library there, so it has a random name, which the note keeps. */
  private static Path privateFolder(Path shared, Path note) throws IOException {
    if (Files.exists(note)) {
      Path earlier = Path.of(Files.readString(note));
      if (earlier.startsWith(shared)
          && Files.isDirectory(earlier)
          && Files.getOwner(earlier).equals(Files.getOwner(note))) {
        return earlier;
      }
    }
    Path folder = Files.createTempDirectory(shared, "paxos-lab-");
    AclEntry owner =
        AclEntry.newBuilder()
            .setType(AclEntryType.ALLOW)
            .setPrincipal(Files.getOwner(folder))
            .setPermissions(AclEntryPermission.values())
            .setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
            .build();
    Files.setAttribute(folder, "acl:acl", List.of(owner));
    Files.writeString(note, folder.toString());
    return folder;
  }
}
