package paxoslab.host.local;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Disk;
import paxoslab.host.Effect;
import paxoslab.rules.Cause;
import paxoslab.wire.EncodedItems;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;
import paxoslab.wire.Patch;
import paxoslab.wire.Value;

/**
 * Implements a peer's {@link Disk}, which reads back its latest writes. Only the simulator knows
 * which writes would survive a crash.
 */
final class PeerDisk implements Disk {
  private final NodeExecutor node;
  private final HostRuntime runtime;
  private final TreeMap<String, Value> contents;
  private final EncodedItems items = new EncodedItems();

  /** The hidden prefix of all names in this view. */
  private final String folder;

  PeerDisk(NodeExecutor node, HostRuntime runtime) {
    this(node, runtime, new TreeMap<>(), "");
  }

  private PeerDisk(
      NodeExecutor node, HostRuntime runtime, TreeMap<String, Value> contents, String folder) {
    this.node = node;
    this.runtime = runtime;
    this.contents = contents;
    this.folder = folder;
  }

  /** A part of the same disk, for one of several objects that share it. */
  PeerDisk folder(String name) {
    return new PeerDisk(node, runtime, contents, name + '/');
  }

  /** Loads the content that survived the peer's crash. */
  void fill(Map<String, Value> surviving) {
    contents.putAll(surviving);
  }

  @Override
  public void write(String name, Object value) {
    Location at = line();
    if (value == null) {
      throw node.effects.unsendable(
          null, "null can't be written as %s; to remove it, delete it".formatted(name), at);
    }
    try {
      String fullName = folder.concat(name);
      Value before = contents.get(fullName);
      Value copy = Patch.shareUnchangedParts(before, Encoder.encode(value, before, items));
      contents.put(fullName, copy);
      node.effects.add(new Effect.DiskWrite(fullName, copy, at));
    } catch (Encoder.TooLongException e) {
      throw node.effects.tooLong(Cause.RECORD_TOO_LONG, e.aboutDisk(), at);
    } catch (Encoder.UnsendableException e) {
      throw node.effects.unsendable(null, e.aboutDisk(), at);
    }
  }

  @Override
  @SuppressWarnings("unchecked")
  public <T> T read(String name, T otherwise) {
    if (node.probes.followsReads()) {
      node.effects.add(new Effect.DiskRead(folder + name, line()));
    } else {
      dropLine();
    }
    node.effects.usage.countReads(1);
    Value value = contents.get(folder + name);
    return value == null ? otherwise : (T) Objects.requireNonNull(node.marshal.toObject(value));
  }

  @Override
  public void delete(String name) {
    Location at = line();
    if (contents.remove(folder + name) != null) {
      node.effects.add(new Effect.DiskWrite(folder + name, null, at));
    }
  }

  @Override
  public List<String> names() {
    dropLine();
    node.effects.usage.countReads(contents.size());
    return contents.keySet().stream()
        .filter(name -> name.startsWith(folder))
        .map(name -> name.substring(folder.length()))
        .toList();
  }

  @Override
  public void sync() {
    runtime.sync(line());
  }

  /**
   * Discards the source line of a read, which causes no event, so that the next call can't inherit
   * it.
   */
  private void dropLine() {
    node.checkRunning();
    node.guard.takeLine();
  }

  private @Nullable Location line() {
    node.checkRunning();
    return node.callingLine();
  }
}
