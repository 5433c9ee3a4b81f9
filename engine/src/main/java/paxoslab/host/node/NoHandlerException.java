package paxoslab.host.node;

/**
 * Signals a request that was sent to the wrong kind of node. It has no stack trace, because the bug
 * isn't in the receiver.
 */
public final class NoHandlerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NoHandlerException(Object request, Object receiver, String remedy) {
    super(
        "a request of type %s was sent to a %s, which has no handler for it"
                .formatted(request.getClass().getSimpleName(), receiver.getClass().getSimpleName())
            + remedy,
        null,
        false,
        false);
  }
}
