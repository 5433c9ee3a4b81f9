package paxoslab.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class PathArgumentsTest {
  @Test
  void aPathIsRelativeOnlyIfTheCodePageLacksOneOfItsCharacters() {
    // In some locales a path can only be ASCII, so this code page lacks an ASCII character.
    Predicate<String> lacksPercent = text -> !text.contains("%");
    Path lab = Path.of("100%/lab").toAbsolutePath();

    assertThat(PathArguments.format(lab, lab, _ -> true)).isEqualTo(lab.toString());
    assertThat(PathArguments.format(lab, lab, lacksPercent)).isEqualTo(".");
    assertThat(PathArguments.format(lab, lab.resolve("labs"), lacksPercent)).isEqualTo("..");
    assertThat(PathArguments.format(lab.resolve("lib"), lab, lacksPercent)).isEqualTo("lib");
  }
}
