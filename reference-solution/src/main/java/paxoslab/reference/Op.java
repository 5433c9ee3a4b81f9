package paxoslab.reference;

/**
 * A client's operation: the value that the servers agree on in one instance.
 *
 * @param kind get, put or append
 * @param key the key to read or write
 * @param value the string to put or append; "" for a get
 * @param clientId the client's name
 * @param opId the operation's number, which increases with each new operation of that client
 */
record Op(Kind kind, String key, String value, String clientId, long opId) {
  /** The type of an operation. */
  enum Kind {
    GET,
    PUT,
    APPEND
  }
}
