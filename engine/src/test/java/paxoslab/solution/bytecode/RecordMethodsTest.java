package paxoslab.solution.bytecode;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordMethodsTest {
  record All(boolean z, char c, byte b, short s, int i, long l, float f, double d, String text) {
    @Override
    public String toString() {
      return "all";
    }
  }

  record Own(int number) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Own;
    }

    @Override
    public int hashCode() {
      return 7;
    }
  }

  private static byte[] file(Class<?> type) throws IOException {
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return in.readAllBytes();
    }
  }

  private static Constructor<?> rewritten(Class<?> type) throws IOException {
    byte[] bytes = RecordMethods.rewrite(file(type));
    Class<?> copy =
        new ClassLoader(null) {
          Class<?> define() {
            return defineClass(type.getName(), bytes, 0, bytes.length);
          }
        }.define();
    Constructor<?> constructor = copy.getDeclaredConstructors()[0];
    constructor.setAccessible(true);
    return constructor;
  }

  @Test
  void equalsAndHashCodeGiveTheResultsOfTheJdk() throws Exception {
    Object[] usual = {true, 'a', (byte) -1, (short) -2, 3, 1L << 40, Float.NaN, 0.0, "x"};
    Object[] other = {false, 'b', (byte) 1, (short) 2, -3, 1L << 41, 1f, -0.0, null};
    List<Object[]> samples = new ArrayList<>(List.of(usual, other));
    for (int i = 0; i < usual.length; i++) {
      Object[] changed = usual.clone();
      changed[i] = other[i];
      samples.add(changed);
    }
    Constructor<?> jdk = All.class.getDeclaredConstructors()[0];
    Constructor<?> plain = rewritten(All.class);
    for (Object[] left : samples) {
      assertEquals(jdk.newInstance(left).hashCode(), plain.newInstance(left).hashCode());
      assertFalse(plain.newInstance(left).equals(null) || plain.newInstance(left).equals("x"));
      for (Object[] right : samples) {
        assertEquals(
            jdk.newInstance(left).equals(jdk.newInstance(right)),
            plain.newInstance(left).equals(plain.newInstance(right)));
      }
    }
  }

  @Test
  void noMethodHandleRemains() throws IOException {
    assertTrue(new String(file(All.class), ISO_8859_1).contains("ObjectMethods"));
    assertFalse(
        new String(RecordMethods.rewrite(file(All.class)), ISO_8859_1).contains("ObjectMethods"));
  }

  @Test
  void explicitlyDeclaredMethodsAreNotReplaced() throws Exception {
    Constructor<?> own = rewritten(Own.class);
    assertEquals(own.newInstance(1), own.newInstance(2));
    assertEquals(7, own.newInstance(1).hashCode());
  }
}
