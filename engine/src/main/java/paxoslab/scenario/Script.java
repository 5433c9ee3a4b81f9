package paxoslab.scenario;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import paxoslab.scenario.ScriptPlayer.Part;
import paxoslab.sim.Choices;

/**
 * Numbers a test's steps (the actions of the application and the network) and decides which to
 * execute. An omitted step is recorded in {@link Choices}, so a failing run can be replayed with
 * fewer steps.
 */
final class Script {
  private final Choices choices;
  private final Map<String, Integer> counts = new HashMap<>();
  private final List<String> taken = new ArrayList<>();

  /** By kind: the keys of the parts so far, and whether each is skipped. */
  private final Map<Part, Map<String, Boolean>> parts = new EnumMap<>(Part.class);

  private boolean skipping;

  Script(Choices choices) {
    this.choices = choices;
  }

  /**
   * True unless this run leaves the step out.
   *
   * @param what the step, such as {@code start/0/1}; equal steps are numbered
   */
  boolean takes(String what) {
    String step = what + '/' + next(what);
    if (skipping || choices.omits(step)) {
      return false;
    }
    taken.add(Choices.OMIT + '/' + step);
    return true;
  }

  /** The number of earlier calls with this name. */
  int next(String name) {
    return counts.merge(name, 1, Integer::sum) - 1;
  }

  /** See {@link ScriptPlayer#part(Part, Object, Runnable)}. */
  void part(Part kind, Object name, Runnable body) {
    boolean outer = skipping;
    if (!outer) {
      String key = Choices.SKIP + '/' + kind.name().toLowerCase(Locale.ROOT) + '/' + name;
      skipping =
          parts
              .computeIfAbsent(kind, any -> new LinkedHashMap<>())
              .computeIfAbsent(key, choices::skips);
    }
    try {
      body.run();
    } finally {
      skipping = outer;
    }
  }

  boolean isSkipping() {
    return skipping;
  }

  /** See {@link ScriptPlayer#parts}. */
  List<List<String>> parts() {
    return parts.values().stream()
        .map(ofKind -> ofKind.entrySet().stream().filter(part -> !part.getValue()))
        .map(taken -> taken.map(Map.Entry::getKey).toList())
        .toList();
  }

  /** True if steps are omitted: then the test expects only that no rule is violated. */
  boolean isPartial() {
    return choices.isPartial();
  }

  /** The choices that would have left out the steps taken so far. */
  List<String> taken() {
    return List.copyOf(taken);
  }
}
