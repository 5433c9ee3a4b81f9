package paxoslab.visualizer.docs;

import static paxoslab.visualizer.docs.Entry.drawn;

import java.util.List;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.rules.StoreRules;
import paxoslab.visualizer.sample.HandRun;

/** A store's servers and clients. */
final class StoreEntries {
  private static final int C0 = 2;
  private static final int C1 = 3;

  private StoreEntries() {}

  static List<Entry> all() {
    AppendArgs append = new AppendArgs("k", "a", "c0", 1);
    return List.of(
        drawn(
            StoreRules.KV_ANSWERED,
            "After RETRY or a timeout the outcome is unknown, so the client must retry.",
            "s0 says RETRY, but c0 treats its operation as complete.",
            HandRun.store(2, 1)
                .asks(C0, "append", "k", "a")
                .exchange(C0, 0, append, new AppendReply(KvResult.RETRY))
                .completes(C0, "append", null)),
        drawn(
            StoreRules.KV_ONCE,
            "Every server must recognize a duplicate by its `clientId` and `opId`, and apply it only in the first instance in which it was chosen.",
            "s0 executes c0's append, but its reply is lost; c0 retries at s1, which"
                + " executes it again.",
            HandRun.store(2, 1)
                .asks(C0, "append", "k", "a")
                .unheard(C0, 0, append, new AppendReply(KvResult.DONE))
                .exchange(C0, 1, append, new AppendReply(KvResult.DONE))
                .completes(C0, "append", null)
                .asks(C0, "get", "k", null)
                .exchange(C0, 1, new GetArgs("k", "c0", 2), new GetReply(KvResult.DONE, "aa"))
                .completes(C0, "get", "aa")),
        drawn(
            StoreRules.KV_LINEARIZABLE,
            "Look for a get that is served from local state, although another server may have applied more.",
            "c0's append is complete before c1 reads the key, but s1 returns an empty string.",
            HandRun.store(2, 2)
                .asks(C0, "append", "k", "a")
                .exchange(C0, 0, append, new AppendReply(KvResult.DONE))
                .completes(C0, "append", null)
                .asks(C1, "get", "k", null)
                .exchange(C1, 1, new GetArgs("k", "c1", 1), new GetReply(KvResult.DONE, ""))
                .completes(C1, "get", "")),
        drawn(
            StoreRules.KV_PROGRESS,
            "Look for a client that tries only one server, a server that gives up when another operation is chosen, or an instance that nobody completes.",
            "s0 says RETRY, and c0 never retries.",
            HandRun.store(2, 1)
                .asks(C0, "append", "k", "a")
                .exchange(C0, 0, append, new AppendReply(KvResult.RETRY))
                .found(
                    StoreRules.KV_PROGRESS,
                    C0,
                    "c0's append(k, \"a\"), its operation number 0, is not complete after 30 s.",
                    List.of(0))));
  }
}
