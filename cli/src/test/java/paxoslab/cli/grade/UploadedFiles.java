package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads uploads for the platforms' models, without the grader's own readers. */
final class UploadedFiles {
  private UploadedFiles() {}

  static List<CSVRecord> rows(Path table) throws IOException {
    try (CSVParser parser = CSVParser.parse(Files.readString(table), CSVFormat.DEFAULT)) {
      return parser.getRecords();
    }
  }

  /** The texts by file name; empty if there is no zip to upload. */
  static Map<String, String> pages(Path zip) throws IOException {
    Map<String, String> pages = new TreeMap<>();
    if (Files.exists(zip)) {
      try (ZipInputStream in = new ZipInputStream(Files.newInputStream(zip))) {
        for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
          pages.put(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return pages;
  }
}
