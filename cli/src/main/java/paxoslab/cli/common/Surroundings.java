package paxoslab.cli.common;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import paxoslab.config.ProjectRoot;
import paxoslab.os.RegionalSettings;
import paxoslab.report.Palette;
import paxoslab.report.RunAgain;
import paxoslab.util.LineWrap;
import paxoslab.util.files.OutputFolder;

/** The environment in which a command runs; {@code directory} is the user's. */
public record Surroundings(
    Path root,
    Path directory,
    PrintWriter out,
    PrintWriter err,
    boolean outTerminal,
    boolean errTerminal,
    Map<String, String> environment,
    List<Path> classPath) {
  /** A terminal that says that it is narrower doesn't know its width. */
  private static final int LEAST_COLUMNS = 20;

  private static final int USUAL_COLUMNS = 80;

  /** Those of this process; the launcher sets properties for facts that Java can't find out. */
  public static Surroundings ofProcess() {
    RegionalSettings.standardize();
    drawWithoutDisplay();
    Path root = ProjectRoot.ofProcess();
    Path directory = Path.of("").toAbsolutePath();
    Terminal terminal = Terminal.ofProcess(root, directory);
    return new Surroundings(
        root,
        directory,
        new PrintWriter(terminal.writer(new FileOutputStream(FileDescriptor.out)), true),
        new PrintWriter(terminal.writer(new FileOutputStream(FileDescriptor.err)), true),
        Boolean.getBoolean("lab.terminal.out"),
        Boolean.getBoolean("lab.terminal.err"),
        System.getenv(),
        classPathOfProcess());
  }

  /**
   * Otherwise AWT connects to DISPLAY even to draw into a file, and fails if that screen is gone.
   * The window uses JavaFX, which ignores this setting.
   */
  private static void drawWithoutDisplay() {
    System.setProperty("java.awt.headless", "true");
  }

  static List<Path> classPathOfProcess() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .toList();
  }

  /** The width of the terminal that shows the results, if there is one and it is known. */
  public static int columns() {
    int told = Integer.getInteger("lab.columns", 0);
    return told < LEAST_COLUMNS ? Integer.MAX_VALUE : told;
  }

  /**
   * Prints a notice or an error. On a terminal it is wrapped between words; in a pipe or a log it
   * stays one line, so that it can be searched for.
   */
  public void tell(String line) {
    int width = columns() < Integer.MAX_VALUE ? columns() : USUAL_COLUMNS;
    // Later lines may be code, so they stay as they are.
    String[] lines = line.split("\n", 2);
    if (errTerminal) {
      lines[0] = String.join("\n  ", LineWrap.wrap(lines[0], width - 2));
    }
    err.println(String.join("\n", lines));
  }

  /** Colours for {@code out}: on a terminal that has them, unless NO_COLOR is set. */
  public Palette palette() {
    boolean wanted = environment.getOrDefault("NO_COLOR", "").isEmpty();
    boolean dumb = environment.getOrDefault("TERM", "").equals("dumb");
    return new Palette(outTerminal && wanted && !dumb);
  }

  /** True if a window can be opened, as far as the lab can tell. */
  public boolean hasScreen() {
    boolean needsDisplay =
        System.getProperty("os.name", "").toLowerCase(Locale.ROOT).contains("linux");
    return !needsDisplay || !environment.getOrDefault("DISPLAY", "").isEmpty();
  }

  public Path output() {
    return OutputFolder.locate(root);
  }

  /** A file that the user named. */
  public Path file(Path named) {
    return directory.equals(Path.of("").toAbsolutePath()) ? named : directory.resolve(named);
  }

  /** A file as the user would name it: relative if it lies below the user's directory. */
  public String named(Path file) {
    return new RunAgain(root, directory, "").name(file);
  }
}
