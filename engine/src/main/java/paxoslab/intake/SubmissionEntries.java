package paxoslab.intake;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import paxoslab.intake.SubmissionCollector.EntryType;

/** Recognizes a submission's format, and passes it to the matching reader. */
final class SubmissionEntries {
  private SubmissionEntries() {}

  /** Offers all entries of a submission to a collector. */
  static void read(Path path, SubmissionCollector collector) throws IOException {
    BasicFileAttributes attributes = attributes(path);
    if (attributes.isDirectory()) {
      DirectoryEntries.read(path, collector);
      return;
    }
    String name = String.valueOf(path.getFileName());
    if (attributes.isRegularFile() && CandidateSource.isJava(name)) {
      DirectoryEntries.offer(name, path, EntryType.FILE, collector);
      return;
    }
    Optional<ArchiveFormat> format =
        attributes.isRegularFile() ? ArchiveFormat.forFileName(name) : Optional.empty();
    if (format.isEmpty()) {
      throw new RejectedSubmissionException(
          "neither a directory nor a .zip, .tar, .tar.gz, .tgz or .java; "
              + (NonSourceFiles.isArchive(name)
                  ? "unpack it into a directory"
                  : "pack it with ./lab submit"));
    }
    try (SeekableByteChannel channel =
        Files.newByteChannel(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
      unpack(format.get(), channel, collector);
    }
  }

  /** Offers all entries of an archive that is in memory. */
  static void unpack(ArchiveFormat format, byte[] packed, SubmissionCollector collector) {
    unpack(format, new SeekableInMemoryByteChannel(packed), collector);
  }

  private static void unpack(
      ArchiveFormat format, SeekableByteChannel packed, SubmissionCollector collector) {
    try {
      switch (format) {
        case ZIP -> ZipEntries.read(packed, collector);
        case TAR -> TarEntries.read(Channels.newInputStream(packed), collector);
        case TAR_GZ -> TarEntries.readCompressed(Channels.newInputStream(packed), collector);
      }
    } catch (IOException _) {
      throw new RejectedSubmissionException(
          "not a "
              + format.displayName()
              + ", or damaged or cut off; pack it again with ./lab submit");
    }
  }

  private static BasicFileAttributes attributes(Path path) throws IOException {
    BasicFileAttributes attributes;
    try {
      attributes = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException _) {
      throw new RejectedSubmissionException("no such file or directory");
    }
    if (attributes.isSymbolicLink()) {
      throw new RejectedSubmissionException(
          "is a link; give the file or directory that it leads to");
    }
    return attributes;
  }
}
