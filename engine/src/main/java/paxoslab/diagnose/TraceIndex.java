package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

/** The account of a run with the names of those who take part. */
public final class TraceIndex extends RunIndex {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

  final Header header;
  private final Trace trace;
  private @Nullable ReplicatedCommands commands;

  /** Looks into this trace, whose events' ids rise. */
  public TraceIndex(Trace trace) {
    super(trace.events());
    header = trace.header();
    this.trace = trace;
  }

  /** The id of the last event, or NONE. */
  int lastEvent() {
    List<TraceEvent> events = trace.events();
    return events.isEmpty() ? TraceEvent.NONE : events.get(events.size() - 1).id();
  }

  ReplicatedCommands commands() {
    if (commands == null) {
      commands = new ReplicatedCommands(trace);
    }
    return commands;
  }

  /** A node's name; its number where the trace names none. */
  public String name(int node) {
    return node >= 0 && node < header.nodes().size() ? header.nodes().get(node).name() : "p" + node;
  }

  /** The groups of a cut by name, without empty ones: a lesson may write a side where nobody is. */
  public String groups(String numbers) {
    return Arrays.stream(numbers.split("\\|"))
        .map(String::strip)
        .filter(group -> !group.isEmpty())
        .map(group -> NUMBER.matcher(group).replaceAll(n -> nameOf(n.group())))
        .collect(Collectors.joining(" | "));
  }

  /** A partition in words, with the nodes that it doesn't name: the network has rules for them. */
  String partition(String numbers) {
    if (numbers.contains(">")) {
      return groups(numbers).replace(" > ", " can no longer reach ");
    }
    List<String> named = List.of(numbers.split("[\\s|]+"));
    StringBuilder sides = new StringBuilder(numbers);
    List<String> free = new ArrayList<>();
    for (int node = 0; node < header.nodes().size(); node++) {
      if (named.contains(String.valueOf(node))) {
        continue;
      } else if (header.nodes().get(node).isPeer()) {
        sides.append('|').append(node);
      } else {
        free.add(name(node));
      }
    }
    String except = free.isEmpty() ? "" : ", except for " + Names.listed(free);
    return "the network is partitioned: " + groups(sides.toString()) + except;
  }

  private String nameOf(String number) {
    return Matcher.quoteReplacement(name(Integer.parseInt(number)));
  }
}
