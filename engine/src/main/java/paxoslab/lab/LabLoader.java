package paxoslab.lab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import paxoslab.api.Request;
import paxoslab.history.Model;
import paxoslab.lab.HarnessCompiler.Loader;
import paxoslab.solution.LabKit;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionRole;
import paxoslab.wire.Words;

/** Compiles the folder of a lab, and rejects a declaration that the engine can't run. */
final class LabLoader {
  /** The folders whose sources are no part of the lab itself. */
  private static final List<String> SOLUTIONS =
      List.of(InstalledLab.STUB, InstalledLab.REFERENCE, InstalledLab.OWN_LESSONS);

  /** The folders into which a large lab may sort its own sources. */
  private static final List<String> SUBFOLDERS = List.of("tests", "invariants");

  private LabLoader() {}

  /**
   * Compiles a lab and reads its declaration.
   *
   * @param kept the folder that caches its classes, if it exists
   * @throws SolutionException if it doesn't compile, or lacks a part
   */
  static InstalledLab load(Path folder, Path kept) {
    return load(folder, kept, ConsensusChoice.NONE);
  }

  /** Compiles a lab for a course that offers these bases. */
  static InstalledLab load(Path folder, Path kept, ConsensusChoice bases) {
    String name = folder.getFileName().toString();
    String shown = Labs.FOLDER + "/" + name;
    Path origin = Continuation.of(folder).map(Continuation::base).orElse(folder);
    Map<String, byte[]> compiled = new LabClasses(folder).get(kept);
    Loader loader = new Loader(compiled);
    Lab lab = declaration(shown, loader.all());
    // The tests of a lab that this one continues don't belong to it.
    List<Class<?>> classes =
        loader.all().stream()
            .filter(type -> origin.equals(folder) || type.getName().startsWith(name + "."))
            .toList();
    // An author may return null despite the annotations.
    if (Stream.of(
            lab.servers(),
            lab.client(),
            lab.model(),
            lab.words(),
            lab.reportWords(),
            lab.leaders(),
            lab.columns(),
            lab.parts())
        .anyMatch(Objects::isNull)) {
      throw new SolutionException(shown + ": no method of the lab's class may return null");
    }
    Map<String, byte[]> api = new LinkedHashMap<>();
    compiled.forEach(
        (type, bytes) -> {
          if (type.startsWith(origin.getFileName() + "." + InstalledLab.API + ".")) {
            api.put(type, bytes);
          }
        });
    List<SolutionRole> servers =
        lab.servers().stream().map(role -> role(shown, role, api, true)).toList();
    if (servers.isEmpty()) {
      throw new SolutionException(shown + ": servers() is empty; a lab needs a kind of server");
    }
    LabKit kit = new LabKit(name, servers, List.of(role(shown, lab.client(), api, false)), api);
    String base = declaredBase(lab).map(bases::baseFor).orElse(Role.PAXOS);
    InstalledLab below =
        base.equals(Role.PAXOS) ? null : carrier(shown, folder.resolveSibling(base), kept);
    if (below != null) {
      loader.add(below.kit().api());
      kit = kit.on(below.kit());
    }
    Model model = new LabModel(shown, lab.model(), lab.client().type());
    DeclaredLaws.check(shown, lab);
    registerLabels(shown, lab);
    return new InstalledLab(
        name,
        InstalledLab.title(folder, name),
        folder,
        kit,
        model,
        lab.client().type(),
        classes,
        lab,
        Set.of(),
        below);
  }

  /** Validates the lab's message labels, and registers them for reports and diagrams. */
  static void registerLabels(String shown, Lab lab) {
    Sentences.check(shown, lab);
    lab.words()
        .forEach((type, sentence) -> Words.keys(type).forEach(key -> Words.add(key, sentence)));
    lab.reportWords()
        .forEach((type, label) -> Words.keys(type).forEach(key -> Words.addForReports(key, label)));
  }

  static List<Path> sources(Path folder) {
    return HarnessCompiler.sources(folder).stream()
        .filter(file -> !SOLUTIONS.contains(folder.relativize(file).getName(0).toString()))
        .filter(file -> !hasMoved(folder, file))
        .toList();
  }

  /**
   * True for the old copy of a file that is now in a subfolder. An update never deletes a file that
   * a student has edited, and the lab would not compile with both.
   */
  private static boolean hasMoved(Path folder, Path file) {
    return folder.equals(file.getParent())
        && SUBFOLDERS.stream()
            .anyMatch(name -> Files.exists(folder.resolve(name).resolve(file.getFileName())));
  }

  /** The base that a lab asks for; empty if none of its servers is replicated. */
  static Optional<String> declaredBase(Lab lab) {
    return lab.servers().stream()
        .filter(role -> role.replicas() > 0)
        .map(role -> role.below().equals(Role.PAXOS) ? "" : role.below())
        .max(String::compareTo)
        .map(name -> name.isEmpty() ? Role.PAXOS : name);
  }

  /** Loads a consensus lab, and checks that it can replicate another lab's servers. */
  private static InstalledLab carrier(String shown, Path folder, Path kept) {
    String name = folder.getFileName().toString();
    if (!Files.isDirectory(folder.resolve(InstalledLab.API))) {
      throw new SolutionException(
          "%s builds on lab %s, which isn't in the folder %s".formatted(shown, name, Labs.FOLDER));
    }
    InstalledLab other = load(folder, kept);
    if (Stream.of(other.client().getMethods())
        .noneMatch(
            method ->
                method.getReturnType() == String.class
                    && List.of(method.getParameterTypes()).equals(List.of(String.class)))) {
      throw new SolutionException(
          "%s can't build on lab %s, whose clients have no operation that takes a string and returns one"
              .formatted(shown, name));
    }
    return other;
  }

  static Map<String, String> texts(Path folder, List<Path> sources) {
    Map<String, String> texts = new TreeMap<>();
    for (Path source : sources) {
      try {
        texts.put(relative(folder, source), Files.readString(source));
      } catch (CharacterCodingException e) {
        throw new SolutionException(source + " is not UTF-8; save it as UTF-8");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return texts;
  }

  /** A file's path from a folder, the same on every system. */
  static String relative(Path folder, Path file) {
    return folder.relativize(file).toString().replace(File.separatorChar, '/');
  }

  static Lab declaration(String shown, List<Class<?>> classes) {
    List<Class<?>> labs =
        classes.stream()
            .filter(type -> Lab.class.isAssignableFrom(type))
            .filter(type -> !Modifier.isAbstract(type.getModifiers()))
            .toList();
    if (labs.size() != 1) {
      throw new SolutionException(
          "%s: %d classes implement paxoslab.lab.Lab; a lab has one".formatted(shown, labs.size()));
    }
    try {
      Constructor<?> constructor = labs.get(0).getDeclaredConstructor();
      constructor.setAccessible(true);
      return (Lab) constructor.newInstance();
    } catch (NoSuchMethodException e) {
      throw new SolutionException(
          "%s: %s needs a constructor without parameters"
              .formatted(shown, labs.get(0).getSimpleName()));
    } catch (ReflectiveOperationException | ExceptionInInitializerError e) {
      throw new SolutionException(
          "%s: %s can't be made: %s".formatted(shown, labs.get(0).getSimpleName(), e.getCause()));
    }
  }

  private static SolutionRole role(
      String shown, Role role, Map<String, byte[]> api, boolean serves) {
    Class<?> type = role.type();
    if (!type.isInterface() || !api.containsKey(type.getName())) {
      throw new SolutionException(
          "%s: %s of %s is no interface of the folder %s"
              .formatted(shown, type.getSimpleName(), role.className(), InstalledLab.API));
    }
    MessageTypes messages = new MessageTypes(shown);
    for (Method method : type.getMethods()) {
      if (serves && !isHandler(method)) {
        throw new SolutionException(
            "%s: %s.%s is no handler; it needs one parameter, a Request<REPLY>, and returns REPLY"
                .formatted(shown, type.getSimpleName(), method.getName()));
      } else if (serves) {
        messages.require(method.getParameterTypes()[0]);
        messages.require(method.getReturnType());
      }
    }
    return SolutionRole.ofLab(role.className(), type, role.count(), role.replicas());
  }

  private static boolean isHandler(Method method) {
    return method.getParameterCount() == 1
        && method.getParameterTypes()[0].isRecord()
        && method.getReturnType().isRecord()
        && Stream.of(method.getParameterTypes()[0].getGenericInterfaces())
            .anyMatch(
                type ->
                    type.getTypeName()
                        .equals(
                            "%s<%s>"
                                .formatted(
                                    Request.class.getName(), method.getReturnType().getName())));
  }
}
