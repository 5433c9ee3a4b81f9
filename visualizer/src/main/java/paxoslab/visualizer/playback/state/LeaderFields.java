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
import paxoslab.lab.LabelTemplates;
import paxoslab.visualizer.playback.state.Roles.Role;
import paxoslab.wire.Value;

/**
 * Reads from a message who leads, and in which <i>epoch</i> (a term, view or ballot). A lab
 * declares this with templates such as {@code {leaderId} leads term {term}} or {@code asks to lead
 * ballot {ballot}}. If it declares no leaders, this class guesses from field names: a field such as
 * {@code primary} or {@code leaderId} names the leader, and one such as {@code view} or {@code
 * term} gives the epoch.
 */
final class LeaderFields {
  private static final Pattern LEADER_FIELD =
      Pattern.compile("(primary|leader|master|coordinator)(Id)?");
  private static final Pattern EPOCH_FIELD =
      Pattern.compile("(term|view|epoch|number|round)(Number)?");

  /** The template of each record type; an empty one if the type is known to name no leader. */
  private final Map<String, Optional<LeaderTemplate>> templates = new TreeMap<>();

  private final boolean hasDeclarations;

  /** For each type of vote request, a match whose groups are the epoch's name and its field. */
  private final Map<String, MatchResult> candidacies = new TreeMap<>();

  /**
   * The fields through which a record names the leader.
   *
   * @param leaderField the field with the leader's name; "" if the sender is the leader
   * @param office the title without the epoch's name, such as {@code primary}
   * @param title the title, such as {@code primary of view}
   * @param verb {@code "is "} if that precedes the title, else ""
   * @param epochName the name of the epoch: {@code view} or {@code term}
   * @param epochField the field with the epoch's number
   */
  private record LeaderTemplate(
      String leaderField,
      String office,
      String title,
      String verb,
      String epochName,
      String epochField) {
    @Nullable Value leader(Value.Struct record, String sender) {
      return leaderField.isEmpty()
          ? new Value.Text(sender)
          : record.field(leaderField).orElse(null);
    }

    Role leaderRole(int epoch) {
      return new Role(office, title + " " + epoch, verb + title + " " + epoch, epochName, epoch);
    }
  }

  LeaderFields(Optional<Lab> lab) {
    lab.map(Lab::leaders)
        .orElse(Map.of())
        .forEach((type, declaration) -> declare(type.getSimpleName(), declaration));
    this.hasDeclarations = !templates.isEmpty();
  }

  private void declare(String type, String declaration) {
    Matcher candidacy = LabelTemplates.CANDIDATE.matcher(declaration);
    if (candidacy.matches()) {
      candidacies.put(type, candidacy.toMatchResult());
    } else {
      templates.put(type, parseTemplate(declaration));
    }
  }

  boolean hasCandidates() {
    return !candidacies.isEmpty();
  }

  boolean asksToLead(@Nullable Record message) {
    Value.Struct record = Records.body(message);
    return record != null && candidacies.containsKey(record.simpleName());
  }

  /** True for a message that names the leader, and not only a view or term. */
  boolean namesLeader(@Nullable Record message) {
    return Records.findNested(Records.body(message), Value.Struct.class)
        .anyMatch(
            record -> templates.getOrDefault(record.simpleName(), Optional.empty()).isPresent());
  }

  /**
   * The field, such as {@code backup}, that names this server in a record that names the leader.
   */
  Optional<String> secondaryTitle(String server, @Nullable Record message) {
    for (Value.Struct record :
        Records.findNested(Records.body(message), Value.Struct.class).toList()) {
      LeaderTemplate template =
          templates.getOrDefault(record.simpleName(), Optional.empty()).orElse(null);
      for (Value.Field field : record.fields()) {
        if (template != null
            && !field.name().equals(template.leaderField())
            && field.value().equals(new Value.Text(server))) {
          return Optional.of(field.name());
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<LeaderTemplate> parseTemplate(String declaration) {
    Matcher parts = LabelTemplates.LEADER.matcher(declaration);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String leaderField = Objects.requireNonNullElse(parts.group(1), "");
    String verb =
        declaration.substring(
            leaderField.isEmpty() ? 0 : parts.end(1) + "} ".length(), parts.start(2));
    String title = parts.group(2);
    String epochName = parts.group(3);
    String office = title.replaceFirst("( of)? " + epochName + "$", "");
    return Optional.of(
        new LeaderTemplate(leaderField, office, title, verb, epochName, parts.group(4)));
  }

  /** A server's role after it sends or receives a message. The highest view or term wins. */
  Role roleAfter(Role before, String server, String sender, @Nullable Record message) {
    Role role = before;
    for (Value.Struct record :
        Records.findNested(Records.body(message), Value.Struct.class).toList()) {
      role = roleUpdate(role, server, sender, record).orElse(role);
    }
    return role;
  }

  private Optional<Role> roleUpdate(Role known, String server, String sender, Value.Struct record) {
    String type = record.simpleName();
    MatchResult candidacy = candidacies.get(type);
    if (candidacy != null) {
      return Records.intField(record, candidacy.group(2))
          .filter(epoch -> epoch > known.epoch())
          .map(epoch -> Role.follower(candidacy.group(1), epoch));
    }
    if (!hasDeclarations) {
      templates.computeIfAbsent(type, _ -> guess(type, record));
    }
    LeaderTemplate template = templates.getOrDefault(type, Optional.empty()).orElse(null);
    if (template != null && template.leader(record, sender) instanceof Value.Text leaderName) {
      boolean isLeader = leaderName.text().equals(server);
      return Records.intField(record, template.epochField())
          .filter(epoch ->
              epoch > known.epoch() || (epoch == known.epoch() && !leaderName.text().isEmpty()))
          .map(epoch ->
              isLeader ? template.leaderRole(epoch) : Role.follower(template.epochName(), epoch));
    }
    // Any other record may also reveal a later epoch, in a field such as "term".
    return templates.values().stream()
        .flatMap(Optional::stream)
        .map(LeaderTemplate::epochName)
        .flatMap(epochName ->
            Records.intField(record, epochName)
                .map(epoch -> Role.follower(epochName, epoch))
                .stream())
        .findFirst()
        .filter(role -> role.epoch() > known.epoch());
  }

  private static Optional<LeaderTemplate> guess(String type, Value.Struct record) {
    String leaderField = "";
    String office = "";
    String epochField = "";
    for (Value.Field field : record.fields()) {
      Matcher leader = LEADER_FIELD.matcher(field.name());
      if (leader.matches() && field.value() instanceof Value.Text) {
        leaderField = field.name();
        office = leader.group(1);
      } else if (epochField.isEmpty() && EPOCH_FIELD.matcher(field.name()).matches()) {
        epochField = Records.intField(record, field.name()).isPresent() ? field.name() : "";
      }
    }
    // A field called "number" takes its meaning from the record's name, as in View.number.
    String epochName = epochField.equals("number") ? type.toLowerCase(Locale.ROOT) : epochField;
    return leaderField.isEmpty() || epochField.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LeaderTemplate(
                leaderField, office, office + " of " + epochName, "is ", epochName, epochField));
  }
}
