package paxoslab.wire;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes and applies the difference between two versions of a {@link Value}.
 *
 * <p>A node may write its whole state to disk for each small change, and a run keeps every write.
 * With patches, the versions share their unchanged parts in memory, and a node in a child process
 * sends only the changes to the simulator.
 *
 * <p>A patch is itself a {@link Value}. If nothing of the old version can be reused, the patch is
 * simply the new version. Otherwise it is a record whose fields are steps. The steps consume the
 * old version's <em>parts</em> (the fields of a record or the items of a list) from left to right,
 * and any parts that remain are dropped. For example, the patch from {@code [a, b, c]} to {@code
 * [b, c, d]} is {@code skip=1, keep=2, add=d}.
 *
 * <p>An instance of this class holds the state of comparing one pair of lists or records.
 */
public final class Patch {
  /** The type of a record of steps; no class can have this name. */
  private static final String STEPS_TYPE = "[patch]";

  /** The step that copies a number of old parts. */
  private static final String KEEP = "keep";

  /** The step that drops a number of old parts. */
  private static final String SKIP = "skip";

  /** The step that applies a nested patch to the next old part. */
  private static final String CHANGE = "change";

  /** The step that inserts a new part. */
  private static final String ADD = "add";

  /**
   * All searches of {@link #skipToMatch} together may scan the old list this many times, which
   * keeps the comparison linear.
   */
  private static final int MAX_SEARCH_PASSES = 8;

  private final List<Value> oldParts;
  private final List<Value> newParts;
  private final List<Value.Field> steps = new ArrayList<>();

  /** The index of the first old part that no step has used. */
  private int nextOld;

  /** The number of consecutive unchanged parts that will become one {@link #KEEP} step. */
  private int pendingKeeps;

  /** True once a step reuses something of the old version, at any depth. */
  private boolean reusesOldParts;

  /** The remaining budget of {@link #skipToMatch}. */
  private long comparisonsLeft;

  private Patch(List<Value> oldParts, List<Value> newParts) {
    this.oldParts = oldParts;
    this.newParts = newParts;
    this.comparisonsLeft = (long) MAX_SEARCH_PASSES * oldParts.size();
  }

  /**
   * Returns a value that equals {@code after}, but reuses the objects of {@code before} for
   * unchanged parts.
   */
  public static Value shareUnchangedParts(@Nullable Value before, Value after) {
    return apply(before, between(before, after));
  }

  /**
   * Returns the patch that turns {@code before}, which is null if there is no earlier version, into
   * {@code after}.
   */
  public static Value between(@Nullable Value before, Value after) {
    if (before instanceof Value.Sequence oldList && after instanceof Value.Sequence newList) {
      return new Patch(oldList.items(), newList.items()).diffList(after);
    } else if (before instanceof Value.Struct oldRecord
        && after instanceof Value.Struct newRecord
        && haveSameShape(oldRecord, newRecord)) {
      return new Patch(fieldValues(oldRecord), fieldValues(newRecord)).diffRecord(after);
    }
    return after;
  }

  private static boolean haveSameShape(Value.Struct oldRecord, Value.Struct newRecord) {
    boolean same =
        oldRecord.type().equals(newRecord.type())
            && oldRecord.fields().size() == newRecord.fields().size();
    for (int i = 0; same && i < oldRecord.fields().size(); i++) {
      same = oldRecord.fields().get(i).name().equals(newRecord.fields().get(i).name());
    }
    return same;
  }

  private Value diffRecord(Value after) {
    for (int i = 0; i < newParts.size(); i++) {
      if (matches(i, nextOld)) {
        keep();
      } else {
        change(i);
      }
    }
    return finish(after);
  }

  /**
   * Chooses a step for each new item greedily, so the patch is usually small but not always
   * minimal.
   */
  private Value diffList(Value after) {
    for (int i = 0; i < newParts.size(); i++) {
      if (matches(i, nextOld)) {
        keep();
      } else if (matches(i + 1, nextOld + 1)) {
        // The following items line up, so this one was edited in place.
        change(i);
      } else if (skipToMatch(i)) {
        keep();
      } else if (newParts.size() - i <= oldParts.size() - nextOld) {
        // At least as many old items as new ones remain, so this is probably no insertion.
        change(i);
      } else {
        addStep(ADD, newParts.get(i));
      }
    }
    return finish(after);
  }

  private boolean matches(int newIndex, int oldIndex) {
    if (newIndex >= newParts.size() || oldIndex >= oldParts.size()) {
      return false;
    }
    Value newPart = newParts.get(newIndex);
    Value oldPart = oldParts.get(oldIndex);
    return newPart == oldPart || newPart.equals(oldPart);
  }

  /** Skips to a later old item that equals this new one; false if none is found. */
  private boolean skipToMatch(int newIndex) {
    for (int oldIndex = nextOld + 1;
        oldIndex < oldParts.size() && comparisonsLeft-- > 0;
        oldIndex++) {
      if (matches(newIndex, oldIndex)) {
        addStep(SKIP, new Value.Scalar(oldIndex - nextOld));
        nextOld = oldIndex;
        return true;
      }
    }
    return false;
  }

  private void keep() {
    pendingKeeps++;
    nextOld++;
    reusesOldParts = true;
  }

  private void change(int newIndex) {
    Value patch = between(oldParts.get(nextOld++), newParts.get(newIndex));
    reusesOldParts |= isSteps(patch);
    addStep(CHANGE, patch);
  }

  private void addStep(String kind, Value argument) {
    flushKeeps();
    steps.add(new Value.Field(kind, argument));
  }

  private void flushKeeps() {
    if (pendingKeeps > 0) {
      steps.add(new Value.Field(KEEP, new Value.Scalar(pendingKeeps)));
      pendingKeeps = 0;
    }
  }

  private Value finish(Value after) {
    flushKeeps();
    return reusesOldParts ? new Value.Struct(STEPS_TYPE, steps) : after;
  }

  private static boolean isSteps(Value patch) {
    return patch instanceof Value.Struct struct && struct.type().equals(STEPS_TYPE);
  }

  /**
   * Returns the new version that a patch describes. A patch can use each old part only once, so the
   * result is no larger than the old version and the patch together.
   *
   * @throws IllegalArgumentException if the patch doesn't fit the old version
   */
  public static Value apply(@Nullable Value before, Value patch) {
    if (!isSteps(patch)) {
      return patch;
    }
    List<Value.Field> steps = ((Value.Struct) patch).fields();
    if (before instanceof Value.Sequence list) {
      return new Value.Sequence(applySteps(list.items(), steps));
    } else if (before instanceof Value.Struct struct) {
      List<Value> parts = applySteps(fieldValues(struct), steps);
      require(parts.size() == struct.fields().size());
      List<Value.Field> fields = new ArrayList<>(parts.size());
      for (Value part : parts) {
        fields.add(new Value.Field(struct.fields().get(fields.size()).name(), part));
      }
      return new Value.Struct(struct.type(), fields);
    }
    throw mismatch();
  }

  private static List<Value> applySteps(List<Value> oldParts, List<Value.Field> steps) {
    List<Value> parts = new ArrayList<>(oldParts.size() + 1);
    int nextOld = 0;
    for (Value.Field step : steps) {
      switch (step.name()) {
        case KEEP -> {
          int end = nextOld + readCount(step, oldParts.size() - nextOld);
          parts.addAll(oldParts.subList(nextOld, end));
          nextOld = end;
        }
        case SKIP -> nextOld += readCount(step, oldParts.size() - nextOld);
        case CHANGE -> {
          require(nextOld < oldParts.size());
          parts.add(apply(oldParts.get(nextOld++), step.value()));
        }
        case ADD -> parts.add(step.value());
        default -> throw mismatch();
      }
    }
    return parts;
  }

  private static int readCount(Value.Field step, int max) {
    if (step.value() instanceof Value.Scalar scalar && scalar.boxed() instanceof Integer count) {
      require(count >= 0 && count <= max);
      return count;
    }
    throw mismatch();
  }

  private static List<Value> fieldValues(Value.Struct struct) {
    List<Value> parts = new ArrayList<>(struct.fields().size());
    struct.fields().forEach(field -> parts.add(field.value()));
    return parts;
  }

  private static void require(boolean fits) {
    if (!fits) {
      throw mismatch();
    }
  }

  private static IllegalArgumentException mismatch() {
    return new IllegalArgumentException("a patch that doesn't fit the earlier value");
  }
}
