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
 * Sandboxes a child JVM with {@code bwrap} (namespaces: no network, no other process, only the
 * files that Java needs, read only) and {@code prlimit}, if the machine has them. If {@code bwrap}
 * doesn't work and the grader runs as root, as in containers, {@code setpriv} runs the child as
 * another user, who can't read root's files. In any case the child gets an empty environment and a
 * bounded heap.
 */
public final class Jail {
  /** For code that you trust. */
  public static final Jail NONE = new Jail(null, null, null, "no sandbox was asked for");

  /** The user and group that own nothing, by custom. */
  static final int NOBODY = 65_534;

  /** Twice the carrier threads of one run; stops a fork bomb where namespaces count processes. */
  private static final int MAX_THREADS = 20_000;

  private static final int MAX_FILES = 512;

  /** The child reopens its pipes to hide them, which only their owner may do. */
  private static final String GIVE_PIPES =
      "chown " + NOBODY + " /proc/self/fd/0 /proc/self/fd/1 && exec \"$@\"";

  /** Holds 1 if AppArmor forbids user namespaces. */
  private static final Path RESTRICTION =
      Path.of("/proc/sys/kernel/apparmor_restrict_unprivileged_userns");

  private static final String LOAD_PROFILE =
      " (AppArmor forbids it until its profile is loaded: sudo apt install apparmor-profiles &&"
          + " sudo cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/ &&"
          + " sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict)";

  /** The directories where Linux keeps shared libraries. */
  private static final List<String> LIBRARIES =
      List.of("/usr", "/lib", "/lib64", "/lib32", "/etc/ld.so.cache");

  /** The beginning of {@link #describe} if nothing confines the child. */
  static final String NOT = "NOT SANDBOXED";

  /**
   * The beginning of {@link #describe} if the child runs as another user, and has no other
   * protection.
   */
  static final String PARTLY = "PARTLY SANDBOXED";

  private final @Nullable Path bwrap;
  private final @Nullable Path prlimit;
  private final @Nullable Path setpriv;
  private final String why;

  /** {@code why} explains the absence of {@code bwrap}, as a clause that can follow a colon. */
  Jail(@Nullable Path bwrap, @Nullable Path prlimit, @Nullable Path setpriv, String why) {
    this.bwrap = bwrap;
    this.prlimit = prlimit;
    this.setpriv = setpriv;
    this.why = why;
  }

  /**
   * The strictest sandbox in which a child JVM starts on this machine. Tries up to five, which
   * takes a third of a second each.
   *
   * @throws ChildStartException if none starts even without a jail
   */
  public static Jail best() {
    return best(Jail::probe);
  }

  static Jail best(Probe probe) {
    return best(System.getenv().getOrDefault("PATH", ""), isRoot(), probe);
  }

  /** True if this process may switch to any user. */
  public static boolean isRoot() {
    try {
      return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
    } catch (IOException | UnsupportedOperationException e) {
      // No Linux: then there is no setpriv either.
      return false;
    }
  }

  /** Tries a jail: returns nothing if it works, else the reason why not. */
  interface Probe {
    Optional<String> failure(Jail jail);
  }

  static Jail best(String path, boolean root, Probe probe) {
    Path bwrap = tool("bwrap", path);
    Path prlimit = tool("prlimit", path);
    Path setpriv = root ? tool("setpriv", path) : null;
    String why =
        System.getProperty("os.name", "").equals("Linux")
            ? "bwrap is not installed"
            : "a sandbox needs Linux";
    String failure = "";
    for (Path sandbox : both(bwrap)) {
      for (Path user : both(sandbox == null ? setpriv : null)) {
        for (Path limits : both(prlimit)) {
          Jail jail = new Jail(sandbox, limits, user, sandbox == null ? why : "");
          failure = probe.failure(jail).orElse("");
          if (failure.isEmpty()) {
            return jail;
          } else if (sandbox != null) {
            why = "bwrap does not work here: " + failure + remedy(RESTRICTION);
          }
        }
      }
    }
    throw new ChildStartException(failure);
  }

  /**
   * Instructions for a machine on which AppArmor forbids namespaces to programs without a profile,
   * as Ubuntu does from 24.04 on; empty elsewhere.
   */
  static String remedy(Path restriction) {
    try {
      return Files.readString(restriction).strip().equals("1") ? LOAD_PROFILE : "";
    } catch (IOException e) {
      // No such restriction in this kernel.
      return "";
    }
  }

  /** Both with the tool and without; only the latter if there is none. */
  private static List<@Nullable Path> both(@Nullable Path tool) {
    return tool == null ? Collections.singletonList(null) : Arrays.asList(tool, null);
  }

  static Optional<String> probe(Jail jail) {
    ChildLimits limits = ChildLimits.DEFAULT;
    try {
      ChildProcess.start("the child", jail.command(ChildJvm.command(limits)), limits).close();
      return Optional.empty();
    } catch (ChildStartException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static @Nullable Path tool(String name, String path) {
    for (String directory : path.split(File.pathSeparator)) {
      // No Path yet: Windows allows quotes in PATH, and Java none in a Path.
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

  /** One line for the grader; a warning if the child is not sandboxed, or only partly. */
  public String describe() {
    String limits = prlimit == null ? "" : " and prlimit";
    if (isSandboxed()) {
      return "the peers' process is sandboxed by bwrap" + limits;
    } else if (isOtherUser()) {
      return PARTLY
          + " by setpriv"
          + limits
          + ": "
          + why
          + "; the peers' process is user "
          + NOBODY
          + "'s, and can read what everybody may read, and use the network";
    }
    return NOT
        + ": "
        + why
        + "; the peers' process can read and write whatever you can, so run only submissions"
        + " that you trust";
  }

  /** True if a line of {@link #describe} is about a child that isn't sandboxed, or only partly. */
  public static boolean isWarning(String described) {
    return described.startsWith(NOT) || described.startsWith(PARTLY);
  }

  List<String> command(List<String> program) {
    List<String> command = new ArrayList<>();
    if (prlimit != null) {
      command.addAll(List.of(prlimit.toString(), "--core=0", "--fsize=0"));
      command.addAll(List.of("--nofile=" + MAX_FILES, "--nproc=" + MAX_THREADS, "--"));
    }
    if (bwrap != null) {
      command.addAll(bwrap(bwrap));
    }
    if (setpriv != null) {
      command.addAll(List.of("/bin/sh", "-c", GIVE_PIPES, "sh", setpriv.toString()));
      command.addAll(List.of("--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
      command.addAll(List.of("--no-new-privs", "--"));
    }
    command.addAll(program);
    return command;
  }

  private static List<String> bwrap(Path bwrap) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of(bwrap.toString(), "--unshare-all", "--die-with-parent"));
    command.addAll(List.of("--new-session", "--cap-drop", "ALL"));
    for (Path seen : readable()) {
      command.addAll(List.of("--ro-bind", seen.toString(), seen.toString()));
    }
    command.addAll(List.of("--proc", "/proc", "--dev", "/dev", "--remount-ro", "/"));
    command.addAll(List.of("--chdir", "/", "--"));
    return command;
  }

  /** All files that the child may read: libraries, Java, its class path. */
  static Collection<Path> readable() {
    Set<Path> paths = new LinkedHashSet<>();
    LIBRARIES.stream().map(Path::of).filter(Files::exists).forEach(paths::add);
    paths.add(ChildJvm.javaHome());
    paths.addAll(linkedFrom(ChildJvm.javaHome()));
    paths.addAll(ChildJvm.classPath());
    return paths;
  }

  /** Some distributions keep Java's settings elsewhere, and link to them from its directory. */
  private static List<Path> linkedFrom(Path home) {
    try (Stream<Path> files = Files.walk(home, 4)) {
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
    } catch (IOException dangling) {
      return Optional.empty();
    }
  }
}
