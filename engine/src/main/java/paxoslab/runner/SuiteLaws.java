package paxoslab.runner;

import java.util.Map;
import java.util.Set;

/** The laws of the built-in suites, until their sources state them. */
final class SuiteLaws {
  private SuiteLaws() {}

  static Map<String, Set<String>> of(Class<?> type) {
    return switch (type.getClassLoader() instanceof OwnTestLoader ? "" : type.getPackageName()) {
      case "paxoslab.graded" ->
          Map.of(
              "max-law",
              Set.of("A04 A06 A10 F05 F06 F23".split(" ")),
              "min-bound",
              Set.of("F01 F02 F04 F11 F12 F17 F18 F21 F24 F25".split(" ")),
              "min-monotone",
              Set.of("F04 F09 F25".split(" ")),
              "done-honest",
              Set.of("F01 F03 F04 F10".split(" ")),
              "forgotten-stays",
              Set.of("F07 F08 F13 F15 F16 F19 F20 F22 F25".split(" ")));
      case "paxoslab.store" ->
          Map.of(
              "max-law",
              Set.of("none".split(" ")),
              "min-bound",
              Set.of("N05".split(" ")),
              "min-monotone",
              Set.of("none".split(" ")),
              "done-honest",
              Set.of("none".split(" ")),
              "forgotten-stays",
              Set.of("none".split(" ")));
      case "paxoslab.restart" ->
          Map.of(
              "max-law",
              Set.of("none".split(" ")),
              "min-bound",
              Set.of("none".split(" ")),
              "done-honest",
              Set.of("none".split(" ")));
      default -> Map.of();
    };
  }
}
