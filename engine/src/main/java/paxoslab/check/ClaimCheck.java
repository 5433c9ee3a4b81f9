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
 * Checks that nodes agree. A student's code calls {@code env.claim} to state the value of a
 * subject, such as the command in a log slot, and all claims about one subject must give the same
 * value. Only the first conflict is reported.
 */
final class ClaimCheck {
  private static final int MAX_TEXT_LENGTH = 120;

  /** The characters to show before the first difference of two long values. */
  private static final int CONTEXT_LENGTH = 30;

  private final Header header;
  private final Consumer<Finding> sink;
  private final Map<String, Log> firstBySubject = new HashMap<>();
  private boolean reported;

  ClaimCheck(Header header, Consumer<Finding> sink) {
    this.header = header;
    this.sink = sink;
  }

  void on(TraceEvent event) {
    if (reported || !(event instanceof Log claim) || claim.name() == null) {
      return;
    }
    Value value = claim.value();
    if (value == null) {
      report(claim, nodeName(claim) + " " + claim.text() + ".", List.of(claim));
      return;
    }
    Log first = firstBySubject.putIfAbsent(claim.name(), claim);
    Value firstValue = first == null ? null : first.value();
    if (first != null && firstValue != null && !firstValue.equals(value)) {
      report(
          claim,
          describeConflict(claim, Brief.plain(value), first, Brief.plain(firstValue)),
          List.of(first, claim));
    }
  }

  private String describeConflict(Log claim, String value, Log first, String firstValue) {
    // Long values are shown from just before their first difference.
    int firstDifference = Arrays.mismatch(value.toCharArray(), firstValue.toCharArray());
    int from =
        firstDifference < MAX_TEXT_LENGTH - CONTEXT_LENGTH ? 0 : firstDifference - CONTEXT_LENGTH;
    return "%s claims that %s is %s, but %s claimed that it is %s.%s"
        .formatted(
            nodeName(claim),
            subject(claim),
            excerpt(value, from),
            nodeName(first),
            excerpt(firstValue, from),
            firstDifference < 0 ? " The two values differ in type." : "");
  }

  private static String excerpt(String value, int from) {
    return Brief.fit(from == 0 ? value : "…" + Brief.whole(value.substring(from)), MAX_TEXT_LENGTH);
  }

  private static String subject(Log claim) {
    return Brief.fit(Brief.escaped(String.valueOf(claim.name())), MAX_TEXT_LENGTH);
  }

  /** The evidence has each claim and the event that led to it, usually a message's arrival. */
  private void report(Log claim, String text, List<Log> claims) {
    reported = true;
    List<Integer> evidence =
        claims.stream()
            .flatMap(logged -> Stream.of(logged.cause(), logged.id()))
            .filter(id -> id != TraceEvent.NONE)
            .distinct()
            .sorted()
            .toList();
    List<Finding.Step> steps =
        claims.stream()
            .map(logged ->
                new Finding.Step(
                    logged.id(),
                    Brief.fit(nodeName(logged) + " " + logged.text(), MAX_TEXT_LENGTH)))
            .toList();
    sink.accept(
        Finding.of(LabRules.CLAIMS_AGREE, text)
            .at(claim.id(), claim.peer())
            .saying(text, steps)
            .shownBy(evidence, claim.at())
            .marking(claims.stream().map(Log::id).toList()));
  }

  private String nodeName(Log claim) {
    return header.nodes().get(claim.peer()).name();
  }
}
