package raft.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.WriteArgs;

/**
 * Infers which entries a server has applied from the string that it returns to a client. The first
 * difference from its log shows which entry it wrongly treated as committed, or as new.
 */
final class AppliedEntries {
  /** An AppendEntries request, and the moment at which a follower received it. */
  private record ReceivedRequest(EntriesArgs args, Moment since) {
    int end() {
      return args.prevLogIndex() + args.entries().size();
    }
  }

  private record Operation(int clientId, int opId) {}

  /** The first difference between the string that a server returned and its log. */
  private sealed interface Difference {}

  /** The string repeats an operation that an earlier entry had executed. */
  private record Twice(Place first, Place again) implements Difference {}

  /** The string contains another entry that the server once had at this index. */
  private record Other(Place logs, Place texts) implements Difference {}

  /** The string lacks an entry's command. */
  private record LeftOut(Place place) implements Difference {}

  /** The string includes entries after the client's own. */
  private record Longer(Place place) implements Difference {}

  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** By server: the term of the latest leader that it knows of, itself included. */
  private final Map<String, Integer> latest = new HashMap<>();

  private final Map<String, List<ReceivedRequest>> receivedRequests = new HashMap<>();

  /** All requests of clients, and the latest one of each client. */
  private final Set<WriteArgs> asked = new HashSet<>();

  private final Map<Integer, WriteArgs> awaited = new HashMap<>();

  private AppliedEntries(ServerLogs<List<Integer>> logs, SentEntries entries) {
    this.logs = logs;
    this.entries = entries;
  }

  /** The two invariants that inspect the returned strings. */
  record Laws(Law confirmedFirst, Law countsOnce) {}

  static Laws laws(ServerLogs<List<Integer>> logs, SentEntries entries) {
    AppliedEntries applied = new AppliedEntries(logs, entries);
    return new Laws(applied.confirmedFirst(), applied.countsOnce());
  }

  private Law confirmedFirst() {
    return Law.of(
            "confirmed-first",
            "A follower applies an entry only after AppendEntries has shown that it matches the leader's committed entry.")
        .from("Raft, figure 2, AppendEntries step 5")
        .shows("committed", "term")
        .asks(
            "Up to which entry does this request show that the logs match, and how far does {p} advance its commit index?")
        .sendsNew(EntriesArgs.class, this::sends)
        .receives(EntriesArgs.class, this::hears)
        .restarts(now -> receivedRequests.remove(now.node()))
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              if (!reply.ok() || RaftLaws.isOfMachine(reply)) {
                return;
              }
              Set<Place> own = logs.entriesOf(RaftLaws.operation(write)).keySet();
              if (own.stream().noneMatch(place -> logs.isOnMajority(now, place))) {
                own.forEach(place -> answeredAlone(now, place, reply.text()));
              }
              if (compare(now.node(), write, reply.text()) instanceof Other its) {
                tooEarly(now, its.texts())
                    .ifPresent(
                        deed -> deed.at().explains(now, deed.text(), entries.step(its.texts())));
              }
            });
  }

  private Law countsOnce() {
    return Law.of(
            "counts-once",
            "Each server applies each operation of its log once, and remembers the result, even as a follower.")
        .from("Raft handout §3")
        .aboutDuplicates()
        .asks(
            "Before {p} applies an entry, how does it know whether it has already executed that operation?")
        .sends(
            WriteArgs.class,
            (now, write) -> {
              if (asked.add(write)) {
                awaited.put(write.clientId(), write);
              }
            })
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              // Nobody reads the reply to a late duplicate of an earlier request.
              if (!reply.ok()
                  || RaftLaws.isOfMachine(reply)
                  || !write.equals(awaited.get(write.clientId()))) {
                return;
              }
              Difference found = compare(now.node(), write, reply.text());
              if (found instanceof Twice its) {
                countedTwice(now, its);
              } else if (found instanceof LeftOut its) {
                leftOut(now, its.place());
              } else if (found instanceof Longer its) {
                now.step("{p}'s reply to {other} includes later entries")
                    .asks(
                        "At which moment does {p} take the result of an operation, and what does it return to a retry?")
                    .explains(
                        now,
                        "%s's reply to %s reflects entries after that client's own entry %d."
                            .formatted(now.node(), now.other(), its.place().index()),
                        entries.step(its.place()));
              }
            });
  }

  private void sends(Moment now, EntriesArgs args) {
    latest.merge(now.node(), args.term(), Math::max);
  }

  private void hears(Moment now, EntriesArgs args) {
    latest.merge(now.node(), args.term(), Math::max);
    receivedRequests
        .computeIfAbsent(now.node(), any -> new ArrayList<>())
        .add(new ReceivedRequest(args, now));
  }

  /** The log of a server's latest leader, as far as messages have shown its entries. */
  private List<Place> log(String node) {
    return logs.of(latest.getOrDefault(node, 0));
  }

  /** Finds the first difference between a returned string and the server's log; null if none. */
  private @Nullable Difference compare(String node, WriteArgs write, String text) {
    Map<Operation, Place> done = new HashMap<>();
    Operation answered = new Operation(write.clientId(), write.opId());
    @Nullable Difference longer = null;
    int at = 0;
    for (Place place : log(node)) {
      @Nullable Entry entry = entries.find(place);
      if (entry == null || at == text.length()) {
        break;
      }
      Place earlier = done.putIfAbsent(operation(entry), place);
      Place own = done.get(answered);
      if (earlier != null && !entry.word().isEmpty() && hasAt(text, entry.word(), at)) {
        return new Twice(earlier, place);
      } else if (earlier == null && !hasAt(text, entry.word(), at)) {
        return other(node, place, text.substring(at), done.keySet())
            .<Difference>map(its -> new Other(place, its))
            .orElse(text.contains(entry.word()) ? null : new LeftOut(place));
      } else if (earlier == null && own != null && !own.equals(place) && !entry.word().isEmpty()) {
        longer = new Longer(own);
      }
      at += earlier == null ? entry.word().length() : 0;
    }
    return longer;
  }

  /** The tests' commands end with a number, so a1 must not match the beginning of a12. */
  private static boolean hasAt(String text, String word, int at) {
    int end = at + word.length();
    return text.startsWith(word, at)
        && (word.isEmpty() || end == text.length() || !Character.isDigit(text.charAt(end)));
  }

  /** Another entry that the server had at this index, and that matches the rest of the string. */
  private Optional<Place> other(String node, Place place, String text, Set<Operation> done) {
    return entries.at(place.index()).stream()
        .filter(its -> !its.equals(place) && logs.hasSeen(node, its))
        .filter(
            its ->
                text.startsWith(entries.entry(its).word())
                    || done.contains(operation(entries.entry(its))))
        .findFirst();
  }

  private static Operation operation(Entry entry) {
    return new Operation(entry.clientId(), entry.opId());
  }

  private void countedTwice(Moment now, Twice its) {
    Entry entry = entries.entry(its.again());
    Moment first = entries.step(its.first());
    Optional<Place> next =
        log(now.node()).subList(its.first().index(), its.again().index()).stream()
            .filter(entries::has)
            .filter(place -> entries.entry(place).clientId() == entry.clientId())
            .filter(place -> entries.entry(place).opId() != entry.opId())
            .findFirst();
    Moment again =
        entries
            .first(its.again())
            .step("{p} sends \"%s\" as entry %d, too", entry.word(), its.again().index())
            .label("sends \"%s\", too", entry.word());
    String between =
        next.isPresent() ? "; another operation of the same client lies between them" : "";
    now.cause("{p}'s reply has \"%s\" more than once", entry.word())
        .label("repeats \"%s\"", entry.word())
        .commands(entry.word())
        .at(".opId()", ".word()")
        .explains(
            now,
            "%s's reply has \"%s\" more than once: entries %d and %d hold that one operation%s."
                .formatted(
                    now.node(), entry.word(), its.first().index(), its.again().index(), between),
            first,
            next.map(entries::step).orElse(first),
            again);
  }

  private void leftOut(Moment now, Place place) {
    now.step("{p}'s reply to {other} lacks that entry")
        .commands(entries.command(place))
        .asks(
            "Does {p} still have that entry, what may remove it, and when does {p} not apply one?")
        .explains(
            now,
            "%s's reply lacks %s: %s had sent it as entry %d, and the requests of term %d build on that entry.%s"
                .formatted(
                    now.node(),
                    entries.name(place),
                    entries.first(place).node(),
                    place.index(),
                    latest.get(now.node()),
                    now.crashedSince(entries.first(place))
                        ? " %s had crashed since that entry was sent.".formatted(now.node())
                        : ""),
            entries.step(place));
  }

  private List<ReceivedRequest> receivedRequests(Moment now) {
    return receivedRequests.getOrDefault(now.node(), List.of());
  }

  /** Checks whether a server that replied for an entry without a majority had applied it. */
  private void answeredAlone(Moment now, Place own, String text) {
    Set<Operation> done = new HashSet<>();
    String its =
        logs.upTo(own).stream()
            .map(entries::find)
            .filter(entry -> entry != null && done.add(operation(entry)))
            .map(Entry::word)
            .collect(Collectors.joining());
    if (text.equals(its)) {
      tooEarly(now, own)
          .ifPresent(
              deed ->
                  deed.at()
                      .breaks(
                          deed.text(),
                          entries.step(own),
                          now.step("{p} replies to {other} as if that entry were committed")));
    }
  }

  /** The event that made a server apply an entry which its leader lacks, and an explanation. */
  private record Explanation(Moment at, String text) {}

  private Optional<Explanation> tooEarly(Moment now, Place own) {
    int index = own.index();
    String server = now.node();
    String word = entries.inFull(own);
    List<ReceivedRequest> news = new ArrayList<>();
    for (ReceivedRequest message : receivedRequests(now)) {
      EntriesArgs args = message.args();
      if (message.since().follows(entries.first(own)) && args.term() > own.term()) {
        if (args.leaderCommit() >= index) {
          news.add(message);
        }
        if (args.prevLogIndex() < index && index <= message.end()) {
          break;
        }
      }
    }
    ReceivedRequest message =
        news.stream()
            .filter(its -> its.end() < index)
            .findFirst()
            .orElse(news.isEmpty() ? null : news.get(0));
    if (message == null) {
      return unasked(now, own, word);
    }
    String text =
        "%s replied as if an uncommitted entry were committed: %s. %s had sent it commit index %d, in a message that ended with entry %d."
            .formatted(
                server,
                word,
                message.since().other(),
                message.args().leaderCommit(),
                message.end());
    return Optional.of(
        new Explanation(
            message
                .since()
                .cause(
                    "{p} gets commit index %d from {other}, whose term is later than that of %s",
                    message.args().leaderCommit(), word)
                .label("gets commit index %d", message.args().leaderCommit())
                .entry(index)
                .commands(entries.command(own))
                .at(".leaderCommit()"),
            text));
  }

  /** Explains the case in which no later leader had sent a commit index that covers the entry. */
  private Optional<Explanation> unasked(Moment now, Place own, String word) {
    Moment had = entries.first(own);
    boolean replaced = logs.replaced(now.node(), own).isPresent();
    String crash = now.crashedSince(had) ? " It had crashed since that entry was sent." : "";
    return !replaced || (had.node().equals(now.node()) && !now.crashedSince(had))
        ? Optional.empty()
        : Optional.of(
            new Explanation(
                now.commands(entries.command(own)),
                "%s replied as if an uncommitted entry were committed: %s. A later leader had sent it another entry for that index.%s"
                    .formatted(now.node(), word, crash)));
  }
}
