package paxoslab.intake;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaOutlineTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "package paxoslab.student;",
        "/* a */ // b\npackage  paxoslab . student ;",
        "// b\rpackage paxoslab.student;",
        "\uFEFFpackage paxoslab.student;",
        "/* package java.lang; */ package paxoslab.student;",
        "package/**/paxoslab// x\n./* java.lang */student/**/;",
        "\\u0070ackage paxoslab.student;",
        "// \\u000apackage paxoslab.student; /*\npackage other; /**/",
        "/* \\u002a\\u002f package paxoslab.student;",
        "// \\\\u000apackage other;\npackage paxoslab.student;",
        "// \\\\\\u000apackage paxoslab.student;\npackage other;",
        "// \\uuuu000apackage paxoslab.student;\npackage other;",
        "// \\u00zz \\u\\ \npackage paxoslab.student;",
      })
  void packageIsReadAsACompilerReadsIt(String source) {
    assertThat(JavaOutline.parse(source).packageName).isEqualTo("paxoslab.student");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\\",
        "\\u",
        "class X { String s = \"package paxoslab.student;\"; }",
        "// package paxoslab.student;",
        "/* package paxoslab.student;",
        "packagepaxoslab.student;",
        "package paxoslab.student",
        "import x; package paxoslab.student;"
      })
  void missingOrMalformedDeclarationGivesNoPackage(String source) {
    assertThat(JavaOutline.parse(source).packageName).isEmpty();
  }

  @Test
  void pathologicalSourceIsStillRead() {
    String comments = "/**/ //\n".repeat(200_000);
    assertThat(JavaOutline.parse(comments + "package x;").packageName).isEqualTo("x");
    assertThat(JavaOutline.parse("/*" + "*".repeat(2_000_000)).packageName).isEmpty();
    assertThat(JavaOutline.parse("package " + "a.".repeat(900_000)).packageName).isEmpty();
  }

  @Test
  void typesImportsAndMainMethodsAreFoundOutsideCommentsAndStrings() {
    JavaOutline outline =
        JavaOutline.parse(
            """
            package x;
            import java.util.*; // import no.Comment;
            import static org.junit.Assert.*;
            @Named(of = String.class) final class Helper { String s = "class Text {}"; char c = '"'; }
            /** public class Documented {} */
            public sealed interface Outer permits Inner { record Inner() {} }
            enum Last { A; static void main(String... args) {} }
            """);

    assertThat(outline.imports)
        .containsExactly(
            new JavaOutline.Import("java.util.*", 2),
            new JavaOutline.Import("org.junit.Assert.*", 3));
    assertThat(outline.publicType()).contains("Outer");
    assertThat(outline.firstType()).contains("Helper");
    assertThat(outline.isProgram()).isTrue();
    assertThat(outline.mentions(JavaOutline.parse("class Inner {}"))).isTrue();
    assertThat(outline.mentions(JavaOutline.parse("class Text {} class Documented {}"))).isFalse();
    assertThat(JavaOutline.parse("class A { void mainly() {} int main; }").isProgram()).isFalse();
  }
}
