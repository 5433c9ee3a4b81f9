package paxoslab.solution;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import paxoslab.guard.Guard;

/**
 * Indexes the fields, methods and types that each line of a solution mentions. It reads class
 * files, so it ignores comments and strings, and needs no sources.
 */
public final class LineNames {
  /** By line, such as {@code Server.java:12}; in lower case. */
  private final Map<String, List<String>> names = new HashMap<>();

  private final Set<String> classes;

  public LineNames(Solution solution) {
    this.classes = solution.classes().keySet();
    // The servers may build on the reference log, whose lines are never to blame.
    String own = solution.serverClass().replaceFirst("[^.]*$", "");
    solution
        .classes()
        .forEach(
            (name, type) -> {
              if (name.replaceFirst("[^.]*$", "").equals(own)) {
                new ClassReader(type).accept(new OfClass(), ClassReader.SKIP_FRAMES);
              }
            });
  }

  /**
   * True if a line has a name with this part, in any letter case.
   *
   * @param wanted such as {@code next}, {@code new Entry}, {@code .term()} for a method that is not
   *     the student's, or {@code term=} for a variable that the line sets or declares; {@code " &
   *     "} joins several that the line must all have
   */
  public boolean has(String line, String wanted) {
    List<String> own = names.getOrDefault(line, List.of());
    return Stream.of(wanted.toLowerCase(Locale.ROOT).split(" & "))
        .allMatch(part -> own.stream().anyMatch(name -> name.contains(part)));
  }

  private void add(String line, String name) {
    names.computeIfAbsent(line, any -> new ArrayList<>()).add(name.toLowerCase(Locale.ROOT));
  }

  private final class OfClass extends ClassVisitor {
    private String file = "";

    OfClass() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visitSource(String source, String debug) {
      file = source;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String type, String signature, String[] exceptions) {
      return new OfMethod(file);
    }
  }

  private final class OfMethod extends MethodVisitor {
    private final String file;
    private String line = "";

    /** The scope of a local variable begins right after the line that gives it its value. */
    private final Map<Label, String> lineBefore = new HashMap<>();

    OfMethod(String file) {
      super(Opcodes.ASM9);
      this.file = file;
    }

    @Override
    public void visitLabel(Label label) {
      lineBefore.put(label, line);
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      line = file + ":" + number;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String type) {
      add(line, opcode == Opcodes.PUTFIELD ? name + "=" : name);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String type, boolean isInterface) {
      if (!owner.equals(Type.getInternalName(Guard.class))) {
        add(line, name.equals("<init>") ? "new " + owner.replaceFirst(".*[/$]", "") : name);
      }
      if (!classes.contains(owner.replace('/', '.'))) {
        add(line, "." + name + "()");
      }
    }

    @Override
    public void visitLocalVariable(
        String name, String type, String signature, Label start, Label end, int index) {
      add(lineBefore.getOrDefault(start, ""), name + "=");
    }
  }
}
