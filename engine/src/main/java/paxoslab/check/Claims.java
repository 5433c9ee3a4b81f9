package paxoslab.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** Compares the nodes' calls of {@code env.claim}. Only the first conflict is reported. */
final class Claims {
  private static final int LONGEST_TEXT = 200;

  private final Header header;
  private final Consumer<Finding> sink;
  private final Map<String, Log> firstBySubject = new HashMap<>();
  private boolean reported;

  Claims(Header header, Consumer<Finding> sink) {
    this.header = header;
    this.sink = sink;
  }

  void on(TraceEvent event) {
    if (reported || !(event instanceof Log claim) || claim.name() == null) {
      return;
    }
    Value value = claim.value();
    if (value == null) {
      report(claim, node(claim) + " " + claim.text() + ".", List.of(claim));
      return;
    }
    Log first = firstBySubject.putIfAbsent(claim.name(), claim);
    Value old = first == null ? null : first.value();
    if (first != null && old != null && !old.equals(value)) {
      String text =
          "%s claims that %s is %s, but %s claimed that it is %s.%s"
              .formatted(
                  node(claim),
                  Brief.fit(Brief.escaped(claim.name()), LONGEST_TEXT),
                  shown(value),
                  node(first),
                  shown(old),
                  shown(value).equals(shown(old)) ? " Their types or omitted parts differ." : "");
      report(claim, text, List.of(first, claim));
    }
  }

  private static String shown(Value value) {
    return Brief.fit(Brief.plain(value), LONGEST_TEXT);
  }

  private void report(Log claim, String text, List<Log> proof) {
    reported = true;
    List<Integer> events = proof.stream().map(Log::id).toList();
    List<Finding.Step> steps =
        proof.stream()
            .map(one -> new Finding.Step(one.id(), node(one) + " " + one.text()))
            .toList();
    sink.accept(
        Finding.of(LabRules.CLAIMS_AGREE, text)
            .at(claim.id(), claim.peer())
            .saying(text, steps)
            .shownBy(events, claim.at())
            .marking(events));
  }

  private String node(Log claim) {
    return header.nodes().get(claim.peer()).name();
  }
}
