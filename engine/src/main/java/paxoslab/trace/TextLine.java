package paxoslab.trace;

/** A line of a file, with its file name and number for error messages. */
record TextLine(String file, int number, String text) {
  private static final String JSON_SEPARATORS = " \t\r,:";

  /** Creates an error at a column, counted from 1. */
  TraceFormatException error(int column, String problem) {
    return new TraceFormatException(file, number, column, problem);
  }

  /** The column of the first value at or after this offset. */
  int column(int offset) {
    int i = offset;
    while (i < text.length() && JSON_SEPARATORS.indexOf(text.charAt(i)) >= 0) {
      i++;
    }
    return i + 1;
  }

  int lastColumn() {
    return Math.max(1, text.stripTrailing().length());
  }
}
