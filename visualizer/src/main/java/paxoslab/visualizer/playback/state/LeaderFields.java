package paxoslab.visualizer.playback.state;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Lab;
import paxoslab.lab.Sentences;
import paxoslab.visualizer.playback.state.Roles.Role;
import paxoslab.wire.Value;

/**
 * How the records of a lab name the server in charge. The lab says so; without its words, parts
 * such as {@code primary} or {@code leaderId} name the server, and the number of a view or term
 * beside them says since when.
 */
final class LeaderFields {
  private static final Pattern WHO = Pattern.compile("(primary|leader|master|coordinator)(Id)?");
  private static final Pattern WHEN = Pattern.compile("(term|view|epoch|number|round)(Number)?");

  private final Map<String, Optional<Sentence>> sentences = new TreeMap<>();
  private final boolean declared;

  /** By the type of a request that begins an election, the part with its number. */
  private final Map<String, MatchResult> candidacies = new TreeMap<>();

  /**
   * What a record says of the server in charge.
   *
   * @param who the part with its name; "" for the sender of the record
   * @param words such as {@code primary of view}
   * @param verb {@code "is "} if that comes before them, else ""
   * @param time what is counted: {@code view} or {@code term}
   * @param number the part that counts it
   */
  private record Sentence(String who, String words, String verb, String time, String number) {
    @Nullable Value leader(Value.Struct record, String sender) {
      return who.isEmpty() ? new Value.Text(sender) : Records.part(record, who);
    }

    Role leader(int n) {
      return new Role(words + " " + n, verb + words + " " + n, time, n);
    }
  }

  LeaderFields(Optional<Lab> lab) {
    lab.map(Lab::leaders)
        .orElse(Map.of())
        .forEach((type, words) -> declare(type.getSimpleName(), words));
    this.declared = !sentences.isEmpty();
  }

  private void declare(String type, String words) {
    Matcher candidacy = Sentences.CANDIDATE.matcher(words);
    if (candidacy.matches()) {
      candidacies.put(type, candidacy.toMatchResult());
    } else {
      sentences.put(type, sentence(words));
    }
  }

  boolean hasCandidates() {
    return !candidacies.isEmpty();
  }

  boolean asksToLead(@Nullable Record message) {
    Value.Struct record = Records.body(message);
    return record != null && candidacies.containsKey(Records.simpleName(record));
  }

  /** True for a message that says who is in charge, and not only a number. */
  boolean namesLeader(@Nullable Record message) {
    return Records.within(Records.body(message), Value.Struct.class)
        .anyMatch(
            its -> sentences.getOrDefault(Records.simpleName(its), Optional.empty()).isPresent());
  }

  /** In a record that names the leader, the other field that names this server. */
  Optional<String> post(String server, @Nullable Record message) {
    for (Value.Struct record : Records.within(Records.body(message), Value.Struct.class).toList()) {
      Sentence sentence =
          sentences.getOrDefault(Records.simpleName(record), Optional.empty()).orElse(null);
      for (Value.Field field : record.fields()) {
        if (sentence != null
            && !field.name().equals(sentence.who())
            && field.value().equals(new Value.Text(server))) {
          return Optional.of(field.name());
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Sentence> sentence(String words) {
    Matcher parts = Sentences.LEADER.matcher(words);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String who = Objects.requireNonNullElse(parts.group(1), "");
    String verb = words.substring(who.isEmpty() ? 0 : parts.end(1) + "} ".length(), parts.start(2));
    return Optional.of(new Sentence(who, parts.group(2), verb, parts.group(3), parts.group(4)));
  }

  /** The role of a server that sends or gets a message: it follows the highest number. */
  Role after(Role before, String server, String sender, @Nullable Record message) {
    Role role = before;
    for (Value.Struct record : Records.within(Records.body(message), Value.Struct.class).toList()) {
      role = news(role, server, sender, record).orElse(role);
    }
    return role;
  }

  private Optional<Role> news(Role known, String server, String sender, Value.Struct record) {
    String type = Records.simpleName(record);
    MatchResult candidacy = candidacies.get(type);
    if (candidacy != null) {
      return Records.number(record, candidacy.group(2))
          .filter(n -> n > known.number())
          .map(n -> Role.follower(candidacy.group(1), n));
    }
    if (!declared) {
      sentences.computeIfAbsent(type, any -> guess(type, record));
    }
    Sentence sentence = sentences.getOrDefault(type, Optional.empty()).orElse(null);
    if (sentence != null && sentence.leader(record, sender) instanceof Value.Text who) {
      boolean own = who.text().equals(server);
      return Records.number(record, sentence.number())
          .filter(n -> n > known.number() || (n == known.number() && !who.text().isEmpty()))
          .map(n -> own ? sentence.leader(n) : Role.follower(sentence.time(), n));
    }
    // A candidate's request has the term, too.
    return sentences.values().stream()
        .flatMap(Optional::stream)
        .map(Sentence::time)
        .flatMap(time -> Records.number(record, time).map(n -> Role.follower(time, n)).stream())
        .findFirst()
        .filter(role -> role.number() > known.number());
  }

  private static Optional<Sentence> guess(String type, Value.Struct record) {
    String who = "";
    String word = "";
    String number = "";
    for (Value.Field field : record.fields()) {
      Matcher leader = WHO.matcher(field.name());
      if (leader.matches() && field.value() instanceof Value.Text) {
        who = field.name();
        word = leader.group(1);
      } else if (number.isEmpty() && WHEN.matcher(field.name()).matches()) {
        number = Records.number(record, field.name()).isPresent() ? field.name() : "";
      }
    }
    // A part that is called number counts what its record is called.
    String time = number.equals("number") ? type.toLowerCase(Locale.ROOT) : number;
    return who.isEmpty() || number.isEmpty()
        ? Optional.empty()
        : Optional.of(new Sentence(who, word + " of " + time, "is ", time, number));
  }
}
