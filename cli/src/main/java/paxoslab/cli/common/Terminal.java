package paxoslab.cli.common;

import java.io.FilterWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import paxoslab.report.Shell;

/**
 * Adapts output to the user's terminal: commands to its shell, and symbols to its charset.
 *
 * @param launcher the command that the user types in place of {@code ./lab}
 */
public record Terminal(Shell shell, String launcher, Charset charset) {
  private static final Pattern JSON_START = Pattern.compile("\\{|\\[\\s*[{\"]");

  /**
   * Replacements for symbols. They apply to every charset but UTF-8, even one that has the symbol,
   * because Java and the terminal often assume different code pages behind a pipe on Windows.
   */
  private static final Map<Character, String> ASCII_REPLACEMENTS =
      Map.of(
          '→',
          "->",
          '←',
          "<-",
          '…',
          "...",
          '–',
          "-",
          '−',
          "-",
          '·',
          "|",
          '│',
          "|",
          '§',
          "section ",
          'µ',
          "u",
          '²',
          "^2");

  /** A cell such as "p1 → p2". In ASCII the arrow is wider, so it takes a space of the padding. */
  private static final Pattern PADDED_ARROW = Pattern.compile("([→←] \\S+ ) ");

  /** The terminal of this process, for a user who is in {@code directory}. */
  static Terminal ofProcess(Path root, Path directory) {
    Shell shell = Shell.ofProcess();
    return new Terminal(shell, shell.launcher(root, directory), charset(System.getProperties()));
  }

  /**
   * The terminal of this process under Maven or an IDE, whose user is in the project's directory.
   */
  public static Terminal ofProject() {
    Shell shell = Shell.ofProcess();
    return new Terminal(shell, shell.launcher(), charset(System.getProperties()));
  }

  /** The charset of standard output, by Java's system properties. */
  static Charset charset(Properties system) {
    boolean windows = system.getProperty("os.name", "").startsWith("Windows");
    String name = system.getProperty("stdout.encoding", "UTF-8");
    Charset declared;
    try {
      declared = name.equals("cp65001") ? StandardCharsets.UTF_8 : Charset.forName(name);
    } catch (IllegalArgumentException _) {
      return StandardCharsets.US_ASCII; // Java lacks some code pages, but all of them have ASCII.
    }
    // Java reports ASCII if no locale is set, although such terminals show UTF-8.
    return !windows && declared.equals(StandardCharsets.US_ASCII)
        ? StandardCharsets.UTF_8
        : declared;
  }

  /**
   * Returns the text as it should be printed. In JSON, characters are only escaped, so that it
   * parses to the same data.
   */
  public String adapt(String text) {
    boolean isJson = JSON_START.matcher(text).lookingAt();
    String translated = isJson ? text : shell.translate(text, launcher);
    if (charset.equals(StandardCharsets.UTF_8)) {
      return translated;
    }
    String aligned = isJson ? translated : PADDED_ARROW.matcher(translated).replaceAll("$1");
    return aligned
        .chars()
        .mapToObj(c -> isJson ? escapeForJson((char) c) : toAscii((char) c))
        .collect(Collectors.joining());
  }

  private static String escapeForJson(char c) {
    return c < 0x80 ? String.valueOf(c) : "\\u%04x".formatted((int) c);
  }

  private static String toAscii(char c) {
    return ASCII_REPLACEMENTS.getOrDefault(c, String.valueOf(c));
  }

  /** A writer that adapts what it has received whenever it is flushed. */
  Writer writer(OutputStream sink) {
    StringWriter pending = new StringWriter();
    return new FilterWriter(pending) {

      @Override
      public void flush() throws IOException {
        byte[] bytes = adapt(pending.toString()).getBytes(charset);
        pending.getBuffer().setLength(0);
        sink.write(bytes);
      }

      @Override
      public void close() throws IOException {
        flush();
        sink.close();
      }
    };
  }
}
