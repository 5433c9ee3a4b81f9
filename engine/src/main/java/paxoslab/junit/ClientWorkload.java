package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.List;
import paxoslab.solution.LabKit;

/** The workload of a {@link Storm} on a service: idle clients start random operations. */
final class ClientWorkload implements StormWorkload {
  private final Service<?> service;
  private final List<Integer> studentServers;
  private final List<Method> operations;
  private final LabKit kit;
  private final ClientsIdleCondition allIdle;

  ClientWorkload(Service<?> service, List<Integer> studentServers) {
    SearchSpace searchSpace = service.searchSpace;
    this.service = service;
    this.studentServers = studentServers;
    this.operations = service.operations();
    this.kit = searchSpace == null ? LabKit.PAXOS : searchSpace.lab().kit();
    this.allIdle = new ClientsIdleCondition(service.clients);
  }

  @Override
  public void mayStartRequests() {
    for (ServiceClient<?> client : service.clients) {
      if (client.isFree() && service.random().nextBoolean()) {
        client.queueRandom(operations, service.random());
      }
    }
  }

  @Override
  public boolean isComplete() {
    return allIdle.getAsBoolean();
  }

  @Override
  public void await() {
    service.await();
  }

  @Override
  public boolean isRival(int server) {
    int servers = service.servers();
    return kit.isPaxos()
        || studentServers.stream()
            .anyMatch(student -> kit.role(student, servers).equals(kit.role(server, servers)));
  }
}
