package paxoslab.store;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses and makes the calls that a user can type for a lab's client, such as {@code put k a}: a
 * method and its arguments, separated by spaces. {@code ""} is the empty string.
 *
 * @param type the client's interface
 */
public record ClientCalls(Class<?> type) {
  private static final int LETTERS = 26;

  /** A new value for each number from 0: a to z, then a1 to z1, and so on. */
  public static String sampleValue(int number) {
    String letter = String.valueOf((char) ('a' + number % LETTERS));
    return number < LETTERS ? letter : letter + number / LETTERS;
  }

  /**
   * A sample call that probably writes, with a different last argument for each number from 0. It
   * uses the non-default method with the most parameters, and among those the one with the most
   * strings.
   */
  public String sampleCall(int number) {
    Method method =
        methods().stream()
            .min(
                Comparator.comparing(Method::isDefault)
                    .thenComparingInt(candidate -> -candidate.getParameterCount())
                    .thenComparingLong(candidate -> -countStringParameters(candidate)))
            .orElseThrow();
    StringJoiner call = new StringJoiner(" ").add(method.getName());
    Class<?>[] types = method.getParameterTypes();
    for (int i = 0; i < types.length; i++) {
      call.add(
          exampleArgument(types[i], i == types.length - 1 ? sampleValue(number) : "k", number));
    }
    return call.toString();
  }

  private static long countStringParameters(Method method) {
    return Stream.of(method.getParameterTypes()).filter(String.class::equals).count();
  }

  private static String exampleArgument(Class<?> type, String text, int number) {
    if (type == String.class) {
      return text;
    } else if (type.isEnum()) {
      return ((Enum<?>) type.getEnumConstants()[0]).name();
    }
    return type == boolean.class ? "true" : String.valueOf(number + 1);
  }

  /** Lists the valid calls, such as {@code get TEXT, put TEXT TEXT}. */
  public String usage() {
    return methods().stream().map(ClientCalls::usage).collect(Collectors.joining(", "));
  }

  private static String usage(Method method) {
    StringJoiner usage = new StringJoiner(" ").add(method.getName());
    for (Class<?> type : method.getParameterTypes()) {
      if (type == int.class || type == long.class) {
        usage.add("NUMBER");
      } else {
        usage.add(type == String.class ? "TEXT" : type.getSimpleName().toUpperCase(Locale.ROOT));
      }
    }
    return usage.toString();
  }

  /**
   * Checks a call.
   *
   * @throws IllegalArgumentException if the client has no such operation; the message is for the
   *     user
   */
  public void check(String call) {
    parseArguments(findMethod(call), call);
  }

  /** Makes a call on a proxy of a client's interface. */
  static void invoke(Object client, String call) {
    Method method = new ClientCalls(client.getClass().getInterfaces()[0]).findMethod(call);
    try {
      method.invoke(client, parseArguments(method, call));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("can't call " + method, e);
    }
  }

  private List<Method> methods() {
    return Stream.of(type.getMethods()).sorted(Comparator.comparing(ClientCalls::usage)).toList();
  }

  private static String[] words(String call) {
    return call.strip().split("\\s+", -1);
  }

  private Method findMethod(String call) {
    String[] words = words(call);
    for (Method method : methods()) {
      if (method.getName().equals(words[0]) && method.getParameterCount() == words.length - 1) {
        return method;
      }
    }
    throw new IllegalArgumentException("\"%s\" is no request; use %s".formatted(call, usage()));
  }

  private static Object[] parseArguments(Method method, String call) {
    String[] words = words(call);
    Class<?>[] types = method.getParameterTypes();
    Object[] arguments = new Object[types.length];
    try {
      for (int i = 0; i < types.length; i++) {
        arguments[i] = parseArgument(types[i], words[i + 1]);
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "\"%s\" has a wrong argument; use %s".formatted(call, usage(method)), e);
    }
    return arguments;
  }

  private static Object parseArgument(Class<?> type, String word) {
    if (type == String.class) {
      return word.replaceFirst("^\"(.*)\"$", "$1");
    } else if (type == int.class) {
      return Integer.valueOf(word);
    } else if (type == long.class) {
      return Long.valueOf(word);
    } else if (type == boolean.class && word.matches("true|false")) {
      return Boolean.valueOf(word);
    } else if (type.isEnum()) {
      for (Object constant : type.getEnumConstants()) {
        if (((Enum<?>) constant).name().equalsIgnoreCase(word)) {
          return constant;
        }
      }
    }
    throw new IllegalArgumentException(word + " is no " + type.getSimpleName());
  }
}
