package paxoslab.visualizer.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static paxoslab.bundle.ZipFile.sha256;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import paxoslab.trace.files.Folders;

/** Recognizes the files of a release without a manifest, such as that of an earlier version. */
final class UnlistedRelease {
  private static final Pattern LINK = Pattern.compile(" (?:href|src|srcset)=\"([^\"#]+)");
  private static final Pattern LECTURE =
      Pattern.compile("lectures/[^/]+/([^/]+)(?:\\.html|-light\\.svg|-dark\\.svg)");

  private UnlistedRelease() {}

  static List<Path> staffZips(Path folder) throws IOException {
    return packages(folder, "paxos-lab-staff-*.zip");
  }

  /**
   * A site is made from the students' zip, whose checksum is on its first page. Its files are those
   * that have their source in that zip, and that links lead to.
   */
  static Set<Path> siteFiles(Path folder) throws IOException {
    Path site = folder.toAbsolutePath().normalize();
    Path index = site.resolve(Site.INDEX);
    Set<Path> found = new HashSet<>();
    for (Path zip : packages(site, "*.zip")) {
      if (Files.isRegularFile(index) && text(index).contains(sha256(Files.readAllBytes(zip)))) {
        found.add(zip);
        follow(index, madeFrom(zip, site), found);
      }
    }
    return found;
  }

  /** The zips that are named after their top folder, which a renamed copy isn't. */
  private static List<Path> packages(Path folder, String glob) throws IOException {
    List<Path> zips = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, glob)) {
        for (Path file : files) {
          if (Files.isRegularFile(file) && beginsWithItsName(file)) {
            zips.add(file);
          }
        }
      }
    }
    return zips;
  }

  /** Reads only the first header, because an instructor's zip may be encrypted or damaged. */
  private static boolean beginsWithItsName(Path zip) throws IOException {
    String top = zip.getFileName().toString().replaceFirst("\\.zip$", "/");
    try (InputStream in = Files.newInputStream(zip)) {
      return new String(in.readNBytes(256), UTF_8).contains(top);
    }
  }

  /** The site's files that have a source in the zip. */
  private static Set<Path> madeFrom(Path zip, Path site) throws IOException {
    Set<String> pages = new HashSet<>(Set.of(Site.STYLE));
    Set<String> names = new HashSet<>();
    try (ZipFile students = new ZipFile(zip.toFile())) {
      for (String entry : students.stream().map(ZipEntry::getName).toList()) {
        pages.add(MarkdownPages.pageOf(entry.substring(entry.indexOf('/') + 1)));
        names.add(entry.substring(entry.lastIndexOf('/') + 1));
      }
    }
    Set<Path> made = new HashSet<>();
    // The site may be a link to the web server's folder.
    Path real = site.toRealPath();
    for (Path file : Folders.files(real, Integer.MAX_VALUE, false)) {
      String path = real.relativize(file).toString().replace('\\', '/');
      Matcher lecture = LECTURE.matcher(path);
      if (pages.contains(path)
          || (lecture.matches() && names.contains(lecture.group(1) + ".jsonl"))) {
        made.add(site.resolve(path));
      }
    }
    return made;
  }

  private static void follow(Path page, Set<Path> candidates, Set<Path> found) throws IOException {
    if (!found.add(page) || !page.toString().endsWith(".html")) {
      return;
    }
    List<String> links = LINK.matcher(text(page)).results().map(link -> link.group(1)).toList();
    Path folder = Objects.requireNonNull(page.getParent());
    for (Path file : candidates) {
      if (links.contains(Html.url(folder.relativize(file).toString().replace('\\', '/')))) {
        follow(file, candidates, found);
      }
    }
  }

  private static String text(Path page) throws IOException {
    return new String(Files.readAllBytes(page), UTF_8);
  }
}
