package paxoslab.solution.bytecode;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import paxoslab.api.Env;

/**
 * The conditions, calls and variables of a method, by source line.
 *
 * @param branches for each line with a condition or a switch, the furthest line to which it jumps
 * @param callLines the lines that send a request to a node
 */
public record MethodOutline(
    Map<Integer, Integer> branches, Set<Integer> callLines, List<Scope> scopes) {
  private static final String ENV = Type.getInternalName(Env.class);

  /** The lines in which a parameter or local variable exists. */
  public record Scope(String variable, int firstLine, int lastLine) {}

  static MethodOutline of(MethodNode method) {
    Map<Integer, Integer> branches = new TreeMap<>();
    Set<Integer> callLines = new TreeSet<>();
    int[] lines = linesByInstruction(method);
    for (AbstractInsnNode insn : method.instructions) {
      int line = lines[method.instructions.indexOf(insn)];
      if (insn instanceof MethodInsnNode call
          && call.owner.equals(ENV)
          && call.name.equals("call")) {
        callLines.add(line);
      }

      AbstractInsnNode target =
          switch (insn) {
            case JumpInsnNode jump when jump.getOpcode() != Opcodes.GOTO -> Lines.next(jump.label);
            case TableSwitchInsnNode table -> Lines.next(table.dflt);
            case LookupSwitchInsnNode lookup -> Lines.next(lookup.dflt);
            default -> null;
          };
      if (target != null) {
        branches.merge(line, lines[method.instructions.indexOf(target)], Math::max);
      }
    }
    List<Scope> scopes = new ArrayList<>();
    if (method.localVariables != null) {
      method.localVariables.forEach(variable -> scopes.add(scope(variable, method, lines)));
    }
    return new MethodOutline(branches, callLines, List.copyOf(scopes));
  }

  public boolean isInScope(String variable, int line) {
    return scopes.stream()
        .filter(scope -> scope.variable.equals(variable))
        .anyMatch(scope -> scope.firstLine <= line && line <= scope.lastLine);
  }

  private static int[] linesByInstruction(MethodNode method) {
    int[] lines = new int[method.instructions.size()];
    int line = 0;
    for (int i = 0; i < lines.length; i++) {
      line = method.instructions.get(i) instanceof LineNumberNode number ? number.line : line;
      lines[i] = line;
    }
    return lines;
  }

  private static Scope scope(LocalVariableNode variable, MethodNode method, int[] lines) {
    IntSummaryStatistics covered = new IntSummaryStatistics();
    int end = method.instructions.indexOf(variable.end);
    for (int i = method.instructions.indexOf(variable.start); i < end; i++) {
      boolean isInstruction = method.instructions.get(i).getOpcode() >= 0;
      if (isInstruction) {
        covered.accept(lines[i]);
      }
    }
    return new Scope(variable.name, covered.getMin(), covered.getMax());
  }
}
