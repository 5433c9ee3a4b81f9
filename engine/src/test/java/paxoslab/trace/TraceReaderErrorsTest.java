package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceReaderErrorsTest {
  private static final String HEADER =
      "{'format':'paxoslab-trace','version':1,'scenario':'s','title':'t','seed':1,'params':{},"
          + "'nodes':[{'name':'p0','role':'peer'},{'name':'p1','role':'peer'}],"
          + "'rpcTimeoutMicros':5}\n";
  private static final String HEAL = "{'id':4,'t':9,'kind':'heal'}\n";

  @TempDir private Path dir;

  @Test
  void aMissingFileIsNamed() {
    Path file = dir.resolve("none.jsonl");

    assertThatExceptionOfType(FileNotFoundException.class)
        .isThrownBy(() -> TraceReader.read(file))
        .withMessage("no such file: " + file);
  }

  @Test
  void aDirectoryIsNoTrace() {
    assertThatExceptionOfType(IOException.class)
        .isThrownBy(() -> TraceReader.read(dir))
        .withMessageContaining("is a directory");
  }

  @ParameterizedTest
  @CsvSource({"facts,1", "summary,true", "steps,[1]", "steps,[null]", "law,1", "origin,1"})
  void partOfAViolationWithTheWrongTypeIsAFormatError(String field, String value)
      throws IOException {
    String violation = "{'kind':'finding','rule':'r','text':'t','%s':%s}\n".formatted(field, value);
    Path file =
        Files.writeString(dir.resolve("t.jsonl"), (HEADER + HEAL + violation).replace('\'', '"'));

    assertThatExceptionOfType(TraceFormatException.class)
        .isThrownBy(() -> TraceReader.read(file))
        .withMessageContaining('"' + field + '"');
  }

  @Test
  void anEmptyFileIsSaidToBeEmpty() {
    assertProblem("", 1, "the file is empty");
    assertProblem("\n \n", 1, "the file is empty");
  }

  @Test
  void jsonThatIsNoHeaderIsRejected() {
    assertProblem("[1]\n", 1, "expected an object, found [1]");
    assertProblem("{'id':0,'t':0,'kind':'heal'}\n", 1, "expected the header of a trace");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"hello", "{'id':4 't':9}", "{'id':4,}", "{'id':04}", "{id:4}", "{} x", "{}{}"})
  void malformedLastLineIsNotTakenForATruncatedOne(String line) {
    assertProblem(HEADER + line + "\n", 2, "the JSON is malformed");
  }

  @Test
  void anotherFormatOrVersionIsToldBeforeAnythingElse() {
    assertProblem(
        "{'format':'pcap','nodes':3}\n",
        1,
        "expected the header of a trace: {\"format\":\"paxoslab-trace\"");
    assertProblem(
        "{'format':'paxoslab-trace','version':4,'nodes':{}}\n",
        1,
        "4; this version of Paxos Lab reads versions 1 to 3: update Paxos Lab");
    assertProblem("{'format':'paxoslab-trace','version':0}\n", 1, "record the run again");
  }

  @Test
  void aHeaderSaysWhatItLacks() {
    assertProblem(HEADER.replace("'seed':1,", ""), 1, "the line needs \"seed\"");
    assertProblem(HEADER.replace("'version':1,", ""), 1, "the line needs \"version\"");
    assertProblem(
        HEADER.replace("'seed':1", "'seed':'1'"), 1, "expected a whole number, found \"1\"");
    assertProblem(HEADER.replace("'seed':1", "'seed':1.5"), 1, "found one that is not whole");
    assertProblem(HEADER.replace("'params':{}", "'params':{'a':1}"), 1, "expected a string");
    assertProblem(HEADER.replace("'name':'p1',", ""), 1, "the object needs \"name\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'id':5,'t':9,'kind':'sned'} | expected call, choice," + " deaf, deliver,",
        "{'id':4,'t':9,'kind':'heal'} | \"id\": expected an id" + " above 4, found 4",
        "{'id':5,'t':8,'kind':'heal'} | time never falls:" + " expected 9 or more, found 8",
        "{'t':9,'kind':'heal'} | the line" + " needs \"id\"",
        "{'id':5,'t':9} | the line needs \"kind\"",
        "{'id':'5','t':9,'kind':'heal'} | expected a whole number," + " found \"5\"",
        "{'id':5.0,'t':9,'kind':'heal'} | expected a whole number,"
            + " found one that is not whole",
        "{'id':5000000000,'t':9,'kind':'heal'} | expected a whole number" + " of 32 bits",
        "{'id':5,'t':99999999999999999999,'kind':'heal'} | or too large",
        "{'id':5,'t':9,'kind':'kill','peer':2} | the header has 2 nodes,"
            + " counted from 0; found 2",
        "{'id':5,'t':9,'kind':'kill','peer':-1} | found -1",
        "{'id':5,'t':9,'kind':'duplicate','send':5} | expected the id of an"
            + " earlier event, found 5",
        "{'id':5,'t':9,'kind':'timer','peer':0,'cause':-1} | expected the id of an"
            + " earlier event, found -1",
        "{'id':5,'t':9,'kind':'drop','send':4,'why':'fun'} | expected loss,"
            + " partition, dead, late, found \"fun\"",
        "{'id':5,'t':9,'kind':'drop','send':4,'why':'LOSS'} | found \"LOSS\"",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'stop','seq':1} | expected start, done,"
            + " get, put, append, found \"stop\"",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'get','seq':1} | the line needs \"key\""
            + " (kind call, op get)",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'put','seq':1,'key':'k'} | the line needs"
            + " \"value\" (kind call, op put)",
        "{'id':5,'t':9,'kind':'result','peer':0,'op':'get','seq':1} | the line needs \"value\""
            + " (kind result, op get)",
        "{'id':5,'t':9,'kind':'reply','rpc':1,'from':0,'to':1,'msg':'PutReply','result':'DONE'} |"
            + " expected done, retry, found \"DONE\"",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'start','seq':1,'value':3} | expected a"
            + " value with its type",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'start','seq':1,'value':[]} | expected a"
            + " value",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'start','seq':1,'value':{'type':'int','value':'x'}} |"
            + " expected one int, found \"x\"",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'start','seq':1,'value':{'value':1}}             |"
            + " the object needs \"type\"",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'start','seq':1} | the line needs \"value\""
            + " (kind call, op start)",
        "{'id':5,'t':9,'kind':'call','peer':0,'op':'start','seq':1,'value':null} | the line"
            + " needs \"value\"",
        "{'id':5,'t':9,'kind':'send','rpc':1,'from':0,'to':1,'msg':'AcceptArgs','seq':1,'n':2} |"
            + " the line needs \"v\" (kind send, msg AcceptArgs)",
        "{'id':5,'t':9,'kind':'send','rpc':1,'from':0,'to':1,'msg':'ChooseArgs','seq':1} |"
            + " the line needs \"v\" (kind send, msg ChooseArgs)",
        "{'id':5,'t':9,'kind':'result','peer':0,'op':'status','seq':1} | needs" + " \"fate\"",
        "{'id':5,'t':9,'kind':'result','peer':0,'op':'min'} | needs" + " \"number\"",
        "{'id':5,'t':9,'kind':'send','rpc':1,'from':0,'to':1,'msg':'SeqReply','ok':true} |"
            + " expected PrepareArgs, AcceptArgs, ChooseArgs, SeqArgs, GetArgs, PutArgs,"
            + " AppendArgs, found \"SeqReply\"",
        "{'id':5,'t':9,'kind':'send','rpc':1,'from':0,'to':1,'msg':'PrepareArgs','seq':1} |"
            + " the line needs \"n\" (kind send, msg PrepareArgs)",
        "{'id':5,'t':9,'kind':'deaf','peer':0,'deaf':1} | expected true or false," + " found 1",
        "{'kind':'choice','key':'k','value':1} | a choice comes before the" + " first event",
        "{'kind':'finding','rule':'r','text':'t','evidence':['a']} | expected a whole number",
        "{'kind':'finding','rule':'r','text':'t','evidence':7} | expected a list" + " in brackets",
        "{'kind':'finding','rule':'r','text':'t','severity':'bad'} | expected hard, bound,"
            + " advice",
        "{'id':5,'t':9,'kind':'note','text':'\\x'} | malformed",
        "{'id':5,'t':9,'kind':'note','text':'\\u00g0'} | malformed",
      })
  void theFirstThingWrongIsNamed(String line, String problem) {
    assertProblem(HEADER + HEAL + line + "\n{'id':6,'t':9,'kind':'heal'}\n", 3, problem);
  }

  @Test
  void aLineCutInTheMiddleOfTheFileIsAnError() {
    assertProblem(HEADER + "{'id':4,'t':\n" + HEAL, 2, "the line ends before its object");
  }

  @Test
  void anEventAfterAFindingIsOutOfOrder() {
    String finding = "{'kind':'finding','rule':'r','text':'t','evidence':[]}\n";

    assertProblem(HEADER + finding + HEAL, 3, "an event comes before the first finding");
  }

  @Test
  void aByteThatIsNotUtf8IsNamed() {
    byte[] bytes =
        (HEADER + "{'id':4,'é':1}\n" + HEAL)
            .replace('\'', '"')
            .getBytes(StandardCharsets.ISO_8859_1);

    TraceFormatException e = problem(bytes);

    assertThat(e).hasMessageContaining("line 2: the line is not UTF-8");
  }

  @Test
  void deepNestingIsRefusedNotOverflowed() {
    assertProblem(HEADER + "{'new':" + "[".repeat(100_000) + "\n", 2, "nested over 1000");
  }

  private static void assertProblem(String text, int line, String problem) {
    TraceFormatException e = problem(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));

    assertThat(e)
        .hasMessageStartingWith("bad.jsonl, line " + line + ": ")
        .hasMessageContaining(problem);
  }

  private static TraceFormatException problem(byte[] bytes) {
    TraceFormatException e =
        catchThrowableOfType(
            TraceFormatException.class,
            () ->
                TraceReader.read("bad.jsonl", new ByteArrayInputStream(bytes), new TraceSink() {}));
    assertThat(e).isNotNull();
    return e;
  }
}
