package paxoslab.rules;

/** The consequence of violating a rule. */
public enum Severity {
  /** No correct peer violates it, so the test fails. */
  HARD,
  /** A configurable limit; exceeding it fails the test. */
  BOUND,
  /** A warning about legal but slow or fragile code. It is printed, and costs no points. */
  ADVICE
}
