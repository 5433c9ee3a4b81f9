package paxoslab.visualizer.wording;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Loads the project's classes again, with other letters in their sentences. Each string constant of
 * each class gets its own letters, so no part of a sentence matches the sentence any more. Widths
 * stay the same, and so do layouts.
 */
final class ScramblingClassLoader extends ClassLoader {
  /**
   * Their strings are file formats, keys of random choices, Java code and the templates that labs
   * declare.
   */
  private static final Pattern SPARED =
      Pattern.compile(
          "paxoslab\\.(api|child|guard|intake|faults|reference|sim|solution|trace|wire|visualizer\\.wording)\\..*"
              + "|paxoslab\\.lab\\.(LabelTemplates|LabLoader).*");

  /** Parts of those templates that other classes look for. */
  private static final Set<String> TEMPLATES = Set.of(" up to", " to ");

  /** A word, but no part of a name, placeholder, format or escape. */
  private static final Pattern WORD =
      Pattern.compile("(?<![\\w%$\\\\{\\[-])[A-Za-z][a-z]+(?![\\w}(-])");

  ScramblingClassLoader() {
    super(ScramblingClassLoader.class.getClassLoader());
  }

  /** A sentence with other lowercase letters in its words; a string without a space is a name. */
  static String scramble(String text, int seed) {
    if (!text.contains(" ") || TEMPLATES.contains(text)) {
      return text;
    }
    Random random = new Random(31L * seed + text.hashCode());
    return WORD.matcher(text)
        .replaceAll(word -> {
          StringBuilder other = new StringBuilder();
          word.group().chars().forEach(c -> other.append(similarLetter((char) c, random)));
          return Matcher.quoteReplacement(other.toString());
        });
  }

  private static char similarLetter(char letter, Random random) {
    for (String equallyWide : List.of("il", "fjrt", "mw", "abcdeghknopqsuvxyz")) {
      if (equallyWide.indexOf(letter) >= 0) {
        return equallyWide.charAt(random.nextInt(equallyWide.length()));
      }
    }
    return letter;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("paxoslab.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = SPARED.matcher(name).matches() ? in.readAllBytes() : scrambled(in, name);
      return defineClass(
          name, bytes, 0, bytes.length, getParent().loadClass(name).getProtectionDomain());
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static byte[] scrambled(InputStream in, String name) throws IOException {
    Remapper strings =
        new Remapper(Opcodes.ASM9) {
          @Override
          public Object mapValue(Object value) {
            return value instanceof String text
                ? scramble(text, name.hashCode())
                : super.mapValue(value);
          }
        };
    ClassWriter writer = new ClassWriter(0);
    new ClassReader(in).accept(new ClassRemapper(writer, strings), 0);
    return writer.toByteArray();
  }
}
