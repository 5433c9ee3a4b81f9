package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a project: those that git tracks, or, without git, all except build output. */
public final class ProjectFiles {
  private static final Pattern NOT_OURS = Pattern.compile("(?:^|/)(?:target|\\.git)/");

  private ProjectFiles() {}

  /** Paths below the root, with slashes. */
  static SortedSet<String> of(Path root) throws IOException {
    SortedSet<String> paths = hasGit(root) ? git(root, "ls-files", "-z") : found(root);
    for (String path : paths) {
      if (!Files.isRegularFile(root.resolve(path), LinkOption.NOFOLLOW_LINKS)) {
        throw new IOException(
            path + " is missing, or not a regular file; put it back, or remove it from git");
      }
    }
    return paths;
  }

  /** Tests whether git tracks a path below the root; without git, every path passes. */
  public static Predicate<String> tracked(Path root) throws IOException {
    return hasGit(root) ? git(root, "ls-files", "-z")::contains : path -> true;
  }

  /** Paths that git neither tracks nor ignores, such as a new file that was not added yet. */
  static SortedSet<String> untracked(Path root) throws IOException {
    return hasGit(root)
        ? git(root, "ls-files", "-z", "--others", "--exclude-standard")
        : new TreeSet<>();
  }

  /**
   * The files that grading reads, whether or not git tracks them. Hidden tests are often ignored.
   */
  static SortedSet<String> ofGrader(Path root) throws IOException {
    SortedSet<String> paths = new TreeSet<>(List.of("course.json"));
    for (String folder : List.of("labs/", "lessons/src/", "reference-solution/src/")) {
      found(root.resolve(folder)).forEach(path -> paths.add(folder + path));
    }
    paths.removeIf(path -> !Files.isRegularFile(root.resolve(path)));
    return paths;
  }

  /** The time of the last commit; empty if that commit lacks anything that a bundle is made of. */
  public static Optional<Instant> commitTime(Path root) throws IOException {
    boolean isCommitted =
        hasGit(root)
            && git(root, "status", "--porcelain", "-z", "--untracked-files=no", ".").isEmpty()
            && ofGrader(root).stream().allMatch(tracked(root));
    if (!isCommitted) {
      return Optional.empty();
    }
    String seconds = git(root, "log", "-1", "-z", "--no-show-signature", "--format=%ct").getFirst();
    return Optional.of(Instant.ofEpochSecond(Long.parseLong(seconds)));
  }

  /** Makes a new folder a repository that tracks all its files. */
  static void trackAll(Path folder) throws IOException {
    git(folder, "init", "--quiet");
    git(folder, "add", "--force", "--intent-to-add", ".");
    // Git's objects are read-only, which on Windows would prevent deleting the folder.
    Path objects = folder.resolve(".git/objects");
    for (String object : found(objects)) {
      objects.resolve(object).toFile().setWritable(true);
    }
  }

  /** True for the top of a checkout, and for a folder that a larger repository tracks. */
  static boolean hasGit(Path root) throws IOException {
    return Files.exists(root.resolve(".git"))
        || (Stream.iterate(root.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .anyMatch(folder -> Files.exists(folder.resolve(".git")))
            && !git(root, "ls-files", "-z").isEmpty());
  }

  private static SortedSet<String> git(Path root, String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(List.of(words));
    ProcessBuilder builder = new ProcessBuilder(command);
    // In a git hook, these would redirect the command to the hook's repository.
    builder.environment().keySet().removeAll(List.of("GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE"));
    Process git;
    try {
      git = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    } catch (IOException e) {
      throw new IOException("git can't be started to list the files; install it", e);
    }
    git.getOutputStream().close();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (git.onExit().join().exitValue() != 0) {
      throw new IOException("\"git " + words[0] + "\" fails in " + root + "; try it there");
    }
    SortedSet<String> paths = new TreeSet<>(List.of(output.split("\0")));
    paths.remove("");
    return paths;
  }

  /** All files below a folder except build output; none if there is no such folder. */
  static SortedSet<String> found(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return new TreeSet<>();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(file -> !Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
          .map(file -> folder.relativize(file).toString().replace('\\', '/'))
          .filter(path -> !NOT_OURS.matcher(path).find())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
