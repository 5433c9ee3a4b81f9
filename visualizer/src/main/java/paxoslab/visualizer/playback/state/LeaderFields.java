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
 * Extracts the leader from a lab's messages, using the lab's declaration. Without one, it guesses:
 * a field such as {@code primary} or {@code leaderId} names the leader, and a view or term field in
 * the same record gives the number.
 */
final class LeaderFields {
  private static final Pattern WHO = Pattern.compile("(primary|leader|master|coordinator)(Id)?");
  private static final Pattern WHEN = Pattern.compile("(term|view|epoch|number|round)(Number)?");

  private final Map<String, Optional<Sentence>> sentences = new TreeMap<>();
  private final boolean declared;

  /** By the type of a request that starts an election, the match that names its number field. */
  private final Map<String, MatchResult> candidacies = new TreeMap<>();

  /**
   * The fields through which a record names the leader.
   *
   * @param who the field with the leader's name; "" if the sender is the leader
   * @param title the title, such as {@code primary of view}
   * @param verb {@code "is "} if that precedes the title, else ""
   * @param time the name of the epoch: {@code view} or {@code term}
   * @param number the field with the epoch's number
   */
  private record Sentence(String who, String title, String verb, String time, String number) {
    @Nullable Value leader(Value.Struct record, String sender) {
      return who.isEmpty() ? new Value.Text(sender) : Records.part(record, who);
    }

    Role leader(int n) {
      return new Role(title + " " + n, verb + title + " " + n, time, n);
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

  /** True for a message that names the leader, and not only a view or term. */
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

  /** A server's role after it sends or receives a message. The highest view or term wins. */
  Role after(Role before, String server, String sender, @Nullable Record message) {
    Role role = before;
    for (Value.Struct record : Records.within(Records.body(message), Value.Struct.class).toList()) {
      role = roleUpdate(role, server, sender, record).orElse(role);
    }
    return role;
  }

  private Optional<Role> roleUpdate(Role known, String server, String sender, Value.Struct record) {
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
    String leaderTitle = "";
    String number = "";
    for (Value.Field field : record.fields()) {
      Matcher leader = WHO.matcher(field.name());
      if (leader.matches() && field.value() instanceof Value.Text) {
        who = field.name();
        leaderTitle = leader.group(1);
      } else if (number.isEmpty() && WHEN.matcher(field.name()).matches()) {
        number = Records.number(record, field.name()).isPresent() ? field.name() : "";
      }
    }
    // A field called "number" takes its meaning from the record's name, as in View.number.
    String time = number.equals("number") ? type.toLowerCase(Locale.ROOT) : number;
    return who.isEmpty() || number.isEmpty()
        ? Optional.empty()
        : Optional.of(new Sentence(who, leaderTitle + " of " + time, "is ", time, number));
  }
}
