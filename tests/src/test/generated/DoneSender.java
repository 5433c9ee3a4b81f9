package paxoslab.student;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import paxoslab.api.*;

/** Sends this peer's done number until each other peer has acknowledged it. */
final class DoneSender {
  private final List<String> peers;
  private final int me;
  private final Env env;
  private final int[] acknowledged;
  private final boolean[] sending;
  private int done = -1;

  DoneSender(List<String> peers, int me, Env env) {
    this.peers = peers;
    this.me = me;
    this.env = env;
    acknowledged = new int[peers.size()];
    Arrays.fill(acknowledged, -1);
    sending = new boolean[peers.size()];
  }

  void raise(int seq) {
    if (seq > done) {
      done = seq;
      if (!Style.SENDS_DONE_ONLY_WITH_DECISIONS) {
        sendToAll();
      }
    }
  }

  void decided() {
    if (Style.RESENDS_DONE_WITH_DECISIONS) {
      sendToAll();
    }
  }

  private void sendToAll() {
    for (int i = 0; i < peers.size(); i++) {
      int peer = i;
      boolean ignoresReplies = Style.RESENDS_DONE_WITH_DECISIONS && Style.RESENDS_ACKNOWLEDGED_DONE;
      int known = ignoresReplies ? -1 : acknowledged[peer];
      if (known == done || (peer == me && !Style.SENDS_DONE_TO_ITSELF)) {
        continue;
      }
      if (Style.RESENDS_DONE_WITH_DECISIONS) {
        send(peer);
      } else if (!sending[peer]) {
        sending[peer] = true;
        env.spawn(() -> retry(peer));
      }
    }
  }

  private void retry(int peer) {
    if (Style.BATCHES_DONE) {
      env.sleep(Duration.ofSeconds(4));
    }
    while (acknowledged[peer] < done) {
      if (send(peer).await().isEmpty()) {
        env.sleep(Duration.ofMillis(Style.RETRIES_DONE_SLOWLY ? 8_000 : 500));
      }
    }
    sending[peer] = false;
  }

  private RpcFuture<SeqReply> send(int peer) {
    int seq = done;
    RpcFuture<SeqReply> call = env.call(peers.get(peer), new SeqArgs(me, seq));
    call.thenRun(() -> acknowledged[peer] = Math.max(acknowledged[peer], seq));
    return call;
  }
}
