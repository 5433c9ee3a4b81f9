package paxoslab.cli.grade;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A random class of three pairs and one student who works alone, named as people choose. */
final class GroupClass {
  /** The names in a row tend to occur together, and some get the same file name. */
  private static final List<List<String>> GROUP_NAMES =
      List.of(
          List.of("Team_1", "Team_2", "Team_10"),
          List.of("Team", "Team_1", "Team_1_2"),
          List.of("1", "2", "3"),
          List.of("#1", "1_2", "2_fast_4_u"),
          List.of("Group 1", "Group_1", "Group1"),
          List.of("Team_101", "Team_2020", "CS_101_a"),
          List.of("C", "C++", "C#"),
          List.of("1.1", "11", "1/1"),
          List.of("R&D", "A > B", "Ada & Bob"),
          List.of("Die Bären", "Équipe_3", "第1组"),
          List.of("Always_Late", "Anon", "anon_team"),
          List.of(".NET", "~tilde", "=SUM(A1)"),
          List.of("Red-Green", "O'Paxos", "Paxos™"),
          List.of("🚀", "(^_^)", "red_team, north"));

  /** First, middle and last names. */
  private static final List<List<String>> PEOPLE =
      List.of(
          List.of("Ada", "Marie", "Ash"),
          List.of("Bob", "", "O'Brien"),
          List.of("Zoë", "", "Müller-Lüdenscheidt"),
          List.of("José", "María", "de la Cruz"),
          List.of("Wei", "", "Li"),
          List.of("Cy", "J.", "Cedar"),
          List.of("Łucja", "Anna", "Dąb"));

  record Member(String id, String first, String middle, String last) {
    String name() {
      return first + " " + last;
    }

    String sortableName(boolean hasMiddleName) {
      return (last + ", " + first + " " + (hasMiddleName ? middle : "")).strip();
    }
  }

  /** A group, or the student who has none. */
  static final class Team {
    final String name;
    final List<Member> members;

    /** What the tests give its newest files. */
    int points;

    int daysLate;

    Team(String name, List<Member> members) {
      this.name = name;
      this.members = members;
    }

    Set<String> ids() {
      return members.stream().map(Member::id).collect(Collectors.toSet());
    }
  }

  final List<Team> pairs = new ArrayList<>();
  final Team alone;

  GroupClass(Random random, int nameRow) {
    List<String> names = new ArrayList<>(GROUP_NAMES.get(nameRow % GROUP_NAMES.size()));
    Collections.shuffle(names, random);
    List<List<String>> people = new ArrayList<>(PEOPLE);
    Collections.shuffle(people, random);
    // On a new server, ids are as small as the numbers in groups' names.
    int firstId = random.nextBoolean() ? 1 : 4711;
    List<Member> members = new ArrayList<>();
    for (List<String> person : people) {
      String id = String.valueOf(firstId + members.size());
      members.add(new Member(id, person.get(0), person.get(1), person.get(2)));
    }
    for (String name : names) {
      pairs.add(new Team(name, members.subList(2 * pairs.size(), 2 * pairs.size() + 2)));
    }
    alone = new Team("", List.of(members.getLast()));
  }

  List<Team> teams() {
    List<Team> teams = new ArrayList<>(pairs);
    teams.add(alone);
    return teams;
  }

  /** The grades by student id, if a late day costs 10 %. */
  Map<String, String> expectedGrades() {
    Map<String, String> grades = new TreeMap<>();
    for (Team team : teams()) {
      team.ids()
          .forEach(id -> grades.put(id, String.valueOf(team.points * (10 - team.daysLate) / 10)));
    }
    return grades;
  }
}
