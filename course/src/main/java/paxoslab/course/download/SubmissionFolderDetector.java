package paxoslab.course.download;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import paxoslab.course.CourseException;
import paxoslab.intake.Intake;
import paxoslab.util.TextDecoder;

/**
 * Decides whether a folder with top-level source files is one submission or a folder of
 * submissions. The staff may have put one student's file beside the other students' folders.
 */
final class SubmissionFolderDetector {
  private final Path path;

  /** The main class of each lab. A submission has at most one of each. */
  private final Set<String> mainClasses = new LinkedHashSet<>(List.of("PaxosPeer"));

  /**
   * Creates a detector for the folders of one directory or zip.
   *
   * @param mainClasses the main class of each graded lab other than Paxos
   */
  SubmissionFolderDetector(Path path, List<String> mainClasses) {
    this.path = path;
    this.mainClasses.addAll(mainClasses);
  }

  /** True unless the folder is a single submission with top-level source files. */
  boolean isFolderOfSubmissions(Download download, String folder) throws IOException {
    if (sources(download.subfolder(folder)).isEmpty()) {
      return true;
    }
    try (Download whole = Download.open(path, Download.Depth.ALL_LEVELS)) {
      Download files = whole.subfolder(folder);
      for (String mainClass : mainClasses) {
        if (hasSeveralSubmissions(files, mainClass)) {
          return true;
        }
      }
      return false;
    }
  }

  /** The top-level source files. */
  private static List<String> sources(Download files) {
    return files.names().stream()
        .filter(name -> !files.isDirectory(name) && isSource(name))
        .toList();
  }

  static boolean isSource(String name) {
    return name.equals("pom.xml") || Intake.isSource(name);
  }

  /**
   * True if at least two entries contain the class. A top-level file that is named after it doesn't
   * count, because the same student's older version may be next to it.
   */
  private static boolean hasSeveralSubmissions(Download files, String mainClass)
      throws IOException {
    int submissions = 0;
    for (String name : files.names()) {
      if (!isNamedAfter(name, mainClass) && mayContainClass(files, name, mainClass)) {
        submissions++;
      }
    }
    return submissions > 1 && !files.names().contains("pom.xml");
  }

  private static boolean mayContainClass(Download files, String name, String mainClass)
      throws IOException {
    for (Map.Entry<String, Download.Content> file : files.filesUnder(name).entrySet()) {
      String filePath = name + "/" + file.getKey();
      String fileName = filePath.replaceFirst("(?s)/$", "").replaceFirst("(?s).*/", "");
      if (isNamedAfter(fileName, mainClass) || Intake.isArchive(fileName)) {
        return true;
      } else if (file.getKey().isEmpty() && Intake.isSource(fileName)) {
        String source = TextDecoder.decode(file.getValue().bytes(Intake.MAX_BYTES_READ));
        return Pattern.compile("\\bclass\\s+" + Pattern.quote(mainClass) + "\\b")
            .matcher(source)
            .find();
      }
    }
    return false;
  }

  /** Also true for a copy such as {@code PaxosPeer (1).java}. */
  private static boolean isNamedAfter(String file, String mainClass) {
    return file.matches("(?is)" + Pattern.quote(mainClass) + ".*\\.java(\\.txt)?");
  }

  /** The error that explains why the folder is treated as one submission. */
  CourseException singleSubmissionError(Download files) {
    List<String> sources = sources(files);
    for (String mainClass : mainClasses) {
      List<String> copies = sources.stream().filter(name -> isNamedAfter(name, mainClass)).toList();
      if (copies.size() > 1) {
        return new CourseException(
            "%s has %s and %s in it; put each student's file into a folder with the student's name"
                .formatted(path, copies.get(0), copies.get(1)));
      }
    }
    return new CourseException(
        "%s has %s in it, so it is one submission, not a directory of them; leave out --in"
            .formatted(path, sources.getFirst()));
  }
}
