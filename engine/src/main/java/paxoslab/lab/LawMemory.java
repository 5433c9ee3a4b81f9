package paxoslab.lab;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.StringUtils;

/** Implements {@link Moment#mustStay} and {@link Moment#mustNotFall} for one invariant and run. */
final class LawMemory {
  private record FirstValue(Object value, Moment since) {}

  private record Maximum(long number, Moment since) {}

  private final Map<Object, FirstValue> firstValues = new HashMap<>();

  /** For each key, every number that was higher than all before it, in ascending order. */
  private final Map<Object, List<Maximum>> maximaByKey = new HashMap<>();

  void mustStay(Moment now, Object key, Object value, ViolationMessage message) {
    FirstValue before = firstValues.putIfAbsent(key, new FirstValue(value, now));
    if (before != null && !before.value.equals(value)) {
      now.breaks(fillTemplate(message, value, before.value), before.since);
    }
  }

  void mustNotFall(Moment now, Object key, long number, ViolationMessage message) {
    List<Maximum> maxima = maximaOf(key);
    for (int i = maxima.size() - 1; i >= 0 && maxima.get(i).number > number; i--) {
      Maximum maximum = maxima.get(i);
      if (now.follows(maximum.since)) {
        now.breaks(fillTemplate(message, number, maximum.number), maximum.since);
        break;
      }
    }
    addIfHigher(now, maxima, number);
  }

  void learns(Moment now, Object key, long number) {
    addIfHigher(now, maximaOf(key), number);
  }

  private List<Maximum> maximaOf(Object key) {
    return maximaByKey.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  private static void addIfHigher(Moment now, List<Maximum> maxima, long number) {
    if (maxima.isEmpty() || number > maxima.getLast().number) {
      maxima.add(new Maximum(number, now));
    }
  }

  private static String quoteIfEmpty(Object value) {
    return value.equals("") ? "\"\"" : value.toString();
  }

  private static ViolationMessage fillTemplate(
      ViolationMessage message, Object value, Object before) {
    String[] values = {quoteIfEmpty(value), quoteIfEmpty(before)};
    return message.filled(
        text -> StringUtils.replaceEach(text, new String[] {"{new}", "{old}"}, values));
  }
}
