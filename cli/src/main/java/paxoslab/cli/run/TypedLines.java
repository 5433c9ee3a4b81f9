package paxoslab.cli.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import paxoslab.util.Daemons;

/** Collects the lines that the user types, so that a running test can check for one cheaply. */
final class TypedLines {
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();

  TypedLines(InputStream keyboard, Consumer<String> notices) {
    Daemons.start("lab-keyboard", () -> read(keyboard, notices));
  }

  private void read(InputStream keyboard, Consumer<String> notices) {
    BufferedReader reader =
        new BufferedReader(new InputStreamReader(keyboard, Charset.defaultCharset()));
    try {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.add(line.strip());
      }
    } catch (IOException e) {
      notices.accept("can't read the keyboard (" + e.getMessage() + "); Ctrl-C quits");
    }
  }

  boolean hasNext() {
    return !lines.isEmpty();
  }

  String next() {
    return lines.remove();
  }
}
