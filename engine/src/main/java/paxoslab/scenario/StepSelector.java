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
final class StepSelector {
  private final Choices choices;
  private final Map<String, Integer> counts = new HashMap<>();
  private final List<String> omitKeys = new ArrayList<>();

  /** By kind: the keys of the parts so far, and whether each is skipped. */
  private final Map<Part, Map<String, Boolean>> parts = new EnumMap<>(Part.class);

  private boolean skipping;

  StepSelector(Choices choices) {
    this.choices = choices;
  }

  /**
   * Numbers the next step, and returns true unless this run omits it.
   *
   * @param stepName the step, such as {@code start/0/1}; equal steps are numbered
   */
  boolean takeStep(String stepName) {
    String step = stepName + '/' + nextOccurrence(stepName);
    if (skipping || choices.omits(step)) {
      return false;
    }
    omitKeys.add(Choices.OMIT + '/' + step);
    return true;
  }

  /** The number of earlier calls with this name. */
  int nextOccurrence(String name) {
    return counts.merge(name, 1, Integer::sum) - 1;
  }

  /**
   * Runs the body of a part of a randomized test, and omits all its steps if the part is skipped.
   */
  void part(Part kind, Object name, Runnable body) {
    boolean wasSkipping = skipping;
    if (!wasSkipping) {
      String key = Choices.SKIP + '/' + kind.name().toLowerCase(Locale.ROOT) + '/' + name;
      skipping =
          parts
              .computeIfAbsent(kind, _ -> new LinkedHashMap<>())
              .computeIfAbsent(key, choices::skips);
    }
    try {
      body.run();
    } finally {
      skipping = wasSkipping;
    }
  }

  boolean isSkipping() {
    return skipping;
  }

  /**
   * The keys of the choices that would skip the parts executed so far, in one list for each kind.
   */
  List<List<String>> parts() {
    return parts.values().stream()
        .map(ofKind -> ofKind.entrySet().stream().filter(part -> !part.getValue()))
        .map(executed -> executed.map(Map.Entry::getKey).toList())
        .toList();
  }

  /** True if steps are omitted: then the test expects only that no rule is violated. */
  boolean isPartial() {
    return choices.isPartial();
  }

  /** The keys of the choices that would omit the steps executed so far. */
  List<String> omitKeys() {
    return List.copyOf(omitKeys);
  }
}
