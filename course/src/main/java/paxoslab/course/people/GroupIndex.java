package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import paxoslab.course.RosterColumn;

/**
 * Looks up a group by the name that a file has for it. A file name lacks some characters of a
 * group's name, but "1.1" and "11" can be two groups, so an exact match comes first.
 *
 * @param <T> what belongs to groups, such as a roster's row
 */
public final class GroupIndex<T> {
  private final Map<String, List<T>> byExactName = new HashMap<>();
  private final Map<String, List<T>> byNormalizedName = new HashMap<>();

  public GroupIndex(Collection<T> members, Function<T, List<String>> groupsOf) {
    for (T member : members) {
      for (String group : groupsOf.apply(member)) {
        add(byExactName, group, member);
        add(byNormalizedName, RosterColumn.normalize(group), member);
      }
    }
  }

  private void add(Map<String, List<T>> byName, String name, T member) {
    if (!name.isEmpty()) {
      byName.computeIfAbsent(name, key -> new ArrayList<>()).add(member);
    }
  }

  /** What belongs to a group; empty if there is no such group. */
  public List<T> find(String name) {
    return byExactName.getOrDefault(
        name, byNormalizedName.getOrDefault(RosterColumn.normalize(name), List.of()));
  }
}
