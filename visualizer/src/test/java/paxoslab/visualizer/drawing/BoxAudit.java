package paxoslab.visualizer.drawing;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.api.AcceptArgs;
import paxoslab.api.Request;
import paxoslab.diagnose.TraceIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Messages;

/**
 * Reads the boxes of a Paxos diagram from its marks, without colour, and compares them with the
 * trace.
 */
final class BoxAudit {
  private final Timeline run;
  private final TraceIndex trace;
  private final DiagramLayout layout;
  private final int last;
  private final List<String> problems = new ArrayList<>();

  /** The diagram may show the events up to {@code last}. */
  BoxAudit(Timeline run, DiagramLayout layout, int last) {
    this.run = run;
    this.trace = run.run();
    this.layout = layout;
    this.last = last;
  }

  List<String> problems() {
    layout
        .boxes()
        .forEach((vote, place) -> {
          require(vote.place() <= last, "is drawn too early", vote.index());
          require(
              layout.boxes().values().stream().filter(place.grown(-1)::overlaps).count() == 1,
              "overlaps another",
              vote.index());
          if (vote.inferred()) {
            require(
                layout.drawing().marks(Mark.Path.class).stream()
                    .anyMatch(outline -> outline.dash() > 0 && holds(place, outline.points())),
                "isn't marked as inferred",
                vote.index());
          } else {
            check(vote.index(), place);
          }
        });
    return problems;
  }

  private void require(boolean holds, String problem, int index) {
    if (!holds) {
      problems.add("the box of event " + index + " " + problem);
    }
  }

  private static boolean holds(Box place, List<Point> points) {
    return points.stream().allMatch(point -> place.overlaps(Box.around(point, 1, 1)));
  }

  private List<String> textsIn(Box place) {
    return layout.drawing().marks(Mark.Words.class).stream()
        .filter(words -> holds(place, List.of(words.left())))
        .map(Mark.Words::text)
        .toList();
  }

  private Request<?> request(int index) {
    return trace.request(run.event(index)).map(TraceEvent.Send::msg).orElse(null);
  }

  private void check(int index, Box place) {
    TraceEvent.Reply reply = (TraceEvent.Reply) run.event(index);
    Request<?> request = request(index);
    Point middle = new Point(place.x() + place.width() / 2, place.y() + place.height() / 2);
    require(
        Math.abs(layout.y(reply.from()).orElseThrow() - middle.y()) < 0.01,
        "isn't at its acceptor",
        index);
    // A box of an earlier page stands at the edge.
    int arrival = reply.cause();
    require(
        !layout.view().shows(arrival)
            || (place.right() >= layout.x(arrival)
                && (place.x() <= layout.x(index) || !layout.view().shows(index))),
        "isn't between its request and its reply",
        index);
    LaneAudit shapes = new LaneAudit(layout);
    boolean hasCorner = shapes.isRectangle(place);
    require(hasCorner == request instanceof AcceptArgs, "has the wrong shape", index);
    boolean isStruck = shapes.isStruck(place);
    require(isStruck != Messages.isYes(reply.msg()), "has the wrong outcome", index);
    if (run.peerLanes().size() > 16 && layout.view().folded().isEmpty()) {
      return; // So many lanes have no room for text.
    }
    List<String> texts = textsIn(place);
    String ballot = String.valueOf(Messages.ballot(request));
    require(
        !run.hasBallots()
            || texts.contains(ballot)
            || texts.contains("#" + Messages.seq(request) + ": " + ballot),
        "lacks its ballot",
        index);
    if (request instanceof AcceptArgs accept && !isStruck) {
      String value = ValueLabel.format(accept.v(), Wording.LABEL_VALUE, run);
      require(
          layout.boxes().entrySet().stream()
              .anyMatch(other ->
                  other.getKey().accepts(accept) && textsIn(other.getValue()).contains(value)),
          "lacks its value " + value,
          index);
    }
    boolean isFramed =
        layout.drawing().marks(Mark.Box.class).stream()
            .anyMatch(frame ->
                frame.arc() > 0
                    && new Point(frame.x() + frame.width() / 2, frame.y() + frame.height() / 2)
                            .distance(middle)
                        < 0.01
                    && frame.height() < 2 * place.height());
    require(
        !isFramed
            || (request instanceof AcceptArgs
                && !isStruck
                && index <= last
                && mayHaveMajority(request, reply.to())),
        "is framed without a majority",
        index);
  }

  private boolean mayHaveMajority(Request<?> accept, int proposer) {
    Set<Integer> acceptors = new HashSet<>();
    boolean asksItself = false;
    for (int index = 0; index <= last; index++) {
      if (run.event(index) instanceof TraceEvent.Reply reply
          && Messages.isYes(reply.msg())
          && accept.equals(request(index))) {
        acceptors.add(reply.from());
      }
      asksItself |=
          run.event(index) instanceof TraceEvent.Send send
              && send.to() == proposer
              && send.msg().equals(accept);
    }
    return 2 * (acceptors.size() + (asksItself ? 0 : 1)) > run.peerLanes().size();
  }
}
