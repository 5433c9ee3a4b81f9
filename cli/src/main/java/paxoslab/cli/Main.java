package paxoslab.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.UpdateLeftovers;
import paxoslab.child.ChildStartException;
import paxoslab.cli.bundle.AutograderCommand;
import paxoslab.cli.bundle.BundleCommand;
import paxoslab.cli.bundle.SubmitCommand;
import paxoslab.cli.bundle.UpdateCommand;
import paxoslab.cli.common.ClassArchive;
import paxoslab.cli.common.CommandProvider;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.common.LabVersion;
import paxoslab.cli.common.RootCommand;
import paxoslab.cli.common.Surroundings;
import paxoslab.cli.common.UserError;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.cli.explore.ExploreCommand;
import paxoslab.cli.grade.GradeCommand;
import paxoslab.cli.grade.GradeOneCommand;
import paxoslab.cli.run.CheckCommand;
import paxoslab.cli.run.DebuggedReplay;
import paxoslab.cli.run.DemoCommand;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.cli.run.ReplayCommand;
import paxoslab.cli.run.RunCommand;
import paxoslab.cli.run.TestCommand;
import paxoslab.cli.run.VarsCommand;
import paxoslab.cli.run.WhyCommand;
import paxoslab.config.Nearest;
import paxoslab.course.CourseException;
import paxoslab.diagnose.Hints;
import paxoslab.faults.FaultFileException;
import paxoslab.host.ThreadRefusedException;
import paxoslab.os.JvmArguments;
import paxoslab.report.Shell;
import paxoslab.solution.SolutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code lab} command. */
@Command(
    name = "lab",
    mixinStandardHelpOptions = true,
    versionProvider = LabVersion.class,
    subcommands = CommandLine.HelpCommand.class,
    description = "Test and grade distributed-systems labs, and replay any failure exactly.",
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    footer = {
      "",
      "Examples:",
      "[[  ./lab demo                          see a bug found and explained]]",
      "  ./lab test                          grade your code in lab-skeleton",
      "  ./lab test --watch                  test again after each save",
      "  ./lab test --only B02 --seeds 100   run one test with 100 seeds",
      "  ./lab help test                     explain a command",
      "",
      "Exit status: 0 success, 1 something failed, 2 the command could not run."
    })
public final class Main implements Runnable, RootCommand {
  /** Picocli can't write help in fewer columns. */
  private static final int LEAST_HELP = 55;

  private final Surroundings surroundings;
  private final WorkerCommands.Factory workers;

  private ResultListener results = new ResultListener() {};

  @Spec private CommandSpec spec;

  public Main(Surroundings surroundings) {
    this(surroundings, WorkerCommands::new);
  }

  /** The lab with other workers than processes of their own. */
  public Main(Surroundings surroundings, WorkerCommands.Factory workers) {
    this.surroundings = surroundings;
    this.workers = workers;
  }

  void onResult(ResultListener listener) {
    results = listener;
  }

  @Override
  public ResultListener resultListener() {
    return results;
  }

  @Override
  public Surroundings surroundings() {
    return surroundings;
  }

  @Override
  public WorkerCommands.Factory workers() {
    return workers;
  }

  public static void main(String[] args) throws IOException {
    Surroundings process = Surroundings.ofProcess();
    ClassArchive.deleteIfUnusable(process.output(), System.getProperty("java.vm.info", ""));
    UpdateLeftovers.delete(process.root());
    // A peer's output must not mix with output that a program reads.
    System.setOut(System.err);
    new OutOfMemory(process).install(args);
    Stream<String> words = Stream.of(withoutComment(args, Shell.ofProcess()));
    int status = new Main(process).run(words.map(JvmArguments::decode).toArray(String[]::new));
    process.out().flush();
    ClassArchive.makeAfterExit();
    System.exit(status);
  }

  /** The documentation ends commands with "# a comment", which cmd passes on as arguments. */
  public static String[] withoutComment(String[] args, Shell shell) {
    return Stream.of(args)
        .takeWhile(word -> shell != Shell.WINDOWS || !word.equals("#"))
        .toArray(String[]::new);
  }

  @Override
  public int run(String... args) {
    List<Object> all = commands();
    // Picocli reads all options of each command that it knows, which takes longer than some run.
    List<Object> called =
        all.stream().filter(command -> args.length > 0 && isCalled(command, args[0])).toList();
    return commandLine(called.isEmpty() ? all : called).execute(args);
  }

  private static boolean isCalled(Object command, String name) {
    Command described = command.getClass().getAnnotation(Command.class);
    return described != null && described.name().equals(name);
  }

  @Override
  public boolean hasCommand(String command) {
    return commandLine().getSubcommands().containsKey(command);
  }

  public CommandLine commandLine() {
    return commandLine(commands());
  }

  /** The command line with only these subcommands. */
  public CommandLine commandLine(List<Object> commands) {
    CommandLine line = new CommandLine(this);
    for (Object command : commands) {
      line.addSubcommand(command);
    }
    new StaffHelp(Files.exists(surroundings.root().resolve("reference-solution"))).adapt(line);
    addOptions(line);
    CourseHelp help = CourseHelp.ofProject(surroundings.root());
    help.adapt(line);
    return line.registerConverter(Hints.class, Main::hints)
        .setOut(surroundings.out())
        .setErr(surroundings.err())
        .setUsageHelpWidth(Math.max(LEAST_HELP, Math.min(80, Surroundings.columns())))
        .setColorScheme(
            CommandLine.Help.defaultColorScheme(
                surroundings.palette().coloured()
                    ? CommandLine.Help.Ansi.ON
                    : CommandLine.Help.Ansi.OFF))
        .setHelpSectionMap(sections(line, help))
        .setExecutionStrategy(this::execute)
        .setParameterExceptionHandler(this::misused)
        .setExecutionExceptionHandler(this::failed);
  }

  private static Hints hints(String text) {
    return Hints.fromName(text)
        .orElseThrow(
            () -> new TypeConversionException("'" + text + "' is not one of " + Hints.NAMES));
  }

  private static void addOptions(CommandLine above) {
    for (CommandLine command : above.getSubcommands().values()) {
      CommandSpec spec = command.getCommandSpec();
      if (spec.findOption("--help") == null) {
        spec.addOption(
            OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Show this help.")
                .build());
      }
      if (spec.name().equals("replay")) {
        // Where a run is replayed, to debug means more than to see stacks.
        spec.remove(spec.findOption(DebuggedReplay.OPTION));
        spec.addOption(
            OptionSpec.builder(DebuggedReplay.OPTION)
                .type(boolean.class)
                .description("Wait for a debugger, and print how to attach one.")
                .build());
      }
      addOptions(command);
    }
  }

  /** Picocli would break the examples' commands, which users copy. */
  private static Map<String, CommandLine.IHelpSectionRenderer> sections(
      CommandLine line, CourseHelp course) {
    Map<String, CommandLine.IHelpSectionRenderer> sections =
        new HashMap<>(line.getHelpSectionMap());
    sections.put(
        CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER,
        help ->
            course.adaptFooter(String.join("\n", help.commandSpec().usageMessage().footer()))
                + "\n");
    sections.put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::list);
    return sections;
  }

  private List<Object> commands() {
    List<Object> commands =
        new ArrayList<>(
            List.of(
                new DemoCommand(),
                new TestCommand(),
                new WhyCommand(),
                new ExploreCommand(),
                new VarsCommand(),
                new ReplayCommand(),
                new CheckCommand(),
                new RunCommand(),
                new FaultsCommand(),
                new BenchCommand(),
                new NewCommand(),
                new BundleCommand(),
                new AutograderCommand(),
                new SubmitCommand(),
                new UpdateCommand(),
                new GradeCommand(),
                new GradeOneCommand()));
    for (CommandProvider provider : ServiceLoader.load(CommandProvider.class)) {
      commands.addAll(provider.commands());
    }
    return commands;
  }

  @Option(
      names = "--debug",
      scope = CommandLine.ScopeType.INHERIT,
      description = "Print a stack trace if an error occurs (or set LAB_DEBUG).")
  private boolean debug;

  @Override
  public void run() {
    spec.commandLine().usage(surroundings.out());
  }

  private int misused(ParameterException e, String[] args) {
    CommandLine at = e.getCommandLine();
    String name = at.getCommandSpec().qualifiedName(" ");
    String unmatched =
        e instanceof UnmatchedArgumentException some ? some.getUnmatched().get(0) : "-";
    complain(
        e,
        name,
        at.getParent() == null && !unmatched.startsWith("-")
            ? unknownCommand(at, unmatched) + " See ./lab --help"
            : sentence(asTyped(e, args)) + suggestion(e) + "; see ./" + name + " --help");
    return ExitStatus.CANNOT_RUN;
  }

  /** An option with several names is called by the one that was typed. */
  private static String asTyped(ParameterException e, String[] args) {
    String message = Objects.requireNonNullElse(e.getMessage(), "");
    return e instanceof MissingParameterException its
            && its.getMissing().get(0) instanceof OptionSpec option
        ? Stream.of(option.names())
            .filter(List.of(args)::contains)
            .findFirst()
            .map(typed -> message.replace(option.longestName(), typed))
            .orElse(message)
        : message;
  }

  private static String unknownCommand(CommandLine at, String word) {
    List<String> known =
        at.getSubcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .filter(command -> !command.usageMessage().hidden())
            .map(CommandSpec::name)
            .toList();
    return "no command " + word + "; did you mean " + Nearest.of(word, known) + "?";
  }

  private static String suggestion(ParameterException e) {
    if (!(e instanceof UnmatchedArgumentException unmatched)) {
      return "";
    }
    String word = unmatched.getUnmatched().get(0);
    boolean lesson = e.getCommandLine().getCommandSpec().name().equals("test");
    if (lesson && word.matches("[A-Za-z]\\d*(,[A-Za-z]\\d*)*")) {
      return "; did you mean --only " + word.toUpperCase(Locale.ROOT) + "?";
    }
    List<String> near = unmatched.getSuggestions().stream().limit(2).toList();
    return near.isEmpty() ? "" : "; did you mean " + String.join(" or ", near) + "?";
  }

  /** Picocli passes only exceptions to {@link #failed}, and no errors. */
  private int execute(CommandLine.ParseResult parsed) {
    try {
      return new CommandLine.RunLast().execute(parsed);
    } catch (RuntimeException | Error e) {
      if (!OutOfMemory.isCauseOf(e)) {
        throw e;
      }
      List<CommandLine> commands = parsed.asCommandLineList();
      CommandSpec command = commands.get(commands.size() - 1).getCommandSpec();
      String reason =
          ThreadRefusedException.isRefusal(e)
              ? reason(new ThreadRefusedException())
              : OutOfMemory.text(command);
      complain(e, command.qualifiedName(" "), reason);
      return ExitStatus.CANNOT_RUN;
    }
  }

  private int failed(Exception e, CommandLine at, CommandLine.ParseResult parsed) {
    String name = at.getCommandSpec().qualifiedName(" ");
    String where = debug() ? "" : "; --debug shows where";
    if (e instanceof SolutionException unusable && !unusable.inFull().equals(e.getMessage())) {
      // Wrapping would move a caret away from its code.
      List<String> lines = unusable.inFull().lines().toList();
      complain(e, name, lines.get(0));
      lines.stream().skip(1).forEach(surroundings.err()::println);
    } else {
      complain(e, name, isExpected(e) ? reason(e) : "internal error: " + e + where);
    }
    return ExitStatus.CANNOT_RUN;
  }

  private static boolean isExpected(Exception e) {
    return e instanceof UserError
        || e instanceof SolutionException
        || e instanceof FaultFileException
        || e instanceof CourseException
        || e instanceof ChildStartException
        || e instanceof ThreadRefusedException
        || e instanceof ProviderNotFoundException
        || e instanceof IOException
        || e instanceof UncheckedIOException;
  }

  private static String reason(Exception e) {
    if (e instanceof ProviderNotFoundException) {
      return "this Java (%s) can't read jars, because it lacks the module jdk.zipfs; use a whole JDK"
          .formatted(System.getProperty("java.home"));
    }
    Throwable cause = e instanceof UncheckedIOException ? e.getCause() : e;
    return cause instanceof IOException trouble
        ? FileErrors.describe(trouble)
        : String.valueOf(e.getMessage());
  }

  private void complain(Throwable e, String name, String what) {
    if (debug()) {
      e.printStackTrace(surroundings.err());
    }
    surroundings.tell(name + ": " + what);
  }

  private boolean debug() {
    return debug || !surroundings.environment().getOrDefault("LAB_DEBUG", "").isEmpty();
  }

  private static String sentence(@Nullable String message) {
    String line = message == null ? "" : message.lines().findFirst().orElse("");
    return StringUtils.uncapitalize(line);
  }
}
