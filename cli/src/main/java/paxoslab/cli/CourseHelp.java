package paxoslab.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseExamples;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.LabContents;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.course.CourseException;
import paxoslab.lab.ConsensusProtocol;
import paxoslab.lab.Labs;
import paxoslab.store.Part;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Adapts the commands' help to the labs of a student's course, using replacement texts from a
 * resource file. An option whose replacement is empty is hidden.
 *
 * @param taught the course's labs; empty for everybody else
 */
record CourseHelp(Path root, List<LabContents> taught) {
  private static final String WORDS = "help-without-paxos.txt";

  private static final String BASE = "--base";

  private static final String HEAD = "== ";

  /** The labs in which no server restarts. */
  private static final List<String> WITHOUT_DISK = List.of("A", "B", "counter", "backup");

  /** An example that is about one lab. */
  private static final Pattern LAB = Pattern.compile("\\./lab .*--(?:part|lab) (\\w+)");

  private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md");

  static CourseHelp in(Path root) {
    try {
      boolean staff = Files.exists(root.resolve("reference-solution"));
      return new CourseHelp(root, staff ? List.of() : TaughtLabs.named(root));
    } catch (IOException | CourseException e) {
      // The command itself will report the error in the course's file.
      return new CourseHelp(root, List.of());
    }
  }

  private boolean teaches(Part part) {
    return teaches(part.name());
  }

  private boolean teaches(String name) {
    return taught.stream().anyMatch(lab -> lab.name().equals(name));
  }

  void fit(CommandLine line) {
    line.getSubcommands().values().forEach(command -> hideOldNames(command.getCommandSpec()));
    if (taught.isEmpty()) {
      return;
    }
    replacementTexts()
        .forEach(
            (place, text) -> {
              String[] names = place.split(" ");
              CommandLine command = line.getSubcommands().get(names[0]);
              boolean choosesLab = names.length > 1 && names[1].equals("--lab");
              if (command != null && (choosesLab || !teaches(Part.A))) {
                put(command.getCommandSpec(), names.length == 1 ? null : names[1], text);
              }
            });
    Stream.of("test", "replay", "vars")
        .map(line.getSubcommands()::get)
        .filter(Objects::nonNull)
        .forEach(command -> fitBase(command.getCommandSpec()));
    if (taught.stream().allMatch(lab -> WITHOUT_DISK.contains(lab.name()))) {
      hide(line, "explore", "--crashes");
    }
    CommandLine run = line.getSubcommands().get("run");
    if (run != null && !teaches(Part.B)) {
      run.getCommandSpec().usageMessage().hidden(true);
    }
  }

  /** The option for the base also has the names of protocols, which a course may not teach. */
  private static void hideOldNames(CommandSpec command) {
    OptionSpec all = command.findOption(BASE);
    if (all != null) {
      command.remove(all);
      for (String name : all.names()) {
        command.addOption(
            OptionSpec.builder(all).names(name).hidden(all.hidden() || !name.equals(BASE)).build());
      }
    }
  }

  /** Students see the option for the base only if they have a reference. */
  private void fitBase(CommandSpec command) {
    String references =
        Labs.handedOut(Labs.courseFile(root), root).stream()
            .map(ConsensusProtocol::title)
            .collect(Collectors.joining(" or "));
    OptionSpec base = command.findOption(BASE);
    command.remove(base);
    command.addOption(
        OptionSpec.builder(base)
            .description("reference: run your servers on the reference " + references + ".")
            .hidden(references.isEmpty())
            .build());
  }

  private static void hide(CommandLine line, String command, String option) {
    // Only the command that was called may be there.
    CommandLine its = line.getSubcommands().get(command);
    if (its != null) {
      put(its.getCommandSpec(), option, "");
    }
  }

  private static void put(CommandSpec command, @Nullable String option, String text) {
    if (option == null) {
      command.usageMessage().footer(text.split("\n"));
      return;
    }
    OptionSpec old = command.findOption(option);
    if (old != null) {
      command.remove(old);
      command.addOption(
          OptionSpec.builder(old)
              .description(text.strip())
              .hidden(old.hidden() || text.isBlank())
              .build());
    }
  }

  /** The replacement help texts, by command, or by command and option. */
  private Map<String, String> replacementTexts() {
    String all;
    try (InputStream in = CourseHelp.class.getResourceAsStream(WORDS)) {
      all = new String(Objects.requireNonNull(in, WORDS).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String labs =
        taught.stream()
            .map(lab -> lab.name() + " (" + lab.title() + ")")
            .collect(Collectors.joining(", "));
    Map<String, String> words = new LinkedHashMap<>();
    for (String entry : all.replace("{labs}", labs).split("(?m)^" + HEAD)) {
      int end = entry.indexOf('\n');
      if (end > 0) {
        words.put(entry.substring(0, end), entry.substring(end + 1));
      }
    }
    return words;
  }

  /** Makes a footer's examples use the course's tests, and drops lines on absent labs or pages. */
  String fitted(String footer) {
    if (taught.isEmpty()) {
      return footer;
    }
    try {
      String examples =
          teaches(Part.A)
              ? footer
              : CourseExamples.of(CourseFile.in(root).labs().get(0)).in(footer);
      return examples.lines().filter(this::isThere).collect(Collectors.joining("\n"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isThere(String line) {
    return LAB.matcher(line).results().allMatch(lab -> teaches(lab.group(1)))
        && PAGE.matcher(line).results().allMatch(page -> Files.exists(root.resolve(page.group())));
  }
}
