package paxoslab.wire;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The label of a message whose type a student declared, such as {@code vote(term=3, last=9)}. The
 * lab has no label template for such a type, so the label lists the fields by name.
 *
 * @param name the message's type, or {@code rejected} for a reply whose {@code ok} is false
 * @param fields such as {@code term=3}
 * @param number the label's suffix, such as {@code " op 3"} for a request with an {@code opId};
 *     otherwise empty
 */
public record FieldLabel(String name, List<String> fields, String number) {
  /** Returns a message's label; empty unless the student declared the message. */
  public static Optional<FieldLabel> of(Object message) {
    if (message instanceof LabRequest request && request.own()) {
      Value.Struct body = request.body();
      String number = body.field("opId").map(opId -> " op " + Brief.ofField(opId)).orElse("");
      // The message's arrow in a diagram already shows which client sent it.
      List<String> hiddenFields = number.isEmpty() ? List.of() : List.of("opId", "clientId");
      return Optional.of(
          new FieldLabel(displayName(body), formatFields(body, hiddenFields), number));
    } else if (message instanceof LabReply reply && reply.own()) {
      String name = reply.isRejection() ? "rejected" : displayName(reply.body());
      return Optional.of(new FieldLabel(name, formatFields(reply.body(), List.of("ok")), ""));
    }
    return Optional.empty();
  }

  /** Turns a type such as {@code VoteArgs} into {@code vote}. */
  private static String displayName(Value.Struct body) {
    String type = Messages.simpleName(body).replaceFirst("(?<=.)Args$", "");
    int initialLength = Math.min(1, type.length());
    return type.substring(0, initialLength).toLowerCase(Locale.ROOT)
        + type.substring(initialLength);
  }

  private static List<String> formatFields(Value.Struct body, List<String> hiddenFields) {
    return body.fields().stream()
        .filter(field -> !hiddenFields.contains(field.name()))
        .map(field -> field.name() + "=" + Brief.ofField(field.value()))
        .toList();
  }

  /** The label with all fields. */
  public String text() {
    return textWithFields(fields.size());
  }

  /** The label with as many whole fields as fit into this length. */
  public String text(int maxLength) {
    int fieldCount = fields.size();
    while (fieldCount > 0 && textWithFields(fieldCount).length() > maxLength) {
      fieldCount--;
    }
    return Brief.fit(textWithFields(fieldCount), maxLength);
  }

  private String textWithFields(int count) {
    if (count == 0) {
      return name + (fields.isEmpty() ? "" : "(…)") + number;
    }
    String end = count < fields.size() ? ", …)" : ")";
    return name + "(" + String.join(", ", fields.subList(0, count)) + end + number;
  }
}
