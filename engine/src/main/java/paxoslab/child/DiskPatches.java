package paxoslab.child;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.host.Effect;
import paxoslab.wire.Patch;
import paxoslab.wire.Value;

/**
 * One end of the pipe for one node's disk writes, each of which crosses as a {@link Patch} to the
 * previous write of its name. So a node that writes its whole state each time needs no more memory
 * in the grader than in {@code ./lab test}.
 */
final class DiskPatches {
  private final Map<String, Value> latest = new HashMap<>();

  /** The effects with a patch in each write. */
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
