package paxoslab.solution.bytecode;

import paxoslab.wire.Location;

/**
 * Code in a student's classes that may make two runs differ. It is harmless if nothing depends on
 * it, so it is legal, and reported only once two runs have differed.
 *
 * @param at the code's location, such as {@code PaxosPeer.java:41}
 * @param what explains why the code's result may vary
 * @param remedy tells the student what to write instead
 */
public record Suspect(Location at, String what, String remedy) {
  @Override
  public String toString() {
    return at + ": " + what + "; " + remedy;
  }
}
