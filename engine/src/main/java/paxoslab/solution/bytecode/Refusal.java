package paxoslab.solution.bytecode;

import paxoslab.wire.Location;

/**
 * Code in a student's classes that the lab refuses.
 *
 * @param what the code there, such as {@code Thread.sleep}
 * @param remedy the advice on what to use instead, such as "use env.sleep(Duration)"
 */
public record Refusal(Location at, String what, String remedy) {
  @Override
  public String toString() {
    return at + ": " + what + " is forbidden; " + remedy;
  }
}
