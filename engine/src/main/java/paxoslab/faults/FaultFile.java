package paxoslab.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Severity;
import paxoslab.util.TextDecoder;

/**
 * A known fault: edits that break a correct solution, and the rule that must notice.
 *
 * <p>The format is described beside the catalogue, in {@code reference-solution/src/faults}.
 *
 * @param name the file's name without {@code .fault}, such as {@code acceptor-forgets-promise}
 * @param title what is wrong with the peer, in one sentence
 * @param rule the id of the rule that must notice, such as {@code promise-kept}
 * @param severity what breaking that rule costs
 * @param lesson the id of the lesson that is to be played first, or null
 * @param edits what to change, in this order; at least one
 */
public record FaultFile(
    String name,
    String title,
    String rule,
    Severity severity,
    @Nullable String lesson,
    List<Edit> edits) {
  static final String SUFFIX = ".fault";

  /**
   * One change to one source file.
   *
   * @param file the source file's name, such as {@code Acceptor.java}
   * @param find text that occurs there exactly once; any run of white space in it stands for any
   *     other
   * @param replace the text to put in its place
   */
  public record Edit(String file, String find, String replace) {}

  /**
   * The part of the lab on Paxos whose lessons test it, such as {@code B}: names of part B's faults
   * begin with one of its two sides, those of part D's with the disk.
   */
  public String part() {
    return name.startsWith("disk-") ? "D" : name.matches("(store|client)-.*") ? "B" : "A";
  }

  /**
   * Reads one fault.
   *
   * @throws FaultFileException if the file can't be read or isn't in that format; the message names
   *     file, line and remedy
   */
  public static FaultFile read(Path path) {
    String name = path.getFileName().toString().replaceFirst("\\.fault$", "");
    try {
      return new FaultFileParser(path, name).parse(TextDecoder.read(path).lines().toList());
    } catch (IOException e) {
      throw new FaultFileException(path + ": can't be read: " + e.getMessage());
    }
  }

  /**
   * The same as {@link #all(Path)}, if each names one of these rules.
   *
   * @throws FaultFileException also if one names another rule, which nothing could break
   */
  public static List<FaultFile> all(Path directory, List<RuleEntry> rules) {
    List<String> ids = rules.stream().map(RuleEntry::id).toList();
    List<FaultFile> all = all(directory);
    for (FaultFile fault : all) {
      if (!ids.contains(fault.rule)) {
        throw new FaultFileException(
            "%s: there is no rule \"%s\"; choose from %s"
                .formatted(
                    directory.resolve(fault.name + SUFFIX), fault.rule, String.join(", ", ids)));
      }
    }
    return all;
  }

  /**
   * Reads all {@code .fault} files of a directory, by name.
   *
   * @throws FaultFileException if the directory or one of them can't be read
   */
  public static List<FaultFile> all(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.getFileName().toString().endsWith(SUFFIX))
          .sorted(Comparator.comparing(file -> file.getFileName().toString()))
          .map(FaultFile::read)
          .toList();
    } catch (IOException e) {
      throw new FaultFileException(directory + ": not a readable directory of seeded bugs");
    }
  }

  /**
   * Puts the fault into a solution.
   *
   * @param sources the solution's source files: name to text
   * @return a copy with all edits made
   * @throws FaultFileException if a file is missing, or the text to find doesn't occur exactly once
   */
  public Map<String, String> apply(Map<String, String> sources) {
    Map<String, String> edited = new LinkedHashMap<>(sources);
    for (Edit edit : edits) {
      String source = edited.get(edit.file());
      if (source == null) {
        throw new FaultFileException(
            "%s: no source file %s; the files are %s"
                .formatted(name + SUFFIX, edit.file(), String.join(", ", sources.keySet())));
      }
      edited.put(edit.file(), apply(edit, source));
    }
    return edited;
  }

  private String apply(Edit edit, String source) {
    List<MatchResult> hits = pattern(edit.find()).matcher(source).results().toList();
    if (hits.size() != 1) {
      throw new FaultFileException(
          "%s: \"%s\" occurs %d times in %s, not once; make it %s"
              .formatted(
                  name + SUFFIX,
                  edit.find().strip().replaceAll("\\s+", " "),
                  hits.size(),
                  edit.file(),
                  hits.isEmpty() ? "match the source" : "longer"));
    }
    MatchResult hit = hits.get(0);
    // The source's own indentation stands before the hit.
    return source.substring(0, hit.start())
        + edit.replace().stripLeading()
        + source.substring(hit.end());
  }

  private static Pattern pattern(String find) {
    return Pattern.compile(
        Stream.of(find.strip().split("\\s+"))
            .map(Pattern::quote)
            .collect(Collectors.joining("\\s+")));
  }
}
