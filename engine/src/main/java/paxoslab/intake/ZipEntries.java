package paxoslab.intake;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.util.Collections;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import paxoslab.intake.SubmissionCollector.EntryType;

/**
 * Reads a submission that is a zip. It uses the central directory, because only that has the
 * entries' types.
 */
final class ZipEntries {
  private ZipEntries() {}

  static void read(SeekableByteChannel packed, SubmissionCollector collector) throws IOException {
    try (ZipFile zip = ZipFile.builder().setSeekableByteChannel(packed).get()) {
      for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
        collector.offer(
            entry.getName(), type(entry), maxBytes -> readContent(zip, entry, maxBytes));
      }
    }
  }

  /**
   * Reads an entry's type from its Unix mode, even if the zip claims to come from another system,
   * because that claim can be forged.
   */
  private static EntryType type(ZipArchiveEntry entry) {
    int mode = (int) (entry.getExternalAttributes() >>> 16) & UnixStat.FILE_TYPE_FLAG;
    if (mode == UnixStat.LINK_FLAG) {
      return EntryType.LINK;
    }
    if (entry.isDirectory()) {
      return EntryType.DIRECTORY;
    }
    return mode == 0 || mode == UnixStat.FILE_FLAG ? EntryType.FILE : EntryType.SPECIAL;
  }

  private static byte[] readContent(ZipFile zip, ZipArchiveEntry entry, int maxBytes)
      throws IOException {
    String name = Printable.escape(entry.getName());
    if (entry.getGeneralPurposeBit().usesEncryption()) {
      throw new RejectedSubmissionException(name + " is encrypted; pack it without a password");
    }
    if (entry.getMethod() != ZipEntry.STORED && entry.getMethod() != ZipEntry.DEFLATED) {
      throw new RejectedSubmissionException(
          "%s is compressed by method %d, which few programs know; pack it with ./lab submit"
              .formatted(name, entry.getMethod()));
    }
    try (InputStream in = zip.getInputStream(entry)) {
      byte[] content = in.readNBytes(maxBytes);
      CRC32 crc = new CRC32();
      crc.update(content);
      boolean isComplete = content.length < maxBytes;
      if (isComplete && (entry.getSize() != content.length || entry.getCrc() != crc.getValue())) {
        throw new RejectedSubmissionException(
            "%s has %d bytes that don't match the size or checksum in the zip; pack it again with ./lab submit"
                .formatted(name, content.length));
      }
      return content;
    }
  }
}
