package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

class ObjectHistoryTest {
  private static final String ADD =
      "\"msg\":{\"type\":\"AddArgs\",\"fields\":{\"clientId\":{\"type\":\"int\",\"value\":0},"
          + "\"opId\":{\"type\":\"int\",\"value\":1},\"by\":{\"type\":\"int\",\"value\":1}}}";
  private static final String SUM =
      "\"msg\":{\"type\":\"AddReply\",\"fields\":{\"sum\":{\"type\":\"int\",\"value\":1}}}";

  @Test
  void aValueBeginsAtTheFirstReplyEvenIfThatReplyIsLost(@TempDir Path folder) throws IOException {
    Labs.tryLoad("counter", ProjectRoot.ofProcess());
    Path known = ProjectRoot.ofProcess().resolve("labs/counter/gallery/late-copy.jsonl");
    String run =
        """
        {"id":0,"t":0,"kind":"call","peer":1,"op":"add","seq":0,"key":"","value":{"type":"int","value":1}}
        {"id":1,"t":0,"kind":"send","rpc":0,"from":1,"to":0,ADD,"cause":0}
        {"id":2,"t":1000,"kind":"deliver","rpc":0,"from":1,"to":0,"send":1}
        {"id":3,"t":1000,"kind":"reply","rpc":0,"from":0,"to":1,SUM,"cause":2}
        {"id":4,"t":1000,"kind":"drop","send":3,"why":"loss"}
        {"id":5,"t":500000,"kind":"timeout","rpc":0,"peer":1,"send":1}
        {"id":6,"t":500000,"kind":"send","rpc":1,"from":1,"to":0,ADD,"cause":5}
        {"id":7,"t":501000,"kind":"deliver","rpc":1,"from":1,"to":0,"send":6}
        {"id":8,"t":501000,"kind":"reply","rpc":1,"from":0,"to":1,SUM,"cause":7}
        {"id":9,"t":502000,"kind":"deliver-reply","rpc":1,"from":0,"to":1,"send":8}
        {"id":10,"t":502000,"kind":"result","peer":1,"op":"add","seq":0,"value":{"type":"int","value":1},"cause":9}
        """
            .replace("ADD", ADD)
            .replace("SUM", SUM);
    String header = Files.readAllLines(known).getFirst();
    Path file = Files.writeString(folder.resolve("lost-reply.jsonl"), header + "\n" + run);

    Timeline timeline = new Timeline(TraceFile.open(file).trace());

    assertThat(ObjectHistory.of(timeline).values())
        .extracting(ObjectHistory.Version::value, ObjectHistory.Version::from)
        .endsWith(tuple("1", 3));
  }
}
