package paxoslab.visualizer.playback;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * What a picture needs to show of servers that copy a log: who wrote the entries that it speaks of,
 * and the messages that changed something.
 */
final class Replicated {
  private static final Pattern ENTRY = Pattern.compile("\"([^\"]+)\"");

  private final Timeline timeline;
  private final ServerTable table;

  Replicated(Timeline timeline) {
    this.timeline = timeline;
    this.table = timeline.table();
  }

  /** True for a run whose servers have logs, unless the topic is how they vote. */
  boolean isAbout(Collection<Integer> topic) {
    return !table.log().isEmpty() && topic.stream().noneMatch(table::isOfElection);
  }

  /**
   * The votes that the topic or the table tells of: where a candidate gets one of the topic, and
   * those that none has at the last event.
   */
  BitSet votes(Collection<Integer> topic, int last) {
    BitSet votes = new BitSet();
    for (Arrow arrow : timeline.arrows()) {
      boolean grants = arrow.kind() == Arrow.Kind.REPLY && !arrow.rejected() && !arrow.loopback();
      if (grants && arrow.start() <= last && table.isOfElection(arrow.start())) {
        boolean underway = arrow.end() < 0 || arrow.end() > last;
        if (underway || topic.contains(arrow.start())) {
          votes.set(underway ? arrow.start() : arrow.end());
        }
      }
    }
    return votes;
  }

  /**
   * Where each server first adds the entries that the findings at some events name. A lesson speaks
   * of what its client has just got.
   */
  BitSet writes(Collection<Integer> topic) {
    Set<String> named = new HashSet<>();
    int last = 0;
    for (Finding finding : timeline.trace().findings()) {
      int at = timeline.indexOf(finding);
      boolean lesson = finding.rule().equals(Rules.LESSON.id());
      String got = timeline.operations().at(at).map(ClientOperation::words).orElse("");
      Matcher entry = ENTRY.matcher(lesson ? got : finding.text());
      while (topic.contains(at) && entry.find()) {
        named.add(entry.group());
        last = Math.max(last, at);
      }
    }
    BitSet writes = new BitSet();
    Set<String> written = new HashSet<>();
    for (int i = 0; i < last && !named.isEmpty(); i++) {
      String told = table.log().told(i, timeline.lane(i));
      String entry = told.startsWith("adds ") ? told.substring("adds ".length()) : "";
      writes.set(i, named.contains(entry) && written.add(timeline.lane(i) + entry));
    }
    return writes;
  }

  /** The refusals that a server hears at some events, with the requests that were refused. */
  BitSet refused(Collection<Integer> topic) {
    BitSet refused = new BitSet();
    Matter matter = new Matter(timeline);
    timeline.arrows().stream()
        .filter(arrow -> arrow.rejected() && arrow.isHeard() && topic.contains(arrow.end()))
        .filter(arrow -> matter.sentAt(arrow.start()) >= 0)
        .forEach(arrow -> addRoundTrip(arrow, refused));
    return refused;
  }

  /**
   * The messages between servers that changed no log, and the votes: a leader's are counted where
   * it begins.
   */
  BitSet idle(Collection<Integer> topic) {
    BitSet idle = new BitSet();
    for (Arrow arrow : timeline.arrows()) {
      boolean asks = arrow.kind() == Arrow.Kind.REQUEST && arrow.end() >= 0;
      if (asks && !timeline.isClient(arrow.from()) && !timeline.isClient(arrow.to())) {
        boolean changes = arrow.isHeard() && !table.log().told(arrow.end(), arrow.to()).isEmpty();
        if (!changes) {
          arrow.addTo(idle);
        }
      }
    }
    for (Arrow arrow : timeline.arrows()) {
      int asked = arrow.kind() == Arrow.Kind.REPLY ? timeline.cause(arrow.start()) : -1;
      if (asked >= 0 && idle.get(asked)) {
        arrow.addTo(idle);
      }
    }
    for (int index : topic) {
      idle.clear(index);
      idle.clear(Math.max(0, timeline.sent(index)));
    }
    return idle;
  }

  /**
   * What servers without a log asked each other before they answered a client at one of these
   * events, such as whether the backup has the copy.
   */
  BitSet asked(BitSet shown) {
    BitSet asked = new BitSet();
    if (timeline.isPaxos() || !table.log().isEmpty()) {
      return asked;
    }
    timeline.arrows().stream()
        .filter(arrow -> arrow.kind() == Arrow.Kind.REPLY && arrow.isHeard())
        .filter(arrow -> !timeline.isClient(arrow.to()) && !arrow.loopback())
        .filter(arrow -> answersClient(arrow.end(), shown))
        .forEach(arrow -> addRoundTrip(arrow, asked));
    return asked;
  }

  /** Adds the events at which a reply and its request leave and arrive. */
  private void addRoundTrip(Arrow reply, BitSet events) {
    int heard = timeline.cause(reply.start());
    reply.addTo(events);
    events.set(heard);
    events.set(Math.max(0, timeline.sent(heard)));
  }

  /**
   * The messages whose effects a picture with some events shows anyway: a request of a step in it
   * that brings a server to another term, and the answer with which a client's bar ends.
   */
  BitSet effects(BitSet shown) {
    BitSet effects = new BitSet();
    Roles roles = timeline.roles();
    for (Arrow arrow : timeline.arrows()) {
      if (!table.log().isEmpty() && arrow.isHeard() && arrow.end() < shown.length()) {
        int step = shown.nextSetBit(timeline.firstOfStep(arrow.start()));
        boolean teaches =
            step <= timeline.lastOfStep(arrow.start())
                && roles.at(arrow.end(), arrow.to()).number()
                    > roles.at(arrow.end() - 1, arrow.to()).number();
        boolean answers =
            timeline.operations().at(arrow.end()).stream()
                .anyMatch(
                    one ->
                        shown.get(one.call())
                            && timeline.lastOfStep(arrow.end()) >= one.result()
                            && !one.isPending());
        if (teaches || (answers && timeline.isClient(arrow.to()))) {
          arrow.addTo(effects);
        }
      }
    }
    return effects;
  }

  /** True if what a server hears at an event leads to an answer to a client in the same step. */
  private boolean answersClient(int heard, BitSet shown) {
    return IntStream.rangeClosed(heard, timeline.lastOfStep(heard))
        .filter(shown::get)
        .mapToObj(timeline::event)
        .anyMatch(event -> event instanceof TraceEvent.Reply r && timeline.isClient(r.to()));
  }
}
