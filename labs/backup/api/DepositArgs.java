package backup.api;

import paxoslab.api.Request;

/**
 * A client asks the primary to pay into an account.
 *
 * @param clientId the client's number; no other client has it
 * @param opId the number of the client's operation: a retry has the same number
 * @param account the account's name; a new account holds 0
 * @param amount how much; 0 only reads the balance
 */
public record DepositArgs(int clientId, int opId, String account, int amount)
    implements Request<DepositReply> {}
