package raft.api;

/**
 * A log entry: a client's command to append a string.
 *
 * @param term the term in which a leader created the entry; it never changes
 * @param word the string to append; "" adds nothing
 * @param clientId the client that asked for it
 * @param opId the number of that client's operation
 */
public record Entry(int term, String word, int clientId, int opId) {}
