package paxoslab.lab;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The values and numbers that one invariant remembers during a run. */
final class LawMemory {
  private record Fixed(Object value, Moment since) {}

  private record Known(long number, Moment since) {}

  private final Map<Object, Fixed> staying = new HashMap<>();

  /** Each list is in ascending order. */
  private final Map<Object, List<Known>> rising = new HashMap<>();

  void mustStay(Moment now, Object what, Object value, String sentence) {
    Fixed before = staying.putIfAbsent(what, new Fixed(value, now));
    if (before != null && !before.value.equals(value)) {
      now.breaks(filled(sentence, value, before.value), before.since);
    }
  }

  void mustNotFall(Moment now, Object what, long number, String sentence) {
    List<Known> all = known(what);
    for (int i = all.size() - 1; i >= 0 && all.get(i).number > number; i--) {
      Known known = all.get(i);
      if (now.follows(known.since)) {
        now.breaks(filled(sentence, number, known.number), known.since);
        break;
      }
    }
    learns(now, all, number);
  }

  void learns(Moment now, Object what, long number) {
    learns(now, known(what), number);
  }

  private List<Known> known(Object what) {
    return rising.computeIfAbsent(what, any -> new ArrayList<>());
  }

  private static void learns(Moment now, List<Known> all, long number) {
    if (all.isEmpty() || number > all.get(all.size() - 1).number) {
      all.add(new Known(number, now));
    }
  }

  private static Object shown(Object value) {
    return value.equals("") ? "\"\"" : value;
  }

  private static String filled(String sentence, Object value, Object before) {
    StringBuilder out = new StringBuilder();
    for (String part : sentence.split("(?=\\{)|(?<=})")) {
      out.append(
          switch (part) {
            case "{new}" -> shown(value);
            case "{old}" -> shown(before);
            default -> part;
          });
    }
    return out.toString();
  }
}
