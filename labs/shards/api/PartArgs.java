package shards.api;

import paxoslab.api.Request;

/**
 * The coordinator of a swap asks the participant to do its part.
 *
 * @param clientId the client that requested the swap
 * @param opId the swap's operation number, from its {@link SwapArgs}
 * @param step COMMIT; two-phase commit also uses PREPARE and ABORT
 * @param key the participant's key
 * @param value the new value of that key, or "" if this step needs none
 */
public record PartArgs(int clientId, int opId, Step step, String key, String value)
    implements Request<StoreReply>, Operation {
  /** The steps of a two-phase commit. You may need fewer. */
  public enum Step {
    PREPARE,
    COMMIT,
    ABORT
  }
}
