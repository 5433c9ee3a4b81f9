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
import paxoslab.solution.bytecode.CompiledClasses;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Indexes the fields, methods and types that each line of a solution mentions. It reads class
 * files, so it ignores comments and strings, and needs no sources.
 */
public final class LineNames {
  /** The names that each line mentions, in lower case. A key looks like {@code Server.java:12}. */
  private final Map<Location, List<String>> namesByLine = new HashMap<>();

  private final Set<String> solutionClasses;

  public LineNames(Solution solution) {
    this.solutionClasses = solution.classes().keySet();
    // Other packages may hold the reference consensus protocol, whose lines are never to blame.
    String serverPackage = packagePrefix(solution.serverClass());
    solution
        .classes()
        .forEach((name, classFile) -> {
          if (packagePrefix(name).equals(serverPackage)) {
            new ClassReader(classFile).accept(new ClassIndexer(), ClassReader.SKIP_FRAMES);
          }
        });
  }

  private static String packagePrefix(String className) {
    return className.replaceFirst("[^.]*$", "");
  }

  /**
   * True if a line mentions a name that contains the query, ignoring case. A query has these forms:
   *
   * <ul>
   *   <li>{@code next} matches a field or method, or the declaration of a local variable.
   *   <li>{@code new Entry} matches a constructor call.
   *   <li>{@code .term()} matches a call of a method outside the solution.
   *   <li>{@code term=} matches an assignment to a field, or the declaration of a local variable.
   *   <li>{@code a & b} requires both queries to match.
   * </ul>
   */
  public boolean mentions(Location line, String query) {
    List<String> names = namesByLine.getOrDefault(line, List.of());
    return Stream.of(query.toLowerCase(Locale.ROOT).split(" & "))
        .allMatch(part -> names.stream().anyMatch(name -> name.contains(part)));
  }

  private void add(Location line, String name) {
    namesByLine.computeIfAbsent(line, _ -> new ArrayList<>()).add(name.toLowerCase(Locale.ROOT));
  }

  private final class ClassIndexer extends ClassVisitor {
    private String file = "";

    ClassIndexer() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visitSource(String source, String debug) {
      file = source;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      return new MethodIndexer(file);
    }
  }

  private final class MethodIndexer extends MethodVisitor {
    private final String file;
    private Location line;

    /**
     * The line that precedes each label. For the label at which a local variable's scope begins,
     * that is the line that initializes it.
     */
    private final Map<Label, Location> lineBefore = new HashMap<>();

    MethodIndexer(String file) {
      super(Opcodes.ASM9);
      this.file = file;
      this.line = new Location.Unnumbered(file);
    }

    @Override
    public void visitLabel(Label label) {
      lineBefore.put(label, line);
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      line = new Place(file, number);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
      if (!name.equals(CompiledClasses.HASH_FIELD)) {
        add(line, opcode == Opcodes.PUTFIELD ? name + "=" : name);
      }
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (!owner.equals(Type.getInternalName(Guard.class))) {
        add(line, name.equals("<init>") ? "new " + owner.replaceFirst(".*[/$]", "") : name);
      }
      if (!solutionClasses.contains(owner.replace('/', '.'))) {
        add(line, "." + name + "()");
      }
    }

    @Override
    public void visitLocalVariable(
        String name, String descriptor, String signature, Label start, Label end, int index) {
      add(lineBefore.getOrDefault(start, new Location.Unnumbered(file)), name + "=");
    }
  }
}
