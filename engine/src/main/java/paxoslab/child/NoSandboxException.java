package paxoslab.child;

import paxoslab.solution.SolutionException;

/** Thrown instead of running foreign code on a computer that has no sandbox. */
public final class NoSandboxException extends SolutionException {
  NoSandboxException(String message) {
    super(message);
  }
}
