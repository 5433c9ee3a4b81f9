package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ReconstructedDisks;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.wire.Brief;

/** Describes how a fault changes the network or a disk, and which faults are in force. */
record FaultCaptions(Timeline run) {
  private static final int MAX_NAMED_FILES = 3;
  private static final int MAX_FILE_NAME_LENGTH = 24;

  /** The faults right after an event. One that began at an earlier time says since when. */
  List<String> inForce(int index) {
    List<String> faults = new ArrayList<>();
    for (InjectedFault fault : run.faultsAfter(index).all()) {
      long since = fault.start().t();
      String time = since == 0 ? "the start" : VirtualTime.formatPrecise(since);
      faults.add(describe(fault) + (since < run.time(index) ? " since " + time : ""));
    }
    return faults;
  }

  private String describe(InjectedFault fault) {
    String node = run.laneName(fault.start().peer());
    if (fault instanceof InjectedFault.CutLinks links) {
      return describe(Cut.of(links, run));
    } else if (fault instanceof InjectedFault.Clog) {
      return ((TraceEvent.Note) fault.start()).shown(run::laneName);
    } else if (fault instanceof InjectedFault.Deafness) {
      return node + " receives no requests";
    }
    if (fault instanceof InjectedFault.Pause) {
      return node + " is paused";
    }
    boolean hasLed = Roles.of(run).at(fault.start().id() - 1, fault.start().peer()).leads();
    return (hasLed ? "the former leader " : "") + node + " is down";
  }

  /** Describes one change of the network, or the outcome of several. */
  String describeNetworkEvents(List<Integer> indexes) {
    int index = indexes.getLast();
    if (indexes.size() > 1) {
      String now = Cut.after(index, run).stream().map(this::sides).findFirst().orElse("healed");
      return "The network changes %d times, and is now %s".formatted(indexes.size(), now);
    } else if (run.event(index) instanceof TraceEvent.Note note) {
      return note.shown(run::laneName);
    }
    List<Cut> before = Cut.after(index - 1, run);
    Cut cut = run.cuts().stream().filter(any -> any.start() == index).findFirst().orElse(null);
    if (cut == null && run.faultsAfter(index).hasNetworkFault()) {
      boolean endsCuts = !before.isEmpty() && Cut.after(index, run).isEmpty();
      return endsCuts ? "The partition ends" : "The network stays as it is";
    } else if (cut == null) {
      return before.isEmpty() ? "All links work" : "The network heals";
    } else if (before.isEmpty() || cut.isOneWay()) {
      return describe(cut);
    }
    return "The partition changes to " + sides(cut);
  }

  /** Says so if an action's crashes erase the learned value of an instance. */
  String erasureSuffix(Action action, int instance) {
    Acceptors acceptors = Acceptors.of(run);
    List<Integer> erased = new ArrayList<>(acceptors.learners(action.firstEvent() - 1, instance));
    erased.removeAll(acceptors.learners(action.index(), instance));
    if (erased.isEmpty()) {
      return "";
    }
    return erased.containsAll(action.layer().lanes(run))
        ? ", losing the learned value from memory"
        : "; %s %s the learned value from memory"
            .formatted(StepCaptions.listNames(erased, run), erased.size() == 1 ? "loses" : "lose");
  }

  /** Says which writes an action's crashes undo. A file's name doesn't tell its instance. */
  String undoneWritesSuffix(Action action, int instance) {
    List<Integer> crashes =
        action.layer().points().stream()
            .filter(_ -> instance < 0 || !Acceptors.of(run).manyInstances())
            .filter(index -> !undoneWritesSuffix(index).isEmpty())
            .toList();
    return switch (crashes.size()) {
      case 0 -> "";
      case 1 -> undoneWritesSuffix(crashes.getFirst());
      default ->
          "; %s lose unsynced writes"
              .formatted(StepCaptions.listNames(crashes.stream().map(run::lane).toList(), run));
    };
  }

  /** Counts the writes that a crash undoes, and names their files; empty for any other event. */
  private String undoneWritesSuffix(int index) {
    if (!(run.event(index) instanceof TraceEvent.Kill crash)) {
      return "";
    }
    Set<String> files = new LinkedHashSet<>();
    int undone = 0;
    for (int next = index + 1;
        next < run.size()
            && run.event(next) instanceof TraceEvent.Disk loss
            && loss.op() == TraceEvent.DiskOp.LOST;
        next++) {
      undone++;
      files.add(Brief.fit(Objects.requireNonNull(loss.name()), MAX_FILE_NAME_LENGTH));
    }
    if (files.isEmpty()) {
      return "";
    }
    String names =
        files.size() <= MAX_NAMED_FILES
            ? Phrases.joinWithAnd(List.copyOf(files))
            : files.size() + " files";
    int unsynced = ReconstructedDisks.of(run).unsyncedCount(index);
    String writes = run.laneName(crash.peer()) + "'s " + Phrases.count(unsynced, "unsynced write");
    return "; the crash undoes %s%s (%s)"
        .formatted(undone < unsynced ? undone + " of " : "", writes, names);
  }

  private String sides(Cut cut) {
    return "‘" + (cut.isOneWay() ? describe(cut) : run.run().groups(cut.withLonePeers(run))) + "’";
  }

  private String describe(Cut cut) {
    return cut.words(run, /* drawn= */ _ -> true);
  }
}
