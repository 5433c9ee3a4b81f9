package backup;

import backup.api.DepositArgs;

/** A map key for one client operation at one bank server. All retries have the same key. */
record OperationAtServer(String server, int clientId, int opId) {
  static OperationAtServer of(String server, DepositArgs deposit) {
    return new OperationAtServer(server, deposit.clientId(), deposit.opId());
  }
}
