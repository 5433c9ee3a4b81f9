package paxoslab.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Log;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Checks that all calls of {@code env.claim} for one subject give the same value. Only the first
 * conflict is reported.
 */
final class Claims {
  private static final int LONGEST_TEXT = 120;

  /** The characters to show before the first difference of two long values. */
  private static final int CONTEXT = 30;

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
      report(
          claim,
          conflict(claim, Brief.plain(value), first, Brief.plain(old)),
          List.of(first, claim));
    }
  }

  private String conflict(Log claim, String value, Log first, String old) {
    // Long values are shown from just before their first difference.
    int same = Arrays.mismatch(value.toCharArray(), old.toCharArray());
    int from = same < LONGEST_TEXT - CONTEXT ? 0 : same - CONTEXT;
    return "%s claims that %s is %s, but %s claimed that it is %s.%s"
        .formatted(
            node(claim),
            subject(claim),
            shown(value, from),
            node(first),
            shown(old, from),
            same < 0 ? " The two values differ in type." : "");
  }

  private static String shown(String value, int from) {
    return Brief.fit(from == 0 ? value : "…" + Brief.whole(value.substring(from)), LONGEST_TEXT);
  }

  private static String subject(Log claim) {
    return Brief.fit(Brief.escaped(String.valueOf(claim.name())), LONGEST_TEXT);
  }

  /** The evidence has each claim and the event that led to it, usually a message's arrival. */
  private void report(Log claim, String text, List<Log> proof) {
    reported = true;
    List<Integer> evidence =
        proof.stream()
            .flatMap(one -> Stream.of(one.cause(), one.id()))
            .filter(id -> id != TraceEvent.NONE)
            .distinct()
            .sorted()
            .toList();
    List<Finding.Step> steps =
        proof.stream()
            .map(
                one ->
                    new Finding.Step(
                        one.id(), Brief.fit(node(one) + " " + one.text(), LONGEST_TEXT)))
            .toList();
    sink.accept(
        Finding.of(LabRules.CLAIMS_AGREE, text)
            .at(claim.id(), claim.peer())
            .saying(text, steps)
            .shownBy(evidence, claim.at())
            .marking(proof.stream().map(Log::id).toList()));
  }

  private String node(Log claim) {
    return header.nodes().get(claim.peer()).name();
  }
}
