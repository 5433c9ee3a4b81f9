package paxoslab.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class ServerPartitionTest {
  private static final List<String> NAMES = List.of("s0", "s1", "s2", "s3");

  private static ServerPartition parse(String text) {
    return ServerPartition.parse(text, NAMES.size(), NAMES::indexOf);
  }

  @Test
  void unnamedServersFormTheLastGroup() {
    ServerPartition partition = parse("s2");

    assertThat(partition.format(NAMES::get)).isEqualTo("s2 | s0 s1 s3");
    assertThat(partition.hasMajority()).isTrue();
  }

  @Test
  void halfOfTheServersAreNoMajority() {
    assertThat(parse("s3 s0 | s1 s2").hasMajority()).isFalse();
  }

  @Test
  void oneGroupOfAllServersIsRejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> parse("s0 s1 s2 s3"));
  }
}
