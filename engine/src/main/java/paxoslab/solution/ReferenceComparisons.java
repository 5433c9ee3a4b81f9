package paxoslab.solution;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Scans for {@code ==} and {@code !=} on objects. Code without any needs no search for them. */
public final class ReferenceComparisons {
  private ReferenceComparisons() {}

  /** True if a solution compares an object with something other than an enum constant. */
  public static boolean occurIn(Solution solution) {
    List<byte[]> ownAndApi = new ArrayList<>(solution.classes().values());
    ownAndApi.addAll(solution.kit().api().values());
    Set<String> enums = new HashSet<>();
    for (byte[] bytes : ownAndApi) {
      ClassReader type = new ClassReader(bytes);
      if ((type.getAccess() & Opcodes.ACC_ENUM) != 0) {
        enums.add(Type.getObjectType(type.getClassName()).getDescriptor());
      }
    }
    return solution.classes().values().stream().anyMatch(bytes -> occurIn(bytes, enums));
  }

  private static boolean occurIn(byte[] bytes, Set<String> enums) {
    ClassNode type = new ClassNode();
    new ClassReader(bytes).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    for (MethodNode method : type.methods) {
      for (AbstractInsnNode insn : method.instructions) {
        boolean comparesObjects =
            insn.getOpcode() == Opcodes.IF_ACMPEQ || insn.getOpcode() == Opcodes.IF_ACMPNE;
        if (comparesObjects && !loadsEnum(insn.getPrevious(), enums)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean loadsEnum(@Nullable AbstractInsnNode insn, Set<String> enums) {
    // The only fields that the engine's API exposes are enum constants.
    return insn instanceof FieldInsnNode field
        && (enums.contains(field.desc) || field.owner.startsWith("paxoslab/api/"));
  }
}
