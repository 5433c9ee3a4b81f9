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
import paxoslab.intake.Collector.EntryType;

/** Reads a submission that is a tar, which may be compressed. */
final class TarEntries {
  private TarEntries() {}

  static void readCompressed(InputStream packed, Collector collector) throws IOException {
    read(new GZIPInputStream(packed), collector);
  }

  static void read(InputStream tar, Collector collector) throws IOException {
    Tail tail = new Tail(tar);
    TarArchiveInputStream in = new TarArchiveInputStream(tail, StandardCharsets.UTF_8.name());
    for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
      if (!entry.isCheckSumOK()) {
        throw new IOException("an entry's checksum is wrong");
      }
      if (entry.isSparse()) {
        // The entry declares its own number of zeros, and skipping them could take forever.
        throw new RefusedException(
            Printable.of(entry.getName()) + " is a sparse file; pack it with ./lab submit");
      }
      collector.offer(entry.getName(), type(entry), in::readNBytes);
    }
    tail.requireEnd();
  }

  /**
   * Checks a tar's size and ending while it is read. A tar ends in blocks of zeros; without that
   * check, truncation between two files would go unnoticed.
   */
  private static final class Tail extends FilterInputStream {
    private long bytes;
    private long lastNonZero = -1;
    private final byte[] skipped = new byte[8192];

    Tail(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int from, int most) throws IOException {
      int count = in.read(to, from, most);
      for (int i = 0; i < count; i++) {
        if (to[from + i] != 0) {
          lastNonZero = bytes + i;
        }
      }
      bytes += Math.max(0, count);
      if (bytes > Limits.MAX_TAR_BYTES) {
        throw new RefusedException(
            "more than %d MB, unpacked; hand in only the sources"
                .formatted(Limits.MAX_TAR_BYTES / 1_000_000));
      }
      return count;
    }

    /** Reads the skipped bytes, so that they are checked too. */
    @Override
    public long skip(long most) throws IOException {
      return Math.max(0, read(skipped, 0, (int) Math.min(most, skipped.length)));
    }

    void requireEnd() throws IOException {
      // Read to the very end, where a compressed tar has its checksum.
      transferTo(OutputStream.nullOutputStream());
      if (bytes - lastNonZero - 1 < TarConstants.DEFAULT_RCDSIZE) {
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
