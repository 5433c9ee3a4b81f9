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
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

/**
 * What-if branches that were recorded in advance, for users who don't have a lecture's code. For
 * each message that the lecture's notes name, there is one trace per alternative fate, such as
 * {@code run.jsonl.what-if/24-drop.jsonl} for the loss of message 24.
 *
 * @param tree a tree that looks up these traces instead of running code. It offers only messages
 *     whose fates are all recorded, and is absent if there are none.
 * @param problems an error message for each named message that can't be offered
 */
public record RecordedWhatIfs(Optional<WhatIf> tree, List<String> problems) {
  public static final String INVITATION =
      "Choose one. Time runs along the lines, away from the names.";

  /** The header parameter that holds a checksum of the lecture, to detect outdated recordings. */
  private static final String CHECKSUM_PARAMETER = "whatIfOf";

  public static RecordedWhatIfs of(Timeline lecture) {
    return NamedMessage.mentionsIn(lecture).isEmpty()
        ? new RecordedWhatIfs(Optional.empty(), List.of())
        : lecture.cached(RecordedWhatIfs.class, () -> read(lecture));
  }

  private static RecordedWhatIfs read(Timeline lecture) {
    Branch original = Branch.root(lecture.trace());
    List<InFlightMessage> offered = new ArrayList<>();
    Map<Map<String, Long>, Trace> tracesByChoices = new HashMap<>();
    List<String> problems = new ArrayList<>();
    for (NamedMessage.Mention mention : NamedMessage.mentionsIn(lecture)) {
      int eventId = mention.event();
      String subject = "%s: \"whatIf\": %d in its notes ".formatted(traceFile(lecture), eventId);
      InFlightMessage message = NamedMessage.findMessage(eventId, original).orElse(null);
      if (message == null) {
        problems.add(
            subject
                + "names no message that could have another fate"
                + suggestNearestMessage(eventId, original));
        continue;
      }
      try {
        for (WhatIfChange fate : message.otherFates()) {
          tracesByChoices.put(fate.applyTo(lecture.trace()), read(lecture, fate));
        }
        offered.add(message);
      } catch (IOException e) {
        problems.add(
            subject
                + "needs a recording (%s); run ./lab gallery, with --add if the run isn't in a gallery"
                    .formatted(e.getMessage()));
      }
    }
    Scenario lookUp = run -> Objects.requireNonNull(tracesByChoices.get(run.choiceValues()));
    return new RecordedWhatIfs(
        offered.isEmpty()
            ? Optional.empty()
            : Optional.of(new WhatIf(lookUp, Branch.prerecordedRoot(lecture.trace(), offered))),
        problems);
  }

  private static String suggestNearestMessage(int eventId, Branch original) {
    Timeline run = original.timeline();
    return run.arrows().stream()
        .map(Arrow::start)
        .sorted(Comparator.comparingInt(sendId -> Math.abs(sendId - eventId)))
        .flatMap(sendId -> NamedMessage.findMessage(sendId, original).stream())
        .findFirst()
        .map(nearest -> "; the nearest is %d, %s".formatted(nearest.sendId(), nearest.text()))
        .orElse("; remove it");
  }

  private static Trace read(Timeline lecture, WhatIfChange fate) throws IOException {
    Path file = recordingFile(lecture, fate);
    if (!Files.exists(file)) {
      throw new IOException(file.getFileName() + " is missing");
    }
    TraceReader.Result result = TraceReader.read(file);
    if (!result.warnings().isEmpty()) {
      throw new IOException(result.warnings().getFirst());
    }
    if (!checksum(lecture).equals(result.trace().header().params().get(CHECKSUM_PARAMETER))) {
      throw new IOException("the run has changed");
    }
    return result.trace();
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
    params.put(CHECKSUM_PARAMETER, checksum(lecture));
    Header header = original.with(original.title(), params);
    for (NamedMessage named : NamedMessage.allIn(lecture, tree.original())) {
      for (WhatIfChange fate : named.message().otherFates()) {
        Trace run = tree.branchFrom(tree.original(), fate).trace();
        Path file = recordingFile(lecture, fate);
        if (Files.exists(file)
            && !TraceFile.header(file).params().containsKey(CHECKSUM_PARAMETER)) {
          throw new IOException(file + " is not a recorded what-if; move it elsewhere");
        }
        TraceWriter.write(
            file,
            anonymize.apply(
                new Trace(header, List.of(), run.events(), run.failure().stream().toList())));
      }
    }
  }

  private static Path traceFile(Timeline lecture) {
    return Objects.requireNonNull(lecture.notes()).trace();
  }

  private static Path recordingFile(Timeline lecture, WhatIfChange fate) {
    String name = fate.messageId() + "-" + fate.kind().name().toLowerCase(Locale.ROOT) + ".jsonl";
    return Path.of(traceFile(lecture) + ".what-if", name);
  }

  private static String checksum(Timeline lecture) {
    return Integer.toHexString(
        lecture.trace().events().stream().map(TraceWriter::line).toList().hashCode());
  }
}
