package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/**
 * Two invariants on the entries that a server applies: it applies only committed entries, and
 * executes each operation once.
 *
 * <p>No message says what a server has applied. But each command appends to one string, and each
 * reply to a client contains that whole string. So this class compares the returned string with the
 * log of the server's leader. The first {@link Difference} shows which entry the server repeated,
 * skipped or applied too early. Most reports use {@link Moment#explains}, so they appear only if
 * the client's result proves wrong.
 *
 * <p>A {@link Place} is an entry's index and term. An entry's {@code word} is its command, which is
 * empty for a read. Later labs replace the string by their own state machine, and their replies are
 * not checked.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. {@code at(...)} helps the report find the student's line.
 */
final class AppliedEntryLaws {
  /** An AppendEntries request, and the moment at which a follower received it. */
  private record ReceivedRequest(EntriesArgs args, Moment arrival) {
    int lastIndex() {
      return RaftLaws.lastIndex(args);
    }
  }

  private record Operation(int clientId, int opId) {}

  /** The first difference between the string that a server returned and its leader's log. */
  private sealed interface Difference {}

  /** The string repeats an operation that is in the log twice. */
  private record ExecutedTwice(Place first, Place duplicate) implements Difference {}

  /** Instead of the leader's entry, the string has one that the server once had at that index. */
  private record StaleEntry(Place place) implements Difference {}

  /** The string lacks an entry's command. */
  private record MissingEntry(Place place) implements Difference {}

  /** The string includes entries after the client's own. */
  private record LaterEntries(Place clientEntry) implements Difference {}

  /** The event that made a server apply an uncommitted entry, and the report's sentence. */
  private record Explanation(Moment cause, ViolationMessage message) {}

  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** By server: the term of the latest leader that it knows of, itself included. */
  private final Map<String, Integer> leaderTerms = new HashMap<>();

  /** By server: the AppendEntries requests that it has received since its last restart. */
  private final Map<String, List<ReceivedRequest>> receivedRequests = new HashMap<>();

  /** All requests that clients have sent, to distinguish a retry from a new operation. */
  private final Set<WriteArgs> sentWrites = new HashSet<>();

  /** By client: the request of its current operation. */
  private final Map<Integer, WriteArgs> currentWrites = new HashMap<>();

  private AppliedEntryLaws(ServerLogs<List<Integer>> logs, SentEntries entries) {
    this.logs = logs;
    this.entries = entries;
  }

  /** The two invariants that inspect the returned strings. */
  record Laws(Law confirmedFirst, Law countsOnce) {}

  static Laws laws(ServerLogs<List<Integer>> logs, SentEntries entries) {
    AppliedEntryLaws applied = new AppliedEntryLaws(logs, entries);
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
        .sendsNew(EntriesArgs.class, this::recordLeaderTerm)
        .receives(EntriesArgs.class, this::recordReceivedRequest)
        .restarts(now -> receivedRequests.remove(now.node()))
        .answers(WriteArgs.class, this::checkAppliedOnlyCommitted);
  }

  private Law countsOnce() {
    return Law.of(
            "counts-once",
            "Each server applies each operation of its log once, and remembers the result, even as a follower.")
        .from("Raft handout §3")
        .aboutDuplicates()
        .asks(
            "Before {p} applies an entry, how does it know whether it has already executed that operation?")
        .sends(WriteArgs.class, this::recordWrite)
        .answers(WriteArgs.class, this::checkExecutedOnce);
  }

  private void recordWrite(Moment now, WriteArgs write) {
    if (sentWrites.add(write)) {
      currentWrites.put(write.clientId(), write);
    }
  }

  private void recordLeaderTerm(Moment now, EntriesArgs args) {
    leaderTerms.merge(now.node(), args.term(), Math::max);
  }

  private void recordReceivedRequest(Moment now, EntriesArgs args) {
    recordLeaderTerm(now, args);
    receivedRequests
        .computeIfAbsent(now.node(), _ -> new ArrayList<>())
        .add(new ReceivedRequest(args, now));
  }

  /**
   * Reports a result that comes from an uncommitted entry: the client's own, if no majority has it,
   * or an entry that differs from the leader's.
   */
  private void checkAppliedOnlyCommitted(Moment now, WriteArgs write, WriteReply reply) {
    if (!reply.ok() || RaftLaws.isOtherLabResult(reply)) {
      return;
    }
    Set<Place> clientEntries = logs.entriesOf(RaftLaws.operation(write)).keySet();
    if (clientEntries.stream().noneMatch(place -> logs.isOnMajority(now, place))) {
      for (Place place : clientEntries) {
        if (reply.text().equals(stringAfter(place))) {
          reportReplyWithoutMajority(now, place);
        }
      }
    }
    if (firstDifference(now.node(), write, reply.text()) instanceof StaleEntry stale) {
      Explanation explanation = explainEarlyApply(now, stale.place());
      if (explanation != null) {
        explanation.cause().explains(now, explanation.message(), entries.sendStep(stale.place()));
      }
    }
  }

  private void checkExecutedOnce(Moment now, WriteArgs write, WriteReply reply) {
    // Nobody reads the reply to a late duplicate of an earlier request.
    if (!reply.ok()
        || RaftLaws.isOtherLabResult(reply)
        || !write.equals(currentWrites.get(write.clientId()))) {
      return;
    }
    Difference difference = firstDifference(now.node(), write, reply.text());
    if (difference instanceof ExecutedTwice twice) {
      reportExecutedTwice(now, twice.first(), twice.duplicate());
    } else if (difference instanceof MissingEntry missing) {
      reportMissingEntry(now, missing.place());
    } else if (difference instanceof LaterEntries later) {
      reportLaterEntries(now, later.clientEntry());
    }
  }

  /** The string that results from applying a log up to this entry. */
  private String stringAfter(Place last) {
    Set<Operation> executed = new HashSet<>();
    StringBuilder text = new StringBuilder();
    for (Place place : logs.upTo(last)) {
      Entry entry = entries.find(place);
      if (entry != null && executed.add(operation(entry))) {
        text.append(entry.word());
      }
    }
    return text.toString();
  }

  /** The log of a server's latest leader, as far as messages have shown its entries. */
  private List<Place> leaderLog(String node) {
    return logs.of(leaderTerms.getOrDefault(node, 0));
  }

  /**
   * Matches the commands in the leader's log, one by one, against the string that a server returned
   * for a write. Returns null if they agree, or if they differ in a way that this class can't
   * explain.
   */
  private @Nullable Difference firstDifference(String node, WriteArgs write, String text) {
    Map<Operation, Place> executedAt = new HashMap<>();
    Operation requested = new Operation(write.clientId(), write.opId());
    Difference laterEntries = null;
    int offset = 0;
    for (Place place : leaderLog(node)) {
      Entry entry = entries.find(place);
      if (entry == null || offset == text.length()) {
        break;
      }
      String command = entry.word();
      Place original = executedAt.putIfAbsent(operation(entry), place);
      if (original != null) {
        // This entry is a duplicate, so the string must skip it.
        if (!command.isEmpty() && hasCommandAt(text, command, offset)) {
          return new ExecutedTwice(original, place);
        }
        continue;
      }
      if (!hasCommandAt(text, command, offset)) {
        Place stale = findStaleEntry(node, place, text.substring(offset), executedAt.keySet());
        if (stale != null) {
          return new StaleEntry(stale);
        }
        // A command that appears elsewhere in the string is out of order, and not missing.
        return text.contains(command) ? null : new MissingEntry(place);
      }
      Place clientEntry = executedAt.get(requested);
      // The result should end with the client's own entry. Any other difference takes precedence.
      if (clientEntry != null && !clientEntry.equals(place) && !command.isEmpty()) {
        laterEntries = new LaterEntries(clientEntry);
      }
      offset += command.length();
    }
    return laterEntries;
  }

  /** The tests' commands end with a number, so a1 must not match the beginning of a12. */
  private static boolean hasCommandAt(String text, String command, int offset) {
    int end = offset + command.length();
    return text.startsWith(command, offset)
        && (command.isEmpty() || end == text.length() || !Character.isDigit(text.charAt(end)));
  }

  /**
   * Finds an entry that the server may have applied instead of the expected one. It has the same
   * index, and either its command comes next in the string, or it is a duplicate, which adds
   * nothing.
   */
  private @Nullable Place findStaleEntry(
      String node, Place expected, String remainingText, Set<Operation> executed) {
    for (Place place : entries.placesAt(expected.index())) {
      if (!place.equals(expected) && logs.hasSeen(node, place)) {
        Entry entry = entries.entry(place);
        if (remainingText.startsWith(entry.word()) || executed.contains(operation(entry))) {
          return place;
        }
      }
    }
    return null;
  }

  private static Operation operation(Entry entry) {
    return new Operation(entry.clientId(), entry.opId());
  }

  private void reportExecutedTwice(Moment now, Place first, Place duplicate) {
    Entry entry = entries.entry(duplicate);
    Moment firstSent = entries.sendStep(first);
    Optional<Place> operationBetween =
        leaderLog(now.node()).subList(first.index(), duplicate.index()).stream()
            .filter(entries::has)
            .filter(place -> entries.entry(place).clientId() == entry.clientId())
            .filter(place -> entries.entry(place).opId() != entry.opId())
            .findFirst();
    Moment duplicateSent =
        entries
            .firstSend(duplicate)
            .step("{p} sends \"%s\" as entry %d, too", entry.word(), duplicate.index())
            .label("sends \"%s\", too", entry.word());
    String betweenNote =
        operationBetween.isPresent()
            ? "; another operation of the same client lies between them"
            : "";
    now.cause("{p}'s reply has \"%s\" more than once", entry.word())
        .label("repeats \"%s\"", entry.word())
        .commands(entry.word())
        .at(".opId()", ".word()")
        .explains(
            now,
            headline("%s's reply has \"%s\" more than once", now.node(), entry.word())
                .detail(
                    "entries %d and %d hold that one operation%s",
                    first.index(), duplicate.index(), betweenNote),
            firstSent,
            operationBetween.map(entries::sendStep).orElse(firstSent),
            duplicateSent);
  }

  private void reportMissingEntry(Moment now, Place place) {
    now.step("{p}'s reply to {other} lacks that entry")
        .commands(entries.command(place))
        .asks(
            "Does {p} still have that entry, what may remove it, and when does {p} not apply one?")
        .explains(
            now,
            headline("%s's reply lacks %s", now.node(), entries.shortName(place))
                .detail(
                    "%s had sent it as entry %d, and the requests of term %d build on that entry",
                    entries.firstSend(place).node(),
                    place.index(),
                    leaderTerms.getOrDefault(now.node(), 0))
                .sentence(
                    "%s",
                    now.crashedSince(entries.firstSend(place))
                        ? now.node() + " had crashed since that entry was sent"
                        : ""),
            entries.sendStep(place));
  }

  private void reportLaterEntries(Moment now, Place clientEntry) {
    now.step("{p}'s reply to {other} includes later entries")
        .asks(
            "At which moment does {p} take the result of an operation, and what does it return to a retry?")
        .explains(
            now,
            "%s's reply to %s reflects entries after that client's own entry %d."
                .formatted(now.node(), now.other(), clientEntry.index()),
            entries.sendStep(clientEntry));
  }

  private void reportReplyWithoutMajority(Moment now, Place applied) {
    Explanation explanation = explainEarlyApply(now, applied);
    if (explanation != null) {
      explanation
          .cause()
          .breaks(
              explanation.message(),
              entries.sendStep(applied),
              now.step("{p} replies to {other} as if that entry were committed"));
    }
  }

  /**
   * Explains why a server applied an uncommitted entry. Returns null for the cases that other
   * invariants report, such as a leader that commits its own entry too early.
   */
  private @Nullable Explanation explainEarlyApply(Moment now, Place applied) {
    ReceivedRequest request = findMisleadingRequest(now.node(), applied);
    if (request != null) {
      return blameCommitIndex(now, applied, request);
    }
    Moment firstSent = entries.firstSend(applied);
    boolean wasReplaced = logs.replaced(now.node(), applied).isPresent();
    boolean sentItSinceRestart =
        firstSent.node().equals(now.node()) && !now.crashedSince(firstSent);
    return wasReplaced && !sentItSinceRestart ? blameReply(now, applied) : null;
  }

  /**
   * Finds a later leader's request whose commit index the server may have taken to cover this
   * entry. The best suspect commits the entry's index but ends before it, such as a heartbeat after
   * entry 2 with commit index 3. Otherwise it is the first request that commits the index. The
   * search ends with the first request that carries a replacement for the entry.
   */
  private @Nullable ReceivedRequest findMisleadingRequest(String server, Place applied) {
    int index = applied.index();
    ReceivedRequest fallback = null;
    for (ReceivedRequest request : receivedRequests.getOrDefault(server, List.of())) {
      EntriesArgs args = request.args();
      if (!request.arrival().follows(entries.firstSend(applied)) || args.term() <= applied.term()) {
        continue;
      }
      boolean commitsIndex = args.leaderCommit() >= index;
      if (commitsIndex && request.lastIndex() < index) {
        return request;
      }
      if (commitsIndex && fallback == null) {
        fallback = request;
      }
      if (args.prevLogIndex() < index && index <= request.lastIndex()) {
        break;
      }
    }
    return fallback;
  }

  private Explanation blameCommitIndex(Moment now, Place applied, ReceivedRequest request) {
    String entry = entries.describe(applied);
    int commitIndex = request.args().leaderCommit();
    Moment cause =
        request
            .arrival()
            .cause(
                "{p} gets commit index %d from {other}, whose term is later than that of %s",
                commitIndex, entry)
            .label("gets commit index %d", commitIndex)
            .entry(applied.index())
            .commands(entries.command(applied))
            .at(".leaderCommit()");
    return new Explanation(
        cause,
        headline("%s replied as if an uncommitted entry were committed", now.node())
            .detail("%s", entry)
            .sentence(
                "%s had sent it commit index %d, in a message that ended with entry %d",
                request.arrival().other(), commitIndex, request.lastIndex()));
  }

  private Explanation blameReply(Moment now, Place applied) {
    String crashNote =
        now.crashedSince(entries.firstSend(applied))
            ? "It had crashed since that entry was sent"
            : "";
    return new Explanation(
        now.commands(entries.command(applied)),
        headline("%s replied as if an uncommitted entry were committed", now.node())
            .detail("%s", entries.describe(applied))
            .sentence("A later leader had sent it another entry for that index")
            .sentence("%s", crashNote));
  }
}
