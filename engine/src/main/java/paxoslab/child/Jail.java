package paxoslab.child;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sandbox for the child JVM that runs a student's code. It prefixes the child's command line with
 * whichever of these Linux tools work on the machine:
 *
 * <ul>
 *   <li>{@code bwrap} hides the network, other processes, and all files except those that Java
 *       needs, which are read-only.
 *   <li>{@code setpriv} runs the child as another user, who can't read root's files. It is used if
 *       {@code bwrap} doesn't work and the grader runs as root, but doesn't count as a sandbox.
 *   <li>{@code prlimit} limits threads and open files, and forbids writing to files.
 * </ul>
 *
 * <p>{@link #best()} finds the strictest combination by trial. With or without a sandbox, {@link
 * ChildJvm} gives the child a nearly empty environment and a bounded heap.
 */
public final class Jail {
  /** No sandbox, for trusted code. */
  public static final Jail NONE =
      new Jail(
          /* bwrap= */ null, /* prlimit= */ null, /* setpriv= */ null, "no sandbox was asked for");

  /** The conventional id of the user and group "nobody", which own no files. */
  static final int NOBODY = 65_534;

  /** Stops a fork bomb. Linux counts all of the user's threads, not only the child's. */
  private static final int MAX_THREADS = 20_000;

  private static final int MAX_OPEN_FILES = 512;

  /**
   * Gives standard input and output to {@link #NOBODY}, and runs its arguments. The child reopens
   * these pipes to hide them from the student's code, which only their owner may do.
   */
  private static final String CHOWN_PIPES_SCRIPT =
      "chown " + NOBODY + " /proc/self/fd/0 /proc/self/fd/1 && exec \"$@\"";

  /** Holds 1 if AppArmor forbids user namespaces, as on Ubuntu from 24.04 on. */
  private static final Path APPARMOR_RESTRICTION =
      Path.of("/proc/sys/kernel/apparmor_restrict_unprivileged_userns");

  private static final String APPARMOR_INSTRUCTIONS =
      "load its AppArmor profile (sudo apt install apparmor-profiles &&"
          + " sudo cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/ &&"
          + " sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict)";

  /** The directories where Linux keeps shared libraries, and the linker's index of them. */
  private static final List<String> LIBRARIES =
      List.of("/usr", "/lib", "/lib64", "/lib32", "/etc/ld.so.cache");

  /** The beginning of {@link #describe} if nothing confines the child. */
  static final String NOT_SANDBOXED = "NOT SANDBOXED";

  /**
   * The beginning of {@link #describe} if the child runs as another user, and has no other
   * protection.
   */
  static final String PARTLY_SANDBOXED = "PARTLY SANDBOXED";

  // The tools' executables, each null if this sandbox doesn't use it.
  private final @Nullable Path bwrap;
  private final @Nullable Path prlimit;
  private final @Nullable Path setpriv;

  /** Why {@code bwrap} is not used, such as "bwrap is not installed"; ignored if it is used. */
  private final String noBwrapReason;

  Jail(@Nullable Path bwrap, @Nullable Path prlimit, @Nullable Path setpriv, String noBwrapReason) {
    this.bwrap = bwrap;
    this.prlimit = prlimit;
    this.setpriv = setpriv;
    this.noBwrapReason = noBwrapReason;
  }

  /**
   * Returns the strictest sandbox in which a child JVM starts on this machine. It tries {@code
   * bwrap}, then {@code setpriv}, then neither, each with and without {@code prlimit}. Each of
   * these up to six trials takes about a third of a second.
   *
   * @throws ChildStartException if the child doesn't start even without a sandbox
   */
  public static Jail best() {
    return best(Jail::probe);
  }

  static Jail best(Probe probe) {
    return best(searchPath(), isRoot(), probe);
  }

  private static String searchPath() {
    return System.getenv().getOrDefault("PATH", "");
  }

  /** True if this process may switch to any user. */
  public static boolean isRoot() {
    try {
      return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
    } catch (IOException | UnsupportedOperationException _) {
      // No Linux: then there is no setpriv either.
      return false;
    }
  }

  /** Tries to start a child in a sandbox. */
  interface Probe {
    /** Returns why the child didn't start; empty if it did. */
    Optional<String> failure(Jail jail);
  }

  /** Returns the first combination of the tools on the search path that passes the probe. */
  static Jail best(String searchPath, boolean isRoot, Probe probe) {
    Path bwrap = findExecutable("bwrap", searchPath);
    Path prlimit = findExecutable("prlimit", searchPath);
    Path setpriv = isRoot ? findExecutable("setpriv", searchPath) : null;
    String noBwrapReason = isLinux() ? "bwrap is not installed" : "a sandbox needs Linux";
    if (bwrap != null) {
      for (Path prlimitChoice : withAndWithout(prlimit)) {
        Jail jail = new Jail(bwrap, prlimitChoice, /* setpriv= */ null, noBwrapReason);
        Optional<String> failure = probe.failure(jail);
        if (failure.isEmpty()) {
          return jail;
        }
        noBwrapReason = "bwrap does not work here: " + failure.get();
      }
    }
    Optional<String> lastFailure = Optional.empty();
    for (Path setprivChoice : withAndWithout(setpriv)) {
      for (Path prlimitChoice : withAndWithout(prlimit)) {
        Jail jail = new Jail(/* bwrap= */ null, prlimitChoice, setprivChoice, noBwrapReason);
        lastFailure = probe.failure(jail);
        if (lastFailure.isEmpty()) {
          return jail;
        }
      }
    }
    throw new ChildStartException(lastFailure.orElseThrow());
  }

  private static boolean isLinux() {
    return System.getProperty("os.name", "").equals("Linux");
  }

  /** The one-line message for code that may not run in this jail, because it is no sandbox. */
  public String refusal(String code) {
    boolean isInstalled = findExecutable("bwrap", searchPath()) != null;
    return "%s may run only in a sandbox, but %s. To get one, %s. If you trust the code, add %s to the command"
        .formatted(
            code,
            noBwrapReason,
            remedy(isLinux(), isInstalled, APPARMOR_RESTRICTION),
            SandboxPolicy.OPTION);
  }

  /** How to get a sandbox on a system that has none. */
  static String remedy(boolean isLinux, boolean isInstalled, Path appArmorRestriction) {
    if (!isLinux) {
      return "use a Linux computer or virtual machine with the package bubblewrap";
    } else if (!isInstalled) {
      return "install the package bubblewrap (sudo apt install bubblewrap)";
    }
    return isEnabled(appArmorRestriction)
        ? APPARMOR_INSTRUCTIONS
        : "allow user namespaces, which most containers forbid";
  }

  private static boolean isEnabled(Path kernelSetting) {
    try {
      return Files.readString(kernelSetting).strip().equals("1");
    } catch (IOException _) {
      // This kernel has no such setting.
      return false;
    }
  }

  /** The choices to try: the tool, if it is installed, and then null for doing without it. */
  private static List<@Nullable Path> withAndWithout(@Nullable Path tool) {
    return tool == null ? Collections.singletonList(null) : Arrays.asList(tool, null);
  }

  /** The default {@link Probe}, which starts a child and ends it immediately. */
  static Optional<String> probe(Jail jail) {
    ChildLimits limits = ChildLimits.DEFAULT;
    try {
      ChildProcess.start("the child", jail.command(ChildJvm.command(limits)), limits).close();
      return Optional.empty();
    } catch (ChildStartException e) {
      return Optional.of(e.reason());
    }
  }

  private static @Nullable Path findExecutable(String name, String searchPath) {
    for (String directory : searchPath.split(File.pathSeparator)) {
      // Use File, because Windows allows quotes in PATH, which Path would reject.
      File file = new File(directory, name);
      if (!directory.isEmpty() && file.canExecute()) {
        return file.toPath().toAbsolutePath();
      }
    }
    return null;
  }

  /** True if a hostile child can reach neither files nor network nor other processes. */
  public boolean isSandboxed() {
    return bwrap != null;
  }

  /**
   * True if the child runs as another user, who can't read files that only the grader's user may
   * read.
   */
  public boolean isOtherUser() {
    return setpriv != null;
  }

  /** Describes the sandbox in one line, which is a warning unless {@code bwrap} is used. */
  public String describe() {
    String andPrlimit = prlimit == null ? "" : " and prlimit";
    if (isSandboxed()) {
      return "the peers' process is sandboxed by bwrap" + andPrlimit;
    } else if (isOtherUser()) {
      return PARTLY_SANDBOXED
          + " by setpriv"
          + andPrlimit
          + ": "
          + noBwrapReason
          + "; the peers' process is user "
          + NOBODY
          + "'s, and can read what everybody may read, and use the network";
    }
    return NOT_SANDBOXED
        + ": "
        + noBwrapReason
        + "; the peers' process can read and write whatever you can, so run only submissions"
        + " that you trust";
  }

  /** True if a line of {@link #describe} is about a child that isn't sandboxed, or only partly. */
  public static boolean isWarning(String description) {
    return description.startsWith(NOT_SANDBOXED) || description.startsWith(PARTLY_SANDBOXED);
  }

  /** Returns the command line that runs a program inside this sandbox. */
  List<String> command(List<String> program) {
    List<String> command = new ArrayList<>();
    if (prlimit != null) {
      command.addAll(List.of(prlimit.toString(), "--core=0", "--fsize=0"));
      command.addAll(List.of("--nofile=" + MAX_OPEN_FILES, "--nproc=" + MAX_THREADS, "--"));
    }
    if (bwrap != null) {
      command.addAll(bwrapCommand(bwrap));
    }
    if (setpriv != null) {
      command.addAll(List.of("/bin/sh", "-c", CHOWN_PIPES_SCRIPT, "sh", setpriv.toString()));
      command.addAll(List.of("--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
      command.addAll(List.of("--no-new-privs", "--"));
    }
    command.addAll(program);
    return command;
  }

  private static List<String> bwrapCommand(Path bwrap) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of(bwrap.toString(), "--unshare-all", "--die-with-parent"));
    command.addAll(List.of("--new-session", "--cap-drop", "ALL"));
    for (Path path : readablePaths()) {
      command.addAll(List.of("--ro-bind", path.toString(), path.toString()));
    }
    command.addAll(List.of("--proc", "/proc", "--dev", "/dev", "--remount-ro", "/"));
    command.addAll(List.of("--chdir", "/", "--"));
    return command;
  }

  /** All files that the child may read: libraries, Java, its class path. */
  static Collection<Path> readablePaths() {
    Set<Path> paths = new LinkedHashSet<>();
    LIBRARIES.stream().map(Path::of).filter(Files::exists).forEach(paths::add);
    paths.add(ChildJvm.javaHome());
    paths.addAll(externalLinkTargets(ChildJvm.javaHome()));
    paths.addAll(ChildJvm.classPath());
    return paths;
  }

  /** Some distributions keep Java's settings elsewhere, and link to them from its directory. */
  private static List<Path> externalLinkTargets(Path home) {
    try (Stream<Path> files = Files.walk(home, /* maxDepth= */ 4)) {
      return files
          .filter(Files::isSymbolicLink)
          .flatMap(link -> realPath(link).stream())
          .filter(target -> !target.startsWith(home) && !target.startsWith("/usr"))
          .sorted()
          .distinct()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Path> realPath(Path link) {
    try {
      return Optional.of(link.toRealPath());
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
