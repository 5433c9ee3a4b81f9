package paxoslab.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PathArgumentsTest {
  @Test
  void aPathIsRelativeOnlyIfTheCodePageLacksOneOfItsCharacters() {
    // This code page lacks the percent sign, which a path may have in every locale.
    Charset arabic = Charset.forName("IBM864");
    Path lab = Path.of("100%/lab").toAbsolutePath();

    assertThat(PathArguments.format(lab, lab, UTF_8)).isEqualTo(lab.toString());
    assertThat(PathArguments.format(lab, lab, arabic)).isEqualTo(".");
    assertThat(PathArguments.format(lab, lab.resolve("labs"), arabic)).isEqualTo("..");
    assertThat(PathArguments.format(lab.resolve("lib"), lab, arabic)).isEqualTo("lib");
  }
}
