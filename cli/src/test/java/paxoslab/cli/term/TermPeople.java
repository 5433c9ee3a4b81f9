package paxoslab.cli.term;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.term.TermDownload.Line;

/** A random class. Some students are namesakes, and some change after the first assignment. */
final class TermPeople {
  private static final List<String> FIRST =
      List.of("Ann", "Ben", "Cem", "J\u00f6rg", "Emil", "Fay", "Gus", "Hana", "Ivo", "Dora", "Kim");
  private static final List<String> LAST =
      List.of("Archer", "Baum", "Costa", "Duarte", "Evans", "Fischer", "Hoang", "Meier", "Novak");

  private enum Change {
    NONE,
    NAME,
    MAIL,
    JOINS,
    LEAVES
  }

  final int count;
  private final List<String> names = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();

  TermPeople(Random random, int count, boolean allowsNamesakes) {
    this.count = count;
    for (int who = 0; who < count; who++) {
      boolean isNamesake = allowsNamesakes && who > 0 && random.nextInt(6) == 0;
      String name =
          FIRST.get(who % FIRST.size()) + " " + LAST.get((who + who / FIRST.size()) % LAST.size());
      names.add(isNamesake ? names.get(random.nextInt(who)) : name);
      boolean mayChange = who > 1 && random.nextBoolean();
      changes.add(
          mayChange ? Change.values()[random.nextInt(Change.values().length)] : Change.NONE);
    }
  }

  boolean isEnrolled(int who, int assignment) {
    return changes.get(who) != (assignment == 0 ? Change.JOINS : Change.LEAVES);
  }

  boolean isAlwaysEnrolled(int who) {
    return isEnrolled(who, 0) && isEnrolled(who, 1);
  }

  private String name(int who, int assignment) {
    return assignment > 0 && changes.get(who) == Change.NAME
        ? FIRST.get(who % FIRST.size()) + " New" + who
        : names.get(who);
  }

  private String mail(int who, int assignment) {
    return (assignment > 0 && changes.get(who) == Change.MAIL ? "new" : "s") + who + "@example.edu";
  }

  Line line(
      int who, int assignment, String group, @Nullable Instant time, @Nullable Instant extension) {
    String letter = who % 2 == 0 ? "u" : "g";
    String id = (sharesId(who) ? "" : letter) + (100 + who / 2);
    return new Line(
        who, name(who, assignment), mail(who, assignment), id, group, time, extension, false);
  }

  /** True if the student has had this name, in any word order, and this address if there is one. */
  boolean matches(int who, String name, String mail) {
    Set<String> words = Set.of(name.replaceFirst(" \\(.*", "").split(",? "));
    return Stream.of(name(who, 0), name(who, 1))
            .anyMatch(own -> Set.of(own.split(" ")).equals(words))
        && List.of("", mail(who, 0), mail(who, 1)).contains(mail);
  }

  boolean isNamedIn(String text, int who) {
    return Stream.of(name(who, 0), name(who, 1))
        .anyMatch(name -> Stream.of(name.split(" ")).allMatch(text::contains));
  }

  /** True if the grader has a reason to ask who the student is. */
  boolean mayBeAsked(int who, TermPlatform platform) {
    return hasNamesake(who)
        || changes.get(who) == Change.MAIL
        || (platform == TermPlatform.SECTIONS && sharesId(who));
  }

  /** Namesakes with the same id would be one person with a new address. */
  private boolean sharesId(int who) {
    return who / 2 % 2 == 1 && !hasNamesake(who);
  }

  boolean hasNamesake(int who) {
    return Collections.frequency(names, names.get(who)) > 1;
  }
}
