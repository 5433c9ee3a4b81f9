package paxoslab.cli.bundle;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.host.NodeList;
import paxoslab.junit.Servers;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;

/**
 * Generates an example test for any lab, as a start for students' own tests: a client is
 * partitioned while it waits.
 */
public final class ExampleLesson {
  /** Where students find it. */
  public static final String FILE = "src/test/java/paxoslab/student/MyFirstTest.java";

  private static final String TEMPLATE =
      """
      package paxoslab.student;

      import static paxoslab.graded.Durations.seconds;

      import %1$s;
      import org.junit.jupiter.api.Test;
      import paxoslab.junit.Servers;
      import paxoslab.junit.Service;

      /** Your own tests: section 9 of the handout explains them. */
      class MyFirstTest {
        @Test
        void clientIsCutOffWhileItWaits(@Servers(value = %2$d, clients = 2) Service<%3$s> service) {
          service.client(0).%4$s;
          service.partition("%5$s"); // nobody hears c0
          service.client(1).%6$s;
          service.run(seconds(2));
          service.heal();
          service.await(); // every result is checked
        }
      }
      """;

  private ExampleLesson() {}

  /**
   * Returns the test's source, with as many servers as the lab's last test that declares a number.
   * It is empty if no test does, or if no client operation takes only strings and integers.
   */
  public static Optional<String> generate(InstalledLab lab, List<LessonMethod> tests) {
    Optional<Method> operation =
        Stream.of(lab.client().getMethods())
            .filter(method ->
                Stream.of(method.getParameterTypes()).allMatch(ExampleLesson::isStringOrInteger))
            .min(Comparator.comparing(Method::getName));
    Optional<Integer> servers =
        tests.stream()
            .map(test -> test.method().getParameters()[0].getAnnotation(Servers.class))
            .flatMap(Stream::ofNullable)
            .map(Servers::value)
            .reduce((_, last) -> last);
    if (operation.isEmpty() || servers.isEmpty()) {
      return Optional.empty();
    }
    int serverCount = servers.get();
    List<String> nodesExceptFirstClient =
        new ArrayList<>(lab.kit().serverNames(lab.kit().nodeCount(serverCount)));
    nodesExceptFirstClient.add(NodeList.store(1, 2).clients().get(1));
    return Optional.of(
        TEMPLATE.formatted(
            lab.client().getName(),
            serverCount,
            lab.client().getSimpleName(),
            callExpression(operation.get(), "a", 1),
            "c0 | " + String.join(" ", nodesExceptFirstClient),
            callExpression(operation.get(), "b", 2)));
  }

  private static boolean isStringOrInteger(Class<?> type) {
    return type == String.class || type == int.class || type == long.class;
  }

  /** Such as {@code ask(c -> c.add(1))}. */
  private static String callExpression(Method operation, String text, int number) {
    String arguments =
        Stream.of(operation.getParameterTypes())
            .map(type -> type == String.class ? '"' + text + '"' : String.valueOf(number))
            .collect(Collectors.joining(", "));
    String kind = operation.getReturnType() == void.class ? "tell" : "ask";
    return "%s(c -> c.%s(%s))".formatted(kind, operation.getName(), arguments);
  }
}
