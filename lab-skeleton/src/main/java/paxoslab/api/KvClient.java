package paxoslab.api;

/**
 * The client's side of the store. It runs one operation at a time: the application makes a call
 * only after the previous one has returned.
 *
 * <p>The methods wait, in virtual time, and try the servers, forever if need be: there is no error
 * that they could report. When they return, the operation has taken effect exactly once, however
 * many requests that took.
 */
public interface KvClient {
  /**
   * Reads a key.
   *
   * @param key the key to read
   * @return its value, "" if it was never written
   */
  String get(String key);

  /**
   * Replaces the value of a key.
   *
   * @param key the key to write
   * @param value the new value, never null
   */
  void put(String key, String value);

  /**
   * Adds to the end of the value of a key; a missing key counts as "".
   *
   * @param key the key to append to
   * @param value the string to append, never null
   */
  void append(String key, String value);
}
