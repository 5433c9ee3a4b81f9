package paxoslab.solution;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import paxoslab.api.Env;
import paxoslab.guard.Guard;
import paxoslab.guard.GuardControl;
import paxoslab.guard.LocalFuture;
import paxoslab.guard.LocalLock;
import paxoslab.guard.LocalReadWriteLock;
import paxoslab.os.RegionalSettings;
import paxoslab.util.Resources;

/**
 * Holds one peer's own copy of the student's classes and of the guard's templates.
 *
 * <p>In addition it sees only the JDK, the student API and the guard's shared types: nothing else
 * of the harness.
 */
sealed class PeerClassLoader extends ClassLoader permits UnitTestLoader {
  /** The guard's classes that each peer has a copy of, by binary name. */
  private static final Map<String, byte[]> TEMPLATES = new HashMap<>();

  static {
    registerAsParallelCapable();
    // Every way of running a student's code loads this class first.
    RegionalSettings.standardize();
    for (Class<?> template :
        List.of(Guard.class, LocalFuture.class, LocalLock.class, LocalReadWriteLock.class)) {
      for (Class<?> member : template.getNestMembers()) {
        String file = "/" + member.getName().replace('.', '/') + ".class";
        TEMPLATES.put(member.getName(), Resources.bytes(member, file));
      }
    }
  }

  private static final AtomicLong MADE = new AtomicLong();

  /** Rises with each loader that is made. */
  final long number = MADE.getAndIncrement();

  private final Map<String, byte[]> own;
  private final GuardControl guard;

  final StaticStateWatch staticState;

  /**
   * Loads the guard's copy, and nothing else yet.
   *
   * @param student class bytes by binary name
   * @param kit the lab, whose messages each peer has a copy of, too
   */
  PeerClassLoader(Map<String, byte[]> student, LabKit kit, ClassReuse reuse) {
    super(getPlatformClassLoader());
    staticState = new StaticStateWatch(reuse);
    own = new HashMap<>(TEMPLATES);
    own.putAll(kit.api());
    own.putAll(student);
    // The same on each machine, or an assert would fail in one JVM and pass in another.
    setDefaultAssertionStatus(true);
    try {
      guard = (GuardControl) define(Guard.class.getName()).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the guard can't be loaded: " + e, e);
    }
    guard.watchInitializers(staticState);
  }

  static byte[] template(Class<?> type) {
    return Objects.requireNonNull(TEMPLATES.get(type.getName()));
  }

  GuardControl guard() {
    return guard;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (own.containsKey(name)) {
      return define(name);
    }
    if (name.startsWith("paxoslab.")) {
      if (name.startsWith("paxoslab.api.") || name.startsWith("paxoslab.guard.")) {
        return Env.class.getClassLoader().loadClass(name);
      }
      throw new ClassNotFoundException(name);
    }
    return super.loadClass(name, resolve);
  }

  private Class<?> define(String name) {
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      byte[] bytes = Objects.requireNonNull(own.get(name));
      Class<?> type = defineClass(name, bytes, 0, bytes.length);
      if (!TEMPLATES.containsKey(name)) {
        staticState.defined(type);
      }
      return type;
    }
  }
}
