package paxoslab.intake;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Archive formats for sources, recognized by the end of a file's name. */
enum ArchiveFormat {
  ZIP(".zip"),
  TAR(".tar"),
  TAR_GZ(".tar.gz", ".tgz");

  private final List<String> suffixes;

  ArchiveFormat(String... suffixes) {
    this.suffixes = List.of(suffixes);
  }

  static Optional<ArchiveFormat> forFileName(String fileName) {
    String lowerCaseName = fileName.toLowerCase(Locale.ROOT);
    return Stream.of(values()).filter(format -> format.isSuffixOf(lowerCaseName)).findFirst();
  }

  /** A name that consists only of a suffix is a hidden file, not an archive. */
  private boolean isSuffixOf(String name) {
    return suffixes.stream()
        .anyMatch(suffix -> name.length() > suffix.length() && name.endsWith(suffix));
  }

  String displayName() {
    return suffixes.getFirst().substring(1);
  }
}
