package paxoslab.junit;

import java.util.NoSuchElementException;

/** A test asked for the result of a client's operation that hasn't returned. */
public final class IncompleteOperationException extends NoSuchElementException {
  IncompleteOperationException(String operation) {
    super("the " + operation + " isn't complete");
  }
}
