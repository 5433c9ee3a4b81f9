package paxoslab.host;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The nodes of a run, by index: first the peers or servers, then the clients.
 *
 * @param names the addresses of peers, or of a store's servers
 * @param clients the ids of a store's clients; empty without a store
 */
public record NodeList(List<String> names, List<String> clients) {
  public NodeList {
    names = List.copyOf(names);
    clients = List.copyOf(clients);
  }

  public static NodeList peers(List<String> names) {
    return new NodeList(names, List.of());
  }

  /** Peers p0 and up. */
  public static NodeList peers(int count) {
    return peers(numbered("p", count));
  }

  /**
   * The nodes of a store: servers s0, s1, … and clients c0, c1, …. It needs at least one client.
   */
  public static NodeList store(int servers, int clients) {
    return new NodeList(numbered("s", servers), numbered("c", clients));
  }

  private static List<String> numbered(String letter, int count) {
    return IntStream.range(0, count).mapToObj(i -> letter + i).toList();
  }

  /** True if each peer's node also runs a server of a store. */
  public boolean isStore() {
    return !clients.isEmpty();
  }

  public boolean isClient(int node) {
    return node >= names.size();
  }

  public int size() {
    return names.size() + clients.size();
  }

  public String name(int node) {
    return isClient(node) ? clients.get(node - names.size()) : names.get(node);
  }
}
