package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Location;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.StepEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import com.sun.jdi.request.EventRequestManager;
import com.sun.jdi.request.StepRequest;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.guard.Breakpoint;
import paxoslab.host.GoodPeer;

/** Attaches a debugger to a replay by following the printed instructions. */
@Tag("ci")
class DebuggedReplayTest {
  private static final Pattern PORT = Pattern.compile("(\\w+) waits for a debugger at port (\\d+)");

  @TempDir private Path root;

  @Test
  @Timeout(60)
  void theDebuggerStopsInOnePeerAndTheRunStaysTheSame() throws Exception {
    Lab lab = new Lab(root);
    String peer = lab.solution("peer", Map.of("PaxosPeer.java", GoodPeer.source())).toString();
    lab.run("test", "--only", "A01", "--trace-all", "--solution", peer);

    CompletableFuture<Integer> status =
        CompletableFuture.supplyAsync(
            () -> lab.run("replay", "target/lab/A01-1.jsonl", "--peer", "p1", "--debug"));
    Matcher portMatch = instructions(lab, status);

    assertThat(portMatch.group(1)).isEqualTo("p1");
    // p1 starts nothing in this lesson, so it is asked only.
    assertThat(
            stops(attached(portMatch.group(2)), "paxoslab.student.PaxosPeer", 0, "start", "accept"))
        .containsOnly("accept");
    assertThat(status.get()).as("the run is the same").isZero();
  }

  @Test
  @Timeout(60)
  void theDebuggerStopsOnceAtTheFailingEventThoughOutputWasAdded() throws Exception {
    Lab lab = new Lab(root);
    String check = "if (args.n() < slot.np) return new AcceptReply(false, slot.np);";
    Path peer =
        lab.solution("peer", Map.of("PaxosPeer.java", GoodPeer.source().replace(check, "")));
    lab.run("test", "--only", "B05", "--solution", peer.toString());
    Files.writeString(
        peer.resolve("PaxosPeer.java"), GoodPeer.source().replace(check, "env.log(\"x\");"));

    CompletableFuture<Integer> status =
        CompletableFuture.supplyAsync(() -> lab.run("replay", "B05", "--debug"));
    Matcher portMatch = instructions(lab, status);

    assertThat(stops(attached(portMatch.group(2)), Breakpoint.class.getName(), 2, "atEvent"))
        .containsExactly("accept");
    assertThat(status.get()).as("the run is the same").isZero();
  }

  @Test
  @Timeout(60)
  void steppingOverAwaitStopsAtTheNextLineOfTheSameTask() throws Exception {
    Lab lab = new Lab(root);
    String start = "public void start(int seq, Object value) {";
    String greeting =
        """
        void greet(Env env, String peer) {
          env.call(peer, new SeqArgs(0, -1)).await();
          env.now();
        }
        """;
    String source =
        GoodPeer.source()
            .replace(start, greeting + start + " env.spawn(() -> greet(env, peers.get(1)));");
    String peer = lab.solution("peer", Map.of("PaxosPeer.java", source)).toString();
    lab.run("test", "--only", "B01", "--seed", "1", "--trace-all", "--solution", peer);

    CompletableFuture<Integer> status =
        CompletableFuture.supplyAsync(() -> lab.run("replay", "target/lab/B01-1.jsonl", "--debug"));
    VirtualMachine vm = attached(instructions(lab, status).group(2));
    EventRequestManager requests = vm.eventRequestManager();
    ClassPrepareRequest loads = requests.createClassPrepareRequest();
    loads.addClassFilter("paxoslab.student.PaxosPeer");
    loads.enable();
    BreakpointEvent stop = next(vm, BreakpointEvent.class);
    requests.deleteAllBreakpoints();
    loads.disable();
    requests
        .createStepRequest(stop.thread(), StepRequest.STEP_LINE, StepRequest.STEP_OVER)
        .enable();
    vm.resume();
    StepEvent step = next(vm, StepEvent.class);

    assertThat(stop.thread().isVirtual()).isTrue();
    assertThat(step.thread()).isEqualTo(stop.thread());
    assertThat(step.location().lineNumber()).isEqualTo(stop.location().lineNumber() + 1);
    vm.dispose();
    assertThat(status.get()).as("the run is the same").isZero();
  }

  /** Runs until an event of this type, with a breakpoint in each copy of the method greet. */
  private static <T extends Event> T next(VirtualMachine vm, Class<T> type) throws Exception {
    while (true) {
      EventSet events = vm.eventQueue().remove();
      for (Event event : events) {
        if (type.isInstance(event)) {
          return type.cast(event);
        } else if (event instanceof ClassPrepareEvent prepared) {
          Location begin = prepared.referenceType().methodsByName("greet").getFirst().location();
          vm.eventRequestManager().createBreakpointRequest(begin).enable();
        }
      }
      events.resume();
    }
  }

  private static Matcher instructions(Lab lab, CompletableFuture<Integer> status) {
    Matcher portMatch = PORT.matcher(lab.err());
    while (!portMatch.find()) {
      assertThat(status).as(lab.err()).isNotDone();
      Thread.onSpinWait();
      portMatch = PORT.matcher(lab.err());
    }
    return portMatch;
  }

  /** The process may not listen yet. */
  private static VirtualMachine attached(String port) throws Exception {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(c -> c.name().equals("com.sun.jdi.SocketAttach"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    arguments.get("hostname").setValue("127.0.0.1");
    arguments.get("port").setValue(port);
    while (true) {
      try {
        return connector.attach(arguments);
      } catch (ConnectException _) {
        Thread.onSpinWait();
      }
    }
  }

  /** For each stop in these methods, the method that is so many frames up. */
  static List<String> stops(VirtualMachine vm, String type, int up, String... methods)
      throws Exception {
    ClassPrepareRequest loads = vm.eventRequestManager().createClassPrepareRequest();
    loads.addClassFilter(type);
    loads.enable();
    List<String> stops = new ArrayList<>();
    try {
      while (true) {
        EventSet events = vm.eventQueue().remove();
        for (Event event : events) {
          if (event instanceof ClassPrepareEvent prepared) {
            for (String method : methods) {
              Location begin = prepared.referenceType().methodsByName(method).getFirst().location();
              vm.eventRequestManager().createBreakpointRequest(begin).enable();
            }
          } else if (event instanceof BreakpointEvent stop) {
            stops.add(stop.thread().frame(up).location().method().name());
          }
        }
        events.resume();
      }
    } catch (VMDisconnectedException _) {
      return stops;
    }
  }
}
