package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Names;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.CountedVotes;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.ObjectHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Brief;

/** Writes the sentence of a step, without a full stop. */
record StepCaptions(Timeline run) {
  private static final int MAX_NAMES = 6;
  private static final int MAX_RESULT_LENGTH = 64;

  /** In virtual microseconds. Much may have been left out during a longer wait. */
  static final long LONG_WAIT = 200_000;

  /** A subject, and the rest of its clause. The subject is empty if the clause has no plain one. */
  private record Clause(String subject, String rest) {}

  /** The caption of a step that follows the event {@code before}. */
  String of(ActionGroup step, int before) {
    StringBuilder text = new StringBuilder();
    String subject = "";
    for (Action action : step.actions()) {

      Clause clause = clause(action, step);
      if (!subject.isEmpty() && subject.equals(clause.subject)) {
        text.append(action.equals(step.last()) ? " and " : ", ").append(clause.rest);
      } else {
        text.append(text.isEmpty() ? "" : "; ")
            .append((clause.subject + " " + clause.rest).strip());
      }
      subject = clause.subject;
    }
    for (Action action : step.actions()) {
      if (action.kind() == Action.Kind.REQUESTS) {
        text.append(losses(action));
        if (action.repetitions() > 1) {
          text.append(" (%d repetitions are skipped)".formatted(action.repetitions()));
        }
      }
    }
    long waited = run.time(step.index()) - run.time(before);
    List<String> setting = new ArrayList<>();
    if (step.subject(run) >= 0 && Acceptors.of(run).manyInstances()) {
      setting.add("Instance " + step.subject(run));
    }
    if (waited >= LONG_WAIT && step.last().kind() != Action.Kind.FOLD) {
      setting.add(VirtualTime.precise(waited / 1_000 * 1_000) + " later");
    }
    String sentence = Wording.asHeadline(text.toString());
    return setting.isEmpty() ? sentence : String.join(", ", setting) + ": " + sentence;
  }

  private Clause clause(Action action, ActionGroup step) {
    List<Arrow> arrows = action.layer().arrows();
    String name = run.laneName(action.lane());
    return switch (action.kind()) {
      case REQUESTS -> new Clause(name, requests(arrows, step));
      case REPLIES -> new Clause("", new ReplyCaptions(run).of(action));
      case REPLY_SENT -> new Clause(name, new ReplyCaptions(run).departure(action));
      case ARRIVAL -> new Clause(name, arrival(action.arrow()));
      case FOLD -> new Clause("", new FoldCaption(action, run).text());
      case CHANGE, FAULT -> change(action, step);
      case EVENT -> new Clause("", event(action.index()));
    };
  }

  private String arrival(Arrow request) {
    String message = (request.copy() ? "a duplicate of " : "") + ReplyCaptions.quoted(request, run);
    return "gets %s from %s%s"
        .formatted(message, run.laneName(request.from()), new ReplyCaptions(run).delay(request));
  }

  /** Describes a single event, in the words of the other steps if it is a message's. */
  private String event(int index) {
    Optional<String> ofShards =
        ShardHistory.of(run).flatMap(shards -> new ShardCaptions(run, shards).at(index));
    if (ofShards.isPresent()) {
      return ofShards.get();
    }
    Action action = Action.ofEvent(index, run);
    String name = run.laneName(action.lane());
    boolean hasMessage = !action.layer().arrows().isEmpty();
    if (hasMessage && run.event(index) instanceof TraceEvent.Reply) {
      return name + " " + new ReplyCaptions(run).departure(action);
    } else if (hasMessage && run.event(index) instanceof TraceEvent.Deliver) {
      return name + " " + arrival(action.arrow());
    } else if (hasMessage && run.event(index) instanceof TraceEvent.Timeout) {
      return "%s's %s to %s times out"
          .formatted(
              name, ReplyCaptions.quoted(action.arrow(), run), run.laneName(action.arrow().to()));
    }
    return new Captions(run).clause(index);
  }

  private String requests(List<Arrow> requests, ActionGroup step) {
    Arrow first = requests.get(0);
    List<Integer> receivers = requests.stream().map(Arrow::to).distinct().toList();
    boolean all =
        receivers.size() > 1
            && run.peerLanes().stream()
                .allMatch(lane -> lane == first.from() || receivers.contains(lane));
    String whom = all ? "all" : names(receivers, run);
    if (!all && hasOtherReceivers(first, receivers)) {
      whom += ", among others";
    }
    int begins = step.actions().get(0).index();
    ClientOperation operation = Operations.of(run).at(first.start()).orElse(null);
    if (operation != null && operation.client() == first.from()) {
      long earlier =
          Operations.of(run).messages(operation).stream()
              .filter(
                  sent ->
                      sent.from() == first.from() && !sent.copy() && sent.start() < first.start())
              .count();
      if (earlier > 0) {
        return "retries %s at %s (request %d)"
            .formatted(operation.text(Wording.LABEL_VALUE), whom, earlier + 1);
      }
      return "sends %s to %s"
          .formatted(operation.call() == begins ? "it" : operation.text(Wording.LABEL_VALUE), whom);
    }
    int trigger = Origins.trigger(run, first.start());
    boolean campaigns = trigger >= 0 && ServerTable.ofReplication(run).beginsElection(trigger);
    return "%ssends %s to %s"
        .formatted(campaigns ? "times out and " : "", ReplyCaptions.quoted(first, run), whom);
  }

  /**
   * A diagram may show only a part of a broadcast, which mustn't read as if the rest was never
   * sent.
   */
  private boolean hasOtherReceivers(Arrow request, List<Integer> receivers) {
    return IntStream.rangeClosed(run.firstOfStep(request.start()), run.lastOfStep(request.start()))
        .boxed()
        .flatMap(run.arrows()::leaving)
        .filter(other -> !other.loopback() && !receivers.contains(other.to()))
        .anyMatch(other -> MessageLabel.of(other, run).equals(MessageLabel.of(request, run)));
  }

  private String losses(Action action) {
    List<Arrow> requests = action.layer().arrows();
    List<Integer> missed =
        requests.stream()
            .filter(request -> request.isLost() && request.end() <= action.index())
            .map(Arrow::to)
            .toList();
    if (missed.isEmpty()) {
      return "";
    } else if (requests.size() == 1) {
      return "; the message is lost";
    }
    return (missed.size() == 1 ? "; the message to %s is lost" : "; the messages to %s are lost")
        .formatted(names(missed, run));
  }

  private Clause change(Action action, ActionGroup step) {
    int index = action.index();
    TraceEvent event = run.event(index);
    Set<Integer> lanes = action.layer().lanes(run);
    if (lanes.isEmpty()) {
      return new Clause("", network(index));
    }
    String who = names(lanes, run);
    String s = lanes.size() == 1 ? "s" : "";
    ClientOperation operation =
        Operations.isAskedOrDone(event) ? Operations.of(run).at(index).orElse(null) : null;
    if (operation != null) {
      return operation(who, operation, event);
    } else if (event instanceof TraceEvent.Call call
        && call.op().equals("start")
        && lanes.size() > 1) {
      List<String> values =
          action.layer().points().stream()
              .sorted(Comparator.comparingInt(run::lane))
              .map(start -> value(run.matter().value(start)))
              .distinct()
              .toList();
      return new Clause(
          who,
          "are asked to propose "
              + (values.size() <= MAX_NAMES ? Names.listed(values) : values.size() + " values"));
    } else if (event instanceof TraceEvent.Call call) {
      String proposes = action.equals(step.last()) ? "is asked to propose " : "proposes ";
      String where =
          call.seq() < ForgettingTracker.of(run).min(index, call.peer())
              ? " in a forgotten instance"
              : "";
      return new Clause(
          who,
          call.op().equals("start")
              ? proposes + value(call.value()) + where
              : "call%s %s(%d)".formatted(s, call.op(), call.seq()));
    } else if (event instanceof TraceEvent.Result result && result.isChosen()) {
      return new Clause(who, "learn%s that %s is chosen".formatted(s, value(result.value())));
    } else if (event instanceof TraceEvent.Result result) {
      return new Clause(who, "forget%s the instances below %d".formatted(s, result.number()));
    } else if (event instanceof TraceEvent.Kill) {
      return new Clause(who, lanes.size() == 1 ? "crashes" : "crash");
    } else if (event instanceof TraceEvent.Restart restart) {
      return new Clause(who, (restart.memory() ? "resume" : "restart") + s);
    } else if (action.kind() == Action.Kind.FAULT) {
      return new Clause("", new Captions(run).clause(index));
    } else if (NodeActions.beginsToLead(index, run)) {
      String leads = Roles.of(run).at(index, action.lane()).predicate();
      List<Integer> voters = CountedVotes.of(run).before(index).stream().map(Arrow::from).toList();
      return new Clause(
          who, voters.isEmpty() ? leads : leads + " (votes: " + names(voters, run) + ")");
    } else if (NodeActions.stepsDown(index, run)) {
      return new Clause(who, "steps down");
    }
    ServerLog.Update update = ServerTable.of(run).log().update(index, action.lane());
    String entry =
        update.entry().isEmpty() ? "a no-op" : Wording.quoted(update.entry(), Wording.LABEL_VALUE);
    return switch (update.action()) {
      case SNAPSHOTS -> new Clause(who, "has a " + update.label());
      case REPLACES -> new Clause("", "at %s, %s".formatted(who, update.label()));
      case COMMITS -> new Clause(who, commit(index, entry));
      default -> new Clause(who, update.label());
    };
  }

  /**
   * A trace may show a commit only in the next request, after its client already has the result.
   */
  private String commit(int index, String entry) {
    String verb = run.event(index) instanceof TraceEvent.Send ? "announces" : "learns";
    return "%s that %s is %s"
        .formatted(verb, entry, ServerTable.of(run).log().hasSlots() ? "chosen" : "committed");
  }

  private Clause operation(String client, ClientOperation operation, TraceEvent event) {
    String text = operation.text(Wording.LABEL_VALUE);
    if (event instanceof TraceEvent.Result result) {
      return new Clause(
          client + "'s " + text,
          result.value() == null
              ? "completes"
              : "returns " + Brief.fit(ObjectHistory.answer(run, operation), MAX_RESULT_LENGTH));
    }
    return new Clause(client, "calls " + text);
  }

  private String network(int index) {
    if (run.event(index) instanceof TraceEvent.Note note) {
      return note.shown();
    }
    return run.cuts().stream()
        .filter(cut -> cut.start() == index)
        .map(cut -> cut.words(run, any -> true))
        .findFirst()
        .orElse(Cut.after(index - 1, run).isEmpty() ? "All links work" : "The network heals");
  }

  /** The state right after an event, from which the steps start. */
  String start(int index, int instance) {
    String when =
        run.time(index) == 0 ? "At the start" : "After " + VirtualTime.precise(run.time(index));
    String scripted =
        run.trace().events().subList(0, index).stream()
            .flatMap(
                event ->
                    event instanceof TraceEvent.Note note
                        ? note.scripted().stream()
                        : Stream.empty())
            .distinct()
            .collect(Collectors.joining(", "));
    return when
        + ", "
        + state(index, instance)
        + (scripted.isEmpty() ? "" : "; the test acts as " + scripted);
  }

  /**
   * Who leads, is down or cut off, or has accepted a value in an instance, right after an event.
   */
  String state(int index, int instance) {
    List<String> facts = new ArrayList<>();
    Map<String, List<Integer>> voters = new LinkedHashMap<>();
    for (int lane : run.peerLanes()) {
      Roles.Role role = Roles.of(run).at(index, lane);
      AcceptorState acceptor = Acceptors.of(run).at(index, instance, lane);
      if (Protocol.of(run).isDown(index, lane)) {
        facts.add(run.laneName(lane) + " is down");
      } else if (role.leads()) {
        facts.add(role.of(run.laneName(lane)));
      } else if (acceptor.va() != null && run.isPaxosAlone()) {
        voters
            .computeIfAbsent(
                value(acceptor.va()) + " at ballot " + acceptor.na(), any -> new ArrayList<>())
            .add(lane);
      }
    }
    voters.forEach((vote, lanes) -> facts.add(names(lanes, run) + " accepted " + vote));
    Cut.after(index, run).forEach(cut -> facts.add(cut.words(run, any -> true)));
    return facts.isEmpty()
        ? "every %s is up and connected".formatted(run.hasClients() ? "server" : "peer")
        : String.join("; ", facts);
  }

  private String value(@Nullable Object value) {
    return ValueLabel.of(
        value, run.hasClients() ? 2 * Wording.LABEL_VALUE : Wording.LABEL_VALUE, run);
  }

  static String names(Collection<Integer> lanes, Timeline run) {
    List<String> names = lanes.stream().distinct().sorted().map(run::laneName).toList();
    return names.size() <= MAX_NAMES
        ? Names.listed(names)
        : names.size() + (run.hasClients() ? " servers" : " peers");
  }
}
