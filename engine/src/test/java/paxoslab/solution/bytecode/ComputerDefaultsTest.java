package paxoslab.solution.bytecode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.solution.Solution;

/** A student's code gives the same results in a JVM with other defaults. */
@Tag("slow")
class ComputerDefaultsTest {
  /** Each row must return true. S is a letter, B its UTF-8, in reads B, and out and w are empty. */
  private static final String ROWS =
      """
      return Arrays.equals(S.getBytes(), B);
      Supplier<byte[]> f = S::getBytes; return Arrays.equals(f.get(), B);
      return new String(B).equals(S) && new String(B, 0, 2).equals(S);
      Function<byte[], String> f = String::new; return f.apply(B).equals(S);
      return new InputStreamReader(in) {}.read() == S.charAt(0);
      return Optional.of(in).map(InputStreamReader::new).get().read() == S.charAt(0);
      return new Scanner(in).next().equals(S);
      return Optional.of(in).map(Scanner::new).get().next().equals(S);
      out.write(B); return S.equals("" + out);
      new OutputStreamWriter(out).append(S).flush(); return out.size() == 2;
      Optional.of(out).map(OutputStreamWriter::new).get().append(S).flush(); return out.size() == 2;
      new PrintStream(out).printf("%n").println(S); return out.toString().equals(N + S + N);
      new PrintWriter(out, true).printf("%n").println(S); return out.toString().equals(N + S + N);
      new Formatter(out).format("%s%n", S).flush(); return out.toString().equals(S + N);
      Optional.of(out).map(Formatter::new).get().format(Locale.US, "%n").flush(); return out.size() == 1;
      var b = new BufferedWriter(w); b.newLine(); b.flush(); return w.toString().equals(N);
      new Exception().printStackTrace(new PrintWriter(w)); return w.toString().indexOf(13) < 0;
      Supplier<String> f = System::lineSeparator; return (f.get() + System.lineSeparator()).equals(N + N);
      return String.format("%%n%n").equals("%n" + N) && String.format(Locale.US, "%n").equals(N);
      return Optional.of(1.5).map("%.1f%n"::formatted).get().equals("1.5" + N);
      return "i".toUpperCase().equals("I");
      return ("" + new Date(0)).contains("00:00:00 UTC");
      return new java.text.SimpleDateFormat("MMMM H").format(new Date(0)).equals("January 0");
      """;

  /** Runs in the other JVM. */
  static final class Rows {
    private Rows() {}

    public static void main(String[] arguments) {
      List<String> rows = ROWS.lines().toList();
      StringBuilder code = new StringBuilder("import java.io.*; class Code {");
      for (int i = 0; i < rows.size(); i++) {
        code.append("static boolean row" + i + "() throws IOException {")
            .append("String S = \"\\u00e9\", N = \"\\n\"; byte[] B = {-61, -87};")
            .append("var in = new ByteArrayInputStream(B); var out = new ByteArrayOutputStream();")
            .append("var w = new StringWriter();" + rows.get(i) + "}");
      }
      Solution solution = Peers.solution(code + "}");
      assertThat(solution.refusals()).isEmpty();
      Peers.Loaded loaded = Peers.load(solution);
      assertThat(rows).allMatch(row -> (Boolean) loaded.call("row" + rows.indexOf(row)));
    }
  }

  @Test
  void charsetLocaleZoneAndLineSeparatorChangeNothing(@TempDir Path folder) throws Exception {
    Path separator = Files.writeString(folder.resolve("args"), "\"-Dline.separator=\\r\\n\"");
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=windows-1252",
                "-Duser.language=tr",
                "-Duser.timezone=Asia/Tokyo",
                "@" + separator,
                "-cp",
                System.getProperty("java.class.path"),
                Rows.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
    assertThat(jvm.waitFor()).as(output).isZero();
  }
}
