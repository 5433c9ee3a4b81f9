package paxoslab.wire;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The label of a message that a student declared: {@code vote(term=3, last=9)}. No lab explains its
 * fields, so the label names them.
 *
 * @param name the message's type, or {@code rejected} for a reply whose {@code ok} is false
 * @param fields such as {@code term=3}
 * @param number such as {@code " #3"} for a request with an {@code opId}; else ""
 */
public record FieldLabel(String name, List<String> fields, String number) {
  /** Empty for a message that its lab declares. */
  public static Optional<FieldLabel> of(Object message) {
    if (message instanceof LabRequest request && request.own()) {
      Value.Struct body = request.body();
      String number =
          body.fields().stream()
              .filter(field -> field.name().equals("opId"))
              .map(field -> " #" + Brief.ofField(field.value()))
              .findFirst()
              .orElse("");
      // The arrow already shows which client sends its operation.
      List<String> hidden = number.isEmpty() ? List.of() : List.of("opId", "clientId");
      return Optional.of(new FieldLabel(name(body), fields(body, hidden), number));
    } else if (message instanceof LabReply reply && reply.own()) {
      String name = reply.isRefusal() ? "rejected" : name(reply.body());
      return Optional.of(new FieldLabel(name, fields(reply.body(), List.of("ok")), ""));
    }
    return Optional.empty();
  }

  private static String name(Value.Struct body) {
    String type = Messages.simpleName(body).replaceFirst("(?<=.)Args$", "");
    int first = Math.min(1, type.length());
    return type.substring(0, first).toLowerCase(Locale.ROOT) + type.substring(first);
  }

  private static List<String> fields(Value.Struct body, List<String> hidden) {
    return body.fields().stream()
        .filter(field -> !hidden.contains(field.name()))
        .map(field -> field.name() + "=" + Brief.ofField(field.value()))
        .toList();
  }

  /** The label with all fields. */
  public String text() {
    return withFirst(fields.size());
  }

  /** The label with as many whole fields as fit into this length. */
  public String text(int length) {
    int shown = fields.size();
    while (shown > 0 && withFirst(shown).length() > length) {
      shown--;
    }
    return Brief.fit(withFirst(shown), length);
  }

  private String withFirst(int count) {
    if (count == 0) {
      return name + (fields.isEmpty() ? "" : "(…)") + number;
    }
    String end = count < fields.size() ? ", …)" : ")";
    return name + "(" + String.join(", ", fields.subList(0, count)) + end + number;
  }
}
