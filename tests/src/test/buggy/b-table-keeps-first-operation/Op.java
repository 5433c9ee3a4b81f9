package paxoslab.student;

record Op(Kind kind, String key, String value, String clientId, long opId) {
  enum Kind { GET, PUT, APPEND, NOOP }

  static Op noop() {
    return new Op(Kind.NOOP, "", "", "", 0);
  }
}
