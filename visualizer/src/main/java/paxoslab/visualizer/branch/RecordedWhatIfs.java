package paxoslab.visualizer.branch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

/**
 * The runs in which a lecture's named messages have other fates, for readers who lack its code.
 * They are ordinary traces, such as {@code run.jsonl.what-if/24-drop.jsonl}.
 *
 * @param tree offers the messages whose fates are all recorded; empty if there is none
 * @param problems a line for each of the other messages
 */
public record RecordedWhatIfs(Optional<WhatIf> tree, List<String> problems) {
  public static final String INVITATION =
      "Choose one. Time runs along the lines, away from the names.";

  /** The header's parameter with a checksum of the lecture, which may have changed since. */
  private static final String ORIGINAL = "whatIfOf";

  public static RecordedWhatIfs of(Timeline lecture) {
    return NamedMessage.events(lecture).isEmpty()
        ? new RecordedWhatIfs(Optional.empty(), List.of())
        : lecture.cached(RecordedWhatIfs.class, () -> read(lecture));
  }

  private static RecordedWhatIfs read(Timeline lecture) {
    Branch original = new Branch(0, null, null, lecture.trace(), null);
    List<InFlight> offered = new ArrayList<>();
    Map<Map<String, Long>, Trace> byChoices = new HashMap<>();
    List<String> problems = new ArrayList<>();
    for (int event : NamedMessage.events(lecture).values()) {
      String subject = "%s: \"whatIf\": %d in its notes ".formatted(trace(lecture), event);
      InFlight message = NamedMessage.at(event, original).orElse(null);
      if (message == null) {
        problems.add(
            subject
                + "names no message that could have another fate"
                + suggestion(event, original));
        continue;
      }
      try {
        for (Change fate : message.otherFates()) {
          byChoices.put(fate.in(lecture.trace()), read(lecture, fate));
        }
        offered.add(message);
      } catch (IOException e) {
        problems.add(
            subject
                + "needs a recording (%s); run ./lab gallery, with --add if the run isn't in a gallery"
                    .formatted(e.getMessage()));
      }
    }
    Scenario lookUp = run -> Objects.requireNonNull(byChoices.get(run.choiceValues()));
    return new RecordedWhatIfs(
        offered.isEmpty()
            ? Optional.empty()
            : Optional.of(new WhatIf(lookUp, lecture.trace(), offered)),
        problems);
  }

  private static String suggestion(int event, Branch original) {
    Timeline run = original.timeline();
    return run.arrows().stream()
        .map(arrow -> run.event(arrow.start()).id())
        .sorted(Comparator.comparingInt(sent -> Math.abs(sent - event)))
        .flatMap(sent -> NamedMessage.at(sent, original).stream())
        .findFirst()
        .map(nearest -> "; the nearest is %d, %s".formatted(nearest.message(), nearest.text()))
        .orElse("; remove it");
  }

  private static Trace read(Timeline lecture, Change fate) throws IOException {
    Path file = file(lecture, fate);
    if (!Files.exists(file)) {
      throw new IOException(file.getFileName() + " is missing");
    }
    TraceReader.Result read = TraceReader.read(file);
    if (!read.warnings().isEmpty()) {
      throw new IOException(read.warnings().get(0));
    }
    if (!checksum(lecture).equals(read.trace().header().params().get(ORIGINAL))) {
      throw new IOException("the run has changed");
    }
    return read.trace();
  }

  /**
   * Records every other fate of each named message.
   *
   * @param tree runs the lecture's code
   * @param anonymize removes the references to that code
   */
  public static void write(Timeline lecture, WhatIf tree, UnaryOperator<Trace> anonymize)
      throws IOException {
    Header original = lecture.trace().header();
    Map<String, String> params = new TreeMap<>(original.params());
    params.put(ORIGINAL, checksum(lecture));
    Header header = original.with(original.title(), params);
    for (NamedMessage named : NamedMessage.in(lecture, tree.original())) {
      for (Change fate : named.message().otherFates()) {
        Trace run = tree.branchFrom(tree.original(), fate).trace();
        Path file = file(lecture, fate);
        if (Files.exists(file) && !TraceFile.header(file).params().containsKey(ORIGINAL)) {
          throw new IOException(file + " is not a recorded what-if; move it elsewhere");
        }
        TraceWriter.write(
            file,
            anonymize.apply(
                new Trace(header, List.of(), run.events(), run.failure().stream().toList())));
      }
    }
  }

  private static Path trace(Timeline lecture) {
    return Objects.requireNonNull(lecture.notes()).trace();
  }

  private static Path file(Timeline lecture, Change fate) {
    String name = fate.message() + "-" + fate.kind().name().toLowerCase(Locale.ROOT) + ".jsonl";
    return Path.of(trace(lecture) + ".what-if", name);
  }

  private static String checksum(Timeline lecture) {
    return Integer.toHexString(
        lecture.trace().events().stream().map(TraceWriter::line).toList().hashCode());
  }
}
