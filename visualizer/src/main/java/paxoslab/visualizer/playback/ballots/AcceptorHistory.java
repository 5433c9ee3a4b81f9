package paxoslab.visualizer.playback.ballots;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareReply;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;

/**
 * Puts the votes of one acceptor in one instance in the order in which it cast them.
 *
 * <p>Replies don't show that order, because a promise waits for the disk while a later rejection
 * leaves. Nor do they show every vote. A vote without a reply is included only if another event
 * implies it.
 */
final class AcceptorHistory {
  private final Timeline run;

  /** The votes so far, each at its earliest possible place. */
  private final List<Vote> votes = new ArrayList<>();

  /** The grants that may have happened without a reply, by ballot. */
  private final NavigableMap<Integer, List<Vote>> possible = new TreeMap<>();

  /** The grants among the votes, by ballot. */
  private final NavigableMap<Integer, List<Vote>> grants = new TreeMap<>();

  private final Set<Vote> forgotten = new HashSet<>();

  AcceptorHistory(Timeline run) {
    this.run = run;
  }

  void add(Vote vote) {
    votes.add(vote);
    if (vote.granted()) {
      grants.computeIfAbsent(vote.ballot(), _ -> new ArrayList<>(2)).add(vote);
    }
  }

  /** Adds a reply from which nothing follows, because the acceptor has forgotten the instance. */
  void addForgotten(Vote vote) {
    add(vote);
    forgotten.add(vote);
  }

  void addPossible(Vote grant) {
    possible.computeIfAbsent(grant.ballot(), _ -> new ArrayList<>(2)).add(grant);
  }

  /** Adds the possible grant of a ballot and phase that an event implies, unless it is known. */
  void infer(int ballot, Phase phase, int index) {
    for (Vote grant : possible.getOrDefault(ballot, List.of())) {
      if (grant.phase() == phase && grantBefore(ballot, phase, run.size()) == null) {
        add(grant.with(index, grant.place(), Vote.Kind.INFERRED));
      }
    }
  }

  /** Infers the votes that the replies imply, and returns all votes in order. */
  List<Vote> resolve() {
    for (Vote vote : List.copyOf(votes)) {
      // A reply that violates a rule may have no reason at all.
      if (vote.inferred() || forgotten.contains(vote) || isViolation(vote.index())) {
        continue;
      }
      if (!vote.granted()) {
        inferPromise(vote);
      } else if (run.carries(vote.index()) instanceof PrepareReply promise) {
        inferAcceptance(vote, promise);
      }
    }
    votes.replaceAll(this::advanceOwnVote);
    votes.sort(Vote.BY_PLACE);
    markCopies();
    postpone(/* granted= */ true);
    postpone(/* granted= */ false);
    return votes;
  }

  /** After {@link #resolve}, the possible grants that the votes neither imply nor rule out. */
  List<Vote> unknownVotes() {
    return possible.values().stream()
        .flatMap(
            grants -> Stream.of(Phase.PREPARE, Phase.ACCEPT).map(phase -> first(phase, grants)))
        .flatMap(Optional::stream)
        .map(grant -> advanceOwnVote(grant.with(grant.place(), grant.place(), Vote.Kind.UNKNOWN)))
        .filter(grant -> !run.isScripted(grant.place(), grant.acceptor()))
        .filter(grant -> votes.stream().noneMatch(vote -> settles(vote, grant)))
        .toList();
  }

  private static Optional<Vote> first(Phase phase, List<Vote> grants) {
    return grants.stream().filter(grant -> grant.phase() == phase).min(Vote.BY_PLACE);
  }

  private boolean settles(Vote vote, Vote grant) {
    if (vote.ballot() == grant.ballot() && vote.phase() == grant.phase()) {
      return true;
    } else if (!vote.granted() || vote.isCopy()) {
      return false;
    } else if (Vote.BY_PLACE.compare(vote, grant) < 0) {
      return grant.isPreemptedBy(vote.ballot());
    }
    return vote.ballot() < grant.ballot()
        || (grant.isAcceptance()
            && !vote.inferred()
            && run.carries(vote.index()) instanceof PrepareReply promise
            && promise.na() < grant.ballot());
  }

  /** A proposer may sync its own vote before it asks the others, and grant more meanwhile. */
  private Vote advanceOwnVote(Vote vote) {
    if (vote.arrival() >= 0) {
      return vote;
    }
    int place = vote.place();
    for (List<Vote> higher : grants.tailMap(vote.ballot(), false).values()) {
      for (Vote grant : higher) {
        if (grant.arrival() >= 0 && grant.index() > vote.place()) {
          place = Math.min(place, grant.arrival());
        }
      }
    }
    return vote.with(vote.index(), place, vote.kind());
  }

  private boolean isViolation(int index) {
    return run.trace().findings().stream().anyMatch(finding -> finding.at() == index);
  }

  private boolean isEvidence(int index) {
    return isViolation(index)
        || run.trace().findings().stream()
            .anyMatch(
                finding -> finding.marks().contains(index) || finding.evidence().contains(index));
  }

  /** A grant of a ballot that may precede an event; a null phase stands for both. */
  private @Nullable Vote grantBefore(int ballot, @Nullable Phase phase, int index) {
    for (Vote grant : grants.getOrDefault(ballot, List.of())) {
      if (grant.place() < index && (phase == null || grant.phase() == phase)) {
        return grant;
      }
    }
    return null;
  }

  /** True if the acceptor has granted the same request before this one arrives. */
  boolean repeatsGrant(Vote vote) {
    return grantBefore(vote.ballot(), vote.phase(), vote.place()) != null;
  }

  private void inferPromise(Vote rejection) {
    Record reply = Objects.requireNonNull(run.carries(rejection.index()));
    int named = reply instanceof AcceptReply accept ? accept.n() : ((PrepareReply) reply).n();
    if (rejection.isPreemptedBy(named) && possible.containsKey(named)) {
      if (grantBefore(named, null, rejection.index()) == null) {
        addImplied(possible.get(named).getFirst(), rejection);
      }
      return;
    }
    for (int ballot : grants.tailMap(rejection.ballot()).keySet()) {
      if (rejection.isPreemptedBy(ballot) && grantBefore(ballot, null, rejection.index()) != null) {
        return;
      }
    }
    if (named > rejection.ballot()) {
      // A proposer may promise its own ballot, and crash before it sends it.
      addImplied(unsent(rejection, named, Phase.PREPARE, null), rejection);
      return;
    }
    // A rejection needn't name the promise.
    for (List<Vote> candidates : possible.tailMap(rejection.ballot()).values()) {
      Vote grant = candidates.getFirst();
      if (rejection.isPreemptedBy(grant.ballot()) && grant.place() < rejection.index()) {
        addImplied(grant, rejection);
        return;
      }
    }
  }

  private void inferAcceptance(Vote promise, PrepareReply reply) {
    if (grantBefore(reply.na(), Phase.ACCEPT, promise.index()) != null) {
      return;
    }
    List<Vote> candidates = possible.getOrDefault(reply.na(), List.of());
    for (Vote grant : candidates) {
      if (grant.isAcceptance() && Objects.equals(grant.value(), reply.va())) {
        addImplied(grant, promise);
        return;
      }
    }
    if (reply.va() != null && candidates.size() == 1 && candidates.getFirst().arrival() < 0) {
      // The proposer has accepted its own proposal, but has never sent it.
      addImplied(unsent(promise, reply.na(), Phase.ACCEPT, reply.va()), promise);
    }
  }

  private static Vote unsent(Vote reply, int ballot, Phase phase, @Nullable Object value) {
    return new Vote(
        reply.index(),
        /* arrival= */ -1,
        reply.arrival(),
        reply.acceptor(),
        reply.acceptor(),
        reply.instance(),
        ballot,
        phase,
        /* granted= */ true,
        value,
        Vote.Kind.INFERRED);
  }

  /** A proposer may vote before it asks the others, so a reply can precede its first request. */
  private void addImplied(Vote grant, Vote reply) {
    Vote known = grantBefore(grant.ballot(), grant.phase(), run.size());
    if (known != null && known.inferred()) {
      votes.remove(known);
      Objects.requireNonNull(grants.get(grant.ballot())).remove(known);
    }
    if (grant.place() < reply.index()) {
      add(grant.with(reply.index(), grant.place(), Vote.Kind.INFERRED));
    } else {
      add(unsent(reply, grant.ballot(), grant.phase(), grant.value()));
    }
  }

  /** A violation's evidence is never a mere copy, nor is the first grant after a rejection. */
  private void markCopies() {
    Map<List<Object>, Boolean> grantedByRequest = new HashMap<>();
    for (int i = 0; i < votes.size(); i++) {
      Vote vote = votes.get(i);
      List<Object> request =
          List.of(
              vote.proposer(),
              vote.ballot(),
              vote.phase(),
              Objects.requireNonNullElse(vote.value(), ""),
              run.lifeAt(vote.place()));
      Boolean wasGranted = grantedByRequest.get(request);
      if (wasGranted == null || (vote.granted() && !wasGranted)) {
        grantedByRequest.put(request, vote.granted());
      } else if (!vote.inferred() && !isEvidence(vote.index())) {
        votes.set(i, vote.with(vote.index(), vote.place(), Vote.Kind.COPY));
      }
    }
  }

  /**
   * Moves each grant, or each rejection, behind the grants that arrive while it waits and that it
   * must have followed.
   */
  private void postpone(boolean granted) {
    int promised = Integer.MIN_VALUE;
    for (int i = 0; i < votes.size(); i++) {
      Vote vote = votes.get(i);
      int place = vote.place();
      boolean mayMove =
          vote.granted() == granted && !vote.isCopy() && (granted || !vote.isPreemptedBy(promised));
      for (Vote later : mayMove ? votes.subList(i + 1, votes.size()) : List.<Vote>of()) {
        if (later.place() >= vote.index() || (!granted && place > vote.place())) {
          break;
        } else if (later.granted() && !later.isCopy() && follows(vote, later)) {
          place = later.place();
        }
      }
      votes.set(i, vote.with(vote.index(), place, vote.kind()));
      if (vote.granted()) {
        promised = Math.max(promised, vote.ballot());
      }
    }
    votes.sort(Vote.BY_PLACE);
  }

  private boolean follows(Vote vote, Vote grant) {
    if (!vote.granted()) {
      return vote.isPreemptedBy(grant.ballot());
    }
    // A promise that doesn't report an acceptance came first, even if that shows a bug.
    boolean omitsGrant =
        !vote.inferred()
            && grant.isAcceptance()
            && run.carries(vote.index()) instanceof PrepareReply promise
            && promise.na() < grant.ballot();
    return grant.ballot() < vote.ballot() && !omitsGrant;
  }
}
