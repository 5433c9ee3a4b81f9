package paxoslab.trace;

import java.io.IOException;

/** A file is not what this lab can read as it; says what is wrong first, and where. */
public final class TraceFormatException extends IOException {
  private final String file;
  private final int line;

  TraceFormatException(String file, int line, String problem) {
    super(file + ", line " + line + ": " + problem);
    this.file = file;
    this.line = line;
  }

  /** The file, as the caller named it. */
  public String file() {
    return file;
  }

  /** The line of the first thing wrong, counted from 1. */
  public int line() {
    return line;
  }
}
