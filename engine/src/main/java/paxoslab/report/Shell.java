package paxoslab.report;

import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The syntax of the user's shell. Messages write a command as {@code ./lab why 1}, with each path
 * through {@link #path}; the console translates the program's name when it prints them.
 */
public enum Shell {
  /** Bash and its relatives, Git Bash on Windows included. */
  POSIX,

  /** Both cmd and PowerShell, because a program can't tell which of them started it. */
  WINDOWS;

  private static final Pattern LAB = Pattern.compile("(?<![\\w./-])\\./lab(?= [a-z-])");
  private static final Pattern CURL = Pattern.compile("(?m)(?<=^ {2})curl(?= )");
  private static final Pattern CONTINUATION = Pattern.compile(" \\\\\\R +");
  private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("(?!@)[\\w@%+=:,./-]+");

  public static Shell ofProcess() {
    return of(System.getProperty("os.name", ""), System.getenv());
  }

  static Shell of(String system, Map<String, String> environment) {
    return system.startsWith("Windows") && !environment.containsKey("MSYSTEM") ? WINDOWS : POSIX;
  }

  /** A path as one argument. Every shell takes slashes there, but bash drops backslashes. */
  public String path(Object path) {
    String argument = path.toString().replace(File.separatorChar, '/');
    return NEEDS_NO_QUOTES.matcher(argument).matches() ? argument : quoted(argument);
  }

  /**
   * Quotes an argument. A path may contain a name that a student chose, so the shell must not
   * expand or run any part of it.
   */
  public String quoted(String argument) {
    if (this == WINDOWS) {
      // PowerShell expands $ between double quotes, and cmd has no other quotes.
      return '"' + argument.replaceAll("[$`\"\\u201c-\\u201e]", "`$0") + '"';
    }
    return argument.matches("[^\"$`!\\\\]+")
        ? '"' + argument + '"'
        : "'" + argument.replace("'", "'\\''") + "'";
  }

  /** The command that starts the launcher in the current directory. */
  public String launcher() {
    return this == WINDOWS ? ".\\lab" : "./lab";
  }

  /** The command that starts the launcher in {@code root} from {@code directory}. */
  public String launcher(Path root, Path directory) {
    Path lab = root.toAbsolutePath().normalize().resolve("lab");
    if (lab.equals(directory.toAbsolutePath().normalize().resolve("lab"))) {
      return launcher();
    } else if (this == POSIX) {
      // The launcher script sets this property if a user can call it by its name alone.
      return System.getProperty("lab.command", path(lab));
    }
    // PowerShell takes a line that starts with a quote for a string, and not for a command.
    String withoutRoot = lab.subpath(0, lab.getNameCount()).toString();
    return lab.getRoot()
        + (withoutRoot.matches("[\\w.\\\\/-]+") ? withoutRoot : quoted(withoutRoot));
  }

  /** The text with its commands as this shell needs them. */
  public String translate(String text, String launcher) {
    String withLauncher = LAB.matcher(text).replaceAll(Matcher.quoteReplacement(launcher));
    if (this == POSIX) {
      return withLauncher;
    }
    // In Windows PowerShell, "curl" is another program with other options.
    return CONTINUATION.matcher(CURL.matcher(withLauncher).replaceAll("curl.exe")).replaceAll(" ");
  }
}
