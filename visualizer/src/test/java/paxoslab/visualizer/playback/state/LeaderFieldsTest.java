package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.playback.state.Roles.Role;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;
import paxoslab.wire.Value.Field;

/** If a lab declares no leaders, roles are guessed from the field names in its messages. */
class LeaderFieldsTest {
  private static final Field NUMBER = new Field("number", new Value.Scalar(3));

  @Test
  void aViewNamesItsPrimary() {
    Field primary = new Field("primary", new Value.Text("b1"));
    Value.Struct view = new Value.Struct("View", List.of(NUMBER, primary));
    assertThat(role("b1", view))
        .isEqualTo(new Role("primary", "primary of view 3", "is primary of view 3", "view", 3));
    assertThat(role("b2", view)).isEqualTo(Role.follower("view", 3));
  }

  @Test
  void aRecordWithoutALeaderNamesNobody() {
    Value.Struct entry = new Value.Struct("Entry", List.of(NUMBER));
    assertThat(role("b1", entry)).isEqualTo(Role.NONE);
  }

  private static Role role(String server, Value.Struct heard) {
    return new LeaderFields(Optional.empty())
        .roleAfter(Role.NONE, server, "", new LabRequest(heard));
  }
}
