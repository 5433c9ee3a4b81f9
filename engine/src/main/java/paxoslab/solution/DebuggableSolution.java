package paxoslab.solution;

import java.util.LinkedHashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import paxoslab.guard.Guard;

/** Instruments a solution for an editor's debugger. */
public final class DebuggableSolution {
  private DebuggableSolution() {}

  /**
   * Returns a variant of the solution whose peers can stop before any line. Each line calls {@link
   * Guard} for this purpose, so the variant gets a copy of Guard without line numbers, which the
   * debugger's "step into" skips.
   */
  public static Solution instrument(Solution solution) {
    ClassWriter guard = new ClassWriter(0);
    new ClassReader(PeerClassLoader.template(Guard.class)).accept(guard, ClassReader.SKIP_DEBUG);
    Map<String, byte[]> classes = new LinkedHashMap<>(solution.stopping().classes());
    classes.put(Guard.class.getName(), guard.toByteArray());
    return solution.with(classes);
  }
}
