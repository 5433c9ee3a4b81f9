package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkdownCommentsTest {
  @Test
  void commentsGoUnlessTheyAreInCode() {
    String code = "`<!-- a -->`\n```xml\n<!-- b -->\n```\n";

    assertThat(MarkdownComments.remove("One<!-- the `bug`\nis $1 --> two\n" + code + "<!-- c -->"))
        .isEqualTo("One two\n" + code);
  }
}
