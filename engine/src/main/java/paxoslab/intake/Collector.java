package paxoslab.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the entries of one submission, whether it is a directory, a zip or a tar, and enforces
 * the {@link Limits}. It opens only Java sources and archives; {@link Selection} chooses among the
 * sources.
 */
final class Collector {
  private static final int MAX_NAMED = 3;

  private final SourceSpec wanted;
  private final String packageName;
  private final boolean inside;
  private final List<Candidate> candidates = new ArrayList<>();
  private final List<Inner> archives = new ArrayList<>();
  private final Map<String, String> javaLeftOut = new TreeMap<>();
  private final Map<String, String> othersLeftOut = new TreeMap<>();
  private final Map<String, String> hidden = new TreeMap<>();
  private final Set<String> paths = new HashSet<>();
  private String prefix = "";
  private int entries;
  private int sources;
  private int sourceBytes;
  private int read;

  enum EntryType {
    FILE,
    DIRECTORY,
    /** A symbolic link, or a hard link in an archive. */
    LINK,
    /** A pipe, a socket or a device. */
    SPECIAL
  }

  private record Inner(String path, ArchiveFormat format, byte[] packed) {}

  Collector(SourceSpec wanted) {
    this(wanted, false);
  }

  private Collector(SourceSpec wanted, boolean inside) {
    this.wanted = wanted;
    this.packageName = wanted.packageName();
    this.inside = inside;
  }

  interface Content {
    /** Reads at most this many bytes from the start of the content. */
    byte[] read(int most) throws IOException;
  }

  /** Checks an entry, and reads it if it may be part of the solution. */
  void offer(String rawPath, EntryType type, Content content) throws IOException {
    if (++entries > Limits.MAX_ENTRIES) {
      throw new RefusedException(
          "more than " + Limits.MAX_ENTRIES + " files and directories; " + wanted.sizeRemedy());
    }
    String path = prefix + EntryPath.of(rawPath);
    Optional<String> hiddenPart = EntryPath.hidden(path, type == EntryType.DIRECTORY);
    if (hiddenPart.isPresent()) {
      hidden.put(Printable.of(hiddenPart.get()), "hidden");
      return;
    }
    if (type != EntryType.DIRECTORY && !paths.add(path)) {
      throw new RefusedException(
          Printable.of(path) + " appears twice; pack each file once, as ./lab submit does");
    }
    switch (type) {
      case DIRECTORY -> {}
      case LINK -> {
        if (Candidate.isJava(path)) {
          throw new RefusedException(
              Printable.of(path) + " is a link; hand in the file that it leads to");
        }
        leaveOut(path, "a link, which is not followed");
      }
      case SPECIAL -> leaveOut(path, "not a regular file");
      case FILE -> file(path, content);
    }
  }

  private void file(String path, Content content) throws IOException {
    Optional<ArchiveFormat> format = ArchiveFormat.of(EntryPath.fileName(path));
    if (Candidate.isJava(path)) {
      source(path, read(content, Limits.MAX_BYTES));
      return;
    }
    if (format.isPresent() && !inside) {
      int room = Limits.MAX_READ - read;
      byte[] packed = content.read(room + 1);
      if (packed.length <= room) {
        read += packed.length;
        archives.add(new Inner(path, format.get(), packed));
      }
    }
    leaveOut(path, NonSourceFiles.reason(path));
  }

  /** Counts bytes while reading, because the sizes that a submission declares can be wrong. */
  private byte[] read(Content content, int most) throws IOException {
    byte[] bytes = content.read(most + 1);
    read += bytes.length;
    if (read > Limits.MAX_READ) {
      throw new RefusedException(
          "more than "
              + Limits.MAX_READ / 1_000_000
              + " MB of Java sources; "
              + wanted.sizeRemedy());
    }
    return bytes;
  }

  private void source(String path, byte[] content) {
    if (EntryPath.fileName(path).equals("module-info.java")) {
      leaveOut(path, "a module declaration; " + packageName + " is in no module");
      return;
    }
    Candidate candidate = Candidate.of(path, DecodedText.of(content), wanted);
    String declared = candidate.outline().packageName;
    if (!declared.isEmpty() && !declared.equals(packageName)) {
      leaveOut(path, "in package " + Printable.of(declared) + ", not " + packageName);
      return;
    }
    boolean isMain = wanted.isMain(candidate);
    sourceBytes += declared.isEmpty() && !isMain ? 0 : content.length;
    if (sourceBytes > Limits.MAX_BYTES) {
      throw new RefusedException(
          "more than " + Limits.MAX_BYTES / 1_000_000 + " MB of sources; " + wanted.sizeRemedy());
    }
    sources += declared.isEmpty() ? 0 : 1;
    if (sources > Limits.MAX_FILES) {
      throw new RefusedException(
          "more than " + Limits.MAX_FILES + " sources; " + wanted.sizeRemedy());
    }
    if (content.length > Limits.MAX_BYTES) {
      leaveOut(path, "too big, and without a package line");
    } else if (!Printable.is(candidate.fileName())) {
      leaveOut(path, "its name is too long, or can't be printed");
    } else {
      candidates.add(candidate);
    }
  }

  private void leaveOut(String path, String reason) {
    Map<String, String> alike = Candidate.isJava(path) ? javaLeftOut : othersLeftOut;
    alike.put(Printable.of(path), reason);
  }

  private boolean hasMainSource() {
    return candidates.stream().anyMatch(wanted::isMain);
  }

  /**
   * Opens a nested archive if the main source can only be there. Deeper archives stay closed.
   *
   * @throws RefusedException if it can't be read, or several archives hold the main source
   */
  void openArchive() {
    if (hasMainSource() || archives.isEmpty()) {
      return;
    }
    boolean alone = archives.size() == 1;
    List<Inner> withMain = archives.stream().filter(each -> alone || hasMainSource(each)).toList();
    if (withMain.size() > 1) {
      throw new RefusedException(
          "%s and %s both hold a %s; leave one out"
              .formatted(
                  Printable.of(withMain.get(0).path()),
                  Printable.of(withMain.get(1).path()),
                  wanted.main()));
    }
    for (Inner archive : withMain) {
      othersLeftOut.remove(Printable.of(archive.path()));
      prefix = archive.path() + "/";
      open(archive, this);
    }
  }

  private boolean hasMainSource(Inner archive) {
    Collector probe = new Collector(wanted, true);
    try {
      open(archive, probe);
      return probe.hasMainSource();
    } catch (RefusedException e) {
      // Another archive may hold the main source. If none does, this one is reported as unopened.
      return false;
    }
  }

  private static void open(Inner archive, Collector to) {
    try {
      SubmissionEntries.unpack(archive.format(), archive.packed(), to);
    } catch (RefusedException e) {
      throw new RefusedException(Printable.of(archive.path()) + ": " + e.reason());
    }
  }

  /**
   * Returns the accepted sources, with notes on the other entries.
   *
   * @throws RefusedException if the main source is missing, or the choice of sources is ambiguous
   */
  Intake.Accepted accepted() {
    Optional<String> renamed = renamed();
    if (renamed.isPresent()) {
      throw new RefusedException(renamed.get());
    }
    if (!hasMainSource()) {
      String hint = near();
      throw new RefusedException(
          "no "
              + wanted.main()
              + " of package "
              + packageName
              + (hint.isEmpty() ? content() : hint),
          hint.isEmpty());
    }
    if (candidates.stream()
        .filter(wanted::isMain)
        .allMatch(each -> each.outline().firstType().isEmpty())) {
      throw new RefusedException(wanted.main() + " declares no class; it may be empty, or cut off");
    }
    Selection selection = new Selection(candidates, wanted);
    List<SourceFile> chosen = selection.sources();
    selection.leftOut.forEach(this::leaveOut);
    List<LeftOut> notes = new ArrayList<>(selection.notes());
    for (Map<String, String> alike : List.of(javaLeftOut, othersLeftOut, hidden)) {
      SkippedFilesSummary.of(alike, chosen)
          .forEach((path, reason) -> notes.add(new LeftOut(path, reason)));
    }
    return new Intake.Accepted(chosen, notes);
  }

  /**
   * Returns an error for a file that has the main source's name but declares another class; empty
   * if the main class exists.
   */
  private Optional<String> renamed() {
    String peer = wanted.main().replace(".java", "");
    if (candidates.stream().anyMatch(each -> each.outline().declares(peer))) {
      return Optional.empty();
    }
    return candidates.stream()
        .filter(each -> EntryPath.fileName(each.path()).startsWith(peer))
        .flatMap(each -> each.outline().firstType().stream().map(type -> renamed(each, type, peer)))
        .findFirst();
  }

  private static String renamed(Candidate file, String type, String peer) {
    return "%s declares the class %s, and the grader looks for %s; rename the class"
        .formatted(Printable.of(file.path()), Printable.of(type), peer);
  }

  /** Returns a hint about a file that may be meant as the main source; empty if there is none. */
  private String near() {
    for (Map.Entry<String, String> java : javaLeftOut.entrySet()) {
      if (java.getKey().toLowerCase(Locale.ROOT).endsWith(wanted.main().toLowerCase(Locale.ROOT))) {
        return "; %s was left out: %s; change its first line to package %s;"
            .formatted(java.getKey(), java.getValue(), packageName);
      }
    }
    for (String path : othersLeftOut.keySet()) {
      if (NonSourceFiles.isArchive(path)) {
        return "; " + path + " was not opened: unpack it";
      }
    }
    return "";
  }

  /** Lists the files that were found instead of the main source. */
  private String content() {
    List<String> found = new ArrayList<>();
    candidates.forEach(each -> found.add(Printable.of(each.path())));
    javaLeftOut.forEach((path, reason) -> found.add("%s (%s)".formatted(path, reason)));
    if (!found.isEmpty()) {
      return "; found " + listed(found);
    }
    return othersLeftOut.isEmpty()
        ? "; it is empty"
        : "; it has no Java file at all, only " + listed(List.copyOf(othersLeftOut.keySet()));
  }

  private static String listed(List<String> names) {
    return String.join(", ", names.stream().limit(MAX_NAMED).toList())
        + (names.size() > MAX_NAMED ? ", …" : "");
  }
}
