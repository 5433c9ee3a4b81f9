package paxoslab.api;

import java.util.List;

/**
 * A peer's stable storage. After a crash, the simulator constructs the peer again with the same
 * disk.
 *
 * <p>A crash keeps all synced writes. It may lose unsynced writes, but only the latest ones: if a
 * write survives, so do all earlier writes. Each write is atomic.
 */
public interface Disk {
  /**
   * Replaces what the disk holds under a name. Returns immediately; only {@link #sync} makes it
   * durable.
   *
   * @param value of a type that messages may carry; parts of it may be null
   */
  void write(String name, Object value);

  /**
   * The latest value written under a name, synced or not.
   *
   * @param otherwise the result if there is none
   */
  <T> T read(String name, T otherwise);

  /** Removes a name. This counts as a write, so a crash may undo it until it is synced. */
  void delete(String name);

  /** The names in use, sorted. */
  List<String> names();

  /**
   * Waits, some milliseconds of virtual time, until everything written before this call survives a
   * crash. Other tasks run meanwhile.
   */
  void sync();
}
