package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Brief;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.RecordClass;
import paxoslab.wire.Value;

/**
 * A drawn message, and the fields that a click on it shows.
 *
 * @param box its label, or else its arrowhead, in pixels of the drawing
 * @param title such as {@code accept 3 "x" from p0 to p1}
 */
public record ClickableMessage(Arrow arrow, Box box, String title, List<Field> fields) {
  /** Longer values are truncated, because a snapshot or a batch of entries may have any length. */
  private static final int MAX_VALUE_LENGTH = 300;

  /** A component of the message's record. */
  public record Field(String name, String value) {}

  static ClickableMessage of(Arrow arrow, Box box, boolean lost, Timeline run) {
    return new ClickableMessage(
        arrow,
        box,
        ClusterHeadlines.describe(arrow, run) + (lost ? ", lost" : ""),
        fields(arrow, run));
  }

  /** The fields of a message, in the order of their declaration. */
  public static List<Field> fields(Arrow arrow, Timeline run) {
    Record message = Objects.requireNonNull(run.carries(arrow.start()));
    if (message instanceof LabRequest request) {
      return fields(request.body());
    } else if (message instanceof LabReply reply) {
      return fields(reply.body());
    }
    List<Field> fields = new ArrayList<>();
    for (var component : message.getClass().getRecordComponents()) {
      Object value = RecordClass.of(message.getClass()).get(message, fields.size());
      String text = value instanceof String ? "\"" + value + '"' : String.valueOf(value);
      fields.add(field(component.getName(), text));
    }
    return fields;
  }

  private static List<Field> fields(Value.Struct body) {
    return body.fields().stream().map(part -> field(part.name(), part.value().toString())).toList();
  }

  private static Field field(String name, String value) {
    return new Field(name, Brief.escaped(Brief.fit(value, MAX_VALUE_LENGTH)));
  }
}
