package paxoslab.junit;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import paxoslab.solution.LabKit;

/** A lab's clients ask for anything. */
final class ClientsDemand implements Demand {
  private final Service<?> service;
  private final List<Integer> students;
  private final List<Method> operations;
  private final LabKit kit;
  private final OpenOperations open;

  ClientsDemand(Service<?> service, List<Integer> students) {
    Explored explored =
        Objects.requireNonNull(service.explored, "the store of part B has no storms");
    this.service = service;
    this.students = students;
    this.operations = explored.operations();
    this.kit = explored.lab().kit();
    this.open = new OpenOperations(service.clients);
  }

  @Override
  public void ask() {
    for (ServiceClient<?> client : service.clients) {
      if (client.isFree() && service.random().nextBoolean()) {
        client.askAnything(operations, service.random());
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
    return students.stream()
        .anyMatch(student -> kit.role(student, servers).equals(kit.role(server, servers)));
  }
}
