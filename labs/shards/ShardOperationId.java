package shards;

import shards.api.Operation;

/** Identifies a client's request. All of its retries have the same id. */
record ShardOperationId(int clientId, int opId) {
  static ShardOperationId of(Operation operation) {
    return new ShardOperationId(operation.clientId(), operation.opId());
  }
}
