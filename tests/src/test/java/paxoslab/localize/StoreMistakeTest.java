package paxoslab.localize;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;

/** A store's wrong answer is often given by innocent code; the line that led to it is named. */
class StoreMistakeTest {
  @Tag("ci")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          client-takes-retry-for-an-answer      | M01 | if (reply.isPresent()) {
          client-remembers-what-it-read         | K01 | return known.computeIfAbsent(
          client-operations-not-numbered        | K02 | ask(new GetArgs
          store-answers-when-proposed           | K01 | state.answer(op).orElse("")
          store-takes-any-decision-for-its-own  | K05 | state.answer(op).orElse("")
          store-duplicates-known-by-content     | K01 | written.add(
          store-operations-known-by-number-alone | K02 | return last == null || last.opId() < op.opId();
          store-append-replaces                 | K01 | case APPEND -> values.put(
          store-put-keeps-what-is-there         | K01 | values.putIfAbsent(
          store-append-puts-the-whole-text      | L02 | AppendReply(result(perform(op)))
          store-two-tasks-apply                 | K02 | paxos.status(next);
          store-never-done                      | O01 | paxos.status(next);
          store-log-kept                        | O03 | log.add(op);
          store-never-quiet                     | O06 | paxos.start(next, new Op(
          store-proposes-everywhere             | O04 | paxos.start(seq + 2,
          """)
  void lineThatLedToAWrongAnswerIsNamed(String fault, String id, String code) {
    Finding finding = WrongConditionTest.failure(fault, id);

    assertThat(WrongConditionTest.line(fault, finding)).as(finding.text()).contains(code);
  }

  @Tag("ci")
  @Test
  void earlyReadOfACorrectStoreIsNotBlamedOnAWrite() {
    Finding finding = WrongConditionTest.failure("store-get-reads-when-asked", "L05");

    assertThat(finding.cause()).as(finding.text()).isEqualTo(Cause.READ_TOO_SOON);
  }
}
