package multipaxos.api;

import java.util.List;

/**
 * Phase 1b. In a rejection, use an empty list and {@link Snapshot#NONE}.
 *
 * @param ok true for a promise
 * @param ballot the highest ballot that the acceptor has promised
 * @param accepted its highest-ballot proposal in each slot from {@code fromSlot} on, in any order,
 *     except for slots that the snapshot covers
 * @param snapshot its snapshot, if it has discarded slot {@code fromSlot}; otherwise {@link
 *     Snapshot#NONE} is allowed
 */
public record PrepareReply(boolean ok, int ballot, List<Proposal> accepted, Snapshot snapshot) {}
