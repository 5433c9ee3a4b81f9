package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;

/**
 * Reads the boxes of each lane from left to right, as a student would, and checks that an acceptor
 * could have voted that way. It looks only at the drawing.
 */
final class LaneAudit {
  private final DiagramLayout layout;

  LaneAudit(DiagramLayout layout) {
    this.layout = layout;
  }

  List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (layout.view().lanes().size() > 16) {
      return problems; // So many lanes have no room for text.
    }
    for (int lane : layout.view().lanes()) {
      int promised = -1;
      int binding = -1;
      boolean isForgotten = false;
      StringBuilder read = new StringBuilder(layout.view().name(lane) + ":");
      for (Box box : boxesOn(lane)) {
        int ballot = ballot(box);
        boolean isRejected = isStruck(box);
        read.append(isRejected ? " no" : " ").append(isRectangle(box) ? "A" : "P").append(ballot);
        boolean hasReason = promised > ballot || (promised == ballot && !isRectangle(box));
        isForgotten |= hasLabel(box, VoteMarks.FORGOTTEN);
        if (isRejected && !hasReason && !isForgotten) {
          problems.add(read + " rejects without a reason");
        } else if (!isRejected && ballot < binding) {
          problems.add(read + " breaks a promise");
        } else if (!isRejected) {
          promised = ballot;
          binding = hasLabel(box, VoteMarks.UNDONE) ? binding : ballot;
        }
      }
    }
    return problems;
  }

  private List<Box> boxesOn(int lane) {
    double y = layout.y(lane).orElseThrow();
    return layout.boxes().values().stream()
        .filter(box -> box.y() < y && y < box.bottom())
        .sorted(Comparator.comparingDouble(Box::x))
        .toList();
  }

  private boolean hasLabel(Box box, String text) {
    return layout.labels().stream()
        .anyMatch(
            label -> label.text().equals(text) && box.overlaps(Box.around(label.meant(), 1, 1)));
  }

  private int ballot(Box box) {
    return layout.drawing().marks(Mark.Words.class).stream()
        .filter(words -> box.overlaps(Box.around(words.left(), 1, 1)))
        .filter(words -> words.text().matches("-?\\d+"))
        .min(Comparator.comparingDouble(words -> words.left().x()))
        .map(words -> Integer.valueOf(words.text()))
        .orElseThrow();
  }

  boolean isRectangle(Box box) {
    return layout.drawing().marks(Mark.Area.class).stream()
        .flatMap(area -> area.points().stream())
        .anyMatch(point -> point.distance(new Point(box.x(), box.y())) < 0.01);
  }

  boolean isStruck(Box box) {
    Point middle = new Point(box.x() + box.width() / 2, box.y() + box.height() / 2);
    return layout.drawing().marks(Mark.Line.class).stream()
        .anyMatch(line ->
            line.from().y() > line.to().y()
                && line.from().toward(line.to(), 0.5).distance(middle) < 0.01);
  }
}
