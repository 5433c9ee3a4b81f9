package paxoslab.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * A random term: who is in the course, what changes, and when the staff grade which lab. All of it
 * is plain data that follows from the seed.
 *
 * @param people the names that they begin with, some of which are the same
 * @param later those who join only by an event
 */
public record RandomTerm(
    TermPlatform platform, int labs, List<String> people, Set<Integer> later, List<Event> events) {
  private static final List<String> FIRST =
      List.of("Ann", "Ben", "Cem", "Dora", "Emil", "Fay", "Gus", "Hana", "Ivo", "J\u00f6rg", "Kim");
  private static final List<String> LAST =
      List.of("Archer", "Baum", "Costa", "Duarte", "Evans", "Fischer", "Hoang", "Meier", "Novak");

  /** How students form teams. */
  enum Form {
    ALONE,
    /** Alone, though there are groups: Moodle writes the group's name before the student's. */
    BESIDE_GROUPS,
    TEAMS
  }

  /** The table that is given with a download. */
  enum Table {
    SAME,
    NEW,
    OF_ANOTHER_LAB,
    OF_THE_TOTAL,
    NONE
  }

  sealed interface Event {}

  record Join(int who) implements Event {}

  record Leave(int who) implements Event {}

  record Mail(int who, String mail) implements Event {}

  record Name(int who, String name) implements Event {}

  /** The staff give points by hand, to a submission or to a student by name or address. */
  record Bonus(int lab, int who, boolean isForSubmission) implements Event {}

  /**
   * A lab is due, and graded for the first time.
   *
   * @param isWhole true if students hand in the whole project, with their earlier labs
   * @param stopAfter -1 if nobody stops the command
   */
  record Due(int lab, Form form, List<Set<Integer>> teams, boolean isWhole, int stopAfter)
      implements Event {}

  /** An earlier lab is graded again. */
  record Again(int lab, boolean isNewDownload, Table table, int other, int stopAfter)
      implements Event {}

  /** A term with up to three labs, and most often with far fewer people than it may have. */
  static RandomTerm upTo(long seed, TermPlatform platform, int most) {
    Random random = new Random(seed * 7919 + 17);
    int people = 2 + (int) (Math.pow(random.nextDouble(), 2) * (most - 1));
    return of(random.nextLong(), platform, people, 1 + random.nextInt(3));
  }

  static RandomTerm of(long seed, TermPlatform platform, int n, int labs) {
    Random random = new Random(seed * 7919 + platform.ordinal());
    List<String> people = new ArrayList<>();
    Set<Integer> later = new TreeSet<>();
    for (int i = 0; i < n; i++) {
      boolean isNamesake = i > 0 && random.nextInt(8) == 0;
      String name =
          FIRST.get(i % FIRST.size()) + " " + LAST.get((i + i / FIRST.size()) % LAST.size());
      people.add(isNamesake ? people.get(random.nextInt(i)) : name);
      if (i > 1 && random.nextInt(8) == 0) {
        later.add(i);
      }
    }
    List<Event> events = new ArrayList<>();
    for (int lab = 0; lab < labs; lab++) {
      if (lab > 0) {
        changes(random, n, events, lab);
      }
      List<Form> forms = platform.forms();
      Form form = forms.get(random.nextInt(forms.size()));
      int stopAfter = random.nextInt(8) == 0 ? random.nextInt(3) : -1;
      events.add(new Due(lab, form, teams(random, n, form), random.nextBoolean(), stopAfter));
      if (random.nextBoolean()) {
        events.add(new Bonus(random.nextInt(lab + 1), random.nextInt(n), random.nextBoolean()));
      }
      for (int repeatsLeft = random.nextInt(3); repeatsLeft > 0; repeatsLeft--) {
        if (random.nextInt(3) == 0) {
          changes(random, n, events, lab + 3 * repeatsLeft);
        }
        Table table = Table.values()[random.nextInt(Table.values().length)];
        events.add(
            new Again(
                random.nextInt(lab + 1),
                random.nextInt(3) == 0,
                table,
                random.nextInt(lab + 1),
                random.nextInt(8) == 0 ? 1 : -1));
      }
    }
    return new RandomTerm(platform, labs, people, later, events);
  }

  /** One in eight teams hands in nothing. */
  private static List<Set<Integer>> teams(Random random, int n, Form form) {
    List<Integer> all = new ArrayList<>();
    for (int i = 0; i < n; i++) {
      all.add(i);
    }
    Collections.shuffle(all, random);
    List<Set<Integer>> teams = new ArrayList<>();
    while (!all.isEmpty()) {
      int size = form == Form.ALONE ? 1 : Math.min(all.size(), 1 + random.nextInt(3));
      Set<Integer> team = new TreeSet<>(all.subList(0, size));
      all.subList(0, size).clear();
      if (random.nextInt(8) > 0) {
        teams.add(team);
      }
    }
    return teams;
  }

  private static void changes(Random random, int n, List<Event> events, int version) {
    for (int left = random.nextInt(1 + Math.min(4, n)); left > 0; left--) {
      int who = random.nextInt(n);
      String changed = who + "v" + version + "." + left;
      events.add(
          switch (random.nextInt(6)) {
            case 0 -> new Leave(who);
            case 1 -> new Join(who);
            case 2, 3 -> new Mail(who, "new" + changed + "@uni.example");
            default -> new Name(who, FIRST.get(who % FIRST.size()) + " New" + who + "v" + version);
          });
    }
  }
}
