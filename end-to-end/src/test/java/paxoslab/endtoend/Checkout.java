package paxoslab.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A fresh copy of the project, which {@code ./lab} builds once for all tests. The property {@code
 * lab.checkout} names another project to copy, such as an earlier commit.
 */
final class Checkout implements AutoCloseable {
  /** The students' zip without a {@code course.json}. */
  private static final String DEFAULT_ZIP = "target/default.zip";

  private final Terminal built;

  private Checkout() throws IOException, InterruptedException {
    String project = System.getProperty("lab.checkout", System.getProperty("lab.root"));
    built = new Terminal(Files.createTempDirectory("checkout"));
    built.succeed(
        "tar -C '%s' --exclude=.git --exclude=target --exclude=./course.json -cf - . | tar -xf -"
            .formatted(project));
    // The first bundle fetches JavaFX for all systems, which CI's many courses then share.
    built.succeed(Boolean.getBoolean("lab.ci") ? "./lab bundle " + DEFAULT_ZIP : "./lab --version");
  }

  /** An instructor's own copy, in the subfolder {@code staff}. */
  Terminal copyTo(Path folder) throws IOException, InterruptedException {
    Terminal parent = new Terminal(folder);
    parent.succeed("cp -a '%s' staff".formatted(built.folder()));
    // Otherwise the launcher would take the copied sources for new ones.
    parent.succeed("touch staff/target/lab/build.stamp");
    return parent.in("staff");
  }

  /** Writes the students' zip beside an instructor's copy. The default one is made only once. */
  static void bundle(Terminal staff) throws IOException, InterruptedException {
    boolean hasCourse = Files.exists(staff.folder().resolve("course.json"));
    boolean isMade = !hasCourse && Files.exists(staff.folder().resolve(DEFAULT_ZIP));
    staff.succeed((isMade ? "cp " + DEFAULT_ZIP : "./lab bundle") + " ../paxos-lab.zip");
  }

  /** Unpacks that zip to the subfolder {@code student}. */
  static Terminal handOut(Terminal staff) throws IOException, InterruptedException {
    Terminal parent = new Terminal(staff.folder().getParent());
    parent.succeed("unzip -q paxos-lab.zip && mv paxos-lab-*/ student");
    return parent.in("student");
  }

  @Override
  public void close() throws IOException, InterruptedException {
    built.succeed("rm -r \"$PWD\"");
  }

  /** Passes the shared copy to a parameter of this type. */
  static final class Shared implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Checkout.class;
    }

    @Override
    public Checkout resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(ExtensionContext.Namespace.GLOBAL)
          .computeIfAbsent(Checkout.class, key -> build(), Checkout.class);
    }

    private static Checkout build() {
      try {
        return new Checkout();
      } catch (IOException | InterruptedException e) {
        throw new ParameterResolutionException("the project can't be copied", e);
      }
    }
  }
}
