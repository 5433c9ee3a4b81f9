package paxoslab.course.people;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import paxoslab.course.RosterColumn;

/**
 * Looks up a group by the name that a file has for it. A file name lacks some characters of a
 * group's name, but "1.1" and "11" can be two groups, so an exact match comes first.
 *
 * @param <T> what belongs to groups, such as a roster's row
 */
public final class GroupIndex<T> {
  private final Map<String, List<T>> membersByGroup = new HashMap<>();
  private final Map<String, Set<String>> groupsByMoodleName = new HashMap<>();
  private final Map<String, Set<String>> groupsByNormalizedName = new HashMap<>();

  public GroupIndex(Collection<T> members, Function<T, List<String>> groupsOf) {
    for (T member : members) {
      for (String group : groupsOf.apply(member)) {
        if (!group.isEmpty()) {
          membersByGroup.computeIfAbsent(group, this::addGroup).add(member);
        }
      }
    }
  }

  private List<T> addGroup(String group) {
    add(groupsByMoodleName, GroupSpellings.asSubmission(GroupSpellings.inMoodle(group)), group);
    GroupSpellings.normalized(group).forEach(name -> add(groupsByNormalizedName, name, group));
    return new ArrayList<>();
  }

  private static void add(Map<String, Set<String>> groupsByName, String name, String group) {
    if (!name.isEmpty()) {
      groupsByName.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(group);
    }
  }

  /** What belongs to the group with this name, or else to all groups with a similar one. */
  public List<T> find(String name) {
    if (membersByGroup.containsKey(name)) {
      return members(name);
    }
    return groupsOfFolder(name).stream().flatMap(group -> members(group).stream()).toList();
  }

  /**
   * The groups that a platform's folder may be named after. There can be several, because Moodle
   * writes "Team_1" and "Team 1" alike.
   */
  public Set<String> groupsOfFolder(String name) {
    return groupsByMoodleName.getOrDefault(
        GroupSpellings.asSubmission(name),
        groupsByNormalizedName.getOrDefault(RosterColumn.normalize(name), Set.of()));
  }

  /** What belongs to the group with exactly this name. */
  public List<T> members(String group) {
    return membersByGroup.getOrDefault(group, List.of());
  }
}
