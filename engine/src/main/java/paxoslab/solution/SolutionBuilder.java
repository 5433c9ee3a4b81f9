package paxoslab.solution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.objectweb.asm.MethodTooLargeException;
import paxoslab.intake.LeftOut;
import paxoslab.rules.RuleEntry;
import paxoslab.solution.bytecode.CompiledClasses;
import paxoslab.solution.bytecode.CompiledClasses.InitializerCycle;
import paxoslab.solution.bytecode.Refusal;
import paxoslab.solution.bytecode.Suspect;

/** Makes a solution of class files: checks that it is a peer, scans it, and rewrites it. */
final class SolutionBuilder {
  private SolutionBuilder() {}

  /**
   * Makes a solution.
   *
   * @param sources the sources of the classes, as far as they are at hand
   */
  static Solution build(
      Sources sources, String peerClass, String sha256, Map<String, byte[]> classes) {
    String name = sources.name();
    CompiledClasses student =
        new CompiledClasses(classes, sources.kit().api(), sources.kit().apiPackage());
    requireOnePackage(name, peerClass, student);
    requireRoles(name, peerClass, student, sources.scope().roles(sources.kit()));
    List<Refusal> refusals = student.refusals(sources.files());
    List<Suspect> suspects = student.suspects();
    Optional<InitializerCycle> cycle = student.initializerCycle();
    ClassReuse reuse = ClassReuse.NEVER;
    if (cycle.isEmpty()) {
      reuse = student.isStaticStateConstant() ? ClassReuse.ALWAYS : ClassReuse.IF_UNCHANGED;
    }
    List<LeftOut> notes = new ArrayList<>();
    cycle.map(SolutionBuilder::slownessNote).ifPresent(notes::add);
    student.uncertainFields().forEach((file, fields) -> notes.add(slownessNote(file, fields)));
    notes.addAll(sources.leftOut());
    Supplier<Map<String, byte[]>> steppable = student.steppable();
    return new Solution(
        name,
        sha256,
        peerClass,
        sources.kit().isPaxos() ? SolutionRole.SERVER.classNameBeside(peerClass) : peerClass,
        refusals,
        suspects,
        notes,
        rewritten(name, student), // Last, because it changes the classes.
        peerClass.startsWith(SolutionCompiler.STUDENT_PACKAGE) ? sources.files() : Map.of(),
        reuse,
        sources.kit(),
        new SteppableSolution(usual -> usual.with(steppable.get())),
        new IdleClasses());
  }

  private static LeftOut slownessNote(String file, List<String> fields) {
    String reason =
        "can't prove that %s never changes, so that is checked after each run. It costs no"
            + " points, but the tests may take longer ("
            + RuleEntry.LIMITS_PAGE
            + ")";
    return new LeftOut(file, reason.formatted(String.join(" or ", fields)), /* counts= */ true);
  }

  private static LeftOut slownessNote(InitializerCycle cycle) {
    String reason =
        "the static initializers of %s and %s may depend on each other, so each run loads your"
            + " classes afresh. It costs no points, but the tests take longer ("
            + RuleEntry.LIMITS_PAGE
            + ")";
    return new LeftOut(
        cycle.file(), reason.formatted(cycle.user(), cycle.used()), /* counts= */ true);
  }

  private static Map<String, byte[]> rewritten(String name, CompiledClasses student) {
    try {
      return student.rewritten();
    } catch (MethodTooLargeException e) {
      throw new SolutionException(
          "%s: method %s of %s is too large; split it"
              .formatted(name, e.getMethodName(), e.getClassName().replace('/', '.')),
          e);
    }
  }

  /**
   * Checks the folders of the classes, not the package that their sources seem to declare: a class
   * elsewhere could take the place of one of the guard's.
   */
  private static void requireOnePackage(String name, String peerClass, CompiledClasses student) {
    String prefix = peerClass.substring(0, peerClass.lastIndexOf('.') + 1);
    student
        .sourceFiles()
        .forEach((type, file) -> {
          if (!type.startsWith(prefix) || type.indexOf('.', prefix.length()) >= 0) {
            throw new SolutionException(
                "%s: %s compiles to class %s, outside the peer's package; write its package line plainly"
                    .formatted(name, file, type));
          }
        });
  }

  private static void requireRoles(
      String name, String peerClass, CompiledClasses student, List<SolutionRole> roles) {
    Set<String> classes = student.sourceFiles().keySet();
    for (SolutionRole role : roles) {
      String className =
          role.equals(SolutionRole.PEER) ? peerClass : role.classNameBeside(peerClass);
      if (classes.contains(className)) {
        role.checkClass(name, className, student);
      } else if (className.equals(peerClass)) {
        throw new SolutionException(name + ": no class " + peerClass);
      }
    }
  }
}
