package paxoslab.wire;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two versions of a value. A node may write its whole state to disk for each
 * small change, and a run keeps every write. With patches, the versions share their unchanged
 * parts, and only the changes cross a pipe.
 *
 * <p>A patch is itself a {@link Value}: either the new version, or a record of steps that walk once
 * through the old version's fields or items.
 */
public final class Patch {
  /** The type of a record of steps; no class can have this name. */
  private static final String STEPS = "[patch]";

  /** Takes over a number of parts. */
  private static final String KEEP = "keep";

  /** Leaves out a number of parts. */
  private static final String SKIP = "skip";

  /** Applies a patch to the next part. */
  private static final String CHANGE = "change";

  /** Inserts a part. */
  private static final String ADD = "add";

  /** How often the search for moved items may pass over a list, so that its time is linear. */
  private static final int SEARCHES = 8;

  private final List<Value> old;
  private final List<Value> now;
  private final List<Value.Field> steps = new ArrayList<>();

  /** The index of the first old part that no step has used. */
  private int next;

  private int kept;
  private boolean shares;
  private long comparisonsLeft;

  private Patch(List<Value> old, List<Value> now) {
    this.old = old;
    this.now = now;
    this.comparisonsLeft = (long) SEARCHES * old.size();
  }

  /** The new version, in which the parts that the old one has too are the old one's objects. */
  public static Value shared(@Nullable Value before, Value after) {
    return apply(before, between(before, after));
  }

  /** The patch that turns one version into the next; null stands for no earlier version. */
  public static Value between(@Nullable Value before, Value after) {
    if (before instanceof Value.Sequence old && after instanceof Value.Sequence now) {
      return new Patch(old.items(), now.items()).ofList(after);
    } else if (before instanceof Value.Struct old
        && after instanceof Value.Struct now
        && haveSameShape(old, now)) {
      return new Patch(parts(old), parts(now)).ofRecord(after);
    }
    return after;
  }

  private static boolean haveSameShape(Value.Struct old, Value.Struct now) {
    boolean same = old.type().equals(now.type()) && old.fields().size() == now.fields().size();
    for (int i = 0; same && i < old.fields().size(); i++) {
      same = old.fields().get(i).name().equals(now.fields().get(i).name());
    }
    return same;
  }

  private Value ofRecord(Value after) {
    for (int i = 0; i < now.size(); i++) {
      if (matches(i, next)) {
        keep();
      } else {
        change(i);
      }
    }
    return result(after);
  }

  private Value ofList(Value after) {
    for (int i = 0; i < now.size(); i++) {
      if (matches(i, next)) {
        keep();
      } else if (matches(i + 1, next + 1)) {
        change(i);
      } else if (skipTo(i)) {
        keep();
      } else if (now.size() - i <= old.size() - next) {
        change(i);
      } else {
        step(ADD, now.get(i));
      }
    }
    return result(after);
  }

  private boolean matches(int inNew, int inOld) {
    if (inNew >= now.size() || inOld >= old.size()) {
      return false;
    }
    Value part = now.get(inNew);
    Value was = old.get(inOld);
    return part == was || part.equals(was);
  }

  /** Skips to a later old item that equals this new one; false if none is found. */
  private boolean skipTo(int item) {
    for (int at = next + 1; at < old.size() && comparisonsLeft-- > 0; at++) {
      if (matches(item, at)) {
        step(SKIP, new Value.Scalar(at - next));
        next = at;
        return true;
      }
    }
    return false;
  }

  private void keep() {
    kept++;
    next++;
    shares = true;
  }

  private void change(int part) {
    Value patch = between(old.get(next++), now.get(part));
    shares |= isSteps(patch);
    step(CHANGE, patch);
  }

  private void step(String kind, Value argument) {
    endKeeping();
    steps.add(new Value.Field(kind, argument));
  }

  private void endKeeping() {
    if (kept > 0) {
      steps.add(new Value.Field(KEEP, new Value.Scalar(kept)));
      kept = 0;
    }
  }

  private Value result(Value after) {
    endKeeping();
    return shares ? new Value.Struct(STEPS, steps) : after;
  }

  private static boolean isSteps(Value patch) {
    return patch instanceof Value.Struct struct && struct.type().equals(STEPS);
  }

  /**
   * The version that a patch describes. It uses each old part at most once, so it is no longer than
   * the old version and the patch together.
   *
   * @throws IllegalArgumentException if the patch doesn't fit the old version
   */
  public static Value apply(@Nullable Value before, Value patch) {
    if (!isSteps(patch)) {
      return patch;
    }
    List<Value.Field> steps = ((Value.Struct) patch).fields();
    if (before instanceof Value.Sequence list) {
      return new Value.Sequence(walk(list.items(), steps));
    } else if (before instanceof Value.Struct struct) {
      List<Value> parts = walk(parts(struct), steps);
      require(parts.size() == struct.fields().size());
      List<Value.Field> fields = new ArrayList<>(parts.size());
      for (Value part : parts) {
        fields.add(new Value.Field(struct.fields().get(fields.size()).name(), part));
      }
      return new Value.Struct(struct.type(), fields);
    }
    throw misfit();
  }

  private static List<Value> walk(List<Value> old, List<Value.Field> steps) {
    List<Value> parts = new ArrayList<>(old.size() + 1);
    int next = 0;
    for (Value.Field step : steps) {
      switch (step.name()) {
        case KEEP -> {
          int end = next + count(step, old.size() - next);
          parts.addAll(old.subList(next, end));
          next = end;
        }
        case SKIP -> next += count(step, old.size() - next);
        case CHANGE -> {
          require(next < old.size());
          parts.add(apply(old.get(next++), step.value()));
        }
        case ADD -> parts.add(step.value());
        default -> throw misfit();
      }
    }
    return parts;
  }

  private static int count(Value.Field step, int most) {
    if (step.value() instanceof Value.Scalar scalar && scalar.boxed() instanceof Integer count) {
      require(count >= 0 && count <= most);
      return count;
    }
    throw misfit();
  }

  private static List<Value> parts(Value.Struct struct) {
    List<Value> parts = new ArrayList<>(struct.fields().size());
    struct.fields().forEach(field -> parts.add(field.value()));
    return parts;
  }

  private static void require(boolean fits) {
    if (!fits) {
      throw misfit();
    }
  }

  private static IllegalArgumentException misfit() {
    return new IllegalArgumentException("a patch that doesn't fit the earlier value");
  }
}
