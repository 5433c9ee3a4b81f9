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

  /**
   * Uses a folder in ProgramData if the home's path has such characters. Call before JavaFX starts.
   */
  public static void makeLoadable() throws IOException {
    String home = System.getProperty("user.home");
    String programData = System.getenv("ProgramData");
    if (programData != null
        && System.getProperty(PROPERTY) == null
        && !PathArguments.codePage().newEncoder().canEncode(home)) {
      Path pointerFile =
          Files.createDirectories(Path.of(home, ".openjfx")).resolve("paxos-lab.txt");
      System.setProperty(PROPERTY, privateFolder(Path.of(programData), pointerFile).toString());
    }
  }

  /**
   * Returns a folder that only this user can access, so that nobody else can plant a library there.
   * Its name is random, and is saved in the pointer file for the next start.
   */
  private static Path privateFolder(Path programData, Path pointerFile) throws IOException {
    if (Files.exists(pointerFile)) {
      Path earlier = Path.of(Files.readString(pointerFile));
      if (earlier.startsWith(programData)
          && Files.isDirectory(earlier)
          && Files.getOwner(earlier).equals(Files.getOwner(pointerFile))) {
        return earlier;
      }
    }
    Path folder = Files.createTempDirectory(programData, "paxos-lab-");
    AclEntry owner =
        AclEntry.newBuilder()
            .setType(AclEntryType.ALLOW)
            .setPrincipal(Files.getOwner(folder))
            .setPermissions(AclEntryPermission.values())
            .setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
            .build();
    Files.setAttribute(folder, "acl:acl", List.of(owner));
    Files.writeString(pointerFile, folder.toString());
    return folder;
  }
}
