package paxoslab.bundle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import paxoslab.lab.Labs;
import paxoslab.solution.ReferencePeers;
import paxoslab.solution.SolutionFinder;
import paxoslab.util.Parallel;

/**
 * The student's tree, made from the staff's, with a check that nothing secret is in it.
 *
 * @param folder the folder that the zip unpacks to, such as {@code paxos-lab-0.1.0-3f2a9c1}. Other
 *     content gives another name, so that a corrected lab never overwrites a student's work in the
 *     old one
 * @param contents the student's files by path
 * @param leftOut the directories with files that were left out, and such files at the top level
 * @param problems the reasons why it must not be handed out; empty if it may
 * @param untracked files that would be included if git tracked them
 * @param unreadable files that aren't text, such as pictures: the check can't vouch for them
 * @param comparedWith the number of the staff's files with which everything was compared
 */
public record Bundle(
    String folder,
    SortedMap<String, byte[]> contents,
    SortedSet<String> leftOut,
    List<Problem> problems,
    List<String> untracked,
    List<String> unreadable,
    int comparedWith) {
  private static final String NAME = "paxos-lab";

  private static final String STUB = SolutionFinder.SKELETON_SOURCES + "/";

  static final String PEER = STUB + "PaxosPeer.java";

  /**
   * Reads the staff's tree, and packs the running lab.
   *
   * @param others files that students get instead of the staff's
   * @param untaught what students don't get in this course
   * @param classPath the running lab's
   * @param toolkit the folder with JavaFX for all systems
   * @param made tells older bundles from newer
   */
  public static Bundle of(
      Path root,
      Map<String, byte[]> others,
      ExcludedLabFiles untaught,
      List<Path> classPath,
      Path toolkit,
      Instant made)
      throws IOException {
    if (!Files.isDirectory(root.resolve(SolutionFinder.REFERENCE_SOURCES))) {
      throw new IOException(
          "there is no reference solution in "
              + root
              + "; only a clone of the repository makes bundles");
    }
    LabJars jars = LabJars.of(classPath, root, JavaFxJars.repack(toolkit));
    return of(root, others, untaught, jars, made);
  }

  /** Packs a lab that is compiled to these jars. */
  static Bundle of(
      Path root, Map<String, byte[]> others, ExcludedLabFiles untaught, LabJars jars, Instant made)
      throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    SortedSet<String> leftOut = new TreeSet<>();
    Optional<String> labTestsJar = LabTestsJar.path(others);
    StudentProject project =
        new StudentProject(
            Files.readAllBytes(root.resolve(StudentProject.POM)), jars, labTestsJar, untaught);
    for (String path : ProjectFiles.of(root)) {
      if (isHandedOut(path, untaught)) {
        byte[] content = Files.readAllBytes(root.resolve(path));
        files.put(StudentTree.placeOf(path), project.adapt(path, content));
        if (path.equals(Changelog.NAME)) {
          Changelog.upgradeSteps(FileTexts.decode(content))
              .ifPresent(steps ->
                  files.put(Changelog.UPGRADE_STEPS, steps.getBytes(StandardCharsets.UTF_8)));
        }
      } else if (!JarKind.isPacked(path)) {
        leftOut.add(part(path));
      }
    }
    for (Map.Entry<String, byte[]> other : others.entrySet()) {
      files.put(other.getKey(), project.adapt(other.getKey(), other.getValue()));
    }
    for (Map.Entry<String, byte[]> page : files.entrySet()) {
      if (page.getKey().endsWith(".md")) {
        String text = MarkdownComments.remove(FileTexts.decode(page.getValue()));
        page.setValue(untaught.filterPage(page.getKey(), text).getBytes(StandardCharsets.UTF_8));
      }
    }
    leftOut.removeAll(others.keySet());
    StaffTexts staff = StaffTexts.of(root);
    LeakCheck leaks = new LeakCheck(staff);
    List<Problem> problems = problems(files, jars, leaks);
    if (!files.containsKey(PEER) && !untaught.excludes(PEER)) {
      problems.add(new Problem(PEER, 0, "missing; put the stub back"));
    }
    problems.addAll(untrackedInJars(root, jars));
    List<String> unreadable = List.copyOf(leaks.unreadable());
    files.putAll(jars.files());
    Map<String, byte[]> labClasses = PrecompiledLabs.addTo(files, jars);
    labTestsJar.ifPresent(path -> files.put(path, LabTestsJar.pack(labClasses, files)));
    BundleManifest listed = BundleManifest.of(files, Optional.of(made));
    String folder = folder(files, listed);
    files.put(BundleManifest.NAME, listed.text());
    List<String> untracked =
        ProjectFiles.untracked(root).stream()
            .filter(path -> isHandedOut(path, untaught) || isOfLabIn(files, path))
            .toList();
    return new Bundle(folder, files, leftOut, problems, untracked, unreadable, staff.files());
  }

  private static boolean isHandedOut(String path, ExcludedLabFiles untaught) {
    return StudentTree.holds(path) && !untaught.excludes(StudentTree.placeOf(path));
  }

  /** True for a path that students would get with one of the labs among these files. */
  private static boolean isOfLabIn(Map<String, byte[]> files, String path) {
    String labs = Labs.FOLDER + "/";
    String folder = path.substring(0, path.indexOf('/', labs.length()) + 1);
    return folder.startsWith(labs)
        && !StudentLabs.isStaffs(path.substring(labs.length()))
        && files.keySet().stream().anyMatch(file -> file.startsWith(folder));
  }

  /** The build reads untracked files too, and the jars may not work without them. */
  private static List<Problem> untrackedInJars(Path root, LabJars jars) throws IOException {
    return JarKind.mainFiles(root).stream()
        .filter(ProjectFiles.tracked(root).negate())
        .filter(path -> jars.holds(path.replaceFirst("^[^/]+/src/main/[^/]+/", "")))
        .map(path ->
            new Problem(
                path,
                0,
                "git doesn't track it, but it is built into a jar; add it, or move it away"))
        .toList();
  }

  private static List<Problem> problems(Map<String, byte[]> files, LabJars jars, LeakCheck leaks)
      throws IOException {
    List<Problem> problems = new ArrayList<>();
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      String path = file.getKey();
      // The one exception: a course may hand out the staff's peers, as bare classes.
      if (!ReferencePeers.isJar(path)) {
        problems.addAll(leaks.check(path, file.getValue()));
      }
      if (path.startsWith(STUB) && path.endsWith(".java")) {
        problems.addAll(StubCheck.check(path, FileTexts.decode(file.getValue())));
      }
    }
    Parallel.map(
            jars.ownFiles().entrySet(), file -> leaks.checkInJar(file.getKey(), file.getValue()))
        .forEach(problems::addAll);
    return problems;
  }

  /** The directories, or the file of the root, under which a path is counted. */
  private static String part(String path) {
    String[] names = path.split("/");
    if (names.length == 1) {
      return path;
    }
    boolean half = names.length > 3 && names[1].equals("src") && !names[0].startsWith("reference");
    return String.join("/", List.of(names).subList(0, half ? 3 : 1)) + "/";
  }

  /** The jars that run the lab, but for those of the window, by their paths in the folder. */
  public List<String> classPath() {
    return contents.keySet().stream()
        .filter(path -> path.startsWith(LabJars.LIB + "lab-") && !path.endsWith("-sources.jar"))
        .filter(path -> path.endsWith(".jar"))
        .toList();
  }

  public Set<String> files() {
    return contents.keySet();
  }

  private static String folder(Map<String, byte[]> files, BundleManifest listed) {
    String version =
        StudentProject.version(files.getOrDefault(StudentProject.POM, new byte[0]))
            .map(number -> "-" + number)
            .orElse("");
    return NAME + version + "-" + listed.checksum();
  }

  /** The zip, with one folder on top; the same bytes for the same files. */
  public byte[] zip() {
    return ZipFile.pack(folder, contents);
  }
}
