package paxoslab.bundle;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;
import paxoslab.bundle.source.ParsedSource;

/**
 * Checks whether a source of the student's part is the untouched stub: fields without values, a
 * constructor that stores its arguments or passes them to another, and methods that are not
 * implemented yet.
 */
public final class StubCheck {
  private static final Pattern KEEPS = Pattern.compile("this\\.(\\w+) = \\1");
  private static final Pattern PASSES =
      Pattern.compile("this\\((?:(?:new \\w+\\(\\)|\\w+)(?:, )?)*+\\)");
  private static final String MISSING =
      "throw new UnsupportedOperationException(\"not implemented yet: %s\");";
  private static final String REMEDY = "; put the stub back, for example with git restore";

  private final String path;
  private final CompilationUnitTree unit;
  private final SourcePositions positions;
  private final List<Problem> problems = new ArrayList<>();

  private StubCheck(String path, String text) throws IOException {
    ParsedSource parsed = ParsedSource.of(text);
    this.path = path;
    positions = parsed.trees().getSourcePositions();
    unit = parsed.unit();
  }

  /** True for a source that is still as students get it. */
  public static boolean isStub(String text) {
    return Uncheck.get(() -> check("", text)).isEmpty();
  }

  static List<Problem> check(String path, String text) throws IOException {
    StubCheck check = new StubCheck(path, text);
    for (Tree type : check.unit.getTypeDecls()) {
      if (type instanceof ClassTree classTree) {
        classTree.getMembers().forEach(check::member);
      }
    }
    return check.problems;
  }

  private void member(Tree member) {
    if (member instanceof VariableTree field) {
      if (field.getInitializer() != null) {
        problem(field, "field " + field.getName() + " has a value");
      }
    } else if (member instanceof MethodTree method) {
      method(method);
    } else {
      problem(member, "the stub has fields and methods only");
    }
  }

  private void method(MethodTree method) {
    BlockTree body = method.getBody();
    List<? extends StatementTree> statements = body == null ? List.of() : body.getStatements();
    String name = method.getName().toString();
    boolean untouched =
        switch (name) {
          case "<init>" ->
              statements.stream().allMatch(one -> keepsArgument(one) || passesArguments(one));
          case "kill" -> statements.isEmpty();
          default ->
              statements.size() == 1
                  && statements.get(0).toString().strip().equals(MISSING.formatted(name));
        };
    if (!untouched) {
      String called = name.equals("<init>") ? "the constructor" : "method " + name;
      problem(method, called + " differs from the stub");
    }
  }

  private static boolean keepsArgument(StatementTree statement) {
    return statement instanceof ExpressionStatementTree expression
        && KEEPS.matcher(expression.getExpression().toString()).matches();
  }

  /** True for {@code this(a, b, new Default())}. */
  private static boolean passesArguments(StatementTree statement) {
    return statement instanceof ExpressionStatementTree expression
        && PASSES.matcher(expression.getExpression().toString()).matches();
  }

  private void problem(Tree at, String what) {
    long line = unit.getLineMap().getLineNumber(positions.getStartPosition(unit, at));
    problems.add(new Problem(path, (int) line, what + REMEDY));
  }
}
