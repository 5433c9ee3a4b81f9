package paxoslab.host.node;

/** A request went to the wrong kind of node. It has no stack, because the receiver is innocent. */
public final class NoHandlerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NoHandlerException(Object request, Object receiver, boolean own) {
    super(
        "a request of type %s was sent to a %s, which has no handler for it"
                .formatted(request.getClass().getSimpleName(), receiver.getClass().getSimpleName())
            + (own ? "; a handler is a public method with the request as its only parameter" : ""),
        null,
        false,
        false);
  }
}
