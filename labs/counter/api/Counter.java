package counter.api;

/** The server. It executes each operation once, however often the request arrives. */
public interface Counter {
  /**
   * The handler of {@link AddArgs}. The simulator calls it for each request that arrives.
   *
   * @param args the client, the operation's number and how much to add
   * @return the counter's value right after this operation's addition: the same for each of its
   *     requests
   */
  AddReply add(AddArgs args);
}
