package paxoslab.host.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import paxoslab.api.Env;
import paxoslab.api.PrepareArgs;
import paxoslab.guard.TaskFuture;

/** Only the leader replies, and the student's client begins each operation at s0. */
class LogClientTest {
  interface Client {
    String submit(String command);
  }

  private record ForgetfulClient(Env env) implements Client {
    @Override
    public String submit(String command) {
      for (String server : List.of("s0", "s1", "s2")) {
        if (!env.call(server, new PrepareArgs(0, 0)).isCompletedExceptionally()) {
          return command;
        }
      }
      return "no leader";
    }
  }

  private final LogClient client =
      new LogClient(env(), routed -> new LabObject(new ForgetfulClient(routed), Client.class));
  private final List<String> called = new ArrayList<>();
  private Duration now = Duration.ZERO;
  private String leader = "s2";

  @Test
  void clientThatForgetsTheLeaderIsRedirectedToIt() {
    assertThat(callsOfAnOperation()).containsExactly("s0", "s1", "s2");
    assertThat(callsOfAnOperation()).containsExactly("s0", "s1", "s2");
    assertThat(callsOfAnOperation()).containsExactly("s2");

    leader = "s0";

    assertThat(callsOfAnOperation()).containsExactly("s2", "s1", "s0");
    assertThat(callsOfAnOperation()).containsExactly("s0");
  }

  private List<String> callsOfAnOperation() {
    called.clear();
    client.submit("x");
    return called;
  }

  private TaskFuture<Object> call(String server) {
    called.add(server);
    TaskFuture<Object> reply = new TaskFuture<>(null, true);
    if (server.equals(leader)) {
      reply.deliver("ok");
    } else {
      now = now.plusMillis(500);
      reply.fail(new TimeoutException());
    }
    return reply;
  }

  private Env env() {
    InvocationHandler handler =
        (_, method, arguments) ->
            method.getName().equals("now") ? now : call((String) arguments[0]);
    return (Env)
        Proxy.newProxyInstance(Env.class.getClassLoader(), new Class<?>[] {Env.class}, handler);
  }
}
