package paxoslab.bundle.source;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import javax.lang.model.element.Modifier;
import paxoslab.util.TextDecoder;

/**
 * Reduces a source to its Javadoc and the signatures of its public methods. Students get this for a
 * helper of the tests whose code would give away a solution.
 */
public final class SourceOutline {
  private static final String NOTICE =
      """
      // An outline: the code of this class would give away a solution, so you have only its
      // compiled form. Your own tests may call it.
      """;

  private SourceOutline() {}

  public static byte[] of(byte[] source) throws IOException {
    String text = TextDecoder.decode(source).replace("\r\n", "\n");
    ParsedSource parsed = ParsedSource.of(text);
    StringBuilder outline = new StringBuilder(NOTICE);
    outline.append("package ").append(parsed.unit().getPackageName()).append(";\n");
    for (Tree declaration : parsed.unit().getTypeDecls()) {
      if (declaration instanceof ClassTree type) {
        int bodyStart =
            text.indexOf('{', text.indexOf(type.getSimpleName().toString(), start(type, parsed)));
        outline.append(header(type, bodyStart, text, parsed)).append(" {");
        for (Tree member : type.getMembers()) {
          if (member instanceof MethodTree method
              && method.getBody() != null
              && method.getModifiers().getFlags().contains(Modifier.PUBLIC)) {
            outline
                .append(header(method, start(method.getBody(), parsed), text, parsed))
                .append(";\n");
          }
        }
        outline.append("}\n");
      }
    }
    return outline.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** A line break, and then a declaration's Javadoc and its text up to the body. */
  private static String header(Tree declaration, int bodyStart, String text, ParsedSource parsed) {
    int start = start(declaration, parsed);
    boolean hasJavadoc =
        parsed.trees().getDocComment(TreePath.getPath(parsed.unit(), declaration)) != null;
    int from = hasJavadoc ? text.lastIndexOf("/**", start) : start;
    int lineStart = text.lastIndexOf('\n', from);
    return text.substring(Math.max(0, lineStart), bodyStart).stripTrailing();
  }

  private static int start(Tree tree, ParsedSource parsed) {
    return (int) parsed.trees().getSourcePositions().getStartPosition(parsed.unit(), tree);
  }
}
