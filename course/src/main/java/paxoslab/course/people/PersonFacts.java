package paxoslab.course.people;

import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.course.people.PersonMention.Identifier;

/**
 * Collects the names, ids, logins and emails from all mentions of one person, for comparison with
 * another person's. A field can have several values, and two people agree in a field if they share
 * a value.
 */
final class PersonFacts {
  /** How well two people's fields match, best first. */
  enum Similarity {
    /** No field differs. */
    SAME,
    /** Some fields differ, as after a change of name, email or login, but as many others agree. */
    CHANGED,
    /** A permanent id differs, or more fields differ than agree. */
    CONTRADICTED
  }

  private enum Field {
    /** Any id without letters. */
    NUMBER,
    /** An id such as u1234. */
    LETTERED_ID,
    DIGITS_OF_LETTERED_ID,
    /** An id that a learning platform keeps for the whole term. */
    LASTING_ID,
    /** An id from the staff's own table. */
    ID_FROM_STAFF,
    /** Moodle's per-assignment number, taken from the name of a submission. */
    MOODLE_NUMBER,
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
   * Collects the fields of one mention.
   *
   * @param shared identifiers to ignore because several people have them
   */
  PersonFacts(PersonMention mention, Set<Identifier> shared) {
    String lettered = mention.letteredId();
    for (Identifier identifier :
        mention.identifiers().stream()
            .filter(identifier -> !shared.contains(identifier))
            .toList()) {
      put(field(identifier, mention), identifier.text());
    }
    if (mention.hasStableIds()) {
      Stream.of(Field.NUMBER, Field.LETTERED_ID)
          .forEach(field -> get(field).forEach(id -> put(Field.LASTING_ID, id)));
    } else {
      put(Field.ID_FROM_STAFF, mention.isIdFromStaff() ? mention.digitsOfId() : lettered);
      put(Field.MOODLE_NUMBER, PersonMention.normalizeId(mention.submissionNumber()));
    }
    if (mention.hasName()) {
      for (String name : PersonName.normalizedForms(mention.name())) {
        put(Field.NAME, name);
        put(Field.NAME_IN_A_TABLE, mention.isRow() ? name : "");
        if (mention.isRow() || name.contains(" ")) {
          Stream.of(name.split(" ")).forEach(word -> put(Field.WORD_OF_NAME, word));
        }
      }
    }
  }

  private static Field field(Identifier identifier, PersonMention mention) {
    return switch (identifier.kind()) {
      case ID -> idField(identifier.text(), mention);
      case SIS_ID -> Field.SIS_ID;
      case LOGIN -> Field.LOGIN;
      case EMAIL -> Field.EMAIL;
    };
  }

  private static Field idField(String id, PersonMention mention) {
    String lettered = mention.letteredId();
    if (id.equals(lettered)) {
      return Field.LETTERED_ID;
    }
    if (!lettered.isEmpty() && id.equals(mention.digitsOfId())) {
      return Field.DIGITS_OF_LETTERED_ID;
    }
    return Field.NUMBER;
  }

  private void put(Field field, String text) {
    if (!text.isEmpty()) {
      values.computeIfAbsent(field, _ -> new HashSet<>()).add(text);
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

  Similarity compare(PersonFacts other) {
    if (differ(Field.LASTING_ID, other) || differ(Field.SIS_ID, other)) {
      return Similarity.CONTRADICTED;
    }
    long agreeingIdentifiers =
        Stream.of(Field.SIS_ID, Field.LOGIN, Field.EMAIL)
            .filter(field -> agree(field, other))
            .count();
    boolean isRenamed = differ(Field.NAME, other) && bothHave(Field.WORD_OF_NAME, other);
    // Tables may number their rows arbitrarily, so such an id alone doesn't prove a name change.
    boolean idCounts =
        sharesId(other)
            && (agreeingIdentifiers > 0
                || agree(Field.LASTING_ID, other)
                || !(isRenamed && bothHave(Field.NAME_IN_A_TABLE, other)));
    long differences =
        Stream.of(
                differ(Field.EMAIL, other),
                differ(Field.LOGIN, other),
                idsFromStaffDiffer(other),
                isRenamed,
                // A name with no word in common counts twice.
                isRenamed && differ(Field.WORD_OF_NAME, other))
            .filter(differs -> differs)
            .count();
    if (differences == 0) {
      return Similarity.SAME;
    }
    long agreements = idCounts ? agreeingIdentifiers + 1 : agreeingIdentifiers;
    return differences <= agreements ? Similarity.CHANGED : Similarity.CONTRADICTED;
  }

  /** True if both have the same kind of id, login or email, which outweighs a matching name. */
  boolean haveSameKindOfIdentifier(PersonFacts other) {
    return idsFromStaffDiffer(other)
        || Stream.of(Field.LASTING_ID, Field.SIS_ID, Field.LOGIN, Field.EMAIL)
            .anyMatch(field -> bothHave(field, other));
  }

  /** Ignores ids that the staff copied from Moodle, because those differ between assignments. */
  private boolean idsFromStaffDiffer(PersonFacts other) {
    return differ(Field.ID_FROM_STAFF, other)
        && Stream.of(this, other)
            .allMatch(facts ->
                Collections.disjoint(
                    facts.get(Field.ID_FROM_STAFF), facts.get(Field.MOODLE_NUMBER)));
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
