package paxoslab.net;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent.Why;
import paxoslab.util.Daemons;

/**
 * Manages one process's loopback connections to the other servers, and applies partitions and
 * delays to them. Each connection begins with the run's token, so that other programs' messages are
 * ignored.
 */
final class ServerLinks implements Reactor.Transport, Closeable {
  private static final int MAX_QUEUED_MESSAGES = 10_000;
  private static final int MAX_MESSAGE_BYTES = 16 << 20;

  private final ServerSocket socket;
  private final byte[] token;
  private final Link[] links;

  /** The connection to one server. It has its own thread, so a slow server delays no other. */
  private static final class Link {
    private final BlockingQueue<QueuedMessage> queue =
        new LinkedBlockingQueue<>(MAX_QUEUED_MESSAGES);

    /** The port on which the server receives messages; 0 if it is dead. */
    private volatile int port;

    /** True if a partition separates this process from the server. */
    private volatile boolean cut;

    private volatile long delayNanos;

    // Used only by the writing thread.
    private @Nullable DataOutputStream out;
    private int connectedPort;
  }

  private record QueuedMessage(Envelope envelope, long dueNanos) {}

  /** Opens a port on which the others can connect, if they know the run's token. */
  ServerLinks(int servers, String token) throws IOException {
    this.socket = new ServerSocket(0, servers, InetAddress.getLoopbackAddress());
    this.token = token.getBytes(StandardCharsets.US_ASCII);
    this.links = new Link[servers];
    Arrays.setAll(links, _ -> new Link());
  }

  int port() {
    return socket.getLocalPort();
  }

  /** Starts carrying messages to and from a reactor. */
  void open(Reactor reactor) {
    Daemons.start("paxoslab-accept", () -> acceptLoop(reactor));
    for (Link link : links) {
      Daemons.start("paxoslab-send", () -> sendLoop(link, reactor));
    }
  }

  /** Sets how to reach a server; the port of a dead one is 0. */
  void set(int node, int port, boolean cut, long delayMicros) {
    links[node].port = port;
    links[node].cut = cut;
    links[node].delayNanos = TimeUnit.MICROSECONDS.toNanos(delayMicros);
  }

  // ---- outgoing messages ----

  @Override
  public void send(int to, Envelope envelope) {
    Link link = links[to];
    // If a server is far too slow, its queue fills and messages are lost, as in any network.
    link.queue.offer(new QueuedMessage(envelope, System.nanoTime() + link.delayNanos));
  }

  private void sendLoop(Link link, Reactor reactor) {
    try {
      while (true) {
        QueuedMessage next = link.queue.take();
        long remainingNanos = next.dueNanos - System.nanoTime();
        if (remainingNanos > 0) {
          TimeUnit.NANOSECONDS.sleep(remainingNanos);
        }
        if (link.cut) {
          reactor.recordDrop(next.envelope, Why.PARTITION);
        } else if (!trySend(link, Envelope.CODEC.encode(next.envelope))) {
          reactor.recordDrop(next.envelope, Why.DEAD);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sends a message, reconnecting once if the old connection leads to a process that is gone. */
  private boolean trySend(Link link, byte[] envelope) {
    boolean reconnected = false;
    while (link.port != 0 && !reconnected) {
      try {
        DataOutputStream out = link.out;
        if (out == null || link.connectedPort != link.port) {
          reconnected = true;
          out = connect(link);
        }
        out.writeInt(envelope.length);
        out.write(envelope);
        out.flush();
        return true;
      } catch (IOException _) {
        close(link);
      }
    }
    return false;
  }

  private DataOutputStream connect(Link link) throws IOException {
    close(link);
    link.connectedPort = link.port;
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), link.connectedPort);
    socket.setTcpNoDelay(true);
    DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
    out.write(token);
    link.out = out;
    return out;
  }

  private static void close(Link link) {
    try {
      if (link.out != null) {
        link.out.close();
      }
    } catch (IOException _) {
      // The connection was already broken, which is why it is being closed.
    }
    link.out = null;
  }

  // ---- incoming messages ----

  /** Stops accepting connections. */
  @Override
  public void close() throws IOException {
    socket.close();
  }

  private void acceptLoop(Reactor reactor) {
    while (!socket.isClosed()) {
      try {
        Socket caller = socket.accept();
        Daemons.start("paxoslab-receive", () -> receiveLoop(caller, reactor));
      } catch (IOException _) {
        // The caller will try again.
      }
    }
  }

  private void receiveLoop(Socket caller, Reactor reactor) {
    try (caller;
        DataInputStream in =
            new DataInputStream(new BufferedInputStream(caller.getInputStream(), 1 << 16))) {
      if (!MessageDigest.isEqual(in.readNBytes(token.length), token)) {
        return;
      }
      while (true) {
        int length = in.readInt();
        if (length < 0 || length > MAX_MESSAGE_BYTES) {
          return;
        }
        reactor.receive(Envelope.CODEC.decode(in.readNBytes(length)));
      }
    } catch (IOException _) {
      // The other process is gone, or truncated a message. Its server will retry.
    }
  }
}
