package paxoslab.child;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.host.Effect;
import paxoslab.wire.Patch;
import paxoslab.wire.Value;

/**
 * Compresses one node's disk writes on their way from the child JVM to the grader. The child packs
 * each write as a {@link Patch} to the previous value of the same name, and the grader unpacks it
 * with its own instance of this class. Successive values then share their unchanged parts, so a
 * node that always writes its whole state needs no more memory in the grader than in {@code ./lab
 * test}.
 */
final class DiskPatches {
  /** The latest value written under each name. */
  private final Map<String, Value> latest = new HashMap<>();

  /**
   * Replaces the value of each disk write by a patch. A deletion has no value, and is unchanged.
   */
  List<Effect> pack(List<Effect> effects) {
    List<Effect> packed = new ArrayList<>(effects.size());
    for (Effect effect : effects) {
      if (effect instanceof Effect.DiskWrite write) {
        Value value = write.value();
        if (value != null) {
          Value patch = Patch.between(latest.put(write.name(), value), value);
          packed.add(new Effect.DiskWrite(write.name(), patch, write.at()));
          continue;
        }
        latest.remove(write.name());
      }
      packed.add(effect);
    }
    return packed;
  }

  /** Reverses {@link #pack}. */
  List<Effect> unpack(List<Effect> packed) throws BrokenFrameException {
    List<Effect> effects = new ArrayList<>(packed.size());
    for (Effect effect : packed) {
      effects.add(effect instanceof Effect.DiskWrite write ? unpack(write) : effect);
    }
    return effects;
  }

  private Effect unpack(Effect.DiskWrite write) throws BrokenFrameException {
    Value patch = write.value();
    if (patch == null) {
      latest.remove(write.name());
      return write;
    }
    try {
      Value value = Patch.apply(latest.get(write.name()), patch);
      latest.put(write.name(), value);
      return new Effect.DiskWrite(write.name(), value, write.at());
    } catch (IllegalArgumentException e) {
      throw new BrokenFrameException(String.valueOf(e.getMessage()));
    }
  }
}
