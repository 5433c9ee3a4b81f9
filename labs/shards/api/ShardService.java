package shards.api;

/**
 * A server of a group that owns shards. For migration you need {@link #give} or {@link #fetch},
 * whichever you prefer.
 */
public interface ShardService {
  StoreReply get(GetArgs args);

  StoreReply put(PutArgs args);

  StoreReply append(AppendArgs args);

  /** The old owner pushes shards to this group. */
  default GiveReply give(GiveArgs args) {
    throw new UnsupportedOperationException("not implemented yet: give");
  }

  /** The new owner pulls shards from this group. */
  default FetchReply fetch(FetchArgs args) {
    throw new UnsupportedOperationException("not implemented yet: fetch");
  }

  /** A client asks this group to coordinate a swap. */
  default StoreReply swap(SwapArgs args) {
    throw new UnsupportedOperationException("not implemented yet: swap");
  }

  /** The coordinator of a swap asks this group, the participant, to do its part. */
  default StoreReply part(PartArgs args) {
    throw new UnsupportedOperationException("not implemented yet: part");
  }
}
