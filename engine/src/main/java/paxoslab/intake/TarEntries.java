package paxoslab.intake;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import paxoslab.intake.SubmissionCollector.EntryType;

/** Reads a submission that is a tar, which may be compressed. */
final class TarEntries {
  private TarEntries() {}

  static void readCompressed(InputStream packed, SubmissionCollector collector) throws IOException {
    read(new GZIPInputStream(packed), collector);
  }

  static void read(InputStream tar, SubmissionCollector collector) throws IOException {
    CheckedTarStream checkedStream = new CheckedTarStream(tar);
    TarArchiveInputStream in =
        new TarArchiveInputStream(checkedStream, StandardCharsets.UTF_8.name());
    for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
      if (!entry.isCheckSumOK()) {
        throw new IOException("an entry's checksum is wrong");
      }
      if (entry.isSparse()) {
        // A sparse entry can declare any number of zeros, and skipping them could take forever.
        throw new RejectedSubmissionException(
            Printable.escape(entry.getName()) + " is a sparse file; pack it with ./lab submit");
      }
      collector.offer(entry.getName(), type(entry), in::readNBytes);
    }
    checkedStream.requireEndMarker();
  }

  /**
   * Checks a tar's size and ending while it is read. A tar ends in blocks of zeros; without that
   * check, truncation between two files would go unnoticed.
   */
  private static final class CheckedTarStream extends FilterInputStream {
    private long bytesRead;
    private long lastNonZeroOffset = -1;
    private final byte[] skipBuffer = new byte[8192];

    CheckedTarStream(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      byte[] singleByte = new byte[1];
      return read(singleByte, 0, 1) < 0 ? -1 : singleByte[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int maxBytes) throws IOException {
      int count = in.read(buffer, offset, maxBytes);
      for (int i = 0; i < count; i++) {
        if (buffer[offset + i] != 0) {
          lastNonZeroOffset = bytesRead + i;
        }
      }
      bytesRead += Math.max(0, count);
      if (bytesRead > SubmissionLimits.MAX_TAR_BYTES) {
        throw new RejectedSubmissionException(
            "more than %d MB, unpacked; hand in only the sources"
                .formatted(SubmissionLimits.MAX_TAR_BYTES / 1_000_000));
      }
      return count;
    }

    /** Reads the skipped bytes, so that they are checked too. */
    @Override
    public long skip(long maxBytes) throws IOException {
      return Math.max(0, read(skipBuffer, 0, (int) Math.min(maxBytes, skipBuffer.length)));
    }

    void requireEndMarker() throws IOException {
      // Read to the very end, where a compressed tar has its checksum.
      transferTo(OutputStream.nullOutputStream());
      long trailingZeros = bytesRead - lastNonZeroOffset - 1;
      if (trailingZeros < TarConstants.DEFAULT_RCDSIZE) {
        throw new IOException("no end");
      }
    }
  }

  private static EntryType type(TarArchiveEntry entry) {
    if (entry.isSymbolicLink() || entry.isLink()) {
      return EntryType.LINK;
    }
    if (entry.isDirectory()) {
      return EntryType.DIRECTORY;
    }
    return switch (entry.getLinkFlag()) {
      case TarConstants.LF_OLDNORM, TarConstants.LF_NORMAL, TarConstants.LF_CONTIG ->
          EntryType.FILE;
      default -> EntryType.SPECIAL;
    };
  }
}
