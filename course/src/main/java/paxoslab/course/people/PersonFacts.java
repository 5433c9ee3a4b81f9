package paxoslab.course.people;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.course.people.PersonLine.Key;

/**
 * Collects the field values from all of one person's lines, for comparison with another person's.
 */
final class PersonFacts {
  /** How well two people's fields match, best first. */
  enum Fit {
    /** No field differs. */
    SAME,
    /** Some fields differ, as after a change of name, email or login, but as many others agree. */
    CHANGED,
    CONTRADICTED
  }

  private enum Field {
    /** Any id without letters. */
    NUMBER,
    LETTERED_ID,
    DIGITS_OF_LETTERED_ID,
    /** An id that a learning platform keeps for the whole term. */
    LASTING_ID,
    /** An id from the staff's own table. */
    STAFFS_ID,
    /** Moodle's per-assignment number, taken from the name of a submission. */
    MOODLES_NUMBER,
    SIS_ID,
    LOGIN,
    EMAIL,
    NAME,
    /** A word of a name that is certainly a person's, unlike "team7" or "Participant". */
    WORD_OF_NAME,
    NAME_IN_A_TABLE
  }

  private final Map<Field, Set<String>> values = new EnumMap<>(Field.class);

  /**
   * Collects the fields of one line.
   *
   * @param shared keys to ignore because several people have them
   */
  PersonFacts(PersonLine line, Set<Key> shared) {
    String lettered = line.letteredId();
    for (Key key : line.keys().stream().filter(key -> !shared.contains(key)).toList()) {
      put(field(key, line), key.text());
    }
    if (line.isLasting()) {
      Stream.of(Field.NUMBER, Field.LETTERED_ID)
          .forEach(field -> get(field).forEach(id -> put(Field.LASTING_ID, id)));
    } else {
      put(Field.STAFFS_ID, line.isStaffsId() ? line.digitsOfId() : lettered);
      put(Field.MOODLES_NUMBER, PersonLine.number(line.number()));
    }
    if (line.hasName()) {
      for (String name : PersonName.keys(line.name())) {
        put(Field.NAME, name);
        put(Field.NAME_IN_A_TABLE, line.isRow() ? name : "");
        if (line.isRow() || name.contains(" ")) {
          Stream.of(name.split(" ")).forEach(word -> put(Field.WORD_OF_NAME, word));
        }
      }
    }
  }

  private static Field field(Key key, PersonLine line) {
    return switch (key.kind()) {
      case ID -> idField(key.text(), line);
      case SIS_ID -> Field.SIS_ID;
      case LOGIN -> Field.LOGIN;
      case EMAIL -> Field.EMAIL;
    };
  }

  private static Field idField(String id, PersonLine line) {
    String lettered = line.letteredId();
    if (id.equals(lettered)) {
      return Field.LETTERED_ID;
    }
    if (!lettered.isEmpty() && id.equals(line.digitsOfId())) {
      return Field.DIGITS_OF_LETTERED_ID;
    }
    return Field.NUMBER;
  }

  private void put(Field field, String text) {
    if (!text.isEmpty()) {
      values.computeIfAbsent(field, f -> new HashSet<>()).add(text);
    }
  }

  private Set<String> get(Field field) {
    return values.getOrDefault(field, Set.of());
  }

  void add(PersonFacts other) {
    other.values.forEach((field, texts) -> texts.forEach(text -> put(field, text)));
  }

  /**
   * True if both have the same id. 1234 matches u1234 and g1234, but those don't match each other.
   */
  boolean sharesId(PersonFacts other) {
    return agree(Field.NUMBER, other)
        || agree(Field.LETTERED_ID, other)
        || !Collections.disjoint(get(Field.NUMBER), other.get(Field.DIGITS_OF_LETTERED_ID))
        || !Collections.disjoint(get(Field.DIGITS_OF_LETTERED_ID), other.get(Field.NUMBER));
  }

  Fit fit(PersonFacts other) {
    if (differ(Field.LASTING_ID, other) || differ(Field.SIS_ID, other)) {
      return Fit.CONTRADICTED;
    }
    long keys =
        Stream.of(Field.SIS_ID, Field.LOGIN, Field.EMAIL).filter(f -> agree(f, other)).count();
    boolean isRenamed = differ(Field.NAME, other) && bothHave(Field.WORD_OF_NAME, other);
    // Tables may number their rows arbitrarily, so such an id alone doesn't prove a name change.
    boolean idCounts =
        sharesId(other)
            && (keys > 0
                || agree(Field.LASTING_ID, other)
                || !(isRenamed && bothHave(Field.NAME_IN_A_TABLE, other)));
    long differences =
        Stream.of(
                differ(Field.EMAIL, other),
                differ(Field.LOGIN, other),
                staffsIdsDiffer(other),
                isRenamed,
                // A name with no word in common counts twice.
                isRenamed && differ(Field.WORD_OF_NAME, other))
            .filter(differs -> differs)
            .count();
    if (differences == 0) {
      return Fit.SAME;
    }
    long agreements = idCounts ? keys + 1 : keys;
    return differences <= agreements ? Fit.CHANGED : Fit.CONTRADICTED;
  }

  /** True if both have the same kind of id, login or email, which outweighs a matching name. */
  boolean haveKeysOfOneKind(PersonFacts other) {
    return staffsIdsDiffer(other)
        || Stream.of(Field.LASTING_ID, Field.SIS_ID, Field.LOGIN, Field.EMAIL)
            .anyMatch(field -> bothHave(field, other));
  }

  /** Ignores ids that the staff copied from Moodle, because those differ between assignments. */
  private boolean staffsIdsDiffer(PersonFacts other) {
    return differ(Field.STAFFS_ID, other)
        && Stream.of(this, other)
            .allMatch(
                one ->
                    Collections.disjoint(one.get(Field.STAFFS_ID), one.get(Field.MOODLES_NUMBER)));
  }

  private boolean bothHave(Field field, PersonFacts other) {
    return values.containsKey(field) && other.values.containsKey(field);
  }

  private boolean agree(Field field, PersonFacts other) {
    return !Collections.disjoint(get(field), other.get(field));
  }

  private boolean differ(Field field, PersonFacts other) {
    return bothHave(field, other) && !agree(field, other);
  }
}
