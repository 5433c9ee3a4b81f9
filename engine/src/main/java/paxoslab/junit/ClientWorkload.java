package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.List;
import paxoslab.solution.LabKit;

/** The workload of a lab's randomized test: idle clients start random operations. */
final class ClientWorkload implements StormWorkload {
  private final Service<?> service;
  private final List<Integer> students;
  private final List<Method> operations;
  private final LabKit kit;
  private final OpenOperations open;

  ClientWorkload(Service<?> service, List<Integer> students) {
    SearchSpace explored = service.explored;
    this.service = service;
    this.students = students;
    this.operations = service.operations();
    this.kit = explored == null ? LabKit.PAXOS : explored.lab().kit();
    this.open = new OpenOperations(service.clients);
  }

  @Override
  public void ask() {
    for (ServiceClient<?> client : service.clients) {
      if (client.isFree() && service.random().nextBoolean()) {
        client.askRandom(operations, service.random());
      }
    }
  }

  @Override
  public boolean isMet() {
    return open.getAsBoolean();
  }

  @Override
  public void await() {
    service.await();
  }

  @Override
  public boolean isRival(int server) {
    int servers = service.servers();
    return kit.isPaxos()
        || students.stream()
            .anyMatch(student -> kit.role(student, servers).equals(kit.role(server, servers)));
  }
}
